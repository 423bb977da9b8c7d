package dev.vedette.search.limits;

import dev.vedette.store.extension.FreeMemory;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts all memory of search in one server, against the memory that the store leaves free. Thread-safe. */
public final class MemoryBudget {

    public enum Use {
        /** The live documents' share of the other uses. Only this counts towards maxmemory. */
        DOCUMENTS,
        /** The names of keys that have yet to be copied or removed. */
        KEY_NAMES,
        QUEUES,
        BUFFERS,
        QUERIES,
        /** Small files, writers, readers, expiry times, and the graphs of merges. */
        OTHER_HEAP,
        /** Large files, and the output of merges. */
        OFF_HEAP
    }

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** Search may exceed the free memory by this much, so that it works on a full server. The store's bounds keep more in reserve. */
    public static final long RESERVE_BYTES = HEAP_BYTES / 32;

    private static final long MB = 1 << 20;
    private static final long RUNTIME_BYTES_MAX = 96 * MB;

    private final AtomicLongArray used = new AtomicLongArray(Use.values().length);
    private volatile long heapLimitBytes = HEAP_BYTES;
    private volatile long machineLimitBytes = HEAP_BYTES;
    private volatile long dataLimitBytes = HEAP_BYTES;

    /** One owner's part of a use. Not thread-safe. */
    public final class Share {

        private final Use use;
        private long bytes;

        private Share(Use use) {
            this.use = use;
        }

        public long bytes() {
            return bytes;
        }

        public void set(long newBytes) {
            add(newBytes - bytes);
        }

        public void add(long moreBytes) {
            bytes += moreBytes;
            MemoryBudget.this.add(use, moreBytes);
        }
    }

    public Share share(Use use) {
        return new Share(use);
    }

    public void add(Use use, long bytes) {
        used.addAndGet(use.ordinal(), bytes);
    }

    public long bytes(Use use) {
        return used.get(use.ordinal());
    }

    public long heapBytes() {
        return bytes(Use.KEY_NAMES)
                + bytes(Use.QUEUES)
                + bytes(Use.BUFFERS)
                + bytes(Use.QUERIES)
                + bytes(Use.OTHER_HEAP);
    }

    public long offHeapBytes() {
        return bytes(Use.OFF_HEAP) + runtimeBytes();
    }

    /** Allows for Lucene's compiled code and garbage. It grows with the indexes, so that small ones fit on small machines. */
    private long runtimeBytes() {
        return Math.min(2 * bytes(Use.DOCUMENTS), RUNTIME_BYTES_MAX);
    }

    /** As in the store's bounds, heap objects cost the machine a quarter more. */
    private long machineBytes() {
        return heapBytes() * 5 / 4 + offHeapBytes();
    }

    /** Derives the limits from a measurement that includes the current uses. */
    public void update(FreeMemory free) {
        heapLimitBytes = Math.max(0, free.heapBytes() + heapBytes());
        machineLimitBytes = Math.max(0, free.machineBytes() + machineBytes());
        dataLimitBytes = free.dataLimitBytes();
    }

    /** Returns the free memory for heap objects. While it is negative, the store rejects writes. */
    public long freeBytes() {
        return Math.min(heapLimitBytes - heapBytes(), freeOffHeapBytes());
    }

    public long freeOffHeapBytes() {
        return machineLimitBytes - machineBytes();
    }

    /** Returns the machine's memory for more documents, once all temporary uses have ended. */
    public long freeDocumentBytes() {
        return machineLimitBytes + RESERVE_BYTES - bytes(Use.DOCUMENTS) - runtimeBytes();
    }

    /** Returns the size of the documents that would fit now, together with their {@link #runtimeBytes}. */
    public long freeForRebuildBytes() {
        long free = freeOffHeapBytes() + RESERVE_BYTES;
        return Math.max(free / 3, free - RUNTIME_BYTES_MAX + runtimeBytes());
    }

    /** Returns the size that all queues together should not exceed. The same applies to all buffers. */
    public long workingBytes() {
        return Math.clamp(freeBytes() / 12, 2 * MB, 64 * MB);
    }

    /** Returns the largest buffer of one index. Its documents count only after a refresh, so they can overshoot maxmemory. */
    public long bufferBytesMax() {
        return Math.clamp(dataLimitBytes / 32, MB, 32 * MB);
    }

    /** Returns the largest result of a merge. A segment must stay small enough to be merged again on a fuller server. */
    public long segmentBytesMax() {
        return Math.clamp(Math.min(freeOffHeapBytes() / 4, machineLimitBytes / 16), MB, 1024 * MB);
    }

    /** Returns whether deleted documents should be merged away now, while two of the largest segments still fit. */
    public boolean isNearlyFull() {
        return freeOffHeapBytes() < machineLimitBytes / 8 + RESERVE_BYTES;
    }

    /** Returns whether a segment may be rewritten without its deleted documents. That must work on a full server too. */
    public boolean admitsRewrite(long liveBytes) {
        return liveBytes <= freeOffHeapBytes() + 2 * RESERVE_BYTES;
    }

    /** Queries leave the reserve free, so that they do not make the store reject writes. */
    boolean admitsQueryBytes(long moreBytes) {
        long total = bytes(Use.QUERIES) + moreBytes;
        return total <= RESERVE_BYTES || total <= HEAP_BYTES / 2 && moreBytes + RESERVE_BYTES <= freeBytes();
    }
}
