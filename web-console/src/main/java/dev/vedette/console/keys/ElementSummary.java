package dev.vedette.console.keys;

import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/** Summarizes an array or a vector set: its parameters and its first elements. */
final class ElementSummary {

    private static final String ARRAY = "array";
    private static final String ELEMENTS_MAX = "100";
    private static final int TEXT_BYTES_MAX = 1000;
    private static final List<String> PARAMETERS =
            List.of("count", "len", "next-insert-index", "size", "vector-dim", "quant-type", "hnsw-m");

    private ElementSummary() {}

    static boolean covers(String type) {
        return type.equals(ARRAY) || type.equals("vectorset");
    }

    /** Returns {@code parameters} and {@code firstElements}, both as pairs of a name and a value. */
    static Future<JsonObject> read(NodeSession node, String key, String type) {
        boolean isArray = type.equals(ARRAY);
        return node.ask(isArray ? "ARINFO" : "VINFO", key)
                .map(ReplyFields::pairs)
                .compose(info -> (isArray ? ofArray(node, key) : ofVectorSet(node, key))
                        .map(elements -> JsonObject.of(
                                "parameters",
                                PARAMETERS.stream()
                                        .filter(info::containsKey)
                                        .map(name -> pair(name, info.getOrDefault(name, "")))
                                        .toList(),
                                "firstElements",
                                elements)));
    }

    private static Future<List<List<String>>> ofArray(NodeSession node, String key) {
        return node.ask("ARSCAN", key, "0", Long.toUnsignedString(-2), "LIMIT", ELEMENTS_MAX)
                .map(reply -> reply.elements().stream()
                        .map(ReplyFields::strings)
                        .map(each -> pair(each.getFirst(), each.getLast()))
                        .toList());
    }

    /** Redis 8.0 lacks VRANGE, and then has no elements to show. */
    private static Future<List<List<String>>> ofVectorSet(NodeSession node, String key) {
        return node.call(List.of("VRANGE", key, "-", "+", ELEMENTS_MAX))
                .map(ReplyFields::strings)
                .compose(names -> names.isEmpty()
                        ? Future.succeededFuture(List.of())
                        : node.pipeline(names.stream()
                                        .map(name -> List.of("VGETATTR", key, name))
                                        .toList())
                                .map(attributes -> IntStream.range(0, names.size())
                                        .mapToObj(i -> pair(
                                                names.get(i), ReplyFields.bytes(node.unlessError(attributes.get(i)))))
                                        .toList()));
    }

    private static List<String> pair(String name, String value) {
        return List.of(Escapes.abbreviated(name, TEXT_BYTES_MAX), Escapes.abbreviated(value, TEXT_BYTES_MAX));
    }
}
