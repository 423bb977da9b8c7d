package dev.vedette.keyspace;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the current bytes of one {@link Blob} readable, from any thread. The blob's value needs no cooperation: if it
 * modifies, resizes or frees the blob, the old storage passes to the lease. All readers of the same bytes share one lease.
 */
public final class BlobLease {

    /** One for each reader, and one for the blob while it still uses the storage. */
    private final AtomicInteger references = new AtomicInteger(1);

    private final BlobAllocator allocator;
    private Blob storage;

    BlobLease(BlobAllocator allocator, Blob blob) {
        this.allocator = allocator;
        this.storage = blob;
    }

    void retain() {
        references.incrementAndGet();
    }

    boolean hasReaders() {
        return references.get() > 1;
    }

    /** Takes ownership of the storage that the leased blob has given up. */
    void inherit(Blob detached) {
        storage = detached;
        release();
    }

    /** Ends one {@link Blob#lease}. Thread-safe. */
    public void release() {
        if (references.decrementAndGet() == 0) {
            allocator.leaseEnded(storage);
        }
    }
}
