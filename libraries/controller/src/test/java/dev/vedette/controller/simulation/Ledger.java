package dev.vedette.controller.simulation;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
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

    private final Generations generations = new Generations();
    private final List<Confirmation> confirmations = new ArrayList<>();

    /** @param mapVersion the map that the master obeyed when it replied */
    private record Confirmation(long mapVersion, int slot, History writes) {}

    Ledger(World world) {
        this.world = world;
        survivors = new Survivors(world);
        Arrays.fill(confirmed, History.EMPTY);
    }

    static boolean owns(ClusterMap map, Shard shard, int slot) {
        return !map.sharded() || shard.slots().contains(hashSlot(map, slot));
    }

    /** A sharded group divides all hash slots, so the few of the model lie far apart. */
    static int hashSlot(ClusterMap map, int slot) {
        return map.isShardedGroup() ? slot * (SlotSet.SLOTS / History.SLOTS) + 3000 : slot;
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
        if (generations.record(line, false)) {
            dropAbandonedWrites();
        }
    }

    /** Takes the reply to RECOVER-VOTERS. A loss is excused only if the operator has sent FORCE and the reply announces it. */
    void votersRecovered(String reply, boolean force) {
        if (force && reply.contains("may be missing")) {
            lossAnnounced = true;
            generations.record(reply, true);
            dropAbandonedWrites();
        }
    }

    /** Gives up the writes that were confirmed only under maps that a forced recovery has abandoned. */
    private void dropAbandonedWrites() {
        confirmations.removeIf(each -> generations.isAbandoned(each.mapVersion, map.version()));
        Arrays.setAll(
                confirmed,
                slot -> confirmations.stream()
                        .filter(each -> each.slot == slot)
                        .map(each -> each.writes.commonPrefix(confirmed[slot]))
                        .max(Comparator.comparingLong(writes -> writes.length))
                        .orElse(History.EMPTY));
        // The new generation may start from before a forced promotion, and its master must be checked.
        map.shards()
                .forEach(
                        (id, shard) -> forcedEpochs.computeIfPresent(id, (_, epoch) -> Math.min(epoch, shard.epoch())));
    }

    /** A recovery may found a lower generation than the newest, once every disk that had the newest is wiped. */
    private boolean isOutdated(ClusterMap next, boolean founding) {
        return next.version() < map.version()
                && (!founding || world.machines.stream().anyMatch(machine -> machine.knows(map.generation())));
    }

    void committed(ClusterMap next, MapChange change) {
        if (map != null && (!map.clusterId().equals(next.clusterId()) || isOutdated(next, change == null))) {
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
    void replied(long mapVersion, Shard shard, int slot, History shown, History confirmedBefore, long arrivedMs) {
        writtenMs[slot] = Math.max(writtenMs[slot], arrivedMs);
        if (!world.writeQuorum
                || generations.isAbandoned(mapVersion, map.version())
                || shard.epoch() < forcedEpochs.getOrDefault(shard.id(), 0L)
                || !map.shards().containsKey(shard.id())) {
            return;
        }
        replies++;
        if (!shown.startsWith(confirmedBefore.commonPrefix(confirmed[slot]))
                || !(shown.startsWith(confirmed[slot]) || confirmed[slot].startsWith(shown))) {
            world.violated("Safety: a reply of epoch " + shard.epoch() + " lacks a confirmed write to slot " + slot);
        } else if (shown.length > confirmed[slot].length) {
            confirmed[slot] = shown;
            confirmations.add(new Confirmation(mapVersion, slot, shown));
            checkCopies();
        }
    }

    void checkCopies() {
        survivors.observe();
        for (Machine machine : world.machines) {
            if (map == null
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
