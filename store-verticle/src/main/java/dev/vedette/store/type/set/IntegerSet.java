package dev.vedette.store.type.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.type.table.BlobCollection;

/**
 * A sorted array of integers, like Redis's intset. All elements have the same width: 2, 4 or 8 bytes, little-endian.
 *
 * <p>The width grows when a larger number is added, and never shrinks.
 */
final class IntegerSet {

    private static final int OBJECT_BYTES = 24;

    private final BlobCollection owner;
    private Blob bytes;
    private int width;
    private int count;

    IntegerSet(BlobCollection owner) {
        this(owner, BlobCollection.EMPTY, Short.BYTES, 0);
    }

    private IntegerSet(BlobCollection owner, Blob bytes, int width, int count) {
        this.owner = owner;
        this.bytes = bytes;
        this.width = width;
        this.count = count;
    }

    IntegerSet copyFor(BlobCollection copy) {
        return new IntegerSet(copy, copy.copyOf(bytes, count * width), width, count);
    }

    IntegerSet successorFor(BlobCollection successor) {
        return new IntegerSet(successor, successor.inherit(bytes), width, count);
    }

    void compact() {
        bytes = owner.trimmed(bytes, count * width);
    }

    void free() {
        BlobCollection.free(bytes);
    }

    int count() {
        return count;
    }

    int width() {
        return width;
    }

    byte[] packedArray() {
        return BlobCollection.arrayOf(bytes, count * width);
    }

    /** Adopts an array that holds, or is about to hold, {@code newCount} numbers of the given width. */
    @SuppressWarnings("ReferenceEquality")
    void adopt(byte[] array, int newWidth, int newCount) {
        if (bytes.heapArray() != array) {
            bytes = Blob.wrap(array);
        }
        width = newWidth;
        count = newCount;
    }

    /** Returns the memory besides the owner's {@code blobBytes()}. */
    long heapBytes() {
        return OBJECT_BYTES + BlobCollection.wrapperBytes(bytes);
    }

    /** Returns the number at the index; the smallest has index 0. */
    long get(int index) {
        return switch (width) {
            case 2 -> (short) bytes.getChar(index * 2);
            case 4 -> bytes.getInt(index * 4);
            default -> bytes.getLong(index * 8);
        };
    }

    private void set(int index, long value, int valueWidth) {
        switch (valueWidth) {
            case 2 -> bytes.setChar(index * 2, (char) value);
            case 4 -> bytes.setInt(index * 4, (int) value);
            default -> bytes.setLong(index * 8, value);
        }
    }

    private static int widthOf(long value) {
        if (value == (short) value) {
            return 2;
        }
        return value == (int) value ? 4 : 8;
    }

    /** Returns the number's index, or {@code -(insertion point) - 1}. */
    int find(long value) {
        int low = 0;
        int high = count - 1;
        // Numbers are often added in ascending order, so check the end first.
        if (high >= 0 && get(high) < value) {
            return -count - 1;
        }
        while (low <= high) {
            int middle = low + high >>> 1;
            long at = get(middle);
            if (at < value) {
                low = middle + 1;
            } else if (at > value) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return -low - 1;
    }

    boolean contains(long value) {
        return find(value) >= 0;
    }

    /** Adds the number. Returns false if it was already present. */
    boolean add(long value) {
        int found = find(value);
        if (found >= 0) {
            return false;
        }
        int at = -found - 1;
        int needed = Math.max(width, widthOf(value));
        fit((count + 1) * needed);
        if (needed > width) {
            for (int i = count - 1; i >= 0; i--) {
                set(i, get(i), needed);
            }
            width = needed;
        }
        bytes.write((at + 1) * width, bytes, at * width, (count - at) * width);
        count++;
        set(at, value, width);
        return true;
    }

    void removeAt(int index) {
        fit(count * width);
        count--;
        bytes.write(index * width, bytes, (index + 1) * width, (count - index) * width);
    }

    private void fit(int length) {
        Blob fitted = owner.fitted(bytes, length);
        // Skipping the store avoids the GC write barrier.
        if (fitted != bytes) {
            bytes = fitted;
        }
    }
}
