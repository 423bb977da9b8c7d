package dev.vedette.console.keys;

import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Summarizes a value of a probabilistic type: its parameters, and the top items or quantiles if it has any. */
final class SketchSummary {

    private static final String TOP_K = "TopK-TYPE";
    private static final String T_DIGEST = "TDIS-TYPE";

    private static final Map<String, String> INFO_COMMANDS = Map.of(
            "MBbloom--",
            "BF.INFO",
            "MBbloomCF",
            "CF.INFO",
            "CMSk-TYPE",
            "CMS.INFO",
            TOP_K,
            "TOPK.INFO",
            T_DIGEST,
            "TDIGEST.INFO");

    private static final List<String> QUANTILES = List.of("0", "0.25", "0.5", "0.75", "0.9", "0.99", "0.999", "1");
    private static final int ITEMS_MAX = 100;
    private static final int ITEM_BYTES_MAX = 1000;

    private SketchSummary() {}

    static boolean covers(String type) {
        return INFO_COMMANDS.containsKey(type);
    }

    /** Returns {@code parameters} and {@code estimates}, both as pairs of a name and a value. */
    static Future<JsonObject> read(NodeSession node, String key, String type) {
        return node.ask(INFO_COMMANDS.getOrDefault(type, ""), key)
                .compose(info -> estimates(node, key, type)
                        .map(estimates ->
                                JsonObject.of("parameters", pairs(ReplyFields.pairs(info)), "estimates", estimates)));
    }

    private static Future<List<List<String>>> estimates(NodeSession node, String key, String type) {
        return switch (type) {
            case TOP_K -> node.ask("TOPK.LIST", key, "WITHCOUNT").map(reply -> pairs(ReplyFields.pairs(reply)));
            case T_DIGEST ->
                node.ask(Stream.concat(Stream.of("TDIGEST.QUANTILE", key), QUANTILES.stream())
                                .toArray(String[]::new))
                        .map(reply -> IntStream.range(0, QUANTILES.size())
                                .mapToObj(i -> List.of(QUANTILES.get(i), ReplyFields.bytes(ReplyFields.at(reply, i))))
                                .toList());
            default -> Future.succeededFuture(List.of());
        };
    }

    private static List<List<String>> pairs(Map<String, String> fields) {
        return fields.entrySet().stream()
                .limit(ITEMS_MAX)
                .map(field -> List.of(Escapes.abbreviated(field.getKey(), ITEM_BYTES_MAX), field.getValue()))
                .toList();
    }
}
