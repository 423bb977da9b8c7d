package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Removes an element by name on a server that refuses the script of an {@link Edit}. The check and the removal are two
 * commands, so a change between them is not detected.
 */
record PlainRemoval(List<String> read, List<String> command, String digest) {

    private static final Pattern FORBIDDEN = Pattern.compile(
            "(?i)NOPERM|ERR (unknown (redis )?command|ACL failure|.*user executing the script|.*scripting is unavailable)");

    /** Returns whether the reply shows that a command, or one in its script, is forbidden or disabled. */
    static boolean isForbidden(Reply reply) {
        return reply instanceof Reply.Error(String error)
                && FORBIDDEN.matcher(error).lookingAt();
    }

    /** Returns the removal for a request that {@link Edit#of} has accepted; empty if the edit has no such alternative. */
    static Optional<PlainRemoval> of(ApiRequest request) {
        String digest = request.text("digest");
        if (!request.text("action").equals("remove") || digest.isEmpty()) {
            return Optional.empty();
        }
        String key = Escapes.bytes(request.text("key"));
        String name = Escapes.bytes(request.text("name"));
        return switch (request.text("type")) {
            case "hash" ->
                Optional.of(new PlainRemoval(List.of("HGET", key, name), List.of("HDEL", key, name), digest));
            case "zset" ->
                Optional.of(new PlainRemoval(List.of("ZSCORE", key, name), List.of("ZREM", key, name), digest));
            case "stream" ->
                Optional.of(new PlainRemoval(
                        List.of("XRANGE", key, name, name, "COUNT", "1"), List.of("XDEL", key, name), digest));
            default -> Optional.empty();
        };
    }

    /** Returns the removal's reply, or 0 if the element has changed. Skips the check if the read is forbidden too. */
    Future<Reply> send(NodeSession node) {
        return node.call(read).compose(old -> {
            String value = old.elements().isEmpty() ? ReplyFields.bytes(old) : Values.entryText(ReplyFields.at(old, 0));
            if (isForbidden(old) || Values.sha1(value).equals(digest)) {
                return node.call(command);
            }
            return Future.<Reply>succeededFuture(old.isError() ? old : new Reply.Int(0));
        });
    }
}
