package dev.vedette.node;

import dev.vedette.console.settings.HealthSource;
import dev.vedette.info.InfoFields;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.server.MonitoringPort;
import dev.vedette.store.StoreVerticle;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A node's part of its metrics port. {@code writes} presents the group's assessment. The other checks are the node's own:
 * {@code master} passes while clients can use the node. {@code node} also requires that the group can rely
 * on this node's copies and vote, so that a rolling restart may stop the next node. Thread-safe: the suppliers run on the sentinel's event loop.
 *
 * @param copies the servers on which the group relies
 * @param labelled the servers whose metrics have their port as a label
 * @param masterObstacle returns why clients cannot use the node, or an empty string
 */
record NodeHealth(
        NodeBase node,
        SentinelControl sentinel,
        Supplier<List<StoreVerticle>> copies,
        Supplier<Map<Integer, StoreVerticle>> labelled,
        Supplier<Future<Boolean>> awaitsVote,
        Supplier<Future<String>> masterObstacle) {
    /** A part that stalls for this long is left out of a scrape. */
    private static final long PART_SECONDS = 3;

    MonitoringPort.Extras extras() {
        return new MonitoringPort.Extras(
                () -> sentinel.mastersInfo()
                        .timeout(PART_SECONDS, TimeUnit.SECONDS)
                        .otherwise(_ -> node.forwarder().info()),
                this::serverInfos,
                () -> assessed(HealthSource::metrics, Buffer.buffer()),
                checks());
    }

    private Future<Map<Integer, String>> serverInfos() {
        Map<Integer, String> infos = new ConcurrentSkipListMap<>();
        return node.onLoop(() -> Future.join(labelled.get().entrySet().stream()
                        .map(server -> server.getValue().info().onSuccess(text -> infos.put(server.getKey(), text)))
                        .toList()))
                .timeout(PART_SECONDS, TimeUnit.SECONDS)
                .transform(_ -> Future.succeededFuture(new TreeMap<>(infos)));
    }

    private <T> Future<T> assessed(Function<HealthSource, Future<T>> query, T unknown) {
        HealthSource source = node.assessment().get();
        return source == null
                ? Future.succeededFuture(unknown)
                : query.apply(source).timeout(PART_SECONDS, TimeUnit.SECONDS).otherwise(unknown);
    }

    private Map<String, Supplier<Future<String>>> checks() {
        Supplier<Future<String>> master = () -> node.onLoop(masterObstacle);
        return Map.of(
                "master",
                master,
                "node",
                () -> then(
                        then(node.onLoop(() -> first(copies.get(), NodeHealth::serverObstacle)), this::voterObstacle),
                        master),
                "writes",
                () -> assessed(HealthSource::writesObstacle, "Unknown"));
    }

    private static Future<String> then(Future<String> first, Supplier<Future<String>> next) {
        return first.compose(obstacle -> obstacle.isEmpty() ? next.get() : first);
    }

    /** Returns the first obstacle that a server has, or an empty string. */
    static Future<String> first(List<StoreVerticle> servers, Function<StoreVerticle, Future<String>> obstacleOf) {
        Future<String> obstacle = Future.succeededFuture("");
        for (StoreVerticle server : servers) {
            obstacle = then(obstacle, () -> obstacleOf.apply(server));
        }
        return obstacle;
    }

    private static Future<String> serverObstacle(StoreVerticle server) {
        return then(
                server.unready(),
                () -> server.administer(List.of(List.of("INFO", "replication")))
                        .map(reply -> copyObstacle(InfoFields.parse(reply.toString()))));
    }

    private static String copyObstacle(InfoFields replication) {
        return replication.number("quorum_in_sync_self", 1) == 0 ? "The server is not in the in-sync set." : "";
    }

    private Future<String> voterObstacle() {
        return node.onLoop(awaitsVote).map(waiting -> waiting ? "The sentinel does not vote yet." : "");
    }
}
