package dev.vedette.store.extension;

/**
 * The memory that is left before the store rejects writes. A size is negative if its limit is exceeded.
 *
 * @param dataBytes the possible growth of {@link ExtensionState#memoryBytes}; very large if the store can evict any key, or ignores
 *     maxmemory as a replica
 * @param dataLimitBytes maxmemory or, without it, the size of the heap
 */
public record FreeMemory(long heapBytes, long machineBytes, long dataBytes, long dataLimitBytes) {}
