package dev.vedette.client;

import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.List;

/**
 * Opens connections to servers and sentinels. It sends no command of its own except AUTH, so a server that is loading,
 * busy or paused can be reached. Call it on the event loop that will own the connection. Keep a reference while its
 * connections are in use: Vert.x closes the sockets of an unreachable client.
 */
public final class Client {

    private final Vertx vertx;
    private final ClientOptions options;
    private final NetClient sockets;

    public Client(Vertx vertx, ClientOptions options) {
        this.vertx = vertx;
        this.options = options;
        this.sockets = vertx.createNetClient(new NetClientOptions()
                .setConnectTimeout(options.connectMillis())
                .setLocalAddress(options.sourceAddress())
                .setTcpKeepAlive(options.keepAlive()));
    }

    /** Connects without logging in. The future fails with the exception of the resolver, the socket or TLS. */
    public Future<Connection> connect(Endpoint endpoint) {
        return openSocket(endpoint).map(socket -> Connection.over(vertx, socket, options.limits()));
    }

    /**
     * Connects and logs in. The future may also fail with a {@link Login.RejectedException} or a {@link
     * java.util.concurrent.TimeoutException}.
     *
     * @param timeoutMillis the limit for all steps together
     */
    public Future<Connection> connect(Endpoint endpoint, Login login, long timeoutMillis) {
        Future<Connection> opening = connect(endpoint);
        return Timeouts.limit(vertx, timeoutMillis, opening.compose(login::authenticate))
                .onFailure(failure -> opening.onSuccess(Connection::close));
    }

    /**
     * Runs {@link Connection#pipeline} on a new connection, then closes it.
     *
     * @param timeoutMillis the limit for all steps together
     */
    public Future<List<Reply>> query(Endpoint endpoint, Login login, List<List<String>> commands, long timeoutMillis) {
        Future<Connection> opening = connect(endpoint, login, timeoutMillis);
        return Timeouts.limit(vertx, timeoutMillis, opening.compose(connection -> connection.pipeline(commands)))
                .andThen(done -> opening.onSuccess(Connection::close));
    }

    /**
     * Opens a socket for a stream that does not consist of replies, such as PSYNC's. An ArchUnit rule lists the callers. Like every
     * connection attempt of this class, it fails with a {@link java.net.ConnectException} only if the port is closed.
     */
    public Future<NetSocket> openSocket(Endpoint endpoint) {
        long startNanos = System.nanoTime();
        return open(endpoint)
                .recover(failure ->
                        Future.failedFuture(ConnectFailures.narrow(failure, System.nanoTime() - startNanos)));
    }

    private Future<NetSocket> open(Endpoint endpoint) {
        // Inside compose, an invalid port or a closed client fails the future instead of throwing.
        return Future.succeededFuture(endpoint).compose(target -> switch (target) {
            case Endpoint.Unix unix -> sockets.connect(SocketAddress.domainSocketAddress(unix.toString()));
            case Endpoint.Tcp tcp ->
                HostNames.connect(sockets, tcp.host(), tcp.port()).compose(socket -> secure(socket, tcp.tlsName()));
        });
    }

    private Future<NetSocket> secure(NetSocket socket, String name) {
        Encryption encryption = options.encryption().get();
        return options.reconnects()
                ? Encryption.secureWithRetries(encryption, socket, name)
                : Encryption.secure(encryption, socket, name);
    }

    Vertx vertx() {
        return vertx;
    }

    /** Closes the client and all of its connections. */
    public Future<Void> close() {
        return sockets.close();
    }
}
