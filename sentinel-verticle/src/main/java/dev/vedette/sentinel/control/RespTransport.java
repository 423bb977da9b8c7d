package dev.vedette.sentinel.control;

import dev.vedette.controller.Transport;
import dev.vedette.net.HostPort;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapDelta;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.NodeReport;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The controller's requests as JSON: to data nodes with the CONTROL command, and to other controllers on a {@link PeerChannel}. */
public final class RespTransport implements Transport {
    private static final long TIMEOUT_MS = 2000;

    /** How late a reply may be after the time for which the node holds the poll. */
    private static final long POLL_MARGIN_MS = 1500;

    /** How this process logs in to others, and names them. */
    public interface Routes {
        /** Returns the commands that start a connection to a data node. */
        List<List<String>> login(HostPort node);

        /** Returns the name under which to send CONTROL to a node. */
        String controlCommand(HostPort node, boolean hasLeader);

        /** Returns a peer's name on the clustered event bus, or null to use only the direct link. */
        @Nullable
        String busName(String address);
    }

    private final PeerChannel channel;
    private final Routes routes;
    private final Map<String, BiFunction<Buffer, String, Future<Buffer>>> handlers = new HashMap<>();

    /** The newest map's encodings by base version, each computed once for all nodes. */
    private final Map<Long, String> encodings = new HashMap<>();

    private @Nullable ClusterMap encoded;

    public RespTransport(PeerChannel channel, Routes routes) {
        this.channel = channel;
        this.routes = routes;
    }

    public static Buffer encode(Object record) {
        return Buffer.buffer(MapJson.write(record));
    }

    @Override
    public <Q, R> Future<R> request(String address, Topic<Q, R> topic, Q request) {
        String busName = topic.direct() ? null : routes.busName(address);
        return channel.request(HostPort.parse(address), busName, topic.name(), encode(request))
                .map(reply -> MapJson.read(reply.toString(), topic.reply()))
                .recover(failure -> {
                    String text = String.valueOf(failure.getMessage());
                    return Future.failedFuture(
                            text.matches("(NOAUTH|WRONGPASS|NOPERM|DENIED) .*") ? new Refused(text) : failure);
                });
    }

    @Override
    public Future<Void> probePort(String address) {
        return channel.probePort(HostPort.parse(address));
    }

    @Override
    public <Q, R> void serve(Topic<Q, R> topic, BiFunction<Q, String, Future<R>> handler) {
        handlers.put(
                topic.name(),
                (body, host) -> handler.apply(MapJson.read(body.toString(), topic.request()), host)
                        .map(RespTransport::encode));
    }

    /** Handles a peer's request. */
    public Future<Buffer> receive(String topic, Buffer body, String peerHost) {
        BiFunction<Buffer, String, Future<Buffer>> handler = handlers.get(topic);
        return handler == null
                ? Future.failedFuture("unknown request '" + topic + "'")
                : Future.succeededFuture().compose(_ -> handler.apply(body, peerHost));
    }

    @Override
    public NodeChannel connect(String address) {
        return new ControlChannel(HostPort.parse(address));
    }

    private final class ControlChannel implements NodeChannel {
        private final HostPort node;
        private final CommandPool pool;
        private boolean hasLeader;

        ControlChannel(HostPort node) {
            this.node = node;
            pool = channel.poolTo(node, () -> routes.login(node));
        }

        @Override
        public Future<NodeReport> poll(long sequence, long timeoutMs, boolean leaderKnown) {
            hasLeader = leaderKnown;
            long limitMs = Math.max(TIMEOUT_MS, timeoutMs + POLL_MARGIN_MS);
            return call(limitMs, NodeReport.class, "POLL", sequence, timeoutMs).map(Optional::orElseThrow);
        }

        @Override
        public Future<NodeReport> put(ClusterMap map, @Nullable ClusterMap base) {
            if (!map.equals(encoded)) {
                encoded = map;
                encodings.clear();
            }
            String json = encodings.computeIfAbsent(
                    base == null ? 0 : base.version(),
                    _ -> MapJson.write(base == null ? map : MapDelta.between(base, map)));
            return call(NodeReport.class, base == null ? "PUT" : "PATCH", json).map(Optional::orElseThrow);
        }

        @Override
        public Future<Optional<ClusterMap>> fetchMap() {
            return call(ClusterMap.class, "MAP");
        }

        @Override
        public Future<Optional<ClusterMap>> fence(long generation) {
            return call(ClusterMap.class, "FENCE", generation);
        }

        @Override
        public Future<Founding> found(Founding founding) {
            return call(Founding.class, "FOUND", MapJson.write(founding)).map(Optional::orElseThrow);
        }

        private <T> Future<Optional<T>> call(Class<T> type, Object... arguments) {
            return call(TIMEOUT_MS, type, arguments);
        }

        private <T> Future<Optional<T>> call(long limitMs, Class<T> type, Object... arguments) {
            List<String> words = new ArrayList<>(List.of(routes.controlCommand(node, hasLeader)));
            Stream.of(arguments).forEach(argument -> words.add(ByteText.encode(argument.toString())));
            return pool.call(words, limitMs).compose(reply -> switch (reply) {
                case Reply.Error error -> Future.failedFuture(new Refused(error.value()));
                case Reply.Null _ -> Future.succeededFuture(Optional.empty());
                default -> Future.succeededFuture(Optional.of(MapJson.read(String.valueOf(reply.text()), type)));
            });
        }

        @Override
        public void close() {
            pool.close();
        }
    }
}
