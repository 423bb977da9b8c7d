package dev.vedette.store.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares directives and ACL rules with Redis 8.8 and Valkey 9.1, as scripts/record-peer-configuration.py recorded them. */
class PeerConfigurationTest {

    private static final List<String> PEERS = List.of("redis8", "valkey9");
    private static final Path MANUAL = Path.of("..", "docs", "reference", "configuration.md");
    private static final Reply OK = new Reply.Simple("OK");

    @TempDir
    Path directory;

    private static List<String> recorded(String peer, String file) throws IOException {
        return Files.readAllLines(
                Path.of("src", "test", "resources", "peers", peer, file), StandardCharsets.ISO_8859_1);
    }

    private static List<String> texts(@Nullable Reply reply) {
        return Objects.requireNonNull(reply).elements().stream()
                .map(Reply::text)
                .toList();
    }

    /** Returns the names in the row of the manual's table of differences that starts with this text. */
    private static Set<String> listed(String row) throws IOException {
        String line = Files.readAllLines(MANUAL).stream()
                .filter(text -> text.startsWith("| " + row))
                .findFirst()
                .orElseThrow();
        Set<String> names = new TreeSet<>();
        Pattern.compile("`([^`]+)`")
                .matcher(line.split("\\|", -1)[2])
                .results()
                .forEach(name -> names.add(name.group(1)));
        return names;
    }

    @Test
    void directivesDifferOnlyAsTheManualSays() throws Exception {
        ServerConfig defaults = ServerConfig.defaults(directory);
        Set<String> shown = defaults.get(List.of("*")).keySet();
        Set<String> hidden = new TreeSet<>();
        Set<String> fixed = new TreeSet<>();
        Set<String> withOtherDefault = new TreeSet<>();
        Set<String> withSameDefault = new HashSet<>(Set.of("dir"));
        for (String peer : PEERS) {
            for (String line : recorded(peer, "directives.txt")) {
                String[] cells = line.split("\t", -1);
                String name = cells[0];
                Directive directive = Objects.requireNonNull(Directives.find(name), name);
                if (!shown.contains(name)) {
                    hidden.add(name);
                }
                if (cells[2].equals("settable") && directive.is(Directive.Trait.IMMUTABLE)) {
                    fixed.add(name);
                }
                (cells[1].equals(defaults.show(name)) ? withSameDefault : withOtherDefault).add(name);
                for (String choice : cells.length > 3 ? cells[3].split(" ", -1) : new String[0]) {
                    // As in Redis, oom-score-adj shows "relative" as its synonym.
                    assertEquals(
                            choice.equals("relative") ? "yes" : choice,
                            ServerConfig.of(directory, name + " " + choice).show(name),
                            name);
                }
            }
        }
        withOtherDefault.removeAll(withSameDefault);
        assertEquals(listed("Returned by CONFIG GET only by name"), hidden);
        assertEquals(listed("Rejected by CONFIG SET"), fixed);
        assertEquals(listed("Default differs from both"), withOtherDefault);
    }

    /** The file was written by DEBUG CONFIG-REWRITE-FORCE-ALL, so it also has the directives that the server hides. */
    @ParameterizedTest
    @ValueSource(strings = {"redis8", "valkey9"})
    void aRewrittenFileStartsWithItsRestrictions(String peer) throws Exception {
        MemoryClient client = new MemoryServer(recorded(peer, "rewritten.conf").toArray(String[]::new)).client();
        assertEquals(OK, client.command("AUTH", "app", "secret"));
        assertInstanceOf(Reply.Null.class, client.command("GET", "app:1"));
        assertEquals(new Reply.Error("NOPERM No permissions to access a key"), client.command("GET", "other"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis8", "valkey9"})
    void rulesMayNameEveryCommandAndCategory(String peer) throws IOException {
        MemoryClient client = new MemoryServer().client();
        for (String name : recorded(peer, "acl-names.txt")) {
            assertEquals(OK, client.command("ACL", "SETUSER", "u", "+" + name, "-" + name), name);
        }
    }

    @Test
    void onlyTheCategoryOfTheArrayExtensionIsMissing() throws IOException {
        Set<String> missing = new TreeSet<>();
        for (String peer : PEERS) {
            recorded(peer, "acl-names.txt").stream()
                    .filter(name -> name.startsWith("@"))
                    .forEach(missing::add);
        }
        texts(new MemoryServer().client().command("ACL", "CAT")).forEach(name -> missing.remove("@" + name));
        assertEquals(Set.of("@array"), missing);
    }

    /** A rule that either server accepts has that server's result. Otherwise it has Valkey's error. */
    @Test
    void rulesHaveTheSameResult() throws IOException {
        List<String> ofRedis = recorded("redis8", "acl-rules.txt");
        List<String> ofValkey = recorded("valkey9", "acl-rules.txt");
        MemoryClient client = new MemoryServer().client();
        for (int i = 0; i < ofRedis.size(); i++) {
            String[] cells = (ofRedis.get(i).contains("\tERR") ? ofValkey : ofRedis)
                    .get(i)
                    .split("\t", -1);
            Reply reply = Objects.requireNonNull(client.command(("ACL SETUSER u " + cells[0]).split(" ", -1)));
            String result = reply.isError()
                    ? reply.text()
                    : texts(client.command("ACL", "LIST")).getLast();
            assertEquals(cells[1].replace(" alldbs", ""), result, cells[0]);
            client.command("ACL", "DELUSER", "u");
        }
    }

    @Test
    void aRewriteKeepsModuleSettingsAndDropsAlldbs() throws Exception {
        String old = "search-workers 9\nmine.size 3\nuser default on nopass sanitize-payload ~* &* alldbs +@all\n";
        String text = ConfigRewriter.rewritten(
                old, ServerConfig.of(directory, old), new MemoryServer(old).store.users.describeForRewrite(), false);
        assertTrue(text.startsWith(old.replace(" alldbs", "")), text);
    }
}
