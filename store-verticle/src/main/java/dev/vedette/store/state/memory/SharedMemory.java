package dev.vedette.store.state.memory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The memory of the servers of a sharded node, which share one process. Each publishes its own, and counts the others' against the bounds. */
final class SharedMemory {
    /**
     * @param heapBytes all counted heap memory
     * @param heapDataBytes the data's part of it
     * @param unlimitedBytes the memory that the heap's size limits if there is no maxmemory
     */
    record Use(long heapBytes, long heapDataBytes, long offHeapBytes, long unlimitedBytes) {
        static final Use NONE = new Use(0, 0, 0, 0);

        Use plus(Use other) {
            return new Use(
                    heapBytes + other.heapBytes,
                    heapDataBytes + other.heapDataBytes,
                    offHeapBytes + other.offHeapBytes,
                    unlimitedBytes + other.unlimitedBytes);
        }
    }

    private static final List<SharedMemory> SERVERS = new CopyOnWriteArrayList<>();

    private volatile Use own = Use.NONE;

    private SharedMemory() {}

    static SharedMemory join() {
        SharedMemory server = new SharedMemory();
        SERVERS.add(server);
        return server;
    }

    void leave() {
        SERVERS.remove(this);
    }

    /** Publishes this server's memory, and returns the sum of the others'. */
    Use exchange(Use current) {
        own = current;
        Use others = Use.NONE;
        for (SharedMemory server : SERVERS) {
            others = server == this ? others : others.plus(server.own);
        }
        return others;
    }

    boolean isOldest() {
        return SERVERS.indexOf(this) == 0;
    }
}
