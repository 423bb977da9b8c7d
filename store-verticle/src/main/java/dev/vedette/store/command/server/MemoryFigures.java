package dev.vedette.store.command.server;

import dev.vedette.store.command.MemoryUse;
import dev.vedette.store.command.ServerState;

/**
 * The memory of a node at one instant, in bytes, with what follows from it; for INFO memory and MEMORY STATS.
 *
 * @param used used_memory
 * @param peak the largest value of it
 * @param startup what was used at the start
 * @param resident what the operating system has given to the process
 * @param allocated occupied part of the Java heap, garbage included, and of the cells
 * @param gaps free cells between others. The heap has no gaps that last: the collector closes them
 * @param surplus what the heap has resident beyond data, clients and the runtime: garbage and free room
 * @param held resident part of the Java heap and of the blocks that the cells are in
 * @param tables what databases take beside their entries
 * @param backlog the replication backlog
 * @param replicaBuffers what waits for replicas beyond the backlog
 * @param retained what replicas were sent, and is held for the case that their link is cut
 * @param clients what clients' requests and replies occupy
 */
record MemoryFigures(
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

    /** What the heap may hold without any data: the runtime's own objects and a full young generation. */
    private static final long RUNTIME_HEAP_BYTES = 40L << 20;

    /** What the runtime takes outside of the heap, at the least. */
    private static final long RUNTIME_OUTSIDE_BYTES = 72L << 20;

    static MemoryFigures of(ServerState server) {
        MemoryUse memory = server.memory;
        long replication = memory.replicationBytes();
        long backlog = Math.min(replication - memory.retainedBytes(), server.config.getLong("repl-backlog-size"));
        long retained = server.replication.replicas().isEmpty() ? replication - backlog : memory.retainedBytes();
        long cells = server.keyspace.cellBytes();
        long onHeap = memory.usedBytes() - cells - replication;
        long resident = MemoryUse.residentBytes();
        long gaps = server.keyspace.freeCellBytes();
        long blocks = cells + gaps;
        long heapUsed = MemoryUse.heapUsedBytes();
        long heap = residentHeap(heapUsed, MemoryUse.heapCommittedBytes(), resident, blocks + replication);
        return new MemoryFigures(
                memory.usedBytes(),
                memory.peakBytes(),
                memory.startupBytes(),
                resident,
                heapUsed + cells,
                gaps,
                Math.max(0, heap - onHeap - RUNTIME_HEAP_BYTES),
                heap + blocks,
                server.keyspace.tableBytes(),
                backlog,
                replication - retained - backlog,
                retained,
                memory.clientBytes());
    }

    /**
     * How much of the heap is resident, about. The collector doubles the heap's size ahead of need, and most of that is never
     * touched.
     *
     * @param resident of the whole process; 0 when that is not known
     * @param outside what data and replication take outside of the heap
     */
    static long residentHeap(long used, long size, long resident, long outside) {
        return resident == 0 ? size : Math.max(used, Math.min(size, resident - outside - RUNTIME_OUTSIDE_BYTES));
    }

    /** What is not data. */
    long overhead() {
        return Math.min(used, startup + backlog + replicaBuffers + retained + clients + tables);
    }

    /** What is data. */
    long dataset() {
        return used - overhead();
    }

    double datasetPercent() {
        return 100.0 * dataset() / Math.max(1, used - startup);
    }

    double peakPercent() {
        return 100.0 * used / Math.max(1, peak);
    }

    /** What is allocated, and the gaps within it. */
    long active() {
        return allocated + gaps;
    }

    double gapRatio() {
        return (double) active() / Math.max(1, allocated);
    }

    /** Above 1 the heap has room that MEMORY PURGE may give back. */
    double heldRatio() {
        return (double) held / Math.max(1, active());
    }

    /** Above 1 by what the Java runtime takes for itself. */
    double residentRatio() {
        return (double) resident / Math.max(1, held);
    }

    /** What defragmentation and the collector could give back. */
    long wasted() {
        return gaps + surplus;
    }

    /** The process as it is, over what it would be without waste. The Java runtime counts as used: it is no fragmentation. */
    double fragmentationRatio() {
        return 1 + (double) wasted() / Math.max(used, resident - wasted());
    }
}
