package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** Reads a stream's consumer groups, and for the request's {@code group} its consumers and a page of pending entries. */
public final class ConsumerGroups {
    private static final int PENDING_ROWS = 50;

    private ConsumerGroups() {}

    public static Future<JsonObject> read(Nodes nodes, ApiRequest request) {
        String key = Escapes.bytes(request.text("key"));
        return nodes.with(
                request,
                node -> node.ask("XINFO", "GROUPS", key).compose(groups -> {
                    JsonObject answer = JsonObject.of(
                            "groups",
                            groups.elements().stream()
                                    .map(ReplyFields::pairs)
                                    .map(ConsumerGroups::group)
                                    .toList());
                    // The empty string is a valid group name.
                    if (!(request.body().getValue("group") instanceof String name)) {
                        return Future.succeededFuture(answer);
                    }
                    String group = Escapes.bytes(name);
                    String from = request.text("cursor").isEmpty() ? "-" : Escapes.bytes(request.text("cursor"));
                    return node.pipeline(List.of(
                                    List.of("XINFO", "CONSUMERS", key, group),
                                    List.of("XPENDING", key, group, from, "+", Integer.toString(PENDING_ROWS + 1))))
                            .map(replies -> {
                                Reply consumers = node.unlessError(replies.get(0));
                                Reply pending = node.unlessError(replies.get(1));
                                return answer.put(
                                                "consumers",
                                                consumers.elements().stream()
                                                        .map(ReplyFields::pairs)
                                                        .map(ConsumerGroups::consumer)
                                                        .toList())
                                        .put(
                                                "pending",
                                                pending.elements().stream()
                                                        .limit(PENDING_ROWS)
                                                        .map(ConsumerGroups::pending)
                                                        .toList())
                                        .put(
                                                "next",
                                                ReplyFields.bytes(
                                                        ReplyFields.at(ReplyFields.at(pending, PENDING_ROWS), 0)));
                            });
                }));
    }

    private static JsonObject group(Map<String, String> fields) {
        return JsonObject.of(
                "name",
                Escapes.line(fields.getOrDefault("name", "")),
                "consumers",
                ReplyFields.number(fields.get("consumers")),
                "pending",
                ReplyFields.number(fields.get("pending")),
                "lastDelivered",
                Escapes.line(fields.getOrDefault("last-delivered-id", "")),
                "lag",
                ReplyFields.number(fields.get("lag")));
    }

    private static JsonObject consumer(Map<String, String> fields) {
        return JsonObject.of(
                "name",
                Escapes.line(fields.getOrDefault("name", "")),
                "pending",
                ReplyFields.number(fields.get("pending")),
                "idleMillis",
                ReplyFields.number(fields.get("idle")));
    }

    private static JsonObject pending(Reply entry) {
        return JsonObject.of(
                "id",
                Escapes.line(ReplyFields.bytes(ReplyFields.at(entry, 0))),
                "consumer",
                Escapes.line(ReplyFields.bytes(ReplyFields.at(entry, 1))),
                "idleMillis",
                ReplyFields.number(ReplyFields.at(entry, 2)),
                "deliveries",
                ReplyFields.number(ReplyFields.at(entry, 3)));
    }
}
