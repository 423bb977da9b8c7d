package dev.vedette.controller.agent;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.Lineage.Epoch;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the epoch of each replication history that this node takes part in. Unlike a copy id, the record survives a crash. */
public final class LineageKeeper {
    private static final int KEPT_EPOCHS = 8;

    /** A restart gives data a new replication ID. Data under any of the {@code aliases} was written under {@code replid}. */
    record Origin(String replid, List<String> aliases) {}

    /** The lineage in the state file. */
    record Stored(List<Epoch> epochs, @Nullable Origin origin, boolean outranked, boolean complete) {}

    private final Store store;
    private final List<Epoch> epochs = new ArrayList<>();
    private @Nullable Origin origin;
    private QuorumState state;

    /** True from a recovery until this node leads or has the new master's data. */
    private boolean outranked;

    /** True from a move to another shard until this node leads or has that shard's data. */
    private boolean moved;
    /** True if this node has recorded its epochs since it joined the shard. */
    private boolean complete;

    LineageKeeper(Store store, QuorumState initial, @Nullable Stored stored) {
        this.store = store;
        state = initial;
        if (stored != null) {
            epochs.addAll(stored.epochs);
            origin = stored.origin;
            outranked = stored.outranked;
            complete = stored.complete;
        }
    }

    Stored stored() {
        return new Stored(List.copyOf(epochs), origin, outranked, complete);
    }

    /** Links the store's replication ID to that of its files. */
    void loaded(String replid) {
        origin = new Origin(resolve(replid), List.of(replid, store.replid()));
    }

    private String resolve(String replid) {
        return origin != null && origin.aliases.contains(replid) && epochOf(replid) == 0 ? origin.replid : replid;
    }

    private long epochOf(String replid) {
        return epochs.stream()
                .filter(epoch -> epoch.replid().equals(replid))
                .mapToLong(Epoch::number)
                .max()
                .orElse(0);
    }

    /** Detects a recovery, or a move to another shard. */
    void mapAccepted(QuorumState next) {
        ClusterMap before = state.map();
        Shard was = shard();
        state = next;
        ClusterMap map = state.map();
        Shard shard = shard();
        if (before == null || map == null || shard == null) {
            return;
        }
        if (was == null || !was.id().equals(shard.id()) || !before.clusterId().equals(map.clusterId())) {
            epochs.clear();
            complete = true;
            outranked = false;
            moved = map.sharded();
            return;
        }
        boolean forced = shard.phase() == Shard.Phase.ENFORCED
                && shard.epoch() != was.epoch()
                && shard.mayHaveLostWrites()
                && (!was.mayHaveLostWrites() || shard.inSync().size() < shard.minInSync());
        outranked |= forced || before.generation() != map.generation();
    }

    private @Nullable Shard shard() {
        ClusterMap map = state.map();
        return map == null || map.sharded() ? state.shard() : map.onlyShard();
    }

    /**
     * Records the current epoch if the data belongs to it. Returns true if {@link #stored} has changed.
     *
     * @param synced true for a replica that has its master's replication history
     */
    boolean observe(QuorumState now, boolean synced) {
        Shard shard = now.shard();
        boolean leads =
                now.role() instanceof Role.Leading && !store.replication().isReplica();
        if (shard == null || !(leads || (synced && now.role() instanceof Role.Following))) {
            return false;
        }
        boolean wasOutranked = outranked;
        outranked = false;
        moved = false;
        Epoch current = new Epoch(shard.epoch(), store.replid(), leads || now.inSync() ? store.offset() : -1);
        Epoch last = epochs.isEmpty() ? null : epochs.getLast();
        if (last != null && last.number() == current.number() && last.replid().equals(current.replid())) {
            if (last.hasStart() || !current.hasStart()) {
                return wasOutranked;
            }
            epochs.removeLast();
        }
        epochs.add(current);
        if (epochs.size() > KEPT_EPOCHS) {
            epochs.removeFirst();
        }
        return true;
    }

    /** @param brief true to list only the last epoch, which keeps the reports of a healthy shard small */
    Lineage report(boolean brief) {
        Shard shard = store.isSharded() && (complete || !epochs.isEmpty()) ? shard() : null;
        return new Lineage(
                resolve(store.replid()),
                brief && !epochs.isEmpty() ? List.of(epochs.getLast()) : epochs,
                shard == null ? null : Lineage.prefixOf(shard));
    }

    /**
     * Returns true if data that the master is not known to have must be saved before a full sync replaces it.
     *
     * @param tailSaved true if a lost-writes file has every write that the master lacks
     */
    public boolean mustKeepData(boolean tailSaved) {
        Shard shard = shard();
        return shard != null
                && !moved
                && (outranked
                        || (shard.mayHaveLostWrites()
                                && !tailSaved
                                && epochOf(resolve(store.replid())) != shard.epoch()));
    }
}
