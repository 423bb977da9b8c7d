package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Summarizes a time series: its options and rules, and enough points for a chart. */
final class SeriesSummary {

    static final String TYPE = "TSDB-TYPE";

    private static final int POINTS_MAX = 600;
    private static final int ITEMS_MAX = 100;
    private static final int TEXT_BYTES_MAX = 1000;

    private SeriesSummary() {}

    /** Returns {@code series}. Its points cover the request's {@code from} and {@code to}, and are means if {@code bucketMillis} exceeds 1. */
    static Future<JsonObject> read(NodeSession node, String key, ApiRequest request) {
        return node.ask("TS.INFO", key).compose(info -> {
            long from = request.number("from", number(info, "firstTimestamp"), 0, Long.MAX_VALUE);
            long to = request.number("to", Math.max(from, number(info, "lastTimestamp")), from, Long.MAX_VALUE);
            JsonObject series = describe(info).put("from", from).put("to", to);
            String start = Long.toString(from);
            String end = Long.toString(to);
            return node.ask("TS.RANGE", key, start, end, "COUNT", Integer.toString(POINTS_MAX + 1))
                    .compose(samples -> {
                        if (samples.elements().size() <= POINTS_MAX) {
                            return Future.succeededFuture(withPoints(series, 1, samples));
                        }
                        long bucketMillis = (to - from) / POINTS_MAX + 1;
                        String bucket = Long.toString(bucketMillis);
                        return node.ask("TS.RANGE", key, start, end, "ALIGN", start, "AGGREGATION", "avg", bucket)
                                .map(means -> withPoints(series, bucketMillis, means));
                    });
        });
    }

    private static JsonObject withPoints(JsonObject series, long bucketMillis, Reply points) {
        return JsonObject.of(
                "series",
                series.put("bucketMillis", bucketMillis)
                        .put(
                                "points",
                                points.elements().stream()
                                        .map(ReplyFields::strings)
                                        .toList()));
    }

    private static JsonObject describe(Reply info) {
        return new JsonObject()
                .put("samples", number(info, "totalSamples"))
                .put("retentionMillis", number(info, "retentionTime"))
                .put("source", text(ReplyFields.field(info, "sourceKey")))
                .put("labels", table(ReplyFields.field(info, "labels")))
                .put("rules", table(ReplyFields.field(info, "rules")));
    }

    private static long number(Reply info, String name) {
        return Math.max(0, ReplyFields.number(ReplyFields.field(info, name)));
    }

    private static List<List<String>> table(Reply rows) {
        return rows.elements().stream()
                .limit(ITEMS_MAX)
                .map(row -> row.elements().stream().map(SeriesSummary::text).toList())
                .toList();
    }

    private static String text(Reply reply) {
        return Escapes.abbreviated(ReplyFields.bytes(reply), TEXT_BYTES_MAX);
    }
}
