package dev.vedette.node;

import dev.vedette.client.Endpoint;
import dev.vedette.commands.ReplyValues;
import dev.vedette.forward.Forwarder;
import dev.vedette.store.StoreVerticle;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Hands a stopping master's role over with SENTINEL FAILOVER, so that the successor is ranked as in any other failover. */
record ShutdownHandover(
        Vertx vertx, String self, List<String> hosts, String masterName, PeerExchange exchange, Forwarder forwarder) {

    private static final int LIMIT_MILLIS = PlannedStop.LIMIT_MILLIS;

    /** A replica that has just returned, or whose group has just been founded, takes this long to become promotable. */
    private static final long REFUSAL_MILLIS = 2500;

    private static final long POLL_MILLIS = 50;

    /**
     * Succeeds when the forwarder follows another master, and otherwise fails with the reason.
     *
     * @param startNanos when the stop began
     */
    Future<Void> request(StoreVerticle store, long startNanos) {
        if (isReplaced()) {
            return Future.succeededFuture();
        }
        // The forwarder may know no master yet. A replica must not cause a failover.
        return store.administer(List.of(List.of("ROLE")))
                .timeout(LIMIT_MILLIS, TimeUnit.MILLISECONDS)
                .compose(role -> role.toString().startsWith("*3\r\n$6\r\nmaster")
                        ? askSentinels(0, startNanos)
                        : Future.succeededFuture(ReplyValues.error("this server is not the master")))
                .compose(reply -> {
                    if (!(reply instanceof Reply.Error(String error))) {
                        return awaitOtherMaster(startNanos);
                    }
                    return hasPassed(error.startsWith("INPROG") ? LIMIT_MILLIS : REFUSAL_MILLIS, startNanos)
                            ? Future.failedFuture(error)
                            : vertx.timer(POLL_MILLIS).compose(_ -> request(store, startNanos));
                });
    }

    /** Starts with this node's sentinel, and skips one that is unreachable, is not a voter or cannot save. */
    private Future<Reply> askSentinels(int skipped, long startNanos) {
        String host = hosts.get((hosts.indexOf(self) + skipped) % hosts.size());
        // The reply waits for the sentinel's disk. A second request after a shorter timeout could depose the successor.
        return exchange.querySentinel(host, List.of(List.of("SENTINEL", "FAILOVER", masterName)), LIMIT_MILLIS)
                .map(List::getFirst)
                .transform(result -> {
                    boolean unable = result.failed()
                            || (result.result() instanceof Reply.Error(String error)
                                    && !error.matches("(INPROG|NOGOODSLAVE).*"));
                    return unable && skipped + 1 < hosts.size() && !isReplaced() && !hasPassed(LIMIT_MILLIS, startNanos)
                            ? askSentinels(skipped + 1, startNanos)
                            : Future.future(reply -> reply.handle(result));
                });
    }

    private Future<Void> awaitOtherMaster(long startNanos) {
        if (isReplaced()) {
            return Future.succeededFuture();
        }
        return hasPassed(LIMIT_MILLIS, startNanos)
                ? Future.failedFuture("the failover has not finished in time")
                : vertx.timer(POLL_MILLIS).compose(_ -> awaitOtherMaster(startNanos));
    }

    private static boolean hasPassed(long millis, long startNanos) {
        return System.nanoTime() - startNanos > TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private boolean isReplaced() {
        return forwarder.master() instanceof Endpoint.Tcp master
                && !Peers.normalize(master.host()).equals(self);
    }
}
