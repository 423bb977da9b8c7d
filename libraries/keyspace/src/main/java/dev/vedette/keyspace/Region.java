package dev.vedette.keyspace;

import java.util.ArrayList;
import java.util.List;

/** One mapping of the {@link BlobAllocator}, and the blobs in it. */
final class Region {

    final NativeMemory memory;
    /** Whether the region holds a single huge blob, instead of {@link Spans}. */
    final boolean dedicated;

    final List<Blob> blobs = new ArrayList<>();
    /** The size of the allocated spans. */
    int usedBytes;
    /** No byte beyond this offset was ever allocated, so the rest is not resident. */
    int touchedBytes;
    /** The {@link System#nanoTime} before which the region is not evacuated. */
    long evacuableAtNanos = System.nanoTime();

    Region(NativeMemory memory, boolean dedicated) {
        this.memory = memory;
        this.dedicated = dedicated;
    }

    /** Returns the resident bytes that hold no blob. */
    int gapBytes() {
        return touchedBytes - usedBytes;
    }

    void add(Blob blob, long address) {
        blob.region = this;
        blob.address = address;
        blob.indexInRegion = blobs.size();
        blobs.add(blob);
    }

    /** Removes the blob, and gives its index to the last one. */
    void remove(Blob blob) {
        Blob last = blobs.removeLast();
        if (last != blob) {
            blobs.set(blob.indexInRegion, last);
            last.indexInRegion = blob.indexInRegion;
        }
        blob.region = null;
        blob.address = 0;
    }
}
