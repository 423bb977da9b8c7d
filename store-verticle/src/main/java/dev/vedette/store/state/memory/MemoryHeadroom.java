package dev.vedette.store.state.memory;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.platform.heap.HeapLimit;
import dev.vedette.store.platform.heap.JavaHeap;
import dev.vedette.store.state.instance.ServerClock;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how much data and clients can still grow before the process runs out of memory, independently of {@code
 * maxmemory}. A cache evicts keys to keep some headroom. When none is left, commands that need memory are rejected.
 * Thread: the event loop.
 */
public final class MemoryHeadroom {

    private static final int CLIENT_SHARE = 4;
    private static final int CLIENT_SHARE_MIN = 16;
    /**
     * While headroom is ample, it is remeasured only after a number of command bytes within these bounds, with each
     * command charged a fixed extra amount. A fast command allocates at most a megabyte, so the commands between two
     * checks cannot use more than a quarter of the headroom.
     */
    private static final int CHECK_INTERVAL_BYTES_MIN = 64 << 10;

    private static final int CHECK_INTERVAL_BYTES_MAX = 1 << 20;
    private static final int CHECK_INTERVAL_DIVISOR = 4096;

    private static final int BYTES_OF_COMMAND = 1024;

    private static final long LOG_MILLIS = 60_000;
    private static final long REFUSAL_LOG_MILLIS = 1000;

    private final MemoryUse memory;
    private final ServerClock clock;
    private final System.Logger log;
    private @Nullable HeapLimit clientLimit;
    private @Nullable HeapLimit loadLimit;
    private long leftBytes = Long.MAX_VALUE;
    private long shortageBytes;
    private int bytesUntilCheck;
    private int bytesUntilHeapCheck;
    private long loggedMillis;
    private long nextRefusalLogMillis;

    MemoryHeadroom(MemoryUse memory, ServerClock clock, System.Logger log) {
        this.memory = memory;
        this.clock = clock;
        this.log = log;
        watch(new JavaHeap());
    }

    /** For tests: overrides the process's memory limits. */
    public void setBounds(MemoryBounds newBounds) {
        setBounds(newBounds, null);
    }

    /** For tests: overrides the limits, and the heap that the counts are compared with. */
    void setBounds(MemoryBounds newBounds, @Nullable JavaHeap heap) {
        memory.setBounds(newBounds, heap);
        watch(heap);
        measure();
    }

    private void watch(@Nullable JavaHeap heap) {
        clientLimit = heap == null ? null : HeapLimit.forClients(heap, memory.bounds.heapBytes());
        loadLimit = heap == null ? null : HeapLimit.forLoads(heap, memory.bounds.heapBytes());
    }

    /**
     * Returns whether live objects fill the heap, so that even a command that {@link #isFull} does not apply to must not run.
     *
     * @param fromMaster whether the command comes from a master or the AOF
     */
    public boolean isHeapExhausted(boolean fromMaster) {
        HeapLimit limit = fromMaster ? loadLimit : clientLimit;
        return limit != null && limit.isReached();
    }

    /**
     * Remeasures the headroom if that is due before a command of this length. Cheap while headroom is ample.
     *
     * @param writing whether the command may need memory for data
     */
    public void beforeCommand(int commandBytes, boolean writing) {
        int charge = BYTES_OF_COMMAND + Math.min(commandBytes, CHECK_INTERVAL_BYTES_MAX);
        bytesUntilCheck -= charge;
        bytesUntilHeapCheck -= charge;
        if (bytesUntilHeapCheck <= 0 || leftBytes <= 0) {
            bytesUntilHeapCheck = checkInterval(memory.compareWithHeap(writing));
            measure();
        } else if (bytesUntilCheck <= 0) {
            measure();
        }
    }

    private static int checkInterval(long freeBytes) {
        return Math.clamp(freeBytes / CHECK_INTERVAL_DIVISOR, CHECK_INTERVAL_BYTES_MIN, CHECK_INTERVAL_BYTES_MAX);
    }

    /** Returns whether commands that need memory must be rejected, as last measured. */
    public boolean isFull() {
        if (leftBytes <= 0) {
            logFull();
        }
        return leftBytes <= 0;
    }

    /** Returns {@link MemoryUse#leftBytes} as last measured. */
    long leftBytes() {
        return leftBytes;
    }

