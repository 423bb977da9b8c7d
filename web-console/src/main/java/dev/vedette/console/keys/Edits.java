package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.CommandText;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Applies edits on the requested node, provided that the node is still a master. The audit log gets the outcome of every edit that changed nothing. */
public final class Edits {
    private static final int DELETED_AT_ONCE_MAX = 1000;

    private final Nodes nodes;

    public Edits(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Applies the edit and returns its effect, as a command. */
    public Future<JsonObject> apply(ApiRequest request) {
        Edit edit = Edit.of(request);
        AtomicBoolean forbidden = new AtomicBoolean();
        Function<NodeSession, Future<Reply>> send =
                node -> node.call(edit.command()).map(reply -> {
                    forbidden.set(PlainEdit.isForbidden(reply));
                    return reply;
                });
        return attempt(request, edit, send).recover(cause -> {
            Optional<PlainEdit> plain = forbidden.get() ? PlainEdit.of(request, edit) : Optional.empty();
            return plain.isEmpty()
                    ? Future.failedFuture(cause)
                    : attempt(request, edit, node -> plain.get().send(node, edit.effect()));
        });
    }

    private Future<JsonObject> attempt(ApiRequest request, Edit edit, Function<NodeSession, Future<Reply>> send) {
        boolean renames = request.text("action").equals("rename");
        String audited = CommandText.audited(edit.effect(), index -> index == 1 || renames);
        return onMaster(request, audited, send).compose(reply -> {
            String reason = edit.refusal(reply);
            if (!reason.isEmpty()) {
                return refuse(request, audited, reason, new Refusal(409, Message.of("edit." + reason)));
            }
            return Future.succeededFuture(JsonObject.of("sent", CommandText.of(edit.effect())));
        });
    }

    /**
     * Deletes the request's {@code keys}, and returns how many existed. Sends one UNLINK per key, as cluster mode requires. The audit
     * log also gets the {@code pattern} and {@code type} that selected the keys.
     */
    public Future<JsonObject> deleteAll(ApiRequest request) {
        if (!(request.body().getValue("keys") instanceof JsonArray names)
                || names.isEmpty()
                || names.size() > DELETED_AT_ONCE_MAX
                || !names.stream().allMatch(String.class::isInstance)) {
            throw new Refusal(400, Message.of("edit.bad-keys", "max", DELETED_AT_ONCE_MAX));
        }
        List<String> keys =
                names.stream().map(name -> Escapes.bytes((String) name)).toList();
        String pattern = request.text("pattern");
        String type = request.text("type");
        String selection = pattern.isEmpty()
                ? ""
                : "[" + CommandText.audited(List.of("MATCH", Escapes.bytes(pattern)))
                        + (type.isEmpty() ? "" : " " + CommandText.of(List.of("TYPE", Escapes.bytes(type)))) + "] ";
        return onMaster(
                        request,
                        selection + "UNLINK " + CommandText.audited(keys, _ -> true),
                        node -> node.pipeline(keys.stream()
                                        .map(key -> List.of("UNLINK", key))
                                        .toList())
                                .map(replies -> replies.stream()
                                        .filter(Reply::isError)
                                        .findFirst()
                                        .orElseGet(() -> new Reply.Int(replies.stream()
                                                .mapToLong(ReplyFields::number)
                                                .sum()))))
                .map(deleted -> JsonObject.of("deleted", ReplyFields.number(deleted)));
    }

    private Future<Reply> onMaster(ApiRequest request, String command, Function<NodeSession, Future<Reply>> send) {
        String target = target(request);
        AtomicBoolean checked = new AtomicBoolean();
        return nodes.with(
                        request,
                        node -> node.requireMaster().compose(master -> {
                            checked.set(true);
                            return request.audited(
                                            target,
                                            command,
                                            () -> send.apply(node).recover(NodeSession::unconfirmed))
                                    .map(node::unlessError);
                        }))
                .recover(cause -> checked.get() || !(cause instanceof Refusal refusal)
                        ? Future.failedFuture(cause)
                        : refuse(
                                request,
                                command,
                                Refusal.reasonOf(refusal).code().equals("node.not-master")
                                        ? "not-master"
                                        : "unavailable",
                                refusal));
    }

    private static <T> Future<T> refuse(ApiRequest request, String command, String reason, Refusal refusal) {
        return request.audit(target(request), command, "refused: " + reason)
                .transform(recorded -> Future.failedFuture(refusal));
    }

    private static String target(ApiRequest request) {
        String node = Escapes.abbreviated(ByteText.encode(request.text("node")), 300);
        return Nodes.database(request) == 0 ? node : node + "/" + Nodes.database(request);
    }
}
