package dev.vedette.launcher.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every directive of the supported Redis and Valkey versions is implemented, is documented as having no effect, or
 * causes a warning. {@code directives.txt} lists them all.
 */
class DirectivesTest {

    private static final Path MANUAL = Path.of("..", "docs", "reference", "configuration.md");

    /**
     * A line of directives.txt.
     *
     * @param names the name and its aliases, with this server's name first
     * @param standard the default
     * @param typical a value other than the default
     */
    private record Line(List<String> names, String standard, String typical) {
        String name() {
            return names.getFirst();
        }

        String text() {
            return name() + " " + typical;
        }
    }

    @TempDir
    Path folder;

    private List<Line> lines = List.of();

    @BeforeEach
    void read() throws IOException {
        try (InputStream in = DirectivesTest.class.getResourceAsStream("/directives.txt")) {
            lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .map(parts -> new Line(List.of(parts[0].split(" ", -1)), parts[1], parts[2]))
                    .toList();
        }
        assertTrue(lines.size() > 200);
    }

    /** Returns the main sources in which the name of an implemented directive can occur. */
    private static String code() throws IOException {
        StringBuilder code = new StringBuilder();
        for (String module : List.of(
                "store-verticle",
                "extensions/probabilistic",
                "extensions/search",
                "extensions/timeseries",
                "extensions/vectorset",
                "launcher",
                "runtime/process",
                "runtime/server",
                "runtime/training",
                "libraries/tls",
                "libraries/acl",
                "libraries/config")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                        .filter(path -> !path.endsWith("MissingFeatures.java"))
                        .filter(path -> !path.getFileName().toString().endsWith("Directives.java"))
                        .toList()) {
                    code.append(Files.readString(file));
                }
            }
        }
        return code.toString();
    }

    private boolean isNamedAtTheStart(Line line) throws FatalConfigException {
        return MissingFeatures.in(ServerConfig.of(folder, line.text())).stream()
                .anyMatch(finding -> finding.startsWith(line.name() + " is "));
    }

    @Test
    void eachWorksOrHasNothingToDoOrIsNamed() throws Exception {
        String code = code();
        Map<String, String> wrong = new TreeMap<>();
        for (Line line : lines) {
            Directive directive = Directives.find(line.name());
            if (directive == null) {
                wrong.put(line.name(), "unknown");
                continue;
            }
            List<String> is = new ArrayList<>();
            if (code.contains('"' + line.name() + '"')) {
                is.add("obeyed");
            }
            if (directive.is(Directive.Trait.NO_EFFECT)) {
                is.add("without effect");
            }
            if (isNamedAtTheStart(line) && !is.contains("obeyed")) {
                is.add("named at the start");
            }
            if (is.size() != 1) {
                wrong.put(line.name(), is.toString());
            }
        }
        assertEquals(Map.of(), wrong);
    }

    @Test
    void eachIsTakenByAllItsNamesWithTheSameDefault() throws Exception {
        for (Line line : lines) {
            ServerConfig defaults = ServerConfig.defaults(folder);
            if (!line.name().equals("dir")) {
                assertEquals(line.standard(), defaults.show(line.name()), line.name());
            }
            for (String name : line.names()) {
                ServerConfig config = ServerConfig.of(folder, name + " " + line.typical());
                assertNotEquals(defaults.show(line.name()), config.show(line.name()), name);
            }
        }
    }

    @Test
    void aSentinelTakesThemToo() {
        for (Line line : lines) {
            for (String name : line.names()) {
                SentinelConfigReader.Outcome outcome =
                        SentinelConfigReader.read(name + " " + line.typical(), "", folder);
                assertInstanceOf(SentinelConfigReader.Outcome.Read.class, outcome, name);
            }
        }
    }

    private static String section(String title) throws IOException {
        String rest = Files.readString(MANUAL).split("\n## " + title + "\n", -1)[1];
        return rest.split("\n## ", -1)[0];
    }

    private static Set<String> quoted(String text) {
        Set<String> names = new TreeSet<>();
        Matcher matcher = Pattern.compile("`([a-z_]+[a-z0-9_-]*)`").matcher(text);
        while (matcher.find()) {
            names.add(matcher.group(1));
        }
        return names;
    }

    @Test
    void theManualListsThoseWithoutEffect() throws IOException {
        Set<String> idle = new TreeSet<>();
        for (Directive directive : Directives.ALL) {
            if (directive.is(Directive.Trait.NO_EFFECT)) {
                idle.add(directive.name());
            }
        }
        Set<String> listed = new TreeSet<>();
        for (String row : section("Directives without effect").split("\n", -1)) {
            if (row.startsWith("| `")) {
                listed.addAll(quoted(row.split("\\|", -1)[1]));
            }
        }
        assertEquals(idle, listed);
    }

    @Test
    void theManualListsWhatIsNamedAtTheStart() throws Exception {
        Set<String> listed = quoted(section("Unsupported directives"));
        for (Line line : lines) {
            assertEquals(
                    isNamedAtTheStart(line),
                    listed.contains(line.name())
                            || section("Unsupported directives").contains("`" + line.name() + " yes`"),
                    line.name());
        }
    }

    @Test
    void theManualListsOurOwnWithTheirDefaults() throws IOException {
        Map<String, String> listed = new TreeMap<>();
        for (String row : section("Vedette's own directives").split("\n", -1)) {
            if (row.startsWith("| `")) {
                String[] cells = row.replace("`", "").split("\\|", -1);
                listed.put(cells[1].strip(), cells[2].strip());
            }
        }
        Map<String, String> own = new TreeMap<>();
        for (String name : Directives.OWN) {
            own.put(name, ServerConfig.defaults(folder).show(name));
        }
        SentinelConfigReader.Outcome outcome =
                SentinelConfigReader.read("sentinel monitor m 127.0.0.1 6379 1", "", folder);
        SentinelSettings.Master master = assertInstanceOf(SentinelConfigReader.Outcome.Read.class, outcome)
                .config()
                .settings()
                .masters()
                .getFirst();
        own.put(
                "sentinel down-after-hint-milliseconds",
                String.valueOf(master.options().hintMs()));
        own.put("sentinel failover-emptied-master", master.options().failoverEmptied() ? "yes" : "no");
        assertEquals(own, listed);
    }

    /** Every directive must be listed with its origin. */
    @Test
    void allThatThereAreAreInOneOfTheLists() {
        Set<String> known = new TreeSet<>(Directives.OWN);
        lines.forEach(line -> known.add(line.name()));
        Set<String> declared = new TreeSet<>();
        Directives.ALL.forEach(directive -> declared.add(directive.name()));
        assertEquals(known, declared);
    }
}
