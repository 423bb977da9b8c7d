package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;

/** A connection to a sentinel or a master that reconnects on demand. It runs one query at a time. */
final class QueryLink {

    static final int TIMEOUT_MILLIS = 2000;

    private final Client client;
    private final Endpoint endpoint;
    private final Logins logins;
    private Future<Connection> connection = Future.failedFuture("not connected");
    private boolean closed;
    private Runnable onEnd = () -> {};

    QueryLink(Client client, Endpoint endpoint, Logins logins) {
        this.client = client;
        this.endpoint = endpoint;
        this.logins = logins;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Sets the action that runs whenever a connection has ended. */
    void onEnd(Runnable action) {
        onEnd = action;
    }

    Future<List<Reply>> query(List<List<String>> commands) {
        if (!closed && (!connection.succeeded() || connection.result().isClosed())) {
            connection = logins.connect(client, endpoint)
                    .onSuccess(open -> open.ended().onComplete(_ -> onEnd.run()));
        }
        return connection.compose(open -> open.within(TIMEOUT_MILLIS, send(open, commands))
                .andThen(replies -> {
                    // The next connection may have a password.
                    if (replies.succeeded()
                            && replies.result().getFirst() instanceof Reply.Error(String error)
                            && error.startsWith("NOAUTH")) {
                        open.close();
                    }
                }));
    }

    /** A server that is full or in protected mode sends one error and disconnects. That error is the reply to each command. */
    private static Future<List<Reply>> send(Connection open, List<List<String>> commands) {
        List<Future<Reply>> replies =
                open.sendAll(commands.stream().map(ByteText::bytes).toList());
        return Future.all(replies)
                .map(all -> all.<Reply>list())
                .recover(cause -> replies.getFirst().result() instanceof Reply.Error refusal
                        ? Future.succeededFuture(Collections.nCopies(commands.size(), refusal))
                        : Future.failedFuture(cause));
    }

    void close() {
        closed = true;
        connection.onSuccess(Connection::close);
    }
}
