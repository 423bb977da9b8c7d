package dev.vedette.keyspace;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The off-heap memory of a dataset's large values. Frees the blobs of removed values and of flushed tables in small
 * steps, so that no command waits for a large value. Each allocation takes some of these steps first, so garbage cannot
 * outgrow the writes.
 *
 * <p>Thread: the thread that owns the keyspace, except for {@link #scheduleSweep}.
 */
final class BlobHeap {

    /** An allocation takes one step for this many bytes. */
    private static final int BYTES_PER_STEP = 512;

    private static final int SPARE_STRINGS_MAX = 1024;
    private static final int STEPS_MIN = 4;
    private static final int STEPS_MAX = 4096;

    final BlobAllocator allocator = new BlobAllocator();

    /** Values that are released when the command ends, unless they have a holder by then. */
    private final Queue<Value> unheld = new ArrayDeque<>();
    /** Lock-free, because a snapshot thread must not hold a lock that the event loop needs. */
    private final Queue<ValueMemory> sweepable = new ConcurrentLinkedQueue<>();

    private final Queue<KeyTable> flushed = new ArrayDeque<>();
    private long flushedCursor;
    /** The emptied objects of removed strings. Without their reuse, a full cache would keep filling the old generation. */
    private final Deque<StringValue> spareStrings = new ArrayDeque<>();

    /** The part of {@link #liveBytes} that belongs to {@link IncomingString}s. */
    long incomingBytes;

    private long liveBytes;
    private long reservedBytes;
    private long retainedBytes;

    /** Returns the total length of the blobs that values still use. */
    long liveBytes() {
        return liveBytes;
    }

    /** See {@link ValueMemory#reserve}. */
    long reservedBytes() {
        return reservedBytes;
    }

    void countReserved(long change) {
        reservedBytes += change;
    }

    void countLive(long change) {
        liveBytes += change;
    }

    /** Returns the total length of the blobs that were dropped while pinned, since the last call. */
    long takeRetainedBytes() {
        long taken = retainedBytes;
        retainedBytes = 0;
        return taken;
    }

    void countRetained(long bytes) {
        retainedBytes += bytes;
    }

    /** Takes the steps that a new pin will cause, so that reads alone cannot pile up work. */
    void sweepForPin() {
        int steps = STEPS_MIN;
        while (steps > 0 && sweep()) {
            steps--;
        }
    }

    /** See {@link BlobAllocator#place}. */
    boolean place(Blob blob, int length, int zerosFrom) {
        int steps = Math.clamp(length / BYTES_PER_STEP, STEPS_MIN, STEPS_MAX);
        long goal = allocator.usedBytes() - 2L * length;
        if (sweepable.isEmpty()) {
            releaseFlushedSegment();
        }
        while (steps > 0 && allocator.usedBytes() > goal && sweep()) {
            steps--;
        }
        return allocator.place(blob, length, zerosFrom);
    }

    /** See {@link Keyspace#attach}. */
    void attach(Value value) {
        value.memory().attach(this);
        releaseIfUnheld(value);
    }

    /** Releases the value when the command ends, unless it has a holder by then. */
    void releaseIfUnheld(Value value) {
        unheld.add(value);
    }

    void endCommand() {
        for (Value value = unheld.poll(); value != null; value = unheld.poll()) {
            if (value instanceof StringValue string && spareStrings.size() < SPARE_STRINGS_MAX && string.recycle()) {
                string.retain(); // the queue may contain it again
                spareStrings.push(string);
            } else {
                value.releaseIfUnheld();
            }
        }
    }

    /** Returns a new or recycled string for {@link StringValue#assign}. */
    StringValue takeString() {
        StringValue string = spareStrings.poll();
        if (string == null) {
            return new StringValue();
        }
        string.release();
        return string;
    }

    /** Releases the values of a table that no database and no snapshot uses any more. */
    void flush(KeyTable table) {
        if (liveBytes + reservedBytes > 0 && table.size() > 0) {
            flushed.add(table);
        }
    }

    void scheduleSweep(ValueMemory memory) {
        sweepable.add(memory);
    }

    /** Frees garbage and compacts until the deadline ({@link System#nanoTime}). Returns true if work remains. */
    boolean reclaim(long deadlineNanos) {
        endCommand();
        while (sweep() || releaseFlushedSegment() || allocator.compact()) {
            endCommand();
            if (System.nanoTime() - deadlineNanos >= 0) {
                return true;
            }
        }
        return false;
    }

    private boolean sweep() {
        if (allocator.freeEndedLease()) {
            return true;
        }
        ValueMemory memory = sweepable.peek();
        if (memory != null && !memory.sweep()) {
            sweepable.remove();
        }
        return memory != null;
    }

    private boolean releaseFlushedSegment() {
        KeyTable table = flushed.peek();
        if (table == null) {
            return false;
        }
        Segment segment = table.segmentAt(flushedCursor);
        for (int slot = 0; segment.mayHaveObjects() && slot < segment.slotCount(); slot++) {
            if (segment.isUsed(slot) && segment.cellId(slot) == 0) {
                segment.object(slot).value.release();
            }
        }
        flushedCursor = table.after(flushedCursor, segment);
        if (flushedCursor == 0) {
            flushed.remove();
        }
        return true;
    }
}
