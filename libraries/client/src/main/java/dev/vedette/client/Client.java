package dev.vedette.client;

import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import dev.vedette.net.KeepAlive;
import dev.vedette.net.VertxInternals;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Opens connections to servers and sentinels. It sends no command of its own except AUTH, so a server that is loading,
 * busy or paused can be reached. Call it on the event loop that will own the connection. Keep a reference while its
 * connections are in use: Vert.x closes the sockets of an unreachable client.
 */
public final class Client {

    private final Vertx vertx;
    private final ClientOptions options;
    private final NetClient sockets;
    private final HostNames names;

    public Client(Vertx vertx, ClientOptions options) {
        this(vertx, options, HostNames.SHARED);
    }

    Client(Vertx vertx, ClientOptions options, HostNames names) {
        this.names = names;
        this.vertx = vertx;
        this.options = options;
        this.sockets = vertx.createNetClient(new NetClientOptions()
                .setConnectTimeout(options.connectMillis())
                .setLocalAddress(options.sourceAddress()));
    }

    /** Connects without logging in. The future fails with the exception of the resolver, the socket or TLS. */
    public Future<Connection> connect(Endpoint endpoint) {
        return connect(endpoint, Promise.promise());
    }

    /** @param handshake completes when a TLS handshake begins */
    private Future<Connection> connect(Endpoint endpoint, Promise<Void> handshake) {
        TlsOption flag = options.tlsOption();
        return openSocket(endpoint, handshake).map(socket -> {
            boolean plain =
                    endpoint instanceof Endpoint.Tcp && !handshake.future().isComplete();
            return Connection.over(vertx, socket, options.limits(), flag != null && plain ? flag.missing() : "");
        });
    }

    /**
     * Connects and logs in. The future may also fail with a {@link Login.RejectedException} or a {@link
     * TimeoutException}.
     *
     * @param timeoutMillis the limit for all steps together
     */
    public Future<Connection> connect(Endpoint endpoint, Login login, long timeoutMillis) {
        Promise<Void> handshake = Promise.promise();
        Future<Connection> opening = connect(endpoint, handshake);
        return Timeouts.limit(vertx, timeoutMillis, opening.compose(login::authenticate))
                .recover(failure -> Future.failedFuture(
                        handshake.future().isComplete() && !opening.isComplete()
                                ? explainHandshake(failure)
                                : blameLookup(endpoint, failure)))
                .onFailure(failure -> opening.onSuccess(Connection::close));
    }

    private Throwable explainHandshake(Throwable failure) {
        TlsOption flag = options.tlsOption();
        return flag == null ? failure : flag.explainHandshake(failure);
    }

    private Throwable blameLookup(Endpoint endpoint, Throwable failure) {
        return failure instanceof TimeoutException && endpoint instanceof Endpoint.Tcp tcp && !names.isKnown(tcp.host())
                ? new UnknownHostException(tcp.host() + ": the DNS lookup timed out")
                : failure;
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
        return openSocket(endpoint, Promise.promise());
    }

    private Future<NetSocket> openSocket(Endpoint endpoint, Promise<Void> handshake) {
        long startNanos = System.nanoTime();
        return open(endpoint, handshake)
                .recover(failure ->
                        Future.failedFuture(ConnectFailures.narrow(failure, System.nanoTime() - startNanos)));
    }

    private Future<NetSocket> open(Endpoint endpoint, Promise<Void> handshake) {
        // Inside compose, an invalid port or a closed client fails the future instead of throwing.
        return Future.succeededFuture(endpoint).compose(target -> switch (target) {
            case Endpoint.Unix unix -> sockets.connect(SocketAddress.domainSocketAddress(unix.toString()));
            case Endpoint.Tcp tcp ->
                Encryption.beforeConnect(options.encryption().get(), vertx)
                        .compose(_ -> openTcp(tcp.host(), tcp.port()))
                        .compose(socket -> prepare(socket, tcp.host(), handshake));
        });
    }

    private Future<NetSocket> openTcp(String host, int port) {
        return HostPort.isIp(host)
                ? sockets.connect(port, host)
                : new ConnectByName(vertx.getOrCreateContext(), sockets, names, host, port).start();
    }

    private Future<NetSocket> prepare(NetSocket socket, String name, Promise<Void> handshake) {
        KeepAlive.set(VertxInternals.channel(socket), options.keepAlive().getAsInt());
        Encryption encryption = options.encryption().get();
        if (encryption != null) {
            handshake.complete();
        }
        return (options.reconnects()
                        ? Encryption.secureWithRetries(encryption, socket, name)
                        : Encryption.secure(encryption, socket, name))
                .recover(failure -> Future.failedFuture(explainHandshake(failure)));
    }

    Vertx vertx() {
        return vertx;
    }

    /** Closes the client and all of its connections. */
    public Future<Void> close() {
        return sockets.close();
    }
}
