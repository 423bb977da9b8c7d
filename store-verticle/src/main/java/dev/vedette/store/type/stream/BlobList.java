package dev.vedette.store.type.stream;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.util.Arrays;

/** A list that owns its blobs. Appending, and removing near either end, take constant amortized time. */
final class BlobList {

    private static final Blob[] NONE = new Blob[0];

    private Blob[] blobs = NONE;
    private int head;
    private int size;

    /** Returns a list of the same blobs if the memories are the same, and otherwise of copies in {@code to}. */
    BlobList copy(ValueMemory from, ValueMemory to) {
        BlobList copy = new BlobList();
        copy.blobs = Arrays.copyOfRange(blobs, head, blobs.length);
        copy.size = size;
        if (from != to) {
            for (int i = 0; i < size; i++) {
                copy.blobs[i] = to.copyOf(get(i), get(i).length());
            }
        }
        return copy;
    }

    int size() {
        return size;
    }

    Blob get(int index) {
        return blobs[head + index];
    }

    /** Returns the blob, after replacing it with a copy if it is frozen. The result can be resized in place. */
    Blob writable(int index) {
        Blob blob = get(index);
        if (blob.isFrozen()) {
            blob = blob.writable();
            blobs[head + index] = blob;
        }
        return blob;
    }

    /** Replaces a blob without freeing it. The caller becomes its owner. */
    void set(int index, Blob blob) {
        blobs[head + index] = blob;
    }

    void insert(int index, Blob blob) {
        if (head + size == blobs.length) {
            reallocate();
        }
        int at = head + index;
        System.arraycopy(blobs, at, blobs, at + 1, size - index);
        blobs[at] = blob;
        size++;
    }

    /** Removes the blob and frees it. */
    void remove(int index) {
        get(index).free();
        size--;
        if (index < size - index) {
            System.arraycopy(blobs, head, blobs, head + 1, index);
            blobs[head++] = null;
        } else {
            System.arraycopy(blobs, head + index + 1, blobs, head + index, size - index);
            blobs[head + size] = null;
        }
        if (size < blobs.length / 8) {
            reallocate();
        }
    }

    /** Removes all blobs and frees them. */
    void clear() {
        while (size > 0) {
            remove(size - 1);
        }
    }

    private void reallocate() {
        blobs = Arrays.copyOfRange(blobs, head, head + size + size / 2 + 2);
        head = 0;
    }
}
