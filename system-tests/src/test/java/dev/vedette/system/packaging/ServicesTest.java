package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Debian package's systemd units refer only to files in the package. */
class ServicesTest {

    private static final Path DEBIAN = Path.of("..", "packaging", "debian");

    static List<Path> units() throws IOException {
        try (Stream<Path> files = Files.list(DEBIAN)) {
            List<Path> units = files.filter(
                            file -> file.toString().matches(".*/vedette-(server|sentinel|console)@?\\.service"))
                    .toList();
            assertEquals(5, units.size());
            return units;
        }
    }

    private static List<String> values(Path unit, String key) throws IOException {
        return Files.readAllLines(unit).stream()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("units")
    void theProgramIsThere(Path unit) throws IOException {
        String command = values(unit, "ExecStart").getFirst();
        String program = command.split(" ")[0].replace("/usr/bin/", "");
        assertTrue(Files.isExecutable(Path.of("..", "bin", program)), command);
    }

    @ParameterizedTest
    @MethodSource("units")
    void theConfigurationIsThere(Path unit) throws IOException {
        String command = values(unit, "ExecStart").getFirst();
        for (String word : command.split(" ")) {
            if (word.startsWith("/etc/vedette/")) {
                String name = Path.of(word).getFileName().toString().replace("-%i", "");
                assertTrue(Files.exists(Path.of("..", "conf", name)), command);
                assertTrue(
                        Files.readString(DEBIAN.resolve("postinst")).contains("\n  configuration " + name + "\n"),
                        name);
            }
        }
        for (String file : values(unit, "EnvironmentFile")) {
            String name = Path.of(file).getFileName().toString().replace("-%i", "") + ".default";
            assertTrue(Files.exists(DEBIAN.resolve(name)), name);
        }
    }

    /** A JVM writes code as it runs, and its priorities are a matter of speed. */
    @ParameterizedTest
    @MethodSource("units")
    void aJvmIsAllowedToRun(Path unit) throws IOException {
        assertEquals(List.of("notify"), values(unit, "Type"));
        assertEquals(List.of(), values(unit, "MemoryDenyWriteExecute"));
        assertEquals(List.of("EPERM"), values(unit, "SystemCallErrorNumber"));
        assertEquals(List.of("strict"), values(unit, "ProtectSystem"));
    }
}
