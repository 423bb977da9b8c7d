package dev.vedette.node.standby;

import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.List;

/** The requests with which a node reaches the other group's sentinels, and its own masters. They complete on the node's event loop. */
@FunctionalInterface
public interface SiteQueries {
    /** Sends one command to {@code host:port}. */
    Future<Reply> send(String address, List<String> command, long timeoutMillis);

    /** Like {@link #send}, but returns the reply's text, and fails for an error. */
    default Future<String> text(String address, List<String> command, long timeoutMillis) {
        return send(address, command, timeoutMillis)
                .compose(reply -> reply instanceof Reply.Error(String error)
                        ? Future.failedFuture(error)
                        : Future.succeededFuture(String.valueOf(reply.byteText())));
    }
}
