package dev.vedette.tools.transfer.verify;

import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The number of calls by lower-case command name, from INFO commandstats of one or more servers. */
record CommandCounts(Map<String, Long> calls) {

    private static final String PREFIX = "cmdstat_";

    /** The commands that remove data without naming keys. */
    static final Set<String> FLUSHES =
            Set.of("flushall", "flushdb", "sflush", "swapdb", "function|flush", "cluster|flushslot");

    static CommandCounts parse(String info) {
        Map<String, Long> calls = new HashMap<>();
        InfoFields.scan(info, (name, value) -> {
            if (name.startsWith(PREFIX)) {
                String count = InfoFields.parts(value).getOrDefault("calls", "");
                calls.merge(name.substring(PREFIX.length()), InfoFields.whole(count, 0), Long::sum);
            }
        });
        return new CommandCounts(calls);
    }

    /** Returns the commands whose count has changed, with the difference. */
    Map<String, Long> since(CommandCounts earlier) {
        Map<String, Long> added = new HashMap<>(calls);
        earlier.calls.forEach((name, count) -> added.merge(name, -count, Long::sum));
        added.values().removeIf(count -> count == 0);
        return added;
    }

    static boolean isFlush(byte[][] command) {
        String name = ByteText.lower(ByteText.of(command[0]));
        return FLUSHES.contains(name.equals("function") ? name + "|" + ByteText.lower(ByteText.of(command[1])) : name);
    }
}
