package dev.vedette.console.search;

import static dev.vedette.console.client.ReplyFields.at;
import static dev.vedette.console.client.ReplyFields.bytes;
import static dev.vedette.console.client.ReplyFields.field;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fetches one page of hits. It sends only FT.* commands, which any node of a cluster serves. */
final class HitQuery {

    private static final int PAGE_ROWS = 20;
    private static final int SIMILAR_ROWS = 100;
    private static final int FIELDS_MAX = 50;
    private static final int VALUE_BYTES_MAX = 500;
    private static final int DOCUMENT_BYTES_MAX = 256 << 10;
    private static final String DISTANCE = "__distance";

    /** Surrounds each matching word. */
    private static final String MARK = "\1\2";

    private final ApiRequest request;
    private final String index;
    private final long offset;
    private final boolean keysOnly;
    private final boolean findsSimilar;
    private final int documentBytes;

    HitQuery(ApiRequest request) {
        this.request = request;
        index = Escapes.bytes(request.text("index"));
        offset = request.number("offset", 0, 0, Integer.MAX_VALUE);
        keysOnly = request.flag("keysOnly");
        findsSimilar = !request.text("similar").isEmpty();
        documentBytes = (int) request.number("documentBytes", VALUE_BYTES_MAX, 1, DOCUMENT_BYTES_MAX);
    }

    Future<JsonObject> run(NodeSession node) {
        return node.call(List.of("FT.INFO", index)).compose(info -> {
            boolean json =
                    bytes(field(field(info, "index_definition"), "key_type")).equals("JSON");
            List<VectorAttribute> vectors = attributes(info, "VECTOR")
                    .map(each -> new VectorAttribute(each, json))
                    .toList();
            Future<List<Reply>> found = findsSimilar ? similar(node, vectors) : matching(node, info);
            return found.map(replies -> page(node.unlessError(replies.getFirst()), at(new Reply.Array(replies), 1)));
        });
    }

    private static Stream<Reply> attributes(Reply info, String type) {
        return field(info, "attributes").elements().stream()
                .filter(each -> bytes(field(each, "type")).equals(type));
    }

    /** The excerpts have their own command, because some indexes refuse HIGHLIGHT. */
    private Future<List<Reply>> matching(NodeSession node, Reply info) {
        String query = Escapes.bytes(request.text("query"));
        List<String> texts = attributes(info, "TEXT")
                .map(text -> bytes(field(text, "attribute")))
                .toList();
        List<String> excerpts =
                search(query, "SUMMARIZE", "HIGHLIGHT", "TAGS", MARK, MARK, "RETURN", "" + texts.size());
        excerpts.addAll(texts);
        return node.pipeline(keysOnly || texts.isEmpty() ? List.of(search(query)) : List.of(search(query), excerpts));
    }

    private Future<List<Reply>> similar(NodeSession node, List<VectorAttribute> vectors) {
        String key = Escapes.bytes(request.text("similar"));
        String name = Escapes.bytes(request.text("attribute"));
        VectorAttribute attribute = vectors.stream()
                .filter(vector -> vector.name().equals(name))
                .findFirst()
                .orElseThrow(VectorAttribute::missing);
        String query = "*=>[KNN " + SIMILAR_ROWS + " @" + name.replaceAll("[\\p{Punct} &&[^_]]", "\\\\$0") + " $v AS "
                + DISTANCE + "]";
        return node.ask("FT.SEARCH", index, "*", "INKEYS", "1", key, "RETURN", "1", name, "DIALECT", "2")
                .map(stored -> attribute.blob(bytes(at(at(stored, 2), 1))))
                .compose(blob -> node.pipeline(List.of(search(query, "SORTBY", DISTANCE, "PARAMS", "2", "v", blob))));
    }

    private List<String> search(String query, String... options) {
        List<String> command = new ArrayList<>(List.of("FT.SEARCH", index, query));
        if (keysOnly) {
            command.add("NOCONTENT");
        }
        command.addAll(List.of("LIMIT", Long.toString(offset), Integer.toString(PAGE_ROWS), "DIALECT", "2"));
        command.addAll(List.of(options));
        return command;
    }

    private JsonObject page(Reply hits, Reply excerpts) {
        Reply excerptsByKey =
                new Reply.Array(excerpts.elements().stream().skip(1).toList());
        List<JsonObject> rows = IntStream.iterate(1, i -> i < hits.elements().size(), i -> i + (keysOnly ? 1 : 2))
                .mapToObj(i -> row(at(hits, i), keysOnly ? new Reply.Null(false) : at(hits, i + 1))
                        .put("matches", matches(field(excerptsByKey, bytes(at(hits, i))))))
                .toList();
        return JsonObject.of("total", ReplyFields.number(at(hits, 0)), "pageRows", PAGE_ROWS, "rows", rows);
    }

    private JsonObject row(Reply key, Reply content) {
        Map<String, String> values = ReplyFields.pairs(content);
        String distance = findsSimilar ? values.remove(DISTANCE) : values.get(DISTANCE);
        List<List<String>> fields = values.entrySet().stream()
                .limit(FIELDS_MAX)
                .map(field -> List.of(
                        shown(field.getKey()),
                        Escapes.abbreviated(
                                field.getValue(), field.getKey().equals("$") ? documentBytes : VALUE_BYTES_MAX)))
                .toList();
        int omitted = values.size() - fields.size();
        return JsonObject.of(
                "key", Escapes.line(bytes(key)), "fields", fields, "omitted", omitted, "distance", distance);
    }

    /** Each list has an attribute's name, and then context and matching words in turn. */
    private static List<List<String>> matches(Reply excerpts) {
        return ReplyFields.pairs(excerpts).entrySet().stream()
                .filter(text -> text.getValue().contains(MARK))
                .limit(FIELDS_MAX)
                .map(text -> text.getKey() + MARK + text.getValue().replaceFirst("\\.{3} $", ""))
                .map(text -> Stream.of(text.split(MARK))
                        .limit(FIELDS_MAX)
                        .map(HitQuery::shown)
                        .toList())
                .toList();
    }

    private static String shown(String bytes) {
        return Escapes.abbreviated(bytes, VALUE_BYTES_MAX);
    }
}
