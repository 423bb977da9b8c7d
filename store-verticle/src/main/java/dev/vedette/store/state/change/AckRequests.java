package dev.vedette.store.state.change;

import java.nio.charset.StandardCharsets;

/**
 * Inserts REPLCONF GETACK requests into a master's change stream. A request is not a write, so clients wait for the
 * offset before it. Thread: the store's event loop.
 */
public final class AckRequests {

    private static final byte[] GETACK =
            "*3\r\n$8\r\nREPLCONF\r\n$6\r\nGETACK\r\n$1\r\n*\r\n".getBytes(StandardCharsets.US_ASCII);

    private final ReplicationState replication;
    private final ChangeStream changes;
    /** The offset after the last request, or -1 if none was sent in the current role. */
    private long endOfLast = -1;

    public AckRequests(ReplicationState replication, ChangeStream changes) {
        this.replication = replication;
        this.changes = changes;
    }

    /**
     * Requests an immediate acknowledgement from all replicas, unless the stream has not advanced since the last
     * request. Does nothing on a replica, which must forward its master's stream unchanged.
     */
    public void ask() {
        if (changes.offset() != endOfLast) {
            askAgain();
        }
    }

    /** Like {@link #ask}, but also if nothing has changed. The reply proves that a replica still follows this master. */
    public void askAgain() {
        if (!replication.isReplica() && replication.isStreamKept() && changes.isOpen()) {
            changes.appendSignal(GETACK);
            endOfLast = changes.offset();
        }
    }

    /** Returns the offset after the last write, excluding a trailing request. */
    public long writtenOffset() {
        long offset = changes.offset();
        return offset == endOfLast ? offset - GETACK.length : offset;
    }

    /** Resets the state when this node becomes a replica. */
    public void forget() {
        endOfLast = -1;
    }
}
