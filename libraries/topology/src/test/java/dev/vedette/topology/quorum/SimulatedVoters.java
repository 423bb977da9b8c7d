package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The Raft group, as one log that applies {@link MapRules}. Proposals and maps are delayed, reordered and repeated on their
 * way to and from it.
 */
final class SimulatedVoters {

    private record Delayed(long dueMs, long order, Runnable action) {}

    ClusterMap map;
    boolean hasMajority = true;

    private final Simulation world;
    private final PriorityQueue<Delayed> inFlight =
            new PriorityQueue<>(Comparator.comparingLong(Delayed::dueMs).thenComparingLong(Delayed::order));
    private long sent;

    SimulatedVoters(Simulation world, ClusterMap first) {
        this.world = world;
        map = first;
    }

    /** Collects a node's proposals and sends it the newest map. */
    void poll(SimulatedNode node) {
        node.state.proposals().forEach(this::propose);
        ClusterMap current = map;
        if (node.state.accepts(current)) {
            later(() -> {
                if (node.running() && world.reachesVoters(node)) {
                    node.handle(new QuorumEvent.MapReceived(current));
                }
            });
        }
    }

    /** Proposes this node without checking anything, because the map's rules alone must keep a promotion safe. */
    void promote(SimulatedNode node, boolean dropMaster) {
        Shard shard = map.onlyShard();
        List<Copy> unavailable = dropMaster ? List.of(shard.leader().copy()) : List.of();
        if (world.obeys(Rule.PROMOTE_FROM_SET)) {
            propose(new MapChange.Promote(
                    shard.id(), shard.version(), node.state.self(), node.history.offset, unavailable, false));
        } else if (!node.state.inSync() && shard.phase() == Shard.Phase.ENFORCED) {
            List<Copy> extended = new ArrayList<>(shard.inSync());
            extended.add(node.state.self().copy());
            commit(new MapChange.SetInSync(shard.id(), shard.version(), extended));
            commit(new MapChange.Promote(
                    shard.id(), map.onlyShard().version(), node.state.self(), 0, unavailable, false));
        }
    }

    void propose(MapChange change) {
        later(() -> commit(change));
    }

    void deliver() {
        while (!inFlight.isEmpty() && inFlight.element().dueMs() <= world.nowMs) {
            inFlight.remove().action().run();
        }
    }

    private void commit(MapChange change) {
        ClusterMap next = hasMajority ? MapRules.apply(map, change).map() : map;
        if (next.version() != map.version()) {
            map = next;
            world.log(change);
            world.checkInvariants();
        }
    }

    private void later(Runnable action) {
        long delayMs = world.faulty && world.chance(world.slowPercent) ? world.random.nextInt(3000) : 0;
        inFlight.add(new Delayed(world.nowMs + delayMs, sent++, action));
    }
}
