package dev.vedette.store.family.server;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.memory.MemoryUse;

/**
 * A sample of the node's memory usage in bytes, with derived metrics, for INFO memory and MEMORY STATS. "Cells" are the
 * keyspace's off-heap allocations.
 *
 * @param used used_memory
 * @param peak the highest used_memory so far
 * @param startup used_memory at startup
 * @param resident the process's resident set size (RSS)
 * @param allocated used Java heap, including garbage, plus used cells
 * @param gaps free cells within allocated blocks; the heap has no lasting gaps because the GC compacts it
 * @param surplus resident heap not needed for data, clients or the runtime: garbage and free space
 * @param held the resident part of the Java heap plus the cell blocks
 * @param tables the overhead of the databases' hash tables, and the server-wide tables
 * @param backlog the replication backlog
 * @param replicaBuffers output queued for replicas beyond the backlog
 * @param retained stream data already sent to replicas and kept in case they reconnect
 * @param clients the clients' request and reply buffers
 */
record MemoryMetrics(
        long used,
        long peak,
        long startup,
        long resident,
        long allocated,
        long gaps,
        long surplus,
        long held,
        long tables,
        long backlog,
        long replicaBuffers,
        long retained,
        long clients) {

    /** Heap allowance for an empty server: the runtime's own objects and a full young generation. */
    private static final long RUNTIME_HEAP_BYTES = 40L << 20;

    /** The minimum that the JVM itself uses outside the heap. */
    private static final long RUNTIME_OUTSIDE_BYTES = 72L << 20;

    static MemoryMetrics of(ServerConfig config, Dataset dataset, MemoryUse memoryUse) {
        MemoryUse memory = memoryUse;
        long replication = memory.replicationBytes();
        long backlog = Math.min(replication - memory.retainedBytes(), config.getLong("repl-backlog-size"));
        long retained = dataset.replication.replicas().isEmpty() ? replication - backlog : memory.retainedBytes();
        long cells = dataset.keyspace.offHeapBytes();
        long onHeap = memory.usedBytes() - cells - replication;
        long resident = MemoryUse.residentBytes();
        long gaps = dataset.keyspace.gapBytes();
        long blocks = cells + gaps;
        long heapUsed = MemoryUse.heapUsedBytes();
        long heap = residentHeap(heapUsed, MemoryUse.heapCommittedBytes(), resident, blocks + replication);
        return new MemoryMetrics(
                memory.usedBytes(),
                memory.peakBytes(),
                memory.startupBytes(),
                resident,
                heapUsed + cells,
                gaps,
                Math.max(0, heap - onHeap - RUNTIME_HEAP_BYTES),
                heap + blocks,
                dataset.keyspace.tableBytes() + memory.tableBytes(),
                backlog,
                replication - retained - backlog,
                retained,
                memory.clientBytes());
    }

    /**
     * Estimates the resident part of the heap. The GC doubles the heap ahead of demand, and most of those pages are
     * never touched.
     *
     * @param resident the RSS of the process, or 0 if unknown
     * @param outside off-heap memory used by data and replication
     */
    static long residentHeap(long used, long size, long resident, long outside) {
        return resident == 0 ? size : Math.max(used, Math.min(size, resident - outside - RUNTIME_OUTSIDE_BYTES));
    }

    /** Returns the part of used_memory that is not data. */
    long overhead() {
        return Math.min(used, startup + backlog + replicaBuffers + retained + clients + tables);
    }

    /** Returns the part of used_memory that is data. */
    long dataset() {
        return used - overhead();
    }

    double datasetPercent() {
        return 100.0 * dataset() / Math.max(1, used - startup);
    }

    double peakPercent() {
        return 100.0 * used / Math.max(1, peak);
    }

    /** Returns the allocated memory including its gaps. */
    long active() {
        return allocated + gaps;
    }

    double gapRatio() {
        return (double) active() / Math.max(1, allocated);
    }

    /** Returns allocator_rss_ratio. Above 1, the heap has free space that MEMORY PURGE may release. */
    double heldRatio() {
        return (double) held / Math.max(1, active());
    }

    /** Returns rss_overhead_ratio. The part above 1 is the JVM's own memory. */
    double residentRatio() {
        return (double) resident / Math.max(1, held);
    }

    /** Returns the memory that defragmentation and the GC could release. */
    long wasted() {
        return gaps + surplus;
    }

    /**
     * Returns the RSS divided by the RSS without waste. The JVM's own memory is treated as used, not as fragmentation.
     */
    double fragmentationRatio() {
        return 1 + (double) wasted() / Math.max(used, resident - wasted());
    }
}
