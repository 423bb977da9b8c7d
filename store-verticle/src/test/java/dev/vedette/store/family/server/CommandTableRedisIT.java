package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.testkit.RealRedis;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each command of Redis 7.0 is declared as that server declares it, in COMMAND INFO and the facts of COMMAND DOCS, unless
 * Redis 8.8 or Valkey 9.1 has changed the declaration.
 */
class CommandTableRedisIT {

    /** The fields of COMMAND DOCS that must be equal. The descriptions are our own. */
    private static final List<String> FACTS =
            List.of("since", "group", "doc_flags", "deprecated_since", "history", "arguments");

    /** Commands that no other server has. */
    private static final Set<String> OWN = Set.of(
            "control",
            "cluster|importslots",
            "cluster|relay",
            "cluster|discover",
            "cluster|raise-feature-level",
            "cluster|recover-shard",
            "cluster|recover-voters",
            "cluster|voters");

    private static final Pattern NEWER_ARGUMENT = Pattern.compile("since, (7\\.[24]|[89]\\.)");

    @TempDir
    Path folder;

    private final Map<String, String> differences = new TreeMap<>();

    private final List<ServerFacts> newer;
    private final ServerFacts ourFacts;

    CommandTableRedisIT() throws Exception {
        newer = ServerFacts.newer();
        ourFacts = ServerFacts.ours();
    }

    @Test
    void everyCommandIsDeclaredAsInRedis() throws Exception {
        MemoryServer server = new MemoryServer();
        try (RealRedis redis = RealRedis.start(folder)) {
            ServerFacts old = ServerFacts.query(redis::command);
            old.commands().forEach(this::compare);
            for (Command command : server.store.commands.all()) {
                if (!ServerFacts.isNewer(command) && !OWN.contains(command.name())) {
                    compareDocs(command, redis, server, old);
                }
            }
        }
        assertEquals("", lines(differences));
    }

    private static Reply element(Reply info) {
        return ((Reply.Array) info).values().getFirst();
    }

    private void compare(String name, List<String> theirs) {
        List<String> own = ourFacts.commands().get(name);
        if (own == null) {
            differences.put(name, "missing here");
            return;
        }
        for (int i = 0; i < ServerFacts.OPTIONS; i++) {
            if (!theirs.get(i).equals(own.get(i)) && !ServerFacts.declares(newer, name, i, own.get(i))) {
                differences.put(
                        name + " " + ServerFacts.FACTS.get(i), "Redis " + theirs.get(i) + ", here " + own.get(i));
            }
        }
    }

    /** Returns whether the command has options that Redis 7.0 lacks, and has lost none. */
    private boolean hasNewerOptions(String name, ServerFacts old) {
        Set<String> options = ourFacts.options(name);
        return options.containsAll(old.options(name)) && !options.equals(old.options(name));
    }

    private void compareDocs(Command command, RealRedis redis, MemoryServer server, ServerFacts old) throws Exception {
        List<Command> all = new ArrayList<>(List.of(command));
        all.addAll(command.subcommands().values());
        for (Command each : all) {
            Map<String, String> theirs = pairs(redis.command("COMMAND", "DOCS", each.fullName()));
            if (theirs.isEmpty()) {
                if (!ServerFacts.isNewer(each) && !OWN.contains(each.fullName())) {
                    differences.put(each.fullName(), "Redis has no such command");
                }
                continue;
            }
            Reply own = Objects.requireNonNull(server.client().command("COMMAND", "DOCS", each.fullName()));
            Map<String, String> ours = pairs(own);
            for (String fact : FACTS) {
                String expected = theirs.getOrDefault(fact, "");
                String actual = ours.getOrDefault(fact, "");
                boolean extended = fact.equals("arguments")
                        && (each.name().equals("bitcount") // Valkey makes its end optional.
                                || hasNewerOptions(each.fullName(), old)
                                || NEWER_ARGUMENT.matcher(actual).find());
                if (!expected.equals(actual) && !extended) {
                    differences.put(each.fullName() + " " + fact, "Redis " + expected + ", here " + actual);
                }
            }
        }
    }

    private static Map<String, String> pairs(Reply docs) {
        TreeMap<String, String> pairs = new TreeMap<>();
        List<Reply> outer = ((Reply.Array) docs).values();
        if (outer.size() == 2) {
            List<Reply> inner = ((Reply.Array) outer.get(1)).values();
            for (int i = 0; i + 1 < inner.size(); i += 2) {
                String name = text(inner.get(i));
                pairs.put(
                        name, name.equals("history") ? versions(inner.get(i + 1)) : ServerFacts.show(inner.get(i + 1)));
            }
        }
        return pairs;
    }

    private static String versions(Reply history) {
        return history.elements().stream()
                .map(change -> text(element(change)))
                .filter(version -> version.compareTo("7.2.0") < 0)
                .collect(Collectors.joining(" "));
    }

    private static String text(Reply reply) {
        return Objects.requireNonNull(reply.text());
    }

    private static String lines(Map<String, String> map) {
        StringBuilder lines = new StringBuilder();
        map.forEach((key, value) -> lines.append(key).append(": ").append(value).append('\n'));
        return lines.toString();
    }
}
