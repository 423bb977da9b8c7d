package dev.vedette.lua;

import dev.vedette.machine.NativeHeap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a Lua state within its own memory limit and within the memory that the host has left.
 *
 * <p>Lua's incremental collector does a fixed amount of work per allocation, whatever the size, so it falls behind long
 * strings. This class adds full collections, paced by the bytes allocated. Its methods may collect garbage unless they
 * state otherwise, so the default allocator must be installed.
 */
public final class LuaMemory {

    /** Garbage that never causes a full collection while the limits are met. */
    private static final long TOLERATED_BYTES = 2 << 20;
    /** Small reservations are checked together, once they total this size. */
    private static final long CHECK_INTERVAL_BYTES = 256 << 10;

    private final long main;
    private final long maxBytes;
    private LongSupplier hostLeftBytes = () -> Long.MAX_VALUE;
    /** The size of the state after the last full collection. */
    private long liveBytes;
    /** The size of the state after the last {@link #shrink}. */
    private long idleBytes;
    /** The largest size before a full collection, since the last {@link #shrink}. */
    private long peakBytes;

    private long uncheckedBytes;
    private long lastLimitBytes;
    private @Nullable String lastRefusal;

    LuaMemory(long main, long maxBytes) {
        this.main = main;
        this.maxBytes = maxBytes;
        this.lastLimitBytes = maxBytes;
    }

    /** Sets the source of the bytes that the host has left. It must count the state's current size, and must not throw. */
    public void limitBy(LongSupplier leftBytes) {
        hostLeftBytes = leftBytes;
    }

    /**
     * Checks the limits before Java code allocates memory for a script, inside or outside the state.
     *
     * @throws LuaError if the bytes do not fit
     */
    public void reserve(long bytes) throws LuaError {
        if (!tryReserve(bytes)) {
            throw exhausted();
        }
    }

    /** Like {@link #reserve}, but returns whether the bytes fit. */
    public boolean tryReserve(long bytes) {
        uncheckedBytes += bytes;
        return uncheckedBytes < CHECK_INTERVAL_BYTES || fits(bytes);
    }

    /** Returns whether this many more bytes fit, after collecting garbage if that is due or necessary. */
    boolean fits(long bytes) {
        uncheckedBytes = 0;
        long left = leftBytes(maxBytes) - bytes;
        long growth = Lua.usedBytes(main) - liveBytes;
        boolean isDue = growth > CHECK_INTERVAL_BYTES && growth + bytes > TOLERATED_BYTES + Math.min(liveBytes, left);
        if (left >= 0 && !isDue) {
            return true;
        }
        collect();
        return bytes <= leftBytes(maxBytes);
    }

    /** Like {@link #fits}, for the allocator. It cannot collect, so the state's limit is doubled to allow for garbage. */
    boolean fitsWithGarbage(long bytes) {
        return bytes <= leftBytes(2 * maxBytes);
    }

    private long leftBytes(long limitBytes) {
        long used = Lua.usedBytes(main);
        long left = Math.min(limitBytes - used, hostLeftBytes.getAsLong());
        lastLimitBytes = Math.max(0, used + left);
        return left;
    }

    /** Returns the error for memory that was refused. */
    public LuaError exhausted() {
        return LuaError.withoutLocation(refusal());
    }

    /** Returns the text of {@link #exhausted}, which names the limit that applied last. */
    public String refusal() {
        lastRefusal = lastLimitBytes < maxBytes
                ? "not enough memory: process_memory_limit and jvm_heap_max leave " + (lastLimitBytes >> 20)
                        + " MB for this script"
                : "not enough memory: the Lua memory limit is " + (maxBytes >> 20) + " MB";
        return lastRefusal;
    }

    /** Returns the last {@link #refusal} since the previous call, or null. */
    public @Nullable String takeRefusal() {
        String taken = lastRefusal;
        lastRefusal = null;
        return taken;
    }

    /** Returns whether the state has grown enough that {@link #shrink} is due. Does not collect. */
    public boolean hasGrown() {
        return Lua.usedBytes(main) > idleBytes + idleBytes / 2 + TOLERATED_BYTES;
    }

    /** Frees all garbage. That can take several collections, because each only halves Lua's concatenation buffer. */
    public void shrink() {
        long before;
        do {
            before = Lua.usedBytes(main);
            collect();
        } while (liveBytes > TOLERATED_BYTES && liveBytes < before - before / 8);
        idleBytes = liveBytes;
        NativeHeap.freed(peakBytes - liveBytes);
        peakBytes = 0;
    }

    private void collect() {
        peakBytes = Math.max(peakBytes, Lua.usedBytes(main));
        Lua.collect(main, Lua.GC_ALL, 0);
        liveBytes = Lua.usedBytes(main);
    }
}
