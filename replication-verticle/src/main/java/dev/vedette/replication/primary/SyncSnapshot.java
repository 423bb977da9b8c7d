package dev.vedette.replication.primary;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToStore.SnapshotTarget;
import dev.vedette.syntax.RandomId;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** One snapshot of the dataset for a full sync. */
final class SyncSnapshot {

    /**
     * The snapshot's progress.
     *
     * <pre>
     *   state | meaning                                                            | next
     *   ------+--------------------------------------------------------------------+----------
     *   ASKED | requested from the store; the snapshot point is not known yet      | CUT, OVER
     *   CUT   | the snapshot point is fixed; data is being streamed or saved       | OVER
     *   OVER  | completed, failed or cancelled                                     |
     * </pre>
     */
    enum State {
        ASKED,
        CUT,
        OVER;

        /** Returns {@code next}, or throws if the transition is invalid. */
        State to(State next) {
            if (next.ordinal() <= ordinal()) {
                throw new IllegalStateException("a snapshot cannot go from " + this + " to " + next);
            }
            return next;
        }
    }

    /** A snapshot chunk that is being written to the replicas. */
    static final class Chunk {
        final SyncSnapshot snapshot;
        final int bytes;
        /** The number of replicas whose write of this chunk has not completed. */
        int pendingWrites;

        Chunk(SyncSnapshot snapshot, int bytes, int replicas) {
            this.snapshot = snapshot;
            this.bytes = bytes;
            this.pendingWrites = replicas;
        }
    }

    final long id;
    final SnapshotTarget target;
    final SnapshotContents contents;
    /** The 40-character EOF mark of a diskless transfer. It is random, so that the data cannot contain it. */
    final String mark;

    final List<ServedReplica> replicas = new ArrayList<>();
    /** Chunks that arrived before the store reported the snapshot point. They must be relayed or released. */
    final Deque<ByteBuf> early = new ArrayDeque<>();

    private State state = State.ASKED;
    private long cutOffset;
    private String replid = "";

    SyncSnapshot(long id, SnapshotTarget target, SnapshotContents contents) {
        this.id = id;
        this.target = target;
        this.contents = contents;
        this.mark = RandomId.next();
    }

    /** Records the snapshot point that the store reported. */
    void cut(StreamIdentity at) {
        state = state.to(State.CUT);
        cutOffset = at.offset();
        replid = at.replid();
    }

    /** Marks the snapshot as finished and releases any queued chunks. */
    void over() {
        state = state.to(State.OVER);
        early.forEach(ByteBuf::release);
        early.clear();
    }

    boolean isCut() {
        return state == State.CUT;
    }

    /** Returns the replication offset at the snapshot point, once it is known. */
    long cutOffset() {
        return cutOffset;
    }

    /** Returns the replication ID at the snapshot point, once it is known. */
    String replid() {
        return replid;
    }
}
