package dev.vedette.console.show;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.messages.Catalog;
import dev.vedette.testkit.filesystem.FaultyDisk;
import dev.vedette.testkit.filesystem.FaultyFileSystem;
import dev.vedette.testkit.filesystem.StoredFileContract;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PageTest {

    private static final Path PAGES = Path.of("src/main/resources/vedette-console");
    private static final Path SOURCES = Path.of("src/main/java/dev/vedette/console");

    private static final Path RULES = Path.of("../libraries/health/src/main/java");

    static List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(PAGES)) {
            return all.filter(file -> file.toString().matches(".*\\.(html|css|js|json|svg)"))
                    .map(file -> PAGES.relativize(file).toString())
                    .toList();
        }
    }

    private static JsonObject catalog(String language) {
        return new JsonObject(Catalog.templates(language));
    }

    private static Stream<String> found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }

    private static String page(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(PageTest.class.getResourceAsStream("/vedette-console/" + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void everyLibraryThatThePageNamesIsBundled() throws IOException {
        List<String> libraries = found("(lib/[\\w./]+js)", page("index.html") + page("libraries.js"))
                .distinct()
                .toList();
        assertEquals(3, libraries.size(), libraries.toString());
        libraries.forEach(library -> assertNotNull(PageTest.class.getResource("/vedette-console/" + library), library));
    }

    @Test
    void aJarIsUnpackedPrivatelyAndOnlyWhereItDiffers(@TempDir Path home) throws IOException {
        Path archive = home.resolve("console.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(archive))) {
            for (String name : List.of("vedette-console/index.html", "vedette-console/lib/a.js", "Other.class")) {
                out.putNextEntry(new JarEntry(name));
                out.write('x');
            }
        }
        FaultyDisk disk = FaultyFileSystem.mount(Files.createDirectory(home.resolve("disk")));
        Path pages = disk.root().resolve("pages");
        try (JarFile jar = new JarFile(archive.toFile())) {
            assertEquals(pages, PageDirectory.provide(jar, pages));
            assertFalse(Files.exists(pages.resolve("Other.class")));
            assertEquals(List.of(), StoredFileContract.exposed(disk.root()));
            int operations = disk.operations();
            PageDirectory.provide(jar, pages);
            assertEquals(operations, disk.operations(), "a restart writes nothing");

            Files.writeString(pages.resolve("lib/a.js"), "y");
            assertEquals("x", Files.readString(PageDirectory.provide(jar, pages).resolve("lib/a.js")));
            assertEquals(
                    "x", Files.readString(PageDirectory.provide(jar, archive).resolve("lib/a.js")), "not writable");
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyCodeOfThePageIsInTheCatalog(String name) throws IOException {
        JsonObject english = catalog("en");
        assertEquals(
                List.of(),
                found("\\bt\\('(.*?)'", page(name))
                        .filter(code -> !english.containsKey(code))
                        .toList());
    }

    /** Covers the codes that are spelled out. Composed ones are covered by the tests of their rules. */
    @Test
    void everyCodeOfTheServerIsInTheCatalog() throws IOException {
        List<String> codes = new ArrayList<>();
        try (Stream<Path> console = Files.walk(SOURCES);
                Stream<Path> rules = Files.walk(RULES)) {
            for (Path file :
                    Stream.concat(console, rules).filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                found("Message\\.of\\(\\s*\"([\\w.-]+\\w)\"[,)]", source).forEach(codes::add);
                found("(?:Condition\\.of|add)\\(\\s*(?:found,\\s*)?Severity\\.\\w+,\\s*\"([\\w-]+)\"", source)
                        .forEach(code -> codes.add(code + ".title"));
            }
        }
        assertTrue(codes.size() > 150, "codes found: " + codes.size());
        codes.removeAll(catalog("en").fieldNames());
        assertEquals(List.of(), codes);
    }

    @Test
    void noTemplateNamesAnAddressOutside() {
        for (String language : List.of("en", "zh")) {
            assertEquals(
                    List.of(),
                    found("(https?://|innerHTML)", catalog(language).encode()).toList());
        }
    }

    @Test
    void theTranslationHasTheSameCodesAndParameters() throws IOException {
        JsonObject english = catalog("en");
        JsonObject chinese = catalog("zh");
        assertEquals(english.fieldNames(), chinese.fieldNames());
        for (String code : english.fieldNames()) {
            List<String> translated =
                    found("\\{(\\w+)", chinese.getString(code)).toList();
            assertTrue(found("\\{(\\w+)", english.getString(code)).toList().containsAll(translated), code);
            assertTrue(
                    translated.containsAll(
                            found("\\{(\\w+)}", english.getString(code)).toList()),
                    code);
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void nothingComesFromElsewhereAndNothingIsMadeOfMarkup(String name) throws IOException {
        String text = page(name).replace("http://www.w3.org/2000/svg", "");

        assertFalse(text.contains("http://") || text.contains("https://"), "an address outside in " + name);
        assertFalse(
                text.contains("innerHTML") || text.contains("outerHTML") || text.contains("insertAdjacentHTML"),
                "values of nodes are hostile; only text nodes may hold them");
    }
}
