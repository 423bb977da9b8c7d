package dev.vedette.store;

import dev.vedette.bus.local.ToReplication;

/**
 * Keeps temporary copies within the machine's memory: the old values that snapshots retain, and the stream that waits for
 * replicas. Eviction frees neither, and rejecting writes does not always stop their growth. Runs on the store's event loop.
 */
final class CopyMemoryGuard {

    /** Even a full server can save and replicate while a snapshot or the backlog retains no more than this. */
    private static final long TOLERATED_BYTES = 16 << 20;

    private final StoreServer server;
    /** The smallest size of the backlog since the memory became full. */
    private long backlogBytesWhenFull = Long.MAX_VALUE;

    CopyMemoryGuard(StoreServer server) {
        this.server = server;
    }

    /** Remeasures the headroom, and gives up the copies that do not fit. */
    void check() {
        long unsentBytes = server.memory.usage.replicationBytes()
                - server.memory.usage.retainedBytes()
                - server.instance.config.getLong("repl-backlog-size");
        // Indexing leaves garbage and compiler memory behind, which only the resident size shows.
        boolean hasIndexes = server.dataset.extensions.offHeapBytes() > TOLERATED_BYTES;
        server.memory.usage.compareWithResidentSize(
                unsentBytes > TOLERATED_BYTES || snapshotsHoldCopies() || hasIndexes);
        server.memory.headroom.measure();
        abortSnapshotsIfFull();
        shrinkBacklogIfFull();
    }

    private boolean snapshotsHoldCopies() {
        return server.dataset.keyspace.isSnapshotActive()
                && server.dataset.keyspace.copyOnWriteBytes() > TOLERATED_BYTES;
    }

    /** A master rejects writes when a snapshot retains too many old values. A replica cannot, so it gives up the snapshot. */
    private void abortSnapshotsIfFull() {
        if (server.dataset.replication.isReplica()
                && snapshotsHoldCopies()
                && !server.memory.headroom.hasRoomForCopy(0)) {
            server.dataset.keyspace.abortSnapshots();
        }
    }

    /**
     * A full server rejects writes, which lets its replicas catch up. It disconnects them only if the stream still grows, as by
     * PUBLISH. A cache first tries to avoid the rejections.
     */
    private void shrinkBacklogIfFull() {
        long overdraft = server.memory.usage.bounds().overdraftBytes();
        long backlogBytes = server.memory.usage.replicationBytes();
        long leftBytes = server.memory.headroom.copyLeftBytes();
        backlogBytesWhenFull = leftBytes <= 0 ? Math.min(backlogBytesWhenFull, backlogBytes) : Long.MAX_VALUE;
        boolean exhausted = Math.min(-leftBytes, backlogBytes - backlogBytesWhenFull) > overdraft / 2;
        long tolerated = Math.min(TOLERATED_BYTES, overdraft);
        if (backlogBytes > tolerated && (exhausted || server.memory.headroom.isCacheReserveLow())) {
            server.outbox.tellAtOnce(new ToReplication.MemoryShort(tolerated, exhausted));
        }
    }
}
