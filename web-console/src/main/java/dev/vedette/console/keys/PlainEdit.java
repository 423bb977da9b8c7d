package dev.vedette.console.keys;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.client.NodeSession;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Adds or removes an element, or removes a TTL, on a server that refuses the script of an {@link Edit}. The check and the write
 * are two commands, so a change between them is not detected.
 *
 * @param passes tests the reply to {@code read}
 * @param otherwise the script's reply for a failed check
 */
record PlainEdit(List<String> read, Predicate<Reply> passes, long otherwise) {

    private static final Pattern FORBIDDEN = Pattern.compile(
            "(?i)NOPERM|ERR (unknown (redis )?command|ACL failure|.*user executing the script|.*scripting is unavailable)");

    /** Returns whether the reply shows that a command, or one in its script, is forbidden or disabled. */
    static boolean isForbidden(Reply reply) {
        return reply instanceof Reply.Error(String error)
                && FORBIDDEN.matcher(error).lookingAt();
    }

    /** Returns the check for an edit that {@link Edit#of} has built; empty if the edit needs a script. */
    static Optional<PlainEdit> of(ApiRequest request, Edit edit) {
        if (edit.command().equals(edit.effect()) || request.text("type").equals(JsonTree.TYPE) && !isPersist(edit)) {
            return Optional.empty();
        }
        String key = edit.effect().get(1);
        if (request.text("action").equals("add") || isPersist(edit)) {
            return Optional.of(
                    new PlainEdit(List.of("EXISTS", key), count -> ReplyFields.number(count) == 1, Edit.NO_SUCH_KEY));
        }
        String name = edit.effect().getLast();
        return Optional.ofNullable(
                        switch (edit.effect().getFirst()) {
                            case "HDEL" -> List.of("HGET", key, name);
                            case "ZREM" -> List.of("ZSCORE", key, name);
                            case "XDEL" -> List.of("XRANGE", key, name, name, "COUNT", "1");
                            default -> null;
                        })
                .map(read -> new PlainEdit(read, old -> Values.sha1(text(old)).equals(request.text("digest")), 0));
    }

    private static boolean isPersist(Edit edit) {
        return edit.effect().getFirst().equals("PERSIST");
    }

    private static String text(Reply element) {
        return element.elements().isEmpty() ? ReplyFields.bytes(element) : Values.entryText(ReplyFields.at(element, 0));
    }

    /** Returns the command's reply, or {@link #otherwise}. Skips the check if the read is forbidden too. */
    Future<Reply> send(NodeSession node, List<String> command) {
        return node.call(read).compose(old -> {
            if (isForbidden(old) || passes.test(old)) {
                return node.call(command);
            }
            return Future.<Reply>succeededFuture(old.isError() ? old : new Reply.Int(otherwise));
        });
    }
}
