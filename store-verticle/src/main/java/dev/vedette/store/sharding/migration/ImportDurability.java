package dev.vedette.store.sharding.migration;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.ReplyGate;
import java.io.IOException;

/** Tracks how much of an import would survive a failover or a restart of the target. */
final class ImportDurability {

    /** The import waits while a replica lags by more, so that it cannot overflow that replica's output buffer. */
    private static final long REPLICA_LAG_BYTES_MAX = 16 << 20;

    private final MigrationHost host;
    private final Dataset dataset;
    /** The replication offset after the bulk of the data, or -1 until that has arrived. */
    private long bulkOffset = -1;

    private boolean saveStarted;
    private boolean saved;

    ImportDurability(MigrationHost host) {
        this.host = host;
        dataset = host.dataset();
    }

    /** Returns whether the replicas can take more data. */
    boolean hasCapacity() {
        long lag = dataset.changes.offset() - replicatedOffset(false);
        if (lag > REPLICA_LAG_BYTES_MAX / 2) {
            dataset.ackRequests.ask();
        }
        return lag <= REPLICA_LAG_BYTES_MAX;
    }

    /**
     * Returns whether everything imported before the first call is on disk, here and on all connected replicas.
     * The source is about to delete keys that it may have saved long ago, so a target that relies on RDB files saves one now.
     *
     * @throws IOException if the data cannot be stored
     */
    boolean isBulkStored() throws IOException {
        if (bulkOffset < 0) {
            bulkOffset = dataset.changes.offset();
        }
        dataset.ackRequests.ask();
        boolean syncing = dataset.replication.replicas().values().stream()
                .anyMatch(replica -> replica.status() != ReplicaStatus.ONLINE);
        boolean onDisk = dataset.appendOnly.isEnabled() ? isFsynced() : isSaved();
        return onDisk && !syncing && replicatedOffset(true) >= bulkOffset;
    }

    private boolean isFsynced() throws IOException {
        requireWritableAof();
        return hasFsyncPolicy("no")
                ? dataset.appendOnly.progress.isOn()
                : dataset.appendOnly.progress.syncedOffset() >= bulkOffset;
    }

    private boolean isSaved() throws IOException {
        if (saved || !host.saving().hasSavePoints()) {
            return true;
        }
        if (!saveStarted) {
            saveStarted = host.saving().saveInBackground();
        } else if (!host.saving().isRunning()) {
            if (dataset.persistence.bgsave.hasFailed()) {
                throw new IOException("cannot save the RDB file");
            }
            saved = true;
        }
        return saved;
    }

    /**
     * Returns the offset that all online replicas have acknowledged, or -1 while the AOF lacks a change that it would need
     * before a client's write is acknowledged. If that is an fsync, the replicas need one too.
     *
     * @param sequence the change stream's sequence number after the last imported change
     * @throws IOException if the AOF cannot be written
     */
    long durableOffset(long sequence) throws IOException {
        requireWritableAof();
        ReplyGate.Position position =
                new ReplyGate.Position(dataset.gate.epoch(), dataset.changes.offset(), sequence, sequence);
        return dataset.appendOnly.check(position) == ReplyGate.Verdict.PASS
                ? replicatedOffset(hasFsyncPolicy("always"))
                : -1;
    }

    private boolean hasFsyncPolicy(String policy) {
        return host.instance().config.getString("appendfsync").equals(policy);
    }

    private void requireWritableAof() throws IOException {
        if (dataset.appendOnly.writeError() != null) {
            throw new IOException("cannot write the AOF: " + dataset.appendOnly.writeError());
        }
    }

    /** Returns the offset that all online replicas have acknowledged. With {@code fsynced}, those that fsync must have done so. */
    private long replicatedOffset(boolean fsynced) {
        long offset = dataset.changes.offset();
        for (ReplicaProgress replica : dataset.replication.replicas().values()) {
            if (replica.status() == ReplicaStatus.ONLINE) {
                offset = Math.min(offset, replica.ackOffset());
                if (fsynced && replica.savedOffset() >= 0) {
                    offset = Math.min(offset, replica.savedOffset());
                }
            }
        }
        return offset;
    }
}
