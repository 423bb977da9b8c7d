package dev.vedette.membership;

import io.vertx.core.Future;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Corrects Hazelcast's subscription entries and the cached subscribers, because Vert.x never repeats a failed or lost
 * update. Thread-safe.
 */
final class BusRepair {

    /** The time that a subscriber outside the member list gets to finish its join or merge. */
    static final long JOIN_SECONDS_MAX = 30;

    /** The subscription entries in Hazelcast. */
    interface Entries {

        /** Reads an address's entries and updates its cached subscribers. */
        Future<List<RegistrationInfo>> refresh(String address);

        Future<Void> add(String address, RegistrationInfo entry);

        Future<Void> remove(String address, RegistrationInfo entry);
    }

    private final ClusterManager cluster;
    private final Entries entries;

    /** The address of each of this node's subscriptions. */
    private final Map<RegistrationInfo, String> subscriptions = new ConcurrentHashMap<>();

    /** When a repair first found each subscriber that is not a member, by bus node ID. */
    private final Map<String, Long> absentSince = new ConcurrentHashMap<>();

    BusRepair(ClusterManager cluster, Entries entries) {
        this.cluster = cluster;
        this.entries = entries;
    }

    void subscribed(String address, RegistrationInfo own) {
        subscriptions.put(own, address);
    }

    void unsubscribed(RegistrationInfo own) {
        subscriptions.remove(own);
    }

    /**
     * Repairs the addresses that this node subscribes to, then the cached ones. The operations run one at a time, since
     * each blocks a worker thread. The first failure ends the run.
     */
    Future<Void> run(Collection<String> cached) {
        Set<String> addresses = new LinkedHashSet<>(subscriptions.values());
        addresses.addAll(cached);
        Future<Void> done = Future.succeededFuture();
        for (String address : addresses) {
            done = done.compose(_ -> entries.refresh(address)).compose(listed -> correct(address, listed));
        }
        return done;
    }

    private Future<Void> correct(String address, List<RegistrationInfo> listed) {
        Future<Void> done = Future.succeededFuture();
        for (RegistrationInfo own : subscriptions.keySet()) {
            if (address.equals(subscriptions.get(own)) && !listed.contains(own)) {
                // The consumer can unsubscribe while its entry is restored.
                done = done.compose(_ -> entries.add(address, own)).compose(_ -> removeIfObsolete(address, own));
            }
        }
        for (RegistrationInfo entry : listed) {
            done = done.compose(_ -> removeIfObsolete(address, entry));
        }
        return done;
    }

    private Future<Void> removeIfObsolete(String address, RegistrationInfo entry) {
        boolean obsolete =
                entry.nodeId().equals(cluster.getNodeId()) ? !subscriptions.containsKey(entry) : isGone(entry.nodeId());
        return obsolete ? entries.remove(address, entry) : Future.succeededFuture();
    }

    /** Reads the member list on every call, because a member can join during a run. */
    private boolean isGone(String node) {
        long now = System.nanoTime();
        long grace = TimeUnit.SECONDS.toNanos(JOIN_SECONDS_MAX);
        absentSince.values().removeIf(since -> now - since > 2 * grace);
        if (cluster.getNodes().contains(node)) {
            absentSince.remove(node);
            return false;
        }
        return now - absentSince.computeIfAbsent(node, _ -> now) > grace;
    }
}
