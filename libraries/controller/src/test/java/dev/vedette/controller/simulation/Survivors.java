package dev.vedette.controller.simulation;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;

/** The copies that a recovery can reach. It may lose only the confirmed writes that none of them holds. */
@NullUnmarked
final class Survivors {
    /** A voter may consider a server unreachable for this long after a fault has ended. */
    private static final long RECONNECT_MS = 3000;

    private final World world;
    private final Map<Machine, Long> reachableFromMs = new HashMap<>();

    Survivors(World world) {
        this.world = world;
    }

    /** Records which machines are paused or partitioned now. */
    void observe() {
        for (Machine machine : world.machines) {
            if (world.lossPercent > 0 || (machine.isUp() && !machine.isRunning()) || !machine.unreachable.isEmpty()) {
                reachableFromMs.put(machine, world.nowMs + RECONNECT_MS);
                machine.unreachable.forEach(other -> reachableFromMs.put(other, world.nowMs + RECONNECT_MS));
            }
        }
    }

    /** FORCE continues without the servers that are down when it is sent, or that have just restarted. */
    void skipRestarted() {
        for (Machine machine : world.machines) {
            long startedMs = machine.isUp() ? machine.process.startedMs : world.nowMs;
            reachableFromMs.merge(machine, startedMs + RECONNECT_MS, Math::max);
        }
    }

    /** Returns the longest prefix of a slot's confirmed writes that a reachable copy holds. */
    History longestPrefix(ClusterMap map, Shard shard, int slot, History confirmed) {
        observe();
        return world.machines.stream()
                .filter(machine -> isReachable(machine, map, shard))
                .map(machine -> machine.store().data.slot(slot).commonPrefix(confirmed))
                .max(Comparator.comparingLong(prefix -> prefix.length))
                .orElse(History.EMPTY);
    }

    private boolean isReachable(Machine machine, ClusterMap map, Shard shard) {
        if (!machine.isUp() || machine.store() == null || world.nowMs < reachableFromMs.getOrDefault(machine, 0L)) {
            return false;
        }
        Node node = map.nodes().get(machine.agent().nodeId());
        return node != null
                && !machine.moved
                && node.shardId().equals(shard.id())
                && node.startId().equals(machine.agent().state().self().startId());
    }
}
