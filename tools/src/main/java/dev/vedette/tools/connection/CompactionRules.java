package dev.vedette.tools.connection;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Map;

/** Detects the compaction rules of time series, which a DUMP payload omits. */
public final class CompactionRules {

    public static final String OMISSION = "a time series that was read with DUMP has a compaction rule, or refuses"
            + " TS.INFO. Such rules are not copied; create them again with TS.CREATERULE.";

    private CompactionRules() {}

    public static boolean isSeries(byte[] payload) {
        return DumpPayload.opaqueType(payload).filter("TSDB-TYPE"::equals).isPresent();
    }

    /** Returns whether one of these series may be the source or the destination of a rule. Keys have one byte per char. */
    public static boolean mayInvolve(List<String> series, ReadBudget.Commands server) throws ToolException {
        List<byte[][]> queries = series.stream()
                .map(key -> ByteText.bytes(List.of("TS.INFO", key)))
                .toList();
        return !queries.isEmpty() && server.pipeline(queries).stream().anyMatch(CompactionRules::mayHaveRule);
    }

    private static boolean mayHaveRule(Reply info) {
        if (info instanceof Reply.Error(String error)) {
            // The module's own errors mean that the series has just been deleted or replaced.
            return !error.contains("TSDB:") && !error.startsWith("WRONGTYPE");
        }
        Map<String, Reply> fields = ServerReader.pairs(info);
        return !fields.getOrDefault("rules", Reply.Array.of()).elements().isEmpty()
                || fields.get("sourceKey") instanceof Reply.Bulk;
    }
}
