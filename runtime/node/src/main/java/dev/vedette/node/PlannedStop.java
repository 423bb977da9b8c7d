package dev.vedette.node;

import dev.vedette.info.InfoFields;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.store.StoreVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Gives up a stopping node's roles, so that no write waits for a timeout: the Raft leadership, the master's role, and the place in the
 * in-sync set. One deadline covers all steps. A step that fails is logged, and the stop continues.
 */
record PlannedStop(Vertx vertx, SentinelControl sentinel, System.Logger log) {

    static final int LIMIT_MILLIS = 6000;

    /** The limit for the first and the last step. They take milliseconds, unless the other nodes are stopping too. */
    private static final long STEP_MILLIS = 2000;

    private static final long POLL_MILLIS = 10;

    /**
     * Never fails.
     *
     * @param handover moves the masters to other hosts, and receives the time at which the stop began
     */
    Future<Void> run(List<StoreVerticle> stores, LongFunction<Future<Void>> handover) {
        long startNanos = System.nanoTime();
        Future<Void> resigned = attempt("without passing on the Raft leadership", STEP_MILLIS, sentinel::resign);
        if (stores.isEmpty()) {
            return resigned;
        }
        return resigned.compose(_ ->
                        attempt("without a handover", remainingMillis(startNanos), () -> handover.apply(startNanos)))
                .compose(_ -> {
                    long limitMillis = Math.min(STEP_MILLIS, remainingMillis(startNanos));
                    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
                    return attempt(
                            "before it has left the in-sync set",
                            limitMillis,
                            () -> Future.all(stores.stream()
                                            .map(store -> leaveInSyncSet(store, endNanos))
                                            .toList())
                                    .mapEmpty());
                });
    }

    private static long remainingMillis(long startNanos) {
        return Math.max(1, LIMIT_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    }

    private Future<Void> attempt(String otherwise, long limitMillis, Supplier<Future<Void>> step) {
        return step.get()
                .timeout(limitMillis, TimeUnit.MILLISECONDS)
                .onFailure(cause -> log.log(Level.WARNING, "Stopping " + otherwise + ": " + cause.getMessage()))
                .otherwiseEmpty();
    }

    /** The master would otherwise wait for this replica while it saves its data. The last copies that a write needs cannot leave. */
    private Future<Void> leaveInSyncSet(StoreVerticle store, long endNanos) {
        return store.administer(List.of(List.of("INFO", "replication"))).compose(reply -> {
            InfoFields info = InfoFields.parse(reply.toString());
            if (!info.text("quorum_status").equals("replica")
                    || info.number("quorum_in_sync_self", 0) == 0
                    || info.number("quorum_in_sync_count", 0) <= info.number("quorum_min_in_sync", 0)
                    || System.nanoTime() - endNanos > 0) {
                return Future.succeededFuture();
            }
            return store.setLeaving(true)
                    .compose(_ -> vertx.timer(POLL_MILLIS))
                    .compose(_ -> leaveInSyncSet(store, endNanos));
        });
    }
}
