package dev.vedette.keyspace;

import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/**
 * A string of known length that is received straight into the pages of a {@link StringValue}, so that storing it needs no
 * copy. Pages are allocated as the bytes arrive. Until the string is stored, the keyspace does not count them as data.
 *
 * <p>Thread: the thread that owns the keyspace.
 */
public final class IncomingString {

    private final StringValue value = new StringValue();
    private final @Nullable Keyspace keyspace;
    private final int length;

    /** The heap that counts the pages as incoming. */
    private @Nullable BlobHeap heap;

    private boolean stored;

    /** @param keyspace provides the off-heap memory; null to use the Java heap */
    public IncomingString(@Nullable Keyspace keyspace, int length) {
        this.keyspace = keyspace;
        this.length = length;
        value.retain();
    }

    public int length() {
        return length;
    }

    /** Appends the next bytes, at least one. */
    public void append(MemorySegment bytes) {
        if (heap == null && keyspace != null) {
            heap = keyspace.blobs();
            value.memory().attach(heap);
        }
        count(-1);
        try {
            value.append(bytes, length);
        } finally {
            count(1);
        }
    }

    /** Copies {@code count} bytes to the array. Once the string is stored, this is valid until the command ends. */
    public void read(int at, byte[] to, int offset, int count) {
        value.read(at, to, offset, count);
    }

    /** Returns the complete string, which the caller must store under one key of the keyspace. */
    public StringValue store() {
        if (stored || value.length() != length || keyspace == null) {
            throw new IllegalStateException("the string is incomplete, already stored, or has no keyspace");
        }
        count(-1);
        if (heap != keyspace.blobs()) {
            // The dataset was replaced while the string was arriving.
            value.memory().moveTo(keyspace.blobs());
        }
        stored = true;
        return value;
    }

    /** Frees the pages immediately, unless the string has been stored. Call exactly once. */
    public void close() {
        if (!stored) {
            count(-1);
            value.assign(new byte[0], 0, 0);
            if (heap != null && length > BlobAllocator.REGION_BYTES) {
                heap.allocator.releaseEmptyRegions();
            }
        }
        value.release();
    }

    private void count(int sign) {
        if (heap != null) {
            heap.incomingBytes += sign * value.memory().offHeapBytes();
        }
    }
}
