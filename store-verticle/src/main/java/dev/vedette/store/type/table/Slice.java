package dev.vedette.store.type.table;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/** A reusable reference to a field, value, member or list element. It belongs to one reader, and is valid until the next write. */
public class Slice {

    private static final byte[] NONE = new byte[0];
    /** Up to this length, a copy to the scratch array is cheaper than allocating a view. */
    private static final int COPIED_BYTES_MAX = 1024;

    private Blob blob = BlobCollection.EMPTY;
    private int at;
    private int length;
    private byte[] scratch = NONE;

    public void pointAt(Blob newBlob, int newAt, int newLength) {
        // Skipping the store avoids the GC write barrier.
        if (blob != newBlob) {
            blob = newBlob;
        }
        at = newAt;
        length = newLength;
    }

    public Blob blob() {
        return blob;
    }

    /** Returns the offset in {@link #blob}. */
    public int at() {
        return at;
    }

    public int length() {
        return length;
    }

    /** Returns a read-only array with the bytes at {@link #offset}. Each call copies them if they are off-heap. */
    public byte[] array() {
        byte[] array = blob.heapArray();
        return array != null ? array : toScratch();
    }

    /** Returns the offset in {@link #array}. */
    public int offset() {
        return blob.heapArray() != null ? at : 0;
    }

    /** Copies the bytes to the start of an array that this slice reuses. */
    public byte[] toScratch() {
        if (length > scratch.length) {
            scratch = new byte[BlobCollection.withSpare(length)];
        }
        blob.read(at, scratch, 0, length);
        return scratch;
    }

    public byte[] toArray() {
        return blob.toArray(at, length);
    }

    /** See {@link Blob#view}. */
    public MemorySegment view() {
        return blob.view(at, length);
    }

    long hash() {
        return KeyHash.of(array(), offset(), length);
    }

    public void writeTo(Replies out) {
        out.bulk(blob, at, length);
    }

    public void writeTo(RdbWriter out) throws IOException {
        if (length > COPIED_BYTES_MAX) {
            out.element(view());
        } else {
            out.element(array(), offset(), length);
        }
    }
}
