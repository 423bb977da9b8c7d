package dev.vedette.sentinel.clusterport;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.net.AcceptPause;
import dev.vedette.net.HostPort;
import dev.vedette.net.LocalPorts;
import dev.vedette.net.VertxInternals;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The RESP server on the cluster port. It authenticates each connection against the store's users, and passes one
 * command at a time to its handler.
 */
final class ClusterPort {

    private static final long MAX_COMMAND_BYTES = 16 << 20;
    private static final long MAX_UNAUTHENTICATED_BYTES = 64 << 10;
    private static final long WARN_PERIOD_MS = 60_000;

    /** Peers poll several times a second, and reconnect when they need to. */
    private static final int IDLE_SECONDS = 120;

    /** Executes the commands of authenticated peers. */
    interface Handler {
        /**
         * Returns the reply's bytes.
         *
         * @param words the command, with one byte per char
         */
        Future<Buffer> execute(List<String> words, String peerHost);
    }

    private final ClusterNode node;
    private final Handler handler;
    private final Logger log;
    private final List<NetServer> servers = new ArrayList<>();
    private long quietUntilMs = Long.MIN_VALUE;

    ClusterPort(ClusterNode node, Handler handler, Logger log) {
        this.node = node;
        this.handler = handler;
        this.log = log;
    }

    /** Listens on every {@code bind} address. Fails with a {@link ClusterPortException} if a required one is unusable. */
    Future<Void> open() {
        int port = node.settings().port();
        if (port > 65_535) {
            return Future.failedFuture(new ClusterPortException("Redis port number too high. Cluster communication port"
                    + " is 10,000 port numbers higher than your Redis port. Use a port of 55535 or less, or set"
                    + " cluster-port."));
        }
        Future<Void> opened = Future.succeededFuture();
        for (String bind : node.settings().bind()) {
            opened = opened.compose(last -> listen(bind, port));
        }
        return opened;
    }

    private Future<Void> listen(String bind, int port) {
        boolean optional = bind.startsWith("-");
        String named = optional ? bind.substring(1) : bind;
        String host = LocalPorts.bindHost(bind);
        NetServer server = node.context()
                .owner()
                .createNetServer(new NetServerOptions()
                        .setTcpNoDelay(true)
                        .setReuseAddress(true)
                        .setIdleTimeout(IDLE_SECONDS))
                .connectHandler(socket -> new Peer(socket).start())
                .exceptionHandler(failure -> log.log(Level.DEBUG, "Accepting a cluster connection: " + failure));
        return server.listen(port, host)
                .onSuccess(servers::add)
                .<Void>mapEmpty()
                .recover(failure -> optional
                        ? Future.succeededFuture()
                        : Future.failedFuture(new ClusterPortException("Failed listening on port " + port
                                + " (cluster) at " + named + ": " + failure.getMessage()
                                + ". Free that port, or choose another with cluster-port.")));
    }

    Future<Void> close() {
        return Future.join(servers.stream().map(NetServer::close).toList()).mapEmpty();
    }

    private final class Peer {

        private final NetSocket socket;
        private final String host;
        private final CommandDecoder decoder = new CommandDecoder(MAX_COMMAND_BYTES);
        private List<String> credentials = List.of();
        private BooleanSupplier stillAllowed = () -> false;
        private boolean authenticated;
        private boolean busy;
        private long bufferedBytes;

        Peer(NetSocket socket) {
            this.socket = socket;
            this.host = HostPort.of(socket.remoteAddress()).host();
        }

        void start() {
            AcceptPause.watch(socket, log);
            socket.exceptionHandler(failure -> socket.close());
            Encryption encryption = node.encryption();
            if (encryption != null) {
                encryption.accept(VertxInternals.channel(socket)).addListener(handshake -> {
                    if (!handshake.isSuccess()) {
                        log.log(
                                Level.DEBUG,
                                "Error accepting cluster node connection from " + host + ": "
                                        + Encryption.reason(handshake.cause()));
                    }
                });
            }
            socket.handler(this::received);
        }

        private void received(Buffer bytes) {
            bufferedBytes += bytes.length();
            decoder.feed(bytes);
            next();
            if (bufferedBytes > (authenticated ? 2 * MAX_COMMAND_BYTES : MAX_UNAUTHENTICATED_BYTES)) {
                socket.close();
            }
        }

        private void next() {
            try {
                while (!busy) {
                    decoder.authenticationMissing(!authenticate());
                    byte[][] command = decoder.next();
                    if (command == null) {
                        return;
                    }
                    bufferedBytes = 0;
                    run(Arrays.stream(command).map(ByteText::of).toList());
                }
            } catch (RespFormatException malformed) {
                refuse(String.valueOf(malformed.getMessage()));
            }
        }

        private boolean authenticate() {
            if (!authenticated && node.refusal(credentials, isLoopback()) == null) {
                authenticated = true;
                stillAllowed = node.permission(credentials);
                node.agent().reachedAt(HostPort.of(socket.localAddress()).host());
            }
            return authenticated;
        }

        private boolean isLoopback() {
            return HostPort.isLoopback(host);
        }

        private void run(List<String> words) {
            if (words.getFirst().equalsIgnoreCase("AUTH")) {
                credentials = words.subList(1, words.size());
                // As on the client port, a failed AUTH leaves a server without a password usable.
                String refusal = node.refusal(credentials, isLoopback());
                if (refusal != null) {
                    node.loginRefused(
                            credentials, "addr=" + socket.remoteAddress() + " laddr=" + socket.localAddress());
                } else {
                    authenticated = false;
                }
                if (!authenticate()) {
                    // One attempt per connection. A peer ignores the reply to AUTH, so its command gets the error too.
                    write(new Reply.Error(String.valueOf(refusal)));
                    refuse(String.valueOf(refusal));
                    return;
                }
                write(refusal == null ? new Reply.Simple("OK") : new Reply.Error(refusal));
            } else if (!authenticated) {
                refuse(String.valueOf(node.refusal(credentials, isLoopback())));
            } else if (!stillAllowed.getAsBoolean()) {
                refuse("NOPERM This connection's user has been deleted or disabled, or may no longer run CONTROL");
            } else {
                busy = true;
                Future.succeededFuture()
                        .compose(v -> handler.execute(words, host))
                        .onComplete(result -> {
                            write(
                                    result.succeeded()
                                            ? new Reply.Bulk(result.result().getBytes())
                                            : new Reply.Error(
                                                    "ERR " + result.cause().getMessage()));
                            node.context().runOnContext(v -> {
                                busy = false;
                                next();
                            });
                        });
            }
        }

        private void refuse(String error) {
            String line = "Refused a connection from " + host + " to the cluster port: " + error;
            long nowMs = System.nanoTime() / 1_000_000;
            log.log(nowMs < quietUntilMs ? Level.DEBUG : Level.WARNING, line);
            quietUntilMs = nowMs < quietUntilMs ? quietUntilMs : nowMs + WARN_PERIOD_MS;
            busy = true;
            write(new Reply.Error(error));
            socket.close();
        }

        private void write(Reply reply) {
            socket.write(RespEncoder.reply(reply, false));
        }
    }
}
