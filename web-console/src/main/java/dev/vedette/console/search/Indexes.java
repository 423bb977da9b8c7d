package dev.vedette.console.search;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/** Lists a node's search indexes and runs queries. */
public final class Indexes {

    private static final int INDEXES_MAX = 200;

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
     * truncated, a JSON document at {@code documentBytes}. With {@code keysOnly}, the node sends no values. With {@code similar} and {@code attribute}, the results
     * are the nearest neighbours of that key's vector.
     */
    public Future<JsonObject> query(ApiRequest request) {
        HitQuery query = new HitQuery(request);
        return nodes.with(request.text("node"), query::run);
    }
}
