package dev.vedette.console.traffic;

import dev.vedette.console.client.CommandTable;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.ReplyFields;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Counts the accesses per key in MONITOR output. OBJECT FREQ would need an LFU eviction policy and a scan of all keys,
 * whereas MONITOR works with every policy and distinguishes reads from writes.
 */
final class KeyAccessCounts {

    private static final int SHOWN_MAX = 50;

    /**
     * Position of the numkeys argument, by command. Scripts are omitted because MONITOR shows the commands that they
     * run.
     */
    private static final Map<String, Integer> KEY_COUNT_AT = Map.ofEntries(
            Map.entry("zunion", 1),
            Map.entry("zinter", 1),
            Map.entry("zdiff", 1),
            Map.entry("zintercard", 1),
            Map.entry("sintercard", 1),
            Map.entry("sunioncard", 1),
            Map.entry("sdiffcard", 1),
            Map.entry("lmpop", 1),
            Map.entry("zmpop", 1),
            Map.entry("blmpop", 2),
            Map.entry("bzmpop", 2),
            Map.entry("zunionstore", 2),
            Map.entry("zinterstore", 2),
            Map.entry("zdiffstore", 2));

    private record Uses(int all, int writes) {
        Uses plus(Uses other) {
            return new Uses(all + other.all, writes + other.writes);
        }
    }

    private final CommandTable table;
    private final Map<String, Uses> uses = new HashMap<>();
    private final long database;
    private final String prefix;
    private int commands;

    /** Counts the keys of one database that start with a prefix. */
    KeyAccessCounts(CommandTable table, long database, String prefix) {
        this.table = table;
        this.database = database;
        this.prefix = prefix;
    }

    void count(MonitorLine line) {
        commands++;
        table.find(line.command()).filter(_ -> line.database() == database).ifPresent(entry -> {
            Uses use = new Uses(1, entry.flags().contains("write") ? 1 : 0);
            keys(entry, line.command()).stream()
                    .filter(key -> key.startsWith(prefix))
                    .forEach(key -> uses.merge(key, use, Uses::plus));
        });
    }

    /** Returns whether the sample is large enough to stop MONITOR, which slows the node down. */
    boolean isFull() {
        return commands >= 100_000 || uses.size() >= 100_000;
    }

    JsonObject toJson() {
        return JsonObject.of(
                "commands",
                commands,
                "keys",
                uses.entrySet().stream()
                        .sorted(Comparator.comparingInt(entry -> -entry.getValue().all))
                        .limit(SHOWN_MAX)
                        .map(entry -> JsonObject.of(
                                "key",
                                Escapes.line(entry.getKey()),
                                "uses",
                                entry.getValue().all,
                                "writes",
                                entry.getValue().writes))
                        .toList());
    }

    private static List<String> keys(CommandTable.Entry entry, List<String> command) {
        String name = entry.name();
        List<String> keys = IntStream.range(1, command.size())
                .filter(index -> entry.isKey(index, command.size()))
                .mapToObj(command::get)
                .collect(Collectors.toCollection(ArrayList::new));
        Integer countAt = KEY_COUNT_AT.get(name);
        if (countAt != null && countAt < command.size()) {
            command.stream()
                    .skip(countAt + 1L)
                    .limit(Math.max(0, ReplyFields.number(command.get(countAt))))
                    .forEach(keys::add);
        } else if (name.startsWith("xread")) {
            List<String> keysAndIds = command.stream()
                    .dropWhile(word -> !word.equalsIgnoreCase("STREAMS"))
                    .skip(1)
                    .toList();
            return keysAndIds.subList(0, keysAndIds.size() / 2);
        }
        return keys;
    }
}
