package dev.vedette.console.search;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Lists a node's search indexes and runs queries. */
public final class Indexes {

    private static final int INDEXES_MAX = 200;
    private static final int PAGE_ROWS = 20;
    private static final int FIELDS_MAX = 50;
    private static final int VALUE_BYTES_MAX = 500;

    private final Nodes nodes;

    public Indexes(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Describes the first indexes in name order. {@code supported} is false if the node has no search commands. */
    public Future<JsonObject> list(ApiRequest request) {
        return nodes.with(
                request.text("node"),
                node -> node.call(List.of("FT._LIST"))
                        .compose(reply ->
                                reply instanceof Reply.Error(String error) && error.startsWith("ERR unknown command")
                                        ? Future.succeededFuture(
                                                JsonObject.of("supported", false, "total", 0, "indexes", List.of()))
                                        : describe(node, ReplyFields.strings(node.unlessError(reply)))));
    }

    private static Future<JsonObject> describe(NodeSession node, List<String> all) {
        List<String> names = all.stream().sorted().limit(INDEXES_MAX).toList();
        Future<List<Reply>> infos = names.isEmpty()
                ? Future.succeededFuture(List.of())
                : node.pipeline(
                        names.stream().map(name -> List.of("FT.INFO", name)).toList());
        return infos.map(replies -> IntStream.range(0, names.size())
                        .mapToObj(i -> IndexJson.of(names.get(i), replies.get(i)))
                        .toList())
                .map(indexes -> JsonObject.of("supported", true, "total", all.size(), "indexes", indexes));
    }

    /**
     * Returns the page of results of {@code query} on {@code index} that starts at {@code offset}. Long values are
     * truncated. With {@code keysOnly}, the node sends no values.
     */
    public Future<JsonObject> query(ApiRequest request) {
        long offset = request.number("offset", 0, 0, Integer.MAX_VALUE);
        boolean keysOnly = request.flag("keysOnly");
        List<String> command = new ArrayList<>(
                List.of("FT.SEARCH", Escapes.bytes(request.text("index")), Escapes.bytes(request.text("query"))));
        if (keysOnly) {
            command.add("NOCONTENT");
        }
        command.addAll(List.of("LIMIT", Long.toString(offset), Integer.toString(PAGE_ROWS), "DIALECT", "2"));
        return nodes.with(request.text("node"), node -> node.call(command).map(node::unlessError))
                .map(reply -> page(reply, keysOnly));
    }

    private static JsonObject page(Reply reply, boolean keysOnly) {
        List<JsonObject> rows = IntStream.iterate(1, at -> at < reply.elements().size(), at -> at + (keysOnly ? 1 : 2))
                .mapToObj(at -> row(
                        ReplyFields.at(reply, at), keysOnly ? new Reply.Null(false) : ReplyFields.at(reply, at + 1)))
                .toList();
        return JsonObject.of(
                "total", ReplyFields.number(ReplyFields.at(reply, 0)), "pageRows", PAGE_ROWS, "rows", rows);
    }

    private static JsonObject row(Reply key, Reply content) {
        List<List<String>> fields = ReplyFields.pairs(content).entrySet().stream()
                .limit(FIELDS_MAX)
                .map(field -> List.of(
                        Escapes.abbreviated(field.getKey(), VALUE_BYTES_MAX),
                        Escapes.abbreviated(field.getValue(), VALUE_BYTES_MAX)))
                .toList();
        int omitted = Math.max(0, content.elements().size() / 2 - FIELDS_MAX);
        return JsonObject.of("key", Escapes.line(ReplyFields.bytes(key)), "fields", fields, "omitted", omitted);
    }
}
