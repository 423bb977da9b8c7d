package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.NotEmpty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BytePathTest {

    /** Names in UTF-8 and Latin-1, and with characters that are special in URIs and shells. */
    private static final List<String> NAMES =
            List.of("B\u00c3\u00bcro", "B\u00fcro", "50% #1?", "a b\"c'd", "\u00ff\u0001", "plain");

    @Test
    void namesFilesByTheirBytes(@TempDir Path folder) throws IOException {
        for (String name : NAMES) {
            Path file = BytePath.resolve(folder, name);
            Files.writeString(file, name);
            assertEquals(BytePath.text(folder) + "/" + name, BytePath.text(file));
            assertEquals(file, BytePath.resolve(Path.of("/elsewhere"), BytePath.text(file)));
            Path directory = Files.createDirectory(BytePath.resolve(folder, name + ".d"));
            assertEquals(BytePath.text(folder) + "/" + name + ".d", BytePath.text(directory));
        }
    }

    /** Runs this class under other locales. The C locale of a service or container cannot decode most bytes. */
    @Test
    void theLocaleDoesNotMatter(@TempDir Path folder) throws Exception {
        for (String locale : List.of("C", "C.UTF-8")) {
            Path directory = Files.createDirectory(BytePath.resolve(folder, "B\u00c3\u00bcro-" + locale));
            ProcessBuilder other = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    BytePathTest.class.getName());
            other.environment().put("LC_ALL", locale);
            Process process = other.directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("out").toFile())
                    .start();
            assertTrue(process.waitFor(60, TimeUnit.SECONDS));
            assertEquals("", Files.readString(folder.resolve("out")));
            assertTrue(Files.isRegularFile(BytePath.resolve(directory, "B\u00fcro")), locale);
        }
    }

    /** Writes a file with a Latin-1 name into the directories whose names are UTF-8. */
    public static void main(String[] arguments) throws IOException {
        Path here = BytePath.workingDirectory();
        for (String locale : List.of("C", "C.UTF-8")) {
            Path directory = BytePath.resolve(here, "B\u00c3\u00bcro-" + locale);
            if (Files.isDirectory(directory)) {
                Files.writeString(BytePath.resolve(directory, "B\u00fcro"), "x");
            }
        }
    }

    @Property
    void everyPathComesBack(@ForAll @NotEmpty @CharRange(from = 1, to = 255) String name) {
        String path = "/x/" + name.replace('/', '-');
        assertEquals(path, BytePath.text(BytePath.resolve(Path.of("/y"), path)));
        assertEquals("/y" + path, BytePath.text(BytePath.resolve(Path.of("/y"), path.substring(1))));
    }
}
