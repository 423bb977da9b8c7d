package dev.vedette.node;

import dev.vedette.forward.Forwarder;
import dev.vedette.info.InfoFields;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.store.StoreVerticle;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's own health checks. {@code master} passes while the master port is usable. {@code node} also requires that the group can rely
 * on this node's copy and vote, so that a rolling restart may stop the next node. Thread-safe.
 *
 * @param store null on a witness
 */
record NodeHealth(
        String masterName,
        SentinelControl sentinel,
        Forwarder forwarder,
        @Nullable StoreVerticle store) {

    /** Each check returns the cause of its failure, or an empty string. */
    Map<String, Supplier<Future<String>>> checks() {
        Supplier<Future<String>> master = () -> Future.succeededFuture(forwarder.notReadyReason());
        return Map.of("master", master, "node", () -> then(then(serverObstacle(), this::voterObstacle), master));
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
