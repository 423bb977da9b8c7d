package dev.vedette.store.command;

import dev.vedette.keyspace.Value;
import org.jetbrains.annotations.ApiStatus;

/**
 * Bounds the temporary memory of one command that grows with the data. An instance that returns false has replied with an OOM error. Commands from
 * a master are never refused.
 */
@ApiStatus.Internal
public final class WorkingMemory {

    /** The growth between two checks. This much is always available, so small commands also work on a full server. */
    private static final long STEP_BYTES = 8 << 20;

    private final Call call;
    private long checkedBytes = STEP_BYTES;

    public WorkingMemory(Call call) {
        this.call = call;
    }

    /** Like {@link #fitsOnHeap}, but does not reply. For a command that has a slower way without the memory. */
    public static boolean isAvailable(Call call, long heapBytes) {
        return heapBytes <= STEP_BYTES || call.hasRoomFor(heapBytes);
    }

    /** Returns whether the command may hold this many bytes on the heap in total. */
    public boolean fitsOnHeap(long bytes) {
        return isDue(bytes) ? admit(call.hasRoomFor(checkedBytes)) : !call.failed();
    }

    /** Returns whether a result that is being built may grow further, and moves a large one off-heap. */
    public boolean fits(Value result) {
        // Half as much again covers the growth of its tables, and sorting.
        if (!isDue(result.blobBytes() * 3 / 2)) {
            return !call.failed();
        }
        call.attach(result);
        return admit(call.hasRoomForCopy(checkedBytes));
    }

    /** Returns whether a copy of a stored value fits. */
    public boolean fitsCopyOf(Value value) {
        long bytes = value.memoryBytes();
        return bytes <= STEP_BYTES || admit(call.hasRoomForValue(bytes) && call.hasRoomFor(bytes - value.blobBytes()));
    }

    private boolean isDue(long bytes) {
        if (bytes <= checkedBytes || call.failed()) {
            return false;
        }
        checkedBytes = bytes + STEP_BYTES;
        return true;
    }

    private boolean admit(boolean hasRoom) {
        if (hasRoom || call.fromMaster()) {
            return true;
        }
        call.failDoesNotFit("the command's result");
        return false;
    }
}
