package dev.vedette.store.state.disk;

import java.util.ArrayList;
import java.util.List;

/**
 * Tracks how much of the change stream has been written and fsynced, and decides which replies and replication data must wait.
 * Clients are tracked by sequence number, replicas by replication offset. Owned by the event loop.
 */
public final class DiskProgress {

    /** The values of {@code appendfsync}. */
    public enum Policy {
        NO,
        EVERYSEC,
        ALWAYS
    }

    private final List<Runnable> listeners = new ArrayList<>();
    private boolean on;
    /** Changes were dropped; the AOF needs a new base. */
    private boolean broken;
    /** Writes fail and are being retried. */
    private boolean failing;
    /** A write or fsync is overdue. */
    private boolean late;

    private Policy policy = Policy.EVERYSEC;
    private StreamMark written = StreamMark.NONE;
    private StreamMark synced = StreamMark.NONE;

    /** Adds a listener that runs, in registration order, whenever something that waits may proceed. */
    public void onProgress(Runnable listener) {
        listeners.add(listener);
    }

    private void notifyListeners() {
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).run();
        }
    }

    /** Returns whether acknowledgements depend on the AOF. False while it is off or waits for its first base. */
    public boolean isOn() {
        return on;
    }

    /**
     * Returns whether a client's replies must wait. A write waits until it is in the page cache, and for the fsync under
     * {@code always} or while the fsync is overdue. Under {@code always} a read waits too, unless the disk is late, because
     * it may have seen a change that a power loss would undo. Nothing waits for a failing disk: see {@link #hasFailed}.
     *
     * @param seenSequence the end of the stream at the time of the replies
     * @param changedSequence the end of the stream after the client's last write
     */
    boolean holds(long seenSequence, long changedSequence) {
        if (!on || failing || broken) {
            return false;
        }
        if (policy == Policy.ALWAYS) {
            return (late ? changedSequence : seenSequence) > synced.sequence();
        }
        return changedSequence > (late && policy == Policy.EVERYSEC ? synced : written).sequence();
    }

    /** Returns whether the write that ends at {@code sequence} met a disk error, and so must not be acknowledged. */
    boolean hasFailed(long sequence) {
        return on
                && (failing || broken)
                && sequence > (broken || policy == Policy.ALWAYS ? synced : written).sequence();
    }

    /**
     * Returns whether replicas must wait for the stream up to {@code offset}. A replica that is ahead of the AOF needs a full
     * sync after this server crashes. Replicas do not wait for a late or failing disk.
     */
    public boolean holdsReplicas(long offset) {
        return on && !late && !failing && !broken && offset > (policy == Policy.ALWAYS ? synced : written).offset();
    }

    /** Returns whether writes wait for a disk that is overdue. */
    public boolean isLate() {
        return on && late;
    }

    /** Returns the last fsynced replication offset, or -1 if the AOF is off. */
    public long syncedOffset() {
        return on ? synced.offset() : -1;
    }

    /** Returns the fsynced offset that a replica reports, or -1 if its master must not wait for one. */
    public long reportedOffset() {
        return policy == Policy.NO ? -1 : syncedOffset();
    }

    public void setPolicy(Policy newPolicy) {
        policy = newPolicy;
        notifyListeners();
    }

    /** Starts gating. Nothing counts as written until the writer reports it. */
    public void start() {
        on = true;
        broken = false;
        late = false;
        written = StreamMark.NONE;
        synced = StreamMark.NONE;
    }

    /** Stops gating and releases everything that waits. */
    public void stop() {
        on = false;
        notifyListeners();
    }

    /** Ignores further progress until the next {@link #start}. */
    public void markBroken() {
        broken = true;
        notifyListeners();
    }

    public void setFailing(boolean isFailing) {
        if (failing != isFailing) {
            failing = isFailing;
            notifyListeners();
        }
    }

    public void setLate(boolean isLate) {
        if (late != isLate) {
            late = isLate;
            notifyListeners();
        }
    }

    public void written(StreamMark end) {
        written = end;
        notifyListeners();
    }

    public void synced(StreamMark end) {
        synced = end;
        if (end.sequence() >= written.sequence()) {
            written = end;
        }
        notifyListeners();
    }
}