    /** Returns {@link MemoryUse#shortageBytes} as last measured, or 0 if the server is not a cache. */
    long shortageBytes() {
        return shortageBytes;
    }

    /** Returns whether stored values can grow by this many off-heap bytes. */
    public boolean hasRoomForValue(long bytes) {
        measure();
        return leftBytes > 0 && bytes < memory.valueLeftBytes();
    }

    /** Returns whether this many off-heap bytes fit for a limited time, such as the copies that a write makes during a snapshot. */
    public boolean hasRoomForCopy(long bytes) {
        measureBeforeNextCommand();
        return bytes < memory.machineLeftBytes();
    }

    /** Returns the memory that is left for off-heap copies, or a negative number if the machine's limit is exceeded. */
    public long copyLeftBytes() {
        return memory.machineLeftBytes();
    }

    /** Returns whether memory that eviction cannot free has taken half of a cache's reserve. */
    public boolean isCacheReserveLow() {
        return memory.isCache() && copyLeftBytes() < memory.bounds.machineReserveBytes() / 2;
    }

    /** Like {@link #hasRoomForCopy}, for temporary objects on the heap. */
    public boolean hasRoomForTemporary(long bytes) {
        return bytes < temporaryLeftBytes();
    }

    /** Returns the memory that is left for temporary objects on the heap. */
    public long temporaryLeftBytes() {
        return memory.bounds.leftBytes(memory.onHeapBytes(), memory.offHeapBytes());
    }

    /** Returns whether a single allocation of this size fits on the heap. */
    public boolean hasRoomOnHeap(long bytes) {
        return bytes < memory.bounds.heapLeftBytes(memory.onHeapBytes());
    }

    /** Returns whether the memory that counts towards maxmemory is at most the limit. */
    public boolean isUsageWithin(long limitBytes) {
        return memory.excessBytes(limitBytes) == 0;
    }

    /** Forces a check before the next command. Called after a slow command, which may have allocated a lot. */
    public void measureBeforeNextCommand() {
        bytesUntilHeapCheck = 0;
    }

    /** Remeasures the headroom. */
    public void measure() {
        memory.share();
        leftBytes = memory.leftBytes();
        boolean mayBeShort = memory.isCache()
                && leftBytes < Math.max(memory.bounds.heapReserveBytes(), memory.bounds.machineReserveBytes());
        shortageBytes = mayBeShort ? memory.shortageBytes(0, 0) : 0;
        bytesUntilCheck = leftBytes < memory.bounds.heapBytes() / 4 ? 0 : checkInterval(leftBytes);
    }

    /**
     * Returns the memory budget for all clients: a quarter of the heap, reduced to as little as 1/16 when data fills
     * the heap.
     */
    public long clientBytesMax() {
        long heap = memory.bounds.heapBytes();
        long besideData = heap - heap / 8 - memory.heapDataBytes() - memory.otherHeapDataBytes();
        return Math.clamp(besideData, heap / CLIENT_SHARE_MIN, heap / CLIENT_SHARE);
    }

    /** Returns the error reply for something that is too large for the free memory, and logs it at most once per second. */
    public String doesNotFit(String subject) {
        String reason = "not enough memory for " + subject + ": " + (memory.usedBytes() >> 20)
                + " MB are in use, and the limits are " + memory.bounds + " (jvm_heap_max, process_memory_limit)";
        if (clock.nowMillis() >= nextRefusalLogMillis) {
            nextRefusalLogMillis = clock.nowMillis() + REFUSAL_LOG_MILLIS;
            log.log(
                    Level.WARNING,
                    "Rejected a command: " + reason + ". Use smaller values, or give the server more memory.");
        }
        return "OOM " + reason;
    }

    private void logFull() {
        long now = clock.nowMillis();
        if (now - loggedMillis > LOG_MILLIS) {
            loggedMillis = now;
            log.log(
                    Level.WARNING,
                    "Memory is nearly full, so writes are rejected. Data and clients use "
                            + (memory.onHeapBytes() >> 20)
                            + " MB on the heap and " + (memory.offHeapBytes() >> 20) + " MB off-heap; the limits are "
                            + memory.bounds + ". Set maxmemory with an eviction policy, or give the server more memory."
                            + " Without maxmemory, the heap's limit (-Xmx) also applies to large off-heap values.");
        }
    }
}
