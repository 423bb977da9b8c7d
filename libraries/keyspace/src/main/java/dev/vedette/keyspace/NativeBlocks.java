package dev.vedette.keyspace;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Allocates off-heap blocks for data that is read in random order, such as an index. They do not count in {@code used_memory}. Thread-safe. */
public final class NativeBlocks {

    private static final int CACHE_LINE_BYTES = 64;

    /** Blocks from this size are mapped, because malloc would keep them resident after they are freed. */
    public static final int MAPPED_BYTES_MIN = 1 << 20;

    private NativeBlocks() {}

    /**
     * Returns a zeroed block that starts at a cache line and is freed with the arena. A large block uses huge pages where possible, which reduces TLB
     * misses.
     */
    @SuppressWarnings("restricted")
    public static MemorySegment allocate(Arena arena, long bytes) {
        NativeMemory memory = bytes < MAPPED_BYTES_MIN ? null : NativeMemory.map(bytes, bytes);
        if (memory == null) {
            return arena.allocate(bytes, CACHE_LINE_BYTES);
        }
        memory.preferHugePages(0);
        return MemorySegment.ofAddress(memory.address()).reinterpret(bytes, arena, _ -> memory.close(bytes));
    }
}
