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
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each command is declared as a real redis-server declares it: COMMAND INFO, and the facts of COMMAND DOCS. */
class CommandTableRedisIT {

    /** Names of the elements of COMMAND INFO's reply for one command. */
    private static final List<String> ELEMENTS = List.of(
            "name",
            "arity",
            "flags",
            "first key",
            "last key",
            "step",
            "categories",
            "tips",
            "key specs",
            "subcommands");

    private static final int SUBCOMMANDS = 9;
    /** What is the same in COMMAND DOCS; the texts are our own. */
    private static final List<String> FACTS =
            List.of("since", "group", "doc_flags", "deprecated_since", "history", "arguments");
    /** The redis-server of the tests does not know commands since that version. */
    private static final String FIRST_UNKNOWN = "7.2.0";

    /** What differs from Redis 7.0 on purpose, with the reason. Exact: what no longer differs must be taken out. */
    private static final Map<String, String> KNOWN = new TreeMap<>(Map.of(
            "client|no-touch", "Redis 7.2 has it, and clients ask for it",
            "client|setinfo", "Redis 7.2 has it, and clients send it on connecting"));

    @TempDir
    Path folder;

    private final Map<String, String> differences = new TreeMap<>();

    @Test
    void everyCommandIsDeclaredAsInRedis() throws Exception {
        MemoryServer server = new MemoryServer();
        try (RealRedis redis = RealRedis.start(folder)) {
            for (Command command : server.store.commands.all()) {
                if (command.since().compareTo(FIRST_UNKNOWN) >= 0) {
                    continue;
                }
                compare(
                        element(redis.command("COMMAND", "INFO", command.name())),
                        element(Objects.requireNonNull(server.client().command("COMMAND", "INFO", command.name()))));
                compareDocs(command, redis, server);
            }
        }
        Map<String, String> unknown = new TreeMap<>(differences);
        unknown.keySet().removeAll(KNOWN.keySet());
        assertEquals("", lines(unknown));
        assertEquals(
                lines(KNOWN),
                KNOWN.keySet().stream()
                        .filter(differences::containsKey)
                        .map(known -> known + ": " + KNOWN.get(known) + "\n")
                        .collect(Collectors.joining()));
    }

    private static Reply element(Reply info) {
        return ((Reply.Array) info).values().getFirst();
    }

    private void compare(Reply real, Reply ours) {
        List<Reply> own = ((Reply.Array) ours).values();
        String name = text(own.getFirst());
        if (!(real instanceof Reply.Array(List<Reply> theirs))) {
            differences.put(name, "Redis has no such command");
            return;
        }
        for (int i = 0; i < SUBCOMMANDS; i++) {
            // Redis shows sets in the order of their bits, as we do; notes on key specs are left out.
            String expected = show(withoutNotes(theirs.get(i)));
            String actual = show(own.get(i));
            if (!expected.equals(actual)) {
                differences.put(name + " " + ELEMENTS.get(i), "Redis " + expected + ", here " + actual);
            }
        }
        Map<String, Reply> theirSubcommands = byName(theirs.get(SUBCOMMANDS));
        Map<String, Reply> ownSubcommands = byName(own.get(SUBCOMMANDS));
        for (String sub : theirSubcommands.keySet()) {
            if (!ownSubcommands.containsKey(sub)) {
                differences.put(sub, "missing here");
            }
        }
        ownSubcommands.forEach((sub, info) -> {
            Reply theirInfo = theirSubcommands.get(sub);
            if (theirInfo == null) {
                differences.put(sub, "Redis has no such command");
            } else {
                compare(theirInfo, info);
            }
        });
    }

    private static Map<String, Reply> byName(Reply subcommands) {
        TreeMap<String, Reply> byName = new TreeMap<>();
        for (Reply sub : ((Reply.Array) subcommands).values()) {
            byName.put(text(((Reply.Array) sub).values().getFirst()), sub);
        }
        return byName;
    }

    /** In RESP2 a map is an array of names and values. */
    private static Reply withoutNotes(Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> values))) {
            return reply;
        }
        List<Reply> kept = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) instanceof Reply.Bulk
                    && "notes".equals(values.get(i).text())) {
                i++;
            } else {
                kept.add(withoutNotes(values.get(i)));
            }
        }
        return new Reply.Array(kept);
    }

    private void compareDocs(Command command, RealRedis redis, MemoryServer server) throws Exception {
        List<Command> all = new ArrayList<>(List.of(command));
        all.addAll(command.subcommands().values());
        for (Command each : all) {
            Map<String, String> theirs = pairs(redis.command("COMMAND", "DOCS", each.fullName()));
            if (theirs.isEmpty()) {
                continue;
            }
            Reply own = Objects.requireNonNull(server.client().command("COMMAND", "DOCS", each.fullName()));
            Map<String, String> ours = pairs(own);
            for (String fact : FACTS) {
                String expected = theirs.getOrDefault(fact, "");
                String actual = ours.getOrDefault(fact, "");
                if (!expected.equals(actual)) {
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
                pairs.put(name, name.equals("history") ? versions(inner.get(i + 1)) : show(inner.get(i + 1)));
            }
        }
        return pairs;
    }

    private static String versions(Reply history) {
        return history.elements().stream()
                .map(change -> text(element(change)))
                .toList()
                .toString();
    }

    private static String text(Reply reply) {
        return Objects.requireNonNull(reply.text());
    }

    private static String show(Reply reply) {
        return switch (reply) {
            case Reply.Array(List<Reply> values) ->
                values.stream().map(CommandTableRedisIT::show).toList().toString();
            case Reply.Int(long value) -> Long.toString(value);
            default -> String.valueOf(reply.text());
        };
    }

    private static String lines(Map<String, String> map) {
        StringBuilder lines = new StringBuilder();
        map.forEach((key, value) -> lines.append(key).append(": ").append(value).append('\n'));
        return lines.toString();
    }
}
