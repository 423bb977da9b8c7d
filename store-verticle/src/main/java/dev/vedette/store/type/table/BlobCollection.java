package dev.vedette.store.type.table;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.PackableValue;

/**
 * A collection whose bytes are in {@link Blob}s. While it fits in a cell, its only blob {@linkplain Blob#wrap wraps} an
 * array, which needs no bookkeeping. The methods here accept both kinds of blob, and replace a wrapper that grows too large.
 */
public abstract class BlobCollection extends PackableValue {

    public static final Blob EMPTY = Blob.wrap(new byte[0]);

    /** Returns a new blob of zeros that is not a wrapper. */
    public final Blob allocate(int length) {
        return memory().allocate(length);
    }

    /** Like {@link Blob#resized}, but always copies a wrapper. */
    public final Blob resized(Blob blob, int length) {
        return blob.isWrapper() ? copyOf(blob, length) : blob.resized(length);
    }

    /** Returns a copy of any value's blob, truncated or padded with zeros. */
    public final Blob copyOf(Blob blob, int length) {
        if (!blob.isWrapper() || length > PACKED_BYTES_MAX || blobBytes() > 0) {
            return memory().copyOf(blob, length);
        }
        byte[] array = new byte[length];
        blob.read(0, array, 0, Math.min(length, blob.length()));
        return Blob.wrap(array);
    }

    /** Returns a predecessor's blob for use by this successor. A wrapper is copied, because no pin protects it. */
    public final Blob inherit(Blob blob) {
        return blob.isWrapper() ? copyOf(blob, blob.length()) : blob;
    }

    /** Returns a writable blob of at least {@code bytes} bytes, and releases spare capacity if there is too much. */
    public final Blob fitted(Blob blob, int bytes) {
        int wanted = withSpare(bytes);
        if (bytes > blob.length() || !isBorrowed() && blob.length() - wanted > wanted >>> 1) {
            return resized(blob, wanted);
        }
        return blob.isFrozen() ? blob.writable() : blob;
    }

    /** Like {@link #fitted}, for content that is growing: keeps any spare capacity. */
    public final Blob grown(Blob blob, int bytes) {
        return bytes > blob.length() || blob.isFrozen() ? fitted(blob, bytes) : blob;
    }

    /** Returns the blob without its spare capacity, if that is worth a copy. Always leaves a borrowed buffer. */
    public final Blob trimmed(Blob blob, int bytes) {
        return isBorrowed() || blob.length() - bytes > bytes >>> 5 && !blob.isFrozen() ? resized(blob, bytes) : blob;
    }

    /** Returns the capacity for content that may grow: a quarter more if it is short, and an eighth more if it is long. */
    static int withSpare(int bytes) {
        return bytes + Math.max(Math.clamp(bytes >>> 2, 32, 384), bytes >>> 3);
    }

    /** Moves this value off-heap before the arguments are added, if they are large, so that they are copied only once. */
    public final void expect(Args args, Keyspace keyspace) {
        long bytes = 0;
        for (int i = 2; i < args.count(); i++) {
            bytes += args.length(i);
        }
        if (bytes > BUFFER_BYTES) {
            keyspace.attach(this);
        }
    }

    public static void free(Blob blob) {
        if (!blob.isWrapper()) {
            blob.free();
        }
    }

    /** Returns the memory of a wrapper, which {@link #blobBytes} omits, or 0 for another blob. */
    public static long wrapperBytes(Blob blob) {
        return blob.isWrapper() ? Blob.OVERHEAD_BYTES + blob.length() : 0;
    }

    /** Returns an array that starts with the first {@code bytes} bytes of the blob, for {@link #packedArray}. */
    public static byte[] arrayOf(Blob blob, int bytes) {
        byte[] array = blob.heapArray();
        return array != null ? array : blob.toArray(0, bytes);
    }
}
