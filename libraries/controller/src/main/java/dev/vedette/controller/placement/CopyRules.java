package dev.vedette.controller.placement;

import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.Sharding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Places the copies of the shards. A copy moves by adding the new one first, so a shard never has fewer than it had.
 *
 * <p>Each move lowers the sum of these costs, most important first: copies of a shard that share a zone, hosts without a server on their
 * first port, and the squares of the hosts' numbers of servers. So the moves come to an end.
 */
record CopyRules(Layout layout, Supplier<String> newId) {
    private static final long DRAINING_COST = 1_000_000_000;
    private static final long SHARED_ZONE_COST = 1_000_000;
    private static final long VACANT_PORT_COST = 1_000;

    /** Returns the servers of a new shard, its master first, or null unless three hosts can take one. */
    @Nullable
    List<MapChange> newShard(String shardId) {
        List<String> hosts = new ArrayList<>();
        for (int copy = 0; copy < Sharding.COPIES; copy++) {
            String host = bestHost(hosts);
            if (host == null) {
                return null;
            }
            hosts.add(host);
        }
        hosts.sort(Comparator.comparingLong(layout::mastersOn));
        return hosts.stream().map(host -> add(shardId, host)).toList();
    }

    /** Adds a copy to a shard that has too few on hosts that stay. */
    @Nullable
    Step replacement() {
        for (Shard shard : layout.map.shards().values()) {
            List<String> staying = hostsOf(shard).stream()
                    .filter(host -> !layout.isDraining(host))
                    .toList();
            String host = staying.size() < Sharding.COPIES ? bestHost(staying) : null;
            if (host != null) {
                return addition(shard, host);
            }
        }
        return null;
    }

    /** Starts the most useful move, provided that no other is in progress. */
    @Nullable
    Step move() {
        if (layout.map.nodes().size() > Sharding.COPIES * layout.map.shards().size()) {
            return null;
        }
        List<String> targets = layout.usableHosts().stream()
                .filter(host -> layout.freePort(host) != null)
                .toList();
        Map<String, Long> hostCosts = targets.stream().collect(Collectors.toMap(host -> host, this::loadCost));
        long bestGain = 0;
        Step best = null;
        for (Shard shard : layout.wanted.staying(layout.map)) {
            List<Node> copies = layout.copiesOf(shard);
            List<String> hosts = hostsOf(shard);
            for (Node from : copies.stream().allMatch(layout::isHealthy) ? copies : List.<Node>of()) {
                List<String> others = hostsBeside(from);
                long saving = saving(from);
                for (String to : targets) {
                    long gain = saving - zoneCost(to, others) - Objects.requireNonNull(hostCosts.get(to));
                    if (gain > bestGain && !hosts.contains(to)) {
                        bestGain = gain;
                        best = addition(shard, to);
                    }
                }
            }
        }
        return best;
    }

    /**
     * Returns a copy that the shard can do without, or null.
     *
     * @param settled false if the shard has changed recently, so that a new copy may not last
     */
    @Nullable
    Node surplus(Shard shard, boolean settled) {
        List<Node> copies = layout.copiesOf(shard);
        if (!layout.isLed(shard)) {
            return null; // any copy may be the one that a recovery needs
        }
        for (Node copy : copies) {
            if (layout.isDraining(Layout.hostOf(copy)) && shard.inSyncCopyOf(copy.id()) == null) {
                return copy;
            }
        }
        if (!settled || copies.size() <= Sharding.COPIES) {
            return null;
        }
        long bestSaving = copies.stream().mapToLong(this::saving).max().orElseThrow();
        return copies.stream()
                .filter(copy -> saving(copy) == bestSaving || !layout.isRunning(Layout.hostOf(copy)))
                .filter(copy -> copies.stream()
                                .filter(other -> !other.equals(copy) && isLasting(other))
                                .count()
                        >= Sharding.COPIES)
                .min(Comparator.comparing(copy -> shard.ledBy(copy.id())))
                .orElse(null);
    }

    private boolean isLasting(Node copy) {
        return layout.isDurable(copy) && !layout.isDraining(Layout.hostOf(copy));
    }

    /** Takes a replica out of the in-sync set and the map at once, so that no write waits for it. */
    Step removal(Node replica) {
        Shard shard = layout.shardOf(replica);
        List<Copy> rest = shard.inSync().stream()
                .filter(copy -> !copy.nodeId().equals(replica.id()))
                .toList();
        return new Step.Commit(
                "Removing the copy at " + replica.endpoint(),
                List.of(
                        new MapChange.SetInSync(shard.id(), shard.version(), rest),
                        new MapChange.Forget(replica.id())));
    }

    private Step addition(Shard shard, String host) {
        return new Step.Commit(
                "Copying the shard of " + layout.map.masterOf(shard).endpoint() + " to " + host, add(shard.id(), host));
    }

    private MapChange add(String shardId, String host) {
        return new MapChange.AddServer(newId.get(), host, Objects.requireNonNull(layout.freePort(host)), shardId);
    }

    private @Nullable String bestHost(List<String> taken) {
        return layout.usableHosts().stream()
                .filter(host -> !taken.contains(host) && layout.freePort(host) != null)
                .min(Comparator.comparingLong((String host) -> zoneCost(host, taken) + loadCost(host))
                        .thenComparingLong(layout::mastersOn))
                .orElse(null);
    }

    /** Returns by how much a further server on this host raises the costs, apart from its zone. */
    private long loadCost(String host) {
        boolean fillsFirstPort = layout.isFirstPort(Objects.requireNonNull(layout.freePort(host)));
        return 2L * layout.serversOn(host).size() + 1 - (fillsFirstPort ? VACANT_PORT_COST : 0);
    }

    private long zoneCost(String host, List<String> others) {
        return SHARED_ZONE_COST
                * others.stream().filter(other -> layout.shareZone(host, other)).count();
    }

    /** Returns by how much the removal of this copy lowers the costs. */
    private long saving(Node copy) {
        String host = Layout.hostOf(copy);
        if (layout.isDraining(host)) {
            return DRAINING_COST;
        }
        long vacancy = layout.isFirstPort(copy.endpoint().clusterPort()) ? VACANT_PORT_COST : 0;
        return zoneCost(host, hostsBeside(copy)) + 2L * layout.serversOn(host).size() - 1 - vacancy;
    }

    private List<String> hostsOf(Shard shard) {
        return layout.copiesOf(shard).stream().map(Layout::hostOf).toList();
    }

    private List<String> hostsBeside(Node copy) {
        return hostsOf(layout.shardOf(copy)).stream()
                .filter(host -> !host.equals(Layout.hostOf(copy)))
                .toList();
    }
}
