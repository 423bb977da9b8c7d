package dev.vedette.store.connection;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.OtherServers;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing connections to other servers. As in Redis, up to 64 are cached for ten seconds after their last use. Thread: the
 * store's event loop.
 */
public final class ServerConnections implements OtherServers {

    private static final long KEPT_MILLIS = 10_000;
    private static final int KEPT_MAX = 64;
    private static final int CONNECT_MILLIS = 60_000;

    private final Vertx vertx;
    private final Client client;
    /** Least recently used first. */
    private final LinkedHashMap<HostPort, Idle> idle = new LinkedHashMap<>();

    private record Idle(Connection connection, long timer) {}

    /**
     * Creates a connection cache for the current verticle.
     *
     * @param encryption supplies the TLS configuration for new connections, or null for plaintext
     */
    public ServerConnections(Vertx vertx, Supplier<@Nullable Encryption> encryption) {
        this.vertx = vertx;
        this.client =
                new Client(vertx, ClientOptions.connectingWithin(CONNECT_MILLIS).withEncryption(encryption));
    }

    @Override
    public int kept() {
        return idle.size();
    }

    @Override
    public void ask(
            HostPort server,
            long timeoutMillis,
            List<List<byte[]>> opening,
            List<StreamBytes> commands,
            Consumer<List<Reply>> replies) {
        Exchange exchange = new Exchange(server, timeoutMillis, opening, commands, replies);
        Idle kept = idle.remove(server);
        if (kept != null) {
            vertx.cancelTimer(kept.timer);
            exchange.begin(kept.connection, true);
        } else {
            exchange.connect();
        }
    }

    private void keep(HostPort server, Connection connection) {
        if (idle.containsKey(server)) {
            connection.close();
            return;
        }
        if (idle.size() == KEPT_MAX) {
            Map.Entry<HostPort, Idle> oldest = idle.firstEntry();
            forget(oldest.getKey(), oldest.getValue().connection);
        }
        long timer = vertx.setTimer(KEPT_MILLIS, due -> forget(server, connection));
        idle.put(server, new Idle(connection, timer));
        connection.onMessage(unexpected -> forget(server, connection));
        connection.onLost(failure -> forget(server, connection));
    }

    private void forget(HostPort server, Connection connection) {
        Idle kept = idle.get(server);
        if (kept != null && kept.connection == connection) {
            idle.remove(server);
            vertx.cancelTimer(kept.timer);
            connection.close();
        }
    }

    /** One batch of commands and the replies received so far. */
    private final class Exchange {
        private final HostPort server;
        private final long timeoutMillis;
        private final List<List<byte[]>> opening;
        private final List<StreamBytes> commands;
        private final Consumer<List<Reply>> done;
        private final List<Reply> replies = new ArrayList<>();
        private @Nullable Connection connection;
        private boolean reused;
        private boolean written;
        private boolean ended;
        private long timer = -1;

        Exchange(
                HostPort server,
                long timeoutMillis,
                List<List<byte[]>> opening,
                List<StreamBytes> commands,
                Consumer<List<Reply>> done) {
            this.server = server;
            this.timeoutMillis = timeoutMillis;
            this.opening = opening;
            this.commands = commands;
            this.done = done;
        }

        void connect() {
            reused = false;
            if (server.port() == 0) {
                end(false);
                return;
            }
            startTimer(timeoutMillis);
            client.connect(new Endpoint.Tcp(server)).onComplete(opened -> begin(opened, false), failure -> end(false));
        }

        void begin(Connection with, boolean wasIdle) {
            if (ended) {
                with.close();
                return;
            }
            connection = with;
            reused = wasIdle;
            with.onLost(failure -> broken());
            sendOpening(with).onSuccess(opened -> {
                if (replies.stream().anyMatch(Reply::isError)) {
                    end(false);
                } else {
                    with.onMessage(this::received);
                    write(
                            with,
                            commands.stream()
                                    .flatMap(command -> command.parts().stream())
                                    .iterator());
                }
            });
        }

        /** Collects each reply as it arrives, because MIGRATE deletes the confirmed keys even if the connection then fails. */
        private void received(Reply reply) {
            if (!ended) {
                replies.add(reply);
                // A target that replies to an incomplete command has lost its place in the stream.
                if (replies.size() == opening.size() + commands.size()) {
                    end(written);
                }
            }
        }

        /** Writes the parts as fast as the target reads them. Each write restarts the timeout. */
        private void write(Connection to, Iterator<ByteBuf> parts) {
            if (ended || to != connection) {
                return;
            }
            startTimer(timeoutMillis);
            Buffer bytes = Buffer.buffer();
            while (parts.hasNext() && bytes.length() < StreamBytes.CHUNK_BYTES) {
                bytes.appendBytes(ByteBufUtil.getBytes(parts.next()));
            }
            written = !parts.hasNext();
            if (bytes.length() > 0) {
                to.writeEncoded(bytes).onComplete(_ -> vertx.runOnContext(_ -> write(to, parts)), to::fail);
            }
        }

        private Future<?> sendOpening(Connection to) {
            startTimer(timeoutMillis);
            List<Future<Reply>> sent = to.sendAll(opening.stream()
                    .map(request -> request.toArray(byte[][]::new))
                    .toList());
            sent.forEach(reply -> reply.onSuccess(replies::add));
            return Future.all(sent);
        }

        /**
         * Handles a failed connection. A cached one may have been closed while idle, so retry with a new one if no
         * reply has arrived.
         */
        private void broken() {
            connection = null;
            if (reused && replies.isEmpty()) {
                connect();
            } else {
                end(false);
            }
        }

        private void startTimer(long millis) {
            vertx.cancelTimer(timer);
            timer = vertx.setTimer(millis, due -> checkProgress());
        }

        /** The timeout counts from the last received byte, so a long reply may take longer. */
        private void checkProgress() {
            long idleMillis = connection == null
                    ? Long.MAX_VALUE
                    : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - connection.lastReceivedNanos());
            if (idleMillis < timeoutMillis) {
                startTimer(timeoutMillis - idleMillis);
            } else {
                end(false);
            }
        }

        private void end(boolean reusable) {
            if (ended) {
                return;
            }
            ended = true;
            vertx.cancelTimer(timer);
            Connection used = connection;
            if (used != null && reusable) {
                keep(server, used);
            } else if (used != null) {
                used.close();
            }
            done.accept(replies);
        }
    }
}
