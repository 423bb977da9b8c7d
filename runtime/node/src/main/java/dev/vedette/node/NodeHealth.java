package dev.vedette.node;

import dev.vedette.console.settings.HealthSource;
import dev.vedette.forward.Forwarder;
import dev.vedette.info.InfoFields;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.server.MonitoringPort;
import dev.vedette.store.StoreVerticle;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's part of its metrics port. {@code writes} presents the group's assessment. The other checks are the node's own:
 * {@code master} passes while the master port is usable. {@code node} also requires that the group can rely
 * on this node's copy and vote, so that a rolling restart may stop the next node. Thread-safe.
 *
 * @param store null on a witness
 * @param assessment holds null until the console, or its stand-in, has started
 */
record NodeHealth(
        String masterName,
        SentinelControl sentinel,
        Forwarder forwarder,
        @Nullable StoreVerticle store,
        AtomicReference<@Nullable HealthSource> assessment) {

    /** A part that stalls for this long is left out of a scrape. */
    private static final long PART_SECONDS = 3;

    MonitoringPort.Extras extras() {
        return new MonitoringPort.Extras(
                () -> sentinel.mastersInfo()
                        .timeout(PART_SECONDS, TimeUnit.SECONDS)
                        .otherwise(_ -> forwarder.info()),
                () -> assessed(HealthSource::metrics, Buffer.buffer()),
                checks());
    }

    private <T> Future<T> assessed(Function<HealthSource, Future<T>> query, T unknown) {
        HealthSource source = assessment.get();
        return source == null
                ? Future.succeededFuture(unknown)
                : query.apply(source).timeout(PART_SECONDS, TimeUnit.SECONDS).otherwise(unknown);
    }

    private Map<String, Supplier<Future<String>>> checks() {
        Supplier<Future<String>> master = () -> Future.succeededFuture(forwarder.notReadyReason());
        return Map.of(
                "master",
                master,
                "node",
                () -> then(then(serverObstacle(), this::voterObstacle), master),
                "writes",
                () -> assessed(HealthSource::writesObstacle, "Unknown"));
    }

    private static Future<String> then(Future<String> first, Supplier<Future<String>> next) {
        return first.compose(obstacle -> obstacle.isEmpty() ? next.get() : first);
    }

    private Future<String> serverObstacle() {
        StoreVerticle server = store;
        return server == null
                ? Future.succeededFuture("")
                : then(
                        server.unready(),
                        () -> server.administer(List.of(List.of("INFO", "replication")))
                                .map(reply -> copyObstacle(InfoFields.parse(reply.toString()))));
    }

    private static String copyObstacle(InfoFields replication) {
        return replication.number("quorum_in_sync_self", 1) == 0 ? "The server is not in the in-sync set." : "";
    }

    private Future<String> voterObstacle() {
        return sentinel.awaitsVote(masterName).map(waiting -> waiting ? "The sentinel does not vote yet." : "");
    }
}
