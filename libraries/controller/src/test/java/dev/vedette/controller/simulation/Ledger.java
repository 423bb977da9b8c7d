package dev.vedette.controller.simulation;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;

/** The safety invariants: the acknowledged writes of each slot, against every reply and every in-sync copy. */
@NullUnmarked
final class Ledger {
    /** The newest committed map. */
    ClusterMap map;

    final Survivors survivors;
    boolean lossRequested;
    boolean lossAnnounced;
    long replies;
    long promotions;
    long migrations;

    private final World world;
    private final History[] confirmed = new History[History.SLOTS];
    private final long[] writtenMs = new long[History.SLOTS];

    /** By shard, the epoch of its last forced promotion. Earlier masters promise nothing. */
    private final Map<String, Long> forcedEpochs = new HashMap<>();

    /** True after a recovery of the voters that has announced a possible loss. The old voters may still be running. */
    private boolean waived;

    Ledger(World world) {
        this.world = world;
        survivors = new Survivors(world);
        Arrays.fill(confirmed, History.EMPTY);
    }

    static boolean owns(ClusterMap map, Shard shard, int slot) {
        return !map.sharded() || shard.slots().contains(slot);
    }

    Shard owner(int slot) {
        for (Shard shard : map.shards().values()) {
            if (owns(map, shard, slot)) {
                return shard;
            }
        }
        return null;
    }

    History confirmed(int slot) {
        return confirmed[slot];
    }

    boolean writtenSince(int slot, long sinceMs) {
        return writtenMs[slot] > sinceMs;
    }

    void logged(String line) {
        if (line.startsWith("Founded generation") && line.contains("may be missing")) {
            waived = true;
            lossAnnounced = true;
        }
    }

    /** The manual excludes this: voters that a recovery has replaced lower the minimum, which lets the unfenced servers commit. */
    void checkReplacedVoters(ClusterMap before, ClusterMap after) {
        boolean lowered = after.shards().values().stream()
                .anyMatch(shard -> shard.minInSync()
                        < before.shards().getOrDefault(shard.id(), shard).minInSync());
        if (lowered && after.clusterId().equals(map.clusterId()) && after.generation() < map.generation()) {
            waived = true;
            lossAnnounced = true;
        }
    }

    void committed(ClusterMap next, MapChange change) {
        if (map != null && (!map.clusterId().equals(next.clusterId()) || next.version() < map.version())) {
            return;
        }
        migrations += change instanceof MapChange.Submit submit && submit.change() instanceof MapChange.CommitMigration
                ? 1
                : 0;
        promotions += change instanceof MapChange.Promote ? 1 : 0;
        Shard forced = null;
        if (change instanceof MapChange.Promote promote && promote.force() && lossRequested) {
            forced = next.shards().get(promote.shardId());
            forcedEpochs.put(forced.id(), forced.epoch());
            lossAnnounced = true;
        }
        map = next;
        for (int slot = 0; slot < History.SLOTS; slot++) {
            // A slot loses its owner only when an operator has forgotten every node of the shard.
            if (owner(slot) == null) {
                confirmed[slot] = History.EMPTY;
            } else if (owner(slot).equals(forced)) {
                confirmed[slot] = survivors.longestPrefix(map, forced, slot, confirmed[slot]);
            }
        }
        if (change != null) {
            checkCopies();
        }
    }

    /** Checks a reply that shows these writes, given those that had been confirmed when its command arrived. */
    void replied(Shard shard, int slot, History shown, History confirmedBefore, long arrivedMs) {
        writtenMs[slot] = Math.max(writtenMs[slot], arrivedMs);
        if (waived
                || !world.writeQuorum
                || shard.epoch() < forcedEpochs.getOrDefault(shard.id(), 0L)
                || !map.shards().containsKey(shard.id())) {
            return;
        }
        replies++;
        if (!shown.startsWith(confirmedBefore)
                || !(shown.startsWith(confirmed[slot]) || confirmed[slot].startsWith(shown))) {
            world.violated("Safety: a reply of epoch " + shard.epoch() + " lacks a confirmed write to slot " + slot);
        } else if (shown.length > confirmed[slot].length) {
            confirmed[slot] = shown;
            checkCopies();
        }
    }

    void checkCopies() {
        survivors.observe();
        for (Machine machine : world.machines) {
            if (waived
                    || map == null
                    || !machine.isUp()
                    || machine.store() == null
                    || !machine.agent().state().registered()) {
                continue;
            }
            Copy copy = machine.agent().state().self().copy();
            for (int slot = 0; slot < History.SLOTS; slot++) {
                if (!machine.store().data.slot(slot).startsWith(confirmed[slot])
                        && owner(slot) != null
                        && owner(slot).inSync().contains(copy)) {
                    world.violated(
                            "Safety: the in-sync copy on " + machine + " lacks a confirmed write to slot " + slot);
                }
            }
        }
    }
}
