package dev.vedette.system.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.store.family.server.ServerFacts;
import dev.vedette.testkit.Checkout;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the commands with recordings of Redis 8.8 and Valkey 9.1. {@code NewerServersLive} verifies the recordings. */
class NewerServersTest {

    private final ServerFacts ours;
    private final List<ServerFacts> newer;

    NewerServersTest() throws Exception {
        ours = ServerFacts.ours();
        newer = ServerFacts.newer();
    }

    @Test
    void theManualListsExactlyTheMissingCommandsAndOptions() throws Exception {
        Set<String> missing = new TreeSet<>();
        for (ServerFacts theirs : newer) {
            for (String command : theirs.commands().keySet()) {
                String name = command.replace('|', ' ').toUpperCase(Locale.ROOT);
                if (!ours.commands().containsKey(command)) {
                    missing.add(name);
                } else {
                    theirs.options(command).stream()
                            .filter(option -> !ours.options(command).contains(option))
                            .forEach(option -> missing.add(name + " ... " + option));
                }
            }
        }
        String page = Files.readString(Checkout.file("docs/reference/differences.md"));
        String section = page.split("\n## Missing commands\n", 2)[1].split("\n## ", 2)[0];
        Set<String> listed = Pattern.compile("`([A-Z][^`]*)`")
                .matcher(section)
                .results()
                .flatMap(match -> perToken(match.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(missing, listed);
    }

    /** The recordings list each token of an option separately, so "COMMAND ... NO ONE" stands for two entries. */
    private static Stream<String> perToken(String entry) {
        String[] parts = entry.split(" \\.\\.\\. ", 2);
        return parts.length == 1
                ? Stream.of(entry)
                : Stream.of(parts[1].split(" ", -1)).map(token -> parts[0] + " ... " + token);
    }

    /** {@code CommandTableRedisIT} checks the older commands. */
    @Test
    void commandsAddedAfterRedis70AreDeclaredAsInANewerServer() {
        List<String> differences = new ArrayList<>();
        for (Command command : new MemoryServer().store.commands.declared()) {
            String name = command.fullName();
            List<String> facts = Objects.requireNonNull(ours.commands().get(name));
            for (int i = 0; i < ServerFacts.OPTIONS && ServerFacts.isNewer(command) && isRecorded(command); i++) {
                // Categories are a set. Vedette lists those of extensions last.
                String fact = facts.get(i).replaceFirst("(@fast|@slow), @array", "@array, $1");
                if (!ServerFacts.declares(newer, name, i, fact)) {
                    differences.add(name + " " + ServerFacts.FACTS.get(i) + ": " + facts.get(i));
                }
            }
        }
        assertEquals("", String.join("\n", differences));
    }

    /** The recorded Redis precedes 8.10. It lacks most modules, and gives the commands of vector sets no ACL category. */
    private static boolean isRecorded(Command command) {
        return !command.since().equals("8.10.0") && !command.name().matches("v.*|.*[._].*");
    }

    @Test
    void theArrayAndTheVectorSetInADumpOfRedisAreUsable(@TempDir Path directory) throws Exception {
        Files.copy(
                Checkout.file("store-verticle/src/test/resources/dumps/redis-8.8.rdb.bin"),
                directory.resolve("dump.rdb"));
        MemoryClient client = new MemoryServer("dir " + directory, "enable-debug-command yes").client();
        client.command("DEBUG", "RELOAD", "NOSAVE");
        assertEquals(
                "sparse",
                Objects.requireNonNull(client.command("ARGET", "array", "100000000000"))
                        .text());
        Reply nearest = Objects.requireNonNull(client.command("VSIM", "vectors", "VALUES", "2", "1", "2"));
        assertEquals(
                List.of("element"), nearest.elements().stream().map(Reply::text).toList());
    }

    @Test
    void aclCatListsTheCategoriesOfBothServers() throws Exception {
        Set<String> missing = new TreeSet<>();
        for (String peer : List.of("redis8", "valkey9")) {
            Files.readAllLines(Checkout.file("store-verticle/src/test/resources/peers/" + peer + "/acl-names.txt"))
                    .stream()
                    .filter(name -> name.startsWith("@"))
                    .forEach(missing::add);
        }
        assertTrue(missing.contains("@array"));
        Objects.requireNonNull(new MemoryServer().client().command("ACL", "CAT"))
                .elements()
                .forEach(name -> missing.remove("@" + name.text()));
        assertEquals(Set.of(), missing);
    }
}
