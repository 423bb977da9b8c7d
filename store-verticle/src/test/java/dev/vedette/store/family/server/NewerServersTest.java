package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.testkit.Checkout;
import java.nio.file.Files;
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

/** Compares the commands with recordings of Redis 8.8 and Valkey 9.1. {@link NewerServersLive} verifies the recordings. */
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

    /** {@link CommandTableRedisIT} checks the older commands. */
    @Test
    void commandsAddedAfterRedis70AreDeclaredAsInANewerServer() {
        List<String> differences = new ArrayList<>();
        for (Command command : new MemoryServer().store.commands.declared()) {
            String name = command.fullName();
            List<String> facts = Objects.requireNonNull(ours.commands().get(name));
            for (int i = 0; i < ServerFacts.OPTIONS && isNewer(command); i++) {
                if (!ServerFacts.declares(newer, name, i, facts.get(i))) {
                    differences.add(name + " " + ServerFacts.FACTS.get(i) + ": " + facts.get(i));
                }
            }
        }
        assertEquals("", String.join("\n", differences));
    }

    static boolean isNewer(Command command) {
        return command.since().compareTo("7.2.0") >= 0;
    }
}
