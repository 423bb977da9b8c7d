package dev.vedette.sentinel.control;

import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.NodeReport;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A voter's link to one data node: long-polls its report and delivers maps, both with the CONTROL command. */
public final class NodeLink {

    private static final long POLL_MS = 500;
    private static final long TIMEOUT_MS = 2000;
    private static final long RECONNECT_MS = 100;
    private static final long REPEAT_PUT_MS = 250;

    /** The retry interval for a node that replies with an error, as Redis does. */
    private static final long REFUSED_RETRY_MS = 2000;

    /** The node replied with an error. */
    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String reason) {
            super(reason, null, false, false);
        }
    }

    private final Vertx vertx;
    private final CommandPool pool;
    private final Supplier<String> commandName;
    private final Runnable changed;
    private @Nullable NodeReport report;
    private @Nullable String error;
    private @Nullable String refusal;
    private @Nullable ClusterMap wanted;
    private LongSupplier pollMs = () -> POLL_MS;
    private BiFunction<NodeReport, ClusterMap, List<String>> delivery = (last, map) -> List.of("PUT", json(map));
    private boolean putting;
    private boolean closed;

    /**
     * Starts polling.
     *
     * @param handshake returns the commands that log in
     * @param commandName returns the name of CONTROL on this node
     * @param changed called after each report and each failed poll
     */
    public NodeLink(
            Dialer dialer,
            HostPort node,
            Supplier<List<List<String>>> handshake,
            Supplier<String> commandName,
            Runnable changed) {
        this.vertx = dialer.vertx();
        this.pool = new CommandPool(dialer, node, handshake);
        this.commandName = commandName;
        this.changed = changed;
        vertx.runOnContext(v -> poll());
    }

    /** Shortens the time for which the node holds a poll, and so the time in which its silence is noticed. */
    public void pollEvery(LongSupplier millis) {
        pollMs = millis;
    }

    /** Replaces PUT with the arguments that the function returns for the node's last report and the new map. */
    public void encodeMapsWith(BiFunction<NodeReport, ClusterMap, List<String>> arguments) {
        delivery = arguments;
    }

    /** Returns the newest report, or null if the last poll failed. */
    public @Nullable NodeReport report() {
        return report;
    }

    /** Returns why the last poll failed, or null if it succeeded or none has finished. */
    public @Nullable String error() {
        return error;
    }

    /** Returns the node's error reply to the last poll or to the delivery of the current map, or null. */
    public @Nullable String refusal() {
        return refusal;
    }

    private void poll() {
        if (closed) {
            return;
        }
        NodeReport last = report;
        call("POLL", String.valueOf(last == null ? -1 : last.sequence()), String.valueOf(pollMs.getAsLong()))
                .map(reply -> parse(reply, NodeReport.class))
                .onSuccess(fresh -> {
                    refusal = error == null ? refusal : null;
                    error = null;
                    received(fresh);
                    poll();
                })
                .onFailure(failure -> {
                    if (closed) {
                        return;
                    }
                    report = null;
                    error = String.valueOf(failure.getMessage());
                    refusal = failure instanceof Refused ? error : null;
                    vertx.setTimer(refusal == null ? RECONNECT_MS : REFUSED_RETRY_MS, timer -> poll());
                    changed.run();
                });
    }

    private void received(NodeReport fresh) {
        NodeReport last = report;
        // Replies to POLL and PUT use different connections and can overtake each other.
        boolean outdated = last != null
                && last.startId().equals(fresh.startId())
                && (last.sequence() > fresh.sequence()
                        || (last.sequence() == fresh.sequence() && last.mapVersion() > fresh.mapVersion()));
        if (!closed && !outdated) {
            report = fresh;
            changed.run();
        }
    }

    /** Sends a committed map at once, and repeats it until the node has it or another map replaces it. */
    public void deliver(@Nullable ClusterMap map) {
        wanted = map;
        put();
    }

    private void put() {
        ClusterMap map = wanted;
        NodeReport last = report;
        if (closed || putting || map == null || last == null || has(last, map)) {
            return;
        }
        putting = true;
        call(delivery.apply(last, map).toArray(String[]::new))
                .map(reply -> parse(reply, NodeReport.class))
                .onComplete(result -> {
                    refusal = result.cause() instanceof Refused refused ? refused.getMessage() : null;
                    if (result.succeeded()) {
                        received(result.result());
                    }
                    if (result.succeeded() && has(result.result(), map)) {
                        putAgain();
                    } else if (!closed) {
                        vertx.setTimer(REPEAT_PUT_MS, timer -> putAgain());
                    }
                });
    }

    private void putAgain() {
        putting = false;
        put();
    }

    private static boolean has(NodeReport report, ClusterMap map) {
        return report.clusterId().equals(map.clusterId())
                && (report.mapVersion() >= map.version() || report.fence() > map.generation());
    }

    /** Returns the node's stored map. */
    public Future<Optional<ClusterMap>> fetchMap() {
        return call("MAP").map(NodeLink::optionalMap);
    }

    /** Makes the node refuse the maps of all earlier generations, and returns its stored map. */
    public Future<Optional<ClusterMap>> fence(long generation) {
        return call("FENCE", String.valueOf(generation)).map(NodeLink::optionalMap);
    }

    /** Proposes a founding, and returns the one that the node has accepted. */
    public Future<Founding> found(Founding founding) {
        return call("FOUND", json(founding)).map(reply -> parse(reply, Founding.class));
    }

    private Future<Reply> call(String... arguments) {
        List<String> words = new ArrayList<>(List.of(commandName.get()));
        words.addAll(List.of(arguments));
        return pool.call(words, TIMEOUT_MS)
                .compose(reply -> reply instanceof Reply.Error refused
                        ? Future.failedFuture(new Refused(refused.value()))
                        : Future.succeededFuture(reply));
    }

    private static String json(Object value) {
        return ByteText.encode(MapJson.write(value));
    }

    private static Optional<ClusterMap> optionalMap(Reply reply) {
        return reply instanceof Reply.Null ? Optional.empty() : Optional.of(parse(reply, ClusterMap.class));
    }

    private static <T> T parse(Reply reply, Class<T> type) {
        return MapJson.read(String.valueOf(reply.text()), type);
    }

    /** Stops polling. The listener is not called again. */
    public void close() {
        closed = true;
        pool.close();
    }
}
