package dev.vedette.store.connection;

import dev.vedette.net.HostNames;
import dev.vedette.store.command.OtherServers;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing connections to other servers. As in Redis, each is cached for ten seconds after its last use. Thread: the
 * store's event loop.
 */
public final class ServerConnections implements OtherServers {

    private static final long KEPT_MILLIS = 10_000;

    private final Vertx vertx;
    private final NetClient client;
    private final Supplier<@Nullable Encryption> encryption;
    private final Map<String, Idle> idle = new HashMap<>();

    private record Idle(NetSocket socket, long timer) {}

    /**
     * Creates a connection cache for the current verticle.
     *
     * @param encryption supplies the TLS configuration for new connections, or null for plaintext
     */
    public ServerConnections(Vertx vertx, Supplier<@Nullable Encryption> encryption) {
        this.encryption = encryption;
        this.vertx = vertx;
        this.client = vertx.createNetClient(new NetClientOptions().setTcpNoDelay(true));
    }

    @Override
    public int kept() {
        return idle.size();
    }

    @Override
    public void ask(
            Address server, List<List<byte[]>> opening, List<List<byte[]>> commands, Consumer<List<Reply>> replies) {
        Exchange exchange = new Exchange(server, opening, commands, replies);
        Idle kept = idle.remove(name(server));
        if (kept != null) {
            vertx.cancelTimer(kept.timer);
            exchange.begin(kept.socket, true);
        } else {
            exchange.connect();
        }
    }

    private static String name(Address server) {
        return server.host() + " " + server.port();
    }

    private void keep(Address server, NetSocket socket) {
        String name = name(server);
        if (idle.containsKey(name)) {
            socket.close();
            return;
        }
        long timer = vertx.setTimer(KEPT_MILLIS, due -> forget(name, socket));
        idle.put(name, new Idle(socket, timer));
        socket.handler(unasked -> forget(name, socket));
        socket.exceptionHandler(failure -> forget(name, socket));
        socket.closeHandler(closed -> forget(name, socket));
    }

    private void forget(String name, NetSocket socket) {
        Idle kept = idle.get(name);
        if (kept != null && kept.socket == socket) {
            idle.remove(name);
            vertx.cancelTimer(kept.timer);
            socket.close();
        }
    }

    /** One batch of commands and the replies received so far. */
    private final class Exchange {
        private final Address server;
        private final List<List<byte[]>> opening;
        private final List<List<byte[]>> commands;
        private final Consumer<List<Reply>> done;
        private final List<Reply> replies = new ArrayList<>();
        private RespDecoder decoder = new RespDecoder();
        private @Nullable NetSocket socket;
        private boolean reused;
        private boolean ended;
        private long timer = -1;

        Exchange(Address server, List<List<byte[]>> opening, List<List<byte[]>> commands, Consumer<List<Reply>> done) {
            this.server = server;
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
            restartTimer();
            Encryption now = encryption.get();
            HostNames.connect(client, server.host(), server.port())
                    .compose(opened -> Encryption.secure(now, opened, server.host()))
                    .onComplete(connected -> {
                        if (connected.failed()) {
                            end(false);
                        } else if (ended) {
                            connected.result().close();
                        } else {
                            begin(connected.result(), false);
                        }
                    });
        }

        void begin(NetSocket with, boolean wasIdle) {
            socket = with;
            reused = wasIdle;
            decoder = new RespDecoder();
            with.handler(this::arrived);
            with.exceptionHandler(failure -> broken(with));
            with.closeHandler(closed -> broken(with));
            send(with, opening);
        }

        private void send(NetSocket to, List<List<byte[]>> requests) {
            restartTimer();
            Buffer all = Buffer.buffer();
            for (List<byte[]> request : requests) {
                all.appendBuffer(RespEncoder.command(request.toArray(new byte[0][])));
            }
            to.write(all);
        }

        private void arrived(Buffer bytes) {
            NetSocket from = socket;
            if (ended || from == null) {
                return;
            }
            restartTimer();
            decoder.feed(bytes);
            try {
                for (Reply reply = decoder.next(); reply != null; reply = decoder.next()) {
                    replies.add(reply);
                }
            } catch (RespFormatException notRedis) {
                end(false);
                return;
            }
            boolean opened = replies.size() >= opening.size();
            boolean refused = replies.stream().limit(opening.size()).anyMatch(Reply.Error.class::isInstance);
            if (opened && refused) {
                end(false);
            } else if (replies.size() == opening.size()) {
                send(from, commands);
            } else if (replies.size() >= opening.size() + commands.size()) {
                end(true);
            }
        }

        /**
         * Handles a failed connection. A cached one may have been closed while idle, so retry with a new one if no
         * reply has arrived.
         */
        private void broken(NetSocket which) {
            if (ended || which != socket) {
                return;
            }
            socket = null;
            if (reused && replies.isEmpty()) {
                connect();
            } else {
                end(false);
            }
        }

        private void restartTimer() {
            vertx.cancelTimer(timer);
            timer = vertx.setTimer(server.timeoutMillis(), due -> end(false));
        }

        private void end(boolean reusable) {
            if (ended) {
                return;
            }
            ended = true;
            vertx.cancelTimer(timer);
            NetSocket used = socket;
            if (used != null && reusable) {
                keep(server, used);
            } else if (used != null) {
                used.close();
            }
            done.accept(replies);
        }
    }
}
