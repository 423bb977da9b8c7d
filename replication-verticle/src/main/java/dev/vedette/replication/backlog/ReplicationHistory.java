package dev.vedette.replication.backlog;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication.ChangeBatch;
import dev.vedette.bus.local.ToReplication.IdentityChanged;
import dev.vedette.net.VertxInternals;
import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The node's replication history: its replication IDs, its offset and, while the stream is open, the backlog. */
public final class ReplicationHistory {

    private static final long TAIL_BYTES_MAX =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 16);

    private static final int ANCESTORS_MAX = 16;

    /** The replication IDs before {@code replid2}, oldest first, each with the first offset that does not belong to it. */
    private final SequencedMap<String, Long> ancestors = new LinkedHashMap<>();

    private StreamIdentity identity = StreamIdentity.fresh(StreamIdentity.NO_REPLID, 0);
    private long offset;
    private long sizeBytes;
    private long sharedOffset = -1;
    private long savedOffset = -1;
    private boolean everOpen;
    private boolean fsyncRequired;
    private boolean quorumMember;
    private boolean promotable;
    private @Nullable Backlog backlog;

    public ReplicationHistory(long backlogSizeBytes) {
        this.sizeBytes = backlogSizeBytes;
    }

    /** Returns the replication IDs with the current offset. */
    public StreamIdentity identity() {
        return new StreamIdentity(identity.replid(), identity.replid2(), identity.secondOffset(), offset);
    }

    /** Like {@link #identity()}, but with this ID as the previous one if it is an earlier ancestor. A replica can then miss several failovers. */
    public StreamIdentity identityFor(String replid) {
        Long end = ancestors.get(replid);
        return end == null ? identity() : new StreamIdentity(identity.replid(), replid, end, offset);
    }

    /** Returns the current replication offset (master_repl_offset). */
    public long offset() {
        return offset;
    }

    /** Returns the backlog, or null while the change stream is closed. */
    public @Nullable Backlog backlog() {
        return backlog;
    }

    /** Returns true if the stream has ever been open. Until then, no other node knows this replication ID. */
    public boolean everOpen() {
        return everOpen;
    }

    /** Applies a change of replication ID. Discards the backlog unless the new ID continues the old history. */
    public void changed(IdentityChanged change) {
        set(change.identity());
        if (!change.continues()) {
            drop();
            sharedOffset = -1;
        }
        if (change.open()) {
            everOpen = true;
            backlog = backlog == null ? new Backlog(offset, sizeBytes) : backlog;
        }
    }

    /** Adopts the replication IDs and offset that the store reported. */
    public void set(StreamIdentity newIdentity) {
        if (!newIdentity.replid().equals(identity.replid())) {
            updateAncestors(newIdentity);
        } else if (!newIdentity.replid2().equals(identity.replid2())) {
            ancestors.clear();
        }
        identity = newIdentity;
        offset = newIdentity.offset();
        if (offset > 0) {
            everOpen = true;
        }
    }

    /**
     * Marks the stream as open at the given offset. Keeps the backlog if it ends there, and otherwise creates a new
     * one.
     */
    public void open(StreamIdentity at) {
        set(at);
        everOpen = true;
        if (backlog == null || backlog.end() != offset) {
            drop();
            backlog = new Backlog(offset, sizeBytes);
        }
    }

    /** Frees the backlog because the stream is closed. */
    public void free() {
        drop();
    }

    private void updateAncestors(StreamIdentity next) {
        if (!next.replid2().equals(identity.replid())) {
            ancestors.clear();
        } else if (identity.secondOffset() >= 0) {
            ancestors.put(identity.replid2(), identity.secondOffset());
            if (ancestors.size() > ANCESTORS_MAX) {
                ancestors.pollFirstEntry();
            }
        }
    }

    private void drop() {
        ancestors.clear();
        if (backlog != null) {
            backlog.release();
            backlog = null;
        }
    }

    /**
     * Appends a batch to the backlog, and releases it.
     *
     * @return false if the batch is not contiguous with the backlog. The backlog then restarts at the batch, and
     *     replicas must not continue across the gap
     */
    public boolean append(ChangeBatch batch) {
        everOpen = true;
        boolean joins = true;
        Backlog to = backlog;
        if (to == null) {
            to = new Backlog(batch.startOffset(), sizeBytes);
        } else if (to.end() != batch.startOffset()) {
            joins = false;
            drop();
            to = new Backlog(batch.startOffset(), sizeBytes);
        }
        backlog = to;
        to.append(batch.bytes());
        batch.bytes().release();
        offset = batch.endOffset();
        return joins;
    }

    /**
     * Returns a heap copy of the stream after offset {@code from}. Returns null if the replication ID differs, or if
     * the range is no longer in the backlog or is too large.
     */
    public @Nullable Buffer tail(String replid, long from) {
        if (!replid.equals(identity.replid())) {
            return null;
        }
        if (from >= offset) {
            return Buffer.buffer();
        }
        if (backlog == null || !backlog.covers(from + 1) || offset - from > TAIL_BYTES_MAX) {
            return null;
        }
        Buffer tail = Buffer.buffer((int) (offset - from));
        for (ByteBuf slice : backlog.slices(from, backlog.end())) {
            tail.appendBuffer(VertxInternals.buffer(slice));
            slice.release();
        }
        return tail;
    }

    /** Records that another node has received the stream up to this offset. */
    public void shared(long upTo) {
        if (upTo <= offset) {
            sharedOffset = Math.max(sharedOffset, upTo);
        }
    }

    /** Returns the highest offset that another node is known to have received, or -1 if unknown. */
    public long sharedOffset() {
        return sharedOffset;
    }

    /** Records the last offset that this node's AOF has fsynced; -1 if the AOF is off or never fsynced. */
    public void savedUpTo(long upTo) {
        savedOffset = upTo;
    }

    /** Returns the last offset that this node's AOF has fsynced, or -1 if the AOF is off or never fsynced. */
    public long savedOffset() {
        return savedOffset;
    }

    /** Sets whether only fsynced bytes may be acknowledged. */
    public void requireFsync(boolean required) {
        fsyncRequired = required;
    }

    public boolean isFsyncRequired() {
        return fsyncRequired;
    }

    public void setPromotable(boolean allowed) {
        promotable = allowed;
    }

    public boolean isPromotable() {
        return promotable;
    }

    public void setQuorumMember(boolean member) {
        quorumMember = member;
    }

    /** Returns whether this node last followed a master that had a write quorum. */
    public boolean isQuorumMember() {
        return quorumMember;
    }

    /** Returns the offset for REPLCONF ACK. */
    public long acknowledgeableOffset() {
        return fsyncRequired ? Math.clamp(savedOffset, 0, offset) : offset;
    }

    /** Sets repl-backlog-size. */
    public void resize(long newSizeBytes) {
        sizeBytes = newSizeBytes;
        if (backlog != null) {
            backlog.resize(newSizeBytes);
        }
    }
}
