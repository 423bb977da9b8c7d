package dev.vedette.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import picocli.CommandLine;

/** Keeps the tables and diagrams of the architecture pages equal to the poms and the sources. */
class ArchitecturePageTest {

    private static final Path ROOT = Checkout.file("");
    private static final Path PAGES = ROOT.resolve("docs/internals");

    private static final String FIRST_COLUMN = "(?m)^\\| `([^`]+)` \\|";

    /** Modules that are not part of the product. The page lists them in its table only. */
    private static final Set<String> TOOLS = Set.of("libraries/testkit", "system-tests", "bench");

    @Test
    void theOverviewListsTheTreeAndTheStoresPackages() throws Exception {
        Set<String> directories = new TreeSet<>();
        modules().forEach(module -> directories.add(module.replaceFirst("/.*", "")));
        assertEquals(directories, new TreeSet<>(matches(FIRST_COLUMN, section("architecture.md", "The tree"))));
        try (Stream<Path> entries = Files.list(ROOT.resolve("store-verticle/src/main/java/dev/vedette/store"))) {
            assertEquals(
                    entries.filter(Files::isDirectory)
                            .map(path -> String.valueOf(path.getFileName()))
                            .collect(Collectors.toCollection(TreeSet::new)),
                    new TreeSet<>(matches(FIRST_COLUMN, section("architecture.md", "The store"))));
        }
    }

    @Test
    void theOverviewLeadsToTheCodeOfEveryCommand() throws Exception {
        String table = section("architecture.md", "The commands");
        Set<String> commands = new TreeSet<>(
                new CommandLine(VedetteMain.class).getSubcommands().keySet());
        commands.remove("help");
        assertEquals(commands, new TreeSet<>(matches("`vedette (\\w+)`", table)));
        for (String name : matches("`([a-z.]+\\.[A-Z]\\w+)`", table)) {
            assertNotNull(getClass().getResource("/dev/vedette/" + name.replace('.', '/') + ".class"), name);
        }
        assertTrue(modules().containsAll(matches("(?m)`([^`]+)` \\|$", table)), table);
    }

    @Test
    void theTableListsEveryModule() throws Exception {
        assertEquals(
                new TreeSet<>(modules()), new TreeSet<>(matches(FIRST_COLUMN, section("modules.md", "Dependencies"))));
    }

    @Test
    void theModuleDiagramShowsTheDependenciesOfThePoms() throws Exception {
        Map<String, List<String>> uses = dependencies();
        Set<String> expected = new TreeSet<>();
        uses.forEach((module, used) -> used.stream()
                .filter(target -> used.stream().noneMatch(other -> reaches(uses, other, target)))
                .forEach(target -> expected.add(module + " --> " + target)));
        Set<String> drawn = new TreeSet<>();
        for (String line : matches("(?m)^ *(\\S+ --> .*)$", section("modules.md", "Dependencies"))) {
            String[] ends = line.split(" --> ");
            Stream.of(ends[1].split(" & ")).forEach(target -> drawn.add(ends[0] + " --> " + target));
        }
        assertEquals(String.join("\n", expected), String.join("\n", drawn));
    }

    @Test
    void theWriteDiagramNamesExistingClasses() throws Exception {
        Set<String> files = new TreeSet<>();
        for (String module : List.of("store-verticle", "replication-verticle", "libraries/keyspace")) {
            try (Stream<Path> sources = Files.walk(ROOT.resolve(module + "/src/main/java"))) {
                files.addAll(
                        sources.map(path -> String.valueOf(path.getFileName())).collect(Collectors.toSet()));
            }
        }
        List<String> named = matches(
                "(?m)(?:^ +|[>|&] )([A-Z]\\w+)",
                section("write-path.md", "From the socket to the replicas").split("```")[1]);
        assertTrue(named.contains("Dispatcher"), named.toString());
        named.forEach(name -> assertTrue(files.contains(name + ".java"), name + " does not exist"));
    }

    private static boolean reaches(Map<String, List<String>> uses, String from, String to) {
        return uses.getOrDefault(from, List.of()).stream().anyMatch(next -> next.equals(to) || reaches(uses, next, to));
    }

    /** Returns the direct dependencies between the product's modules, by the last part of their directory names. */
    private static Map<String, List<String>> dependencies() throws Exception {
        Map<String, String> names = new HashMap<>();
        Map<String, List<String>> uses = new HashMap<>();
        for (String module : modules()) {
            if (!TOOLS.contains(module)) {
                Document pom = pom(ROOT.resolve(module));
                String name = module.substring(module.lastIndexOf('/') + 1);
                names.put(texts(pom, "/project/artifactId").getFirst(), name);
                uses.put(
                        name,
                        texts(
                                pom,
                                "/project/dependencies/dependency[groupId='dev.vedette' and not(scope='test')]/artifactId"));
            }
        }
        uses.values().forEach(artifacts -> artifacts.replaceAll(artifact -> names.getOrDefault(artifact, artifact)));
        return uses;
    }

    private static List<String> modules() throws Exception {
        return texts(pom(ROOT), "//modules/module");
    }

    private static Document pom(Path directory) throws Exception {
        return DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(directory.resolve("pom.xml").toFile());
    }

    private static List<String> texts(Document pom, String path) throws XPathExpressionException {
        List<String> texts = new ArrayList<>();
        XPathFactory.newDefaultInstance()
                .newXPath()
                .evaluateExpression(path, pom, XPathNodes.class)
                .forEach(node -> texts.add(node.getTextContent()));
        return texts;
    }

    private static String section(String page, String heading) throws IOException {
        return matches("(?s)\n## " + heading + "\n(.*?)(?:\n## |\\z)", Files.readString(PAGES.resolve(page)))
                .getFirst();
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
