package dev.vedette.store.connection;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint.Tcp;
import dev.vedette.net.HostPort;
import dev.vedette.net.VertxInternals;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.sharding.MessageLinks;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Node;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends pub/sub messages to other cluster nodes, over one connection per node to its client port. A link opens with the
 * first message. If it fails, its unsent messages are dropped. Thread: the store's event loop.
 *
 * <p>A link writes raw bytes, so a message is encoded once for all nodes, and the buffer limit bounds the memory in use.
 */
public final class RelayLinks implements MessageLinks {

    /** Applies if {@code cluster-link-sendbuf-limit} is 0, so that a paused node cannot exhaust this node's memory. */
    private static final long DEFAULT_BUFFER_BYTES = 256L << 20;

    private static final long TIMEOUT_MILLIS_MIN = 5000;
    private static final int CONNECT_MILLIS = 60_000;
    private static final long RECONNECT_MILLIS = 100;
    private static final long WARNING_INTERVAL_MILLIS = 60_000;

    private final Vertx vertx;
    private final Client client;
    private final ServerConfig config;
    private final Supplier<@Nullable Encryption> encryption;
    private final System.Logger log;
    private final Map<String, Link> links = new LinkedHashMap<>();
    private final Map<String, Long> warnedMillis = new HashMap<>();
    private long overflows;

    public RelayLinks(Vertx vertx, ServerConfig config, Supplier<@Nullable Encryption> encryption, System.Logger log) {
        this.vertx = vertx;
        this.client = new Client(
                vertx,
                ClientOptions.connectingWithin(CONNECT_MILLIS)
                        .withKeepAlive(() -> config.getInt("tcp-keepalive"))
                        .withEncryption(encryption));
        this.config = config;
        this.encryption = encryption;
        this.log = log;
    }

    @Override
    public void send(Node to, byte[] command) {
        Link link = links.get(to.id());
        if (link != null && !link.endpoint.equals(to.endpoint())) {
            link.close();
            link = null;
        }
        if (link == null) {
            link = new Link(to.id(), to.endpoint());
            links.put(to.id(), link);
            link.open();
        }
        link.send(command);
    }

    @Override
    public void retain(Set<String> nodeIds) {
        warnedMillis.keySet().retainAll(nodeIds);
        for (Link link : List.copyOf(links.values())) {
            if (!nodeIds.contains(link.nodeId)) {
                link.close();
            }
        }
    }

    @Override
    public List<Status> status() {
        return links.values().stream()
                .filter(link -> !link.closed)
                .map(link -> new Status(link.nodeId, link.createdMillis, link.unconfirmedBytes))
                .toList();
    }

    @Override
    public long overflows() {
        return overflows;
    }

    private final class Link {

        private final String nodeId;
        private final Endpoint endpoint;
        private final long createdMillis = System.currentTimeMillis();
        private final RespDecoder decoder = new RespDecoder();

        /** The lengths of the commands that have no reply yet. */
        private final ArrayDeque<Integer> unconfirmed = new ArrayDeque<>();

        private long unconfirmedBytes;
        private Buffer unsent = Buffer.buffer();
        private @Nullable NetSocket socket;
        private boolean awaitsLogin;
        private boolean progressed;
        private boolean closed;
        private long timer;

        Link(String nodeId, Endpoint endpoint) {
            this.nodeId = nodeId;
            this.endpoint = endpoint;
        }

        void open() {
            List<String> login = config.peerLogin();
            if (!login.isEmpty()) {
                awaitsLogin = true;
                send(RespEncoder.command(ByteText.bytes(login)).getBytes());
            }
            long timeout = Math.max(TIMEOUT_MILLIS_MIN, config.getLong("cluster-node-timeout"));
            timer = vertx.setPeriodic(timeout, due -> checkProgress());
            client.openSocket(new Tcp(new HostPort(endpoint.host(), endpoint.portFor(encryption.get() != null))))
                    .onSuccess(this::connected)
                    .onFailure(failure -> fail(String.valueOf(failure.getMessage())));
        }

        private void connected(NetSocket opened) {
            if (closed) {
                opened.close();
                return;
            }
            socket = opened;
            opened.handler(this::received);
            opened.exceptionHandler(failure -> fail(String.valueOf(failure.getMessage())));
            opened.closeHandler(ended -> {
                if (unconfirmed.isEmpty()) {
                    close();
                } else {
                    fail("the connection was closed");
                }
            });
            flush();
        }

        void send(byte[] command) {
            if (closed) {
                return;
            }
            long limit = config.getLong("cluster-link-sendbuf-limit");
            if (Long.compareUnsigned(unconfirmedBytes, limit == 0 ? DEFAULT_BUFFER_BYTES : limit) > 0) {
                overflows++;
                fail("the send buffer exceeds cluster-link-sendbuf-limit");
                return;
            }
            if (unsent.length() == 0 && socket != null) {
                vertx.runOnContext(next -> flush());
            }
            progressed |= unconfirmed.isEmpty();
            unsent.appendBytes(command);
            unconfirmed.add(command.length);
            unconfirmedBytes += command.length;
        }

        private void flush() {
            if (socket != null && !closed) {
                socket.write(unsent);
                unsent = Buffer.buffer();
            }
        }

        private void received(Buffer bytes) {
            decoder.feed(bytes);
            progressed = true;
            try {
                for (Reply reply = decoder.next(); reply != null && !unconfirmed.isEmpty(); reply = decoder.next()) {
                    unconfirmedBytes -= unconfirmed.remove();
                    // A node without a password rejects AUTH, but accepts the messages.
                    if (reply instanceof Reply.Error(String text) && !awaitsLogin) {
                        warn("it replied '" + text
                                + "'; check masteruser and masterauth, whose user needs +cluster|relay");
                    }
                    awaitsLogin = false;
                }
            } catch (RespFormatException notResp) {
                fail("its reply is not RESP; check tls-cluster");
            }
        }

        private void checkProgress() {
            if (!progressed && !unconfirmed.isEmpty()) {
                fail("it does not reply");
            }
            progressed = false;
        }

        /** The failed link stays registered for a moment, which limits the rate of connection attempts. */
        private void fail(String reason) {
            if (!closed) {
                warn(reason);
                release();
                vertx.setTimer(RECONNECT_MILLIS, due -> links.remove(nodeId, this));
            }
        }

        private void warn(String reason) {
            long now = System.currentTimeMillis();
            if (now - warnedMillis.getOrDefault(nodeId, 0L) >= WARNING_INTERVAL_MILLIS) {
                warnedMillis.put(nodeId, now);
                log.log(System.Logger.Level.WARNING, "Pub/sub messages for node " + endpoint + " were lost: " + reason);
            }
        }

        void close() {
            release();
            links.remove(nodeId, this);
        }

        private void release() {
            closed = true;
            vertx.cancelTimer(timer);
            unsent = Buffer.buffer();
            if (socket != null) {
                // Unlike NetSocket.close, this does not wait for a paused node to read the queued bytes.
                VertxInternals.handlerContext(socket).close();
            }
        }
    }
}
