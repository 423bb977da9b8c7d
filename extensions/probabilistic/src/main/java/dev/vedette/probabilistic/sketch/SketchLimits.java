package dev.vedette.probabilistic.sketch;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import org.jspecify.annotations.Nullable;

/** The limits on size and work. A command from the master or the AOF is subject only to {@link #STORED_BYTES_MAX}. */
public final class SketchLimits {

    /** The size of a Bloom or cuckoo filter, with all of its sub-filters. */
    public static final long FILTER_BYTES_MAX = 1800L << 20;

    /** The size of any other value. It has no chunk format, so it must fit into one RESTORE argument. */
    public static final long SKETCH_BYTES_MAX = 256L << 20;

    /** The size of any value. Its RDB form must fit into one Java array. */
    public static final long STORED_BYTES_MAX = 2000L << 20;

    /** The number of bits, slots or counters that one command may visit in the worst case. */
    public static final long STEPS_MAX = 500_000_000;

    /** Smaller values are covered by the memory check that precedes each command. */
    private static final long MEMORY_CHECK_BYTES = 64 << 10;

    /** That check also leaves space for this much copy-on-write. */
    private static final long COPY_CHECK_BYTES = 1 << 20;

    private SketchLimits() {}

    /**
     * Returns the error that forbids an allocation for the value at argument 1, or null if it is allowed. After growing a stored
     * value, call {@link #trackGrowth}.
     *
     * @param presentBytes the size of the value so far
     */
    public static @Nullable String refusal(ModuleCall call, long presentBytes, double addedBytes, long bytesMax) {
        long limit = call.fromMaster() ? STORED_BYTES_MAX : bytesMax;
        if (presentBytes + addedBytes > limit) {
            return "ERR the value would exceed the size limit of " + (limit >> 20) + " MiB";
        }
        if (call.fromMaster() || presentBytes + addedBytes < MEMORY_CHECK_BYTES) {
            return null;
        }
        return call.hasRoomForValue((long) addedBytes) && call.fitsMaxMemory((long) addedBytes) ? null : Errors.OOM;
    }

    /**
     * Returns whether the process has the memory for this many scattered writes to the value at argument 1. Otherwise fails
     * the call. During a snapshot each write may copy a page, so a short command can copy most of a large value.
     */
    public static boolean allowsWrites(ModuleCall call, SketchValue value, double writes) {
        long copiedBytes = Math.min(value.frozenBytes(), (long) (writes * PagedBytes.PAGE_BYTES));
        if (copiedBytes < COPY_CHECK_BYTES || call.fromMaster()) {
            return true;
        }
        if (!call.hasRoomForCopy(copiedBytes)) {
            call.fail(Errors.OOM);
            return false;
        }
        trackGrowth(call);
        return true;
    }

    /**
     * Marks the value at argument 1 as modified again, because a memory check has measured it. This also moves a value that
     * has become large off-heap, before its new pages are written.
     */
    public static void trackGrowth(ModuleCall call) {
        call.lookupForWrite(1);
    }

    /** Returns whether a new value of this size is allowed. Otherwise fails the call. */
    public static boolean allowsValue(ModuleCall call, double bytes, long bytesMax) {
        String refusal = refusal(call, 0, bytes, bytesMax);
        if (refusal != null) {
            call.fail(refusal);
        }
        return refusal == null;
    }

    /** Like {@link #allowsWork}, for a command that hashes its arguments once per row of a table. */
    public static boolean allowsHashing(ModuleCall call, int rows) {
        return allowsWork(call, rows * (call.argc() + (double) call.args().lengthSum() / Integer.BYTES));
    }

    /** Returns whether the command may take this many steps. Otherwise fails the call. */
    public static boolean allowsWork(ModuleCall call, double steps) {
        if (steps > STEPS_MAX && !call.fromMaster()) {
            call.fail("ERR the command could exceed the limit of " + STEPS_MAX + " steps; split it into smaller ones");
            return false;
        }
        return true;
    }
}
