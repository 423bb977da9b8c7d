package dev.vedette.console.search;

import static dev.vedette.console.client.ReplyFields.at;
import static dev.vedette.console.client.ReplyFields.bytes;
import static dev.vedette.console.client.ReplyFields.field;

import dev.vedette.console.client.Escapes;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the FT.INFO reply of Vedette or Redis to JSON. A number that the node does not report is -1. */
final class IndexJson {

    private static final int TEXT_BYTES_MAX = 1000;

    /** An attribute starts with three pairs: identifier, attribute and type. Flags and more pairs follow. */
    private static final int OPTIONS_AT = 6;

    private IndexJson() {}

    /** An error reply, such as NOPERM, gives only {@code name} and {@code error}. */
    static JsonObject of(String name, Reply info) {
        JsonObject index = JsonObject.of("name", Escapes.line(name));
        if (info instanceof Reply.Error(String error)) {
            return index.put("error", error);
        }
        Reply definition = field(info, "index_definition");
        return index.put("keyType", shown(field(definition, "key_type")))
                .put("prefixes", allShown(field(definition, "prefixes")))
                .put("filter", shown(field(definition, "filter")))
                .put("aliases", allShown(field(info, "aliases")))
                .put("documents", (long) number(info, "num_docs"))
                .put("memory", memoryBytes(info))
                .put("indexing", number(info, "indexing") > 0)
                .put("progress", number(info, "percent_indexed"))
                .put("failures", (long) number(info, "hash_indexing_failures"))
                .put("failedKeys", failedKeys(info))
                .put(
                        "attributes",
                        field(info, "attributes").elements().stream()
                                .map(IndexJson::attribute)
                                .toList());
    }

    private static long memoryBytes(Reply info) {
        double mebibytes = number(info, "total_index_memory_sz_mb");
        double exact = number(info, "memory_bytes");
        return Math.round(exact >= 0 || mebibytes < 0 ? exact : mebibytes * (1 << 20));
    }

    /** Redis reports only the last failure. */
    private static List<JsonObject> failedKeys(Reply info) {
        Reply recent = field(info, "recent_indexing_failures");
        Reply errors = field(info, "Index Errors");
        if (recent.elements().isEmpty() && number(errors, "indexing failures") > 0) {
            return List.of(failure(field(errors, "last indexing error key"), field(errors, "last indexing error")));
        }
        return recent.elements().stream()
                .map(pair -> failure(at(pair, 0), at(pair, 1)))
                .toList();
    }

    private static JsonObject failure(Reply key, Reply reason) {
        return JsonObject.of("key", Escapes.line(bytes(key)), "reason", shown(reason));
    }

    private static JsonObject attribute(Reply attribute) {
        String options = attribute.elements().stream()
                .skip(OPTIONS_AT)
                .flatMap(option -> option.elements().isEmpty() ? Stream.of(option) : option.elements().stream())
                .map(option -> bytes(option).isEmpty() ? "\"\"" : shown(option))
                .collect(Collectors.joining(" "));
        return new JsonObject()
                .put("name", shown(field(attribute, "attribute")))
                .put("source", shown(field(attribute, "identifier")))
                .put("type", shown(field(attribute, "type")))
                .put("options", options);
    }

    /** Servers send numbers as integers or as text. */
    private static double number(Reply pairs, String name) {
        String text = bytes(field(pairs, name));
        return text.matches("\\d{1,18}(\\.\\d+)?([eE]-\\d+)?") ? Double.parseDouble(text) : -1;
    }

    private static String shown(Reply text) {
        return Escapes.abbreviated(bytes(text), TEXT_BYTES_MAX);
    }

    private static List<String> allShown(Reply array) {
        return array.elements().stream().map(IndexJson::shown).toList();
    }
}
