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
 * @param garbage what the heap holds beyond data, clients and the runtime
 * @param held size of the Java heap and of the blocks that the cells are in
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
        long garbage,
        long held,
        long tables,
        long backlog,
        long replicaBuffers,
        long retained,
        long clients) {

    /** What the heap may hold without any data: the runtime's own objects and a full young generation. */
    private static final long RUNTIME_HEAP_BYTES = 40L << 20;

    static MemoryFigures of(ServerState server) {
        MemoryUse memory = server.memory;
        long replication = memory.replicationBytes();
        long backlog = Math.min(replication - memory.retainedBytes(), server.config.getLong("repl-backlog-size"));
        long retained = server.replication.replicas().isEmpty() ? replication - backlog : memory.retainedBytes();
        long onHeap = memory.usedBytes() - server.keyspace.cellBytes() - replication;
        return new MemoryFigures(
                memory.usedBytes(),
                memory.peakBytes(),
                memory.startupBytes(),
                MemoryUse.residentBytes(),
                MemoryUse.heapUsedBytes() + server.keyspace.cellBytes(),
                server.keyspace.freeCellBytes(),
                Math.max(0, MemoryUse.heapUsedBytes() - onHeap - RUNTIME_HEAP_BYTES),
                MemoryUse.heapCommittedBytes() + server.keyspace.cellBytes() + server.keyspace.freeCellBytes(),
                server.keyspace.tableBytes(),
                backlog,
                replication - retained - backlog,
                retained,
                memory.clientBytes());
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
        return gaps + garbage;
    }

    /** The process as it is, over what it would be without waste. The Java runtime counts as used: it is no fragmentation. */
    double fragmentationRatio() {
        return 1 + (double) wasted() / Math.max(used, resident - wasted());
    }
}
