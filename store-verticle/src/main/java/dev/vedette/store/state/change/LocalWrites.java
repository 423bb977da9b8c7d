package dev.vedette.store.state.change;

import dev.vedette.bus.local.StreamBytes;

/**
 * Interleaves a replica's local writes with the master's stream, for the AOF only. The replication stream must stay a
 * byte-for-byte copy of the master's, so local writes cannot be part of it. Runs on the event loop.
 */
final class LocalWrites {

    /** This iteration's bytes for the AOF; empty while they equal the replication stream. */
    private final ByteQueue merged = new ByteQueue();
    /** Local writes that a master's command caused. They belong after that command, which is appended once it has run. */
    private final ByteQueue deferred = new ByteQueue();

    boolean isEmpty() {
        return merged.size() == 0 && deferred.size() == 0;
    }

    long size() {
        return merged.size() + deferred.size();
    }

    /** Returns the queue to which the caller must add a local write, given this iteration's stream bytes so far. */
    ByteQueue queueAfter(ByteQueue stream, boolean defer) {
        if (isEmpty()) {
            stream.copyTo(merged, stream.size());
        }
        return defer ? deferred : merged;
    }

    void addStream(byte[] bytes, int from, int length) {
        if (!isEmpty()) {
            merged.add(bytes, from, length);
            addDeferred();
        }
    }

    /** Adds the oldest bytes of the source, without removing them. */
    void addStream(ByteQueue source, long length) {
        if (!isEmpty()) {
            source.copyTo(merged, length);
            addDeferred();
        }
    }

    private void addDeferred() {
        deferred.moveTo(merged, deferred.size());
    }

    /** Returns the merged bytes, which the caller must release, and starts over. */
    StreamBytes take() {
        addDeferred();
        return merged.takeAll();
    }
}
