package dev.vedette.client.forward;

import dev.vedette.client.Client;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/** A connection to a sentinel or a master that reconnects on demand. It runs one query at a time. */
final class QueryLink {

    static final int TIMEOUT_MILLIS = 2000;

    private final Client client;
    private final Endpoint endpoint;
    private final Supplier<Login> login;
    private Future<Connection> connection = Future.failedFuture("not connected");

    QueryLink(Client client, Endpoint endpoint, Supplier<Login> login) {
        this.client = client;
        this.endpoint = endpoint;
        this.login = login;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    Future<List<Reply>> query(List<List<String>> commands) {
        if (!connection.succeeded() || connection.result().isClosed()) {
            connection = client.connect(endpoint, login.get(), TIMEOUT_MILLIS);
        }
        return connection.compose(open -> open.within(TIMEOUT_MILLIS, open.pipeline(commands)));
    }

    void close() {
        connection.onSuccess(Connection::close);
    }
}
