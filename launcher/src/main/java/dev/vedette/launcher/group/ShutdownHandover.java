package dev.vedette.launcher.group;

import dev.vedette.client.Endpoint;
import dev.vedette.client.forward.Forwarder;
import dev.vedette.store.StoreVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Hands a stopping master's role to the peer with the best {@code replica-priority}. A plain FAILOVER could choose any replica. */
record ShutdownHandover(Vertx vertx, Peers peers, int port, PeerExchange exchange, Forwarder forwarder) {

    private static final long LIMIT_MILLIS = 5000;
    private static final long POLL_MILLIS = 50;

    /** Succeeds when the forwarder follows another master, and otherwise fails with the reason. */
    Future<Void> run(StoreVerticle store) {
        if (isReplaced()) {
            return Future.succeededFuture();
        }
        Map<String, Future<Long>> priorities = new TreeMap<>();
        peers.hosts().forEach(host -> priorities.put(host, priority(host)));
        return Future.join(List.copyOf(priorities.values()))
                .compose(_ -> priorities.entrySet().stream()
                        .filter(peer -> peer.getValue().result() > 0)
                        .min(Comparator.comparing(peer -> peer.getValue().result()))
                        .map(peer -> failOver(store, peer.getKey()))
                        .orElse(Future.failedFuture("no other node has a replica that is in sync")));
    }

    /** Returns 0 for a host that must not be promoted. */
    private Future<Long> priority(String host) {
        return exchange.queryServer(host, List.of(List.of("INFO", "replication")))
                .map(replies -> PeerExchange.fields(replies.getFirst()))
                .map(info -> info.text("master_link_status").equals("up") && info.number("quorum_in_sync_self", 1) == 1
                        ? info.number("slave_priority", 0)
                        : 0)
                .otherwise(0L);
    }

    private Future<Void> failOver(StoreVerticle store, String host) {
        String command = "FAILOVER TO " + host + " " + port + " TIMEOUT " + LIMIT_MILLIS;
        return store.administer(List.of(List.of(command.split(" "))))
                .timeout(LIMIT_MILLIS, TimeUnit.MILLISECONDS)
                .compose(reply -> reply.toString().startsWith("+OK")
                        ? awaitOtherMaster(LIMIT_MILLIS)
                        : Future.failedFuture(reply.toString().strip()));
    }

    private Future<Void> awaitOtherMaster(long millis) {
        if (isReplaced()) {
            return Future.succeededFuture();
        }
        return millis <= 0
                ? Future.failedFuture("the failover has not finished in time")
                : vertx.timer(POLL_MILLIS).compose(_ -> awaitOtherMaster(millis - POLL_MILLIS));
    }

    private boolean isReplaced() {
        return forwarder.master() instanceof Endpoint.Tcp master
                && !Peers.normalize(master.host()).equals(peers.self());
    }
}
