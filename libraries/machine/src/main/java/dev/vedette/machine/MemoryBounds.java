package dev.vedette.machine;

/**
 * The two memory limits of this process: the Java heap ({@code -Xmx}), and the machine or container, which off-heap
 * data also counts against.
 *
 * @param heapBytes the maximum heap size
 * @param machineBytes the memory available to the whole process
 * @param otherPartsBytes the part of it that is set aside for {@link OtherParts}
 */
public record MemoryBounds(long heapBytes, long machineBytes, long otherPartsBytes) {

    /** One seventh of the heap is kept free for the GC and for replies in progress. */
    private static final int SPARE_SHARE = 7;

    private static final long SPARE_BYTES = 16L << 20;
    /** Allowance for uncollected garbage on the heap. */
    private static final long GARBAGE_BYTES = 64L << 20;
    /** Off-heap memory that the process uses without any data. */
    private static final long PROCESS_BYTES = 96L << 20;

    /** Allowance for the kernel's memory, for probes in the same container, and for growth between two measurements. */
    private static final long UNMEASURED_BYTES = 32L << 20;

    private static final int MARGIN_SHARE = 32;
    private static final int RESERVE_SHARE = 8;
    /** Limits a reserve, so that a large server with the recommended size reaches maxmemory first. */
    private static final long RESERVE_BYTES = 64L << 20;

    private static final int LARGE_MACHINE_RESERVE_SHARE = 64;

    public MemoryBounds(long heapBytes, long machineBytes) {
        this(heapBytes, machineBytes, 0);
    }

    /** Returns the limits of the current process. */
    public static MemoryBounds ofProcess() {
        return new MemoryBounds(Runtime.getRuntime().maxMemory(), MachineMemory.bytes());
    }

    /** Sets memory aside for the other parts of the process. A machine that is too small for them still accepts some data. */
    public MemoryBounds beside(long bytes) {
        return new MemoryBounds(heapBytes, machineBytes, Math.clamp(machineLeftBytes(0, 0) / 2, 0, bytes));
    }

    private long spareBytes() {
        return heapBytes / SPARE_SHARE + Math.min(SPARE_BYTES, heapBytes / 8);
    }

    /**
     * Returns how many more bytes of data fit, or a negative number if a limit is exceeded.
     *
     * @param onHeap the heap bytes used by data and clients
     * @param outside the off-heap bytes used by data and clients
     */
    public long leftBytes(long onHeap, long outside) {
        return Math.min(heapLeftBytes(onHeap), machineLeftBytes(onHeap, outside));
    }

    /** Like {@link #leftBytes}, for the heap's limit alone. */
    public long heapLeftBytes(long onHeap) {
        return heapBytes - spareBytes() - onHeap;
    }

    /** Like {@link #leftBytes}, for the machine's limit alone. */
    public long machineLeftBytes(long onHeap, long outside) {
        long heap = Math.min(heapBytes, onHeap + onHeap / 4 + GARBAGE_BYTES);
        return machineBytes - machineBytes / MARGIN_SHARE - PROCESS_BYTES - otherPartsBytes - heap - outside;
    }

    /** Like {@link #machineLeftBytes}, from the measured anonymous memory of the process. */
    public long residentLeftBytes(long anonymousBytes) {
        return machineBytes - machineBytes / MARGIN_SHARE - UNMEASURED_BYTES - anonymousBytes;
    }

    /** Returns the heap that a cache keeps free by eviction, for requests, replies and the next writes. */
    public long heapReserveBytes() {
        return Math.clamp(heapLeftBytes(0) / RESERVE_SHARE, 0, RESERVE_BYTES);
    }

    /** Like {@link #heapReserveBytes}, for the machine's limit. */
    public long machineReserveBytes() {
        return Math.clamp(
                machineLeftBytes(0, 0) / RESERVE_SHARE, 0, RESERVE_BYTES + machineBytes / LARGE_MACHINE_RESERVE_SHARE);
    }

    /**
     * Returns how far the buffers of clients, and those of replicas, may each exceed the machine's limit. Both fit into the
     * margin that {@link #machineLeftBytes} leaves.
     */
    public long overdraftBytes() {
        return machineBytes / MARGIN_SHARE / 2;
    }

    @Override
    public String toString() {
        return (heapBytes >> 20) + " MB of Java heap and " + (machineBytes >> 20) + " MB in total";
    }
}
