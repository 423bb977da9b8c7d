package dev.vedette.keyspace;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A short list of byte strings in a value's blobs. Short strings are packed into one blob, after a table of their end offsets. A long
 * string has its own blob, so that it never moves. A value's successor needs its own {@link #duplicate}.
 */
public final class BlobStrings {

    public static final int SIZE_MAX = 128;

    /** Keeps the offsets of a full list within 16 bits. */
    private static final int PACKED_STRING_BYTES_MAX = 500;

    private static final byte[] EMPTY = {};

    private final ValueMemory memory;
    private Blob packed;
    private @Nullable Blob @Nullable [] separate;
    private int size;

    public BlobStrings(ValueMemory memory) {
        this(memory, memory.allocate(0));
    }

    private BlobStrings(ValueMemory memory, Blob packed) {
        this.memory = memory;
        this.packed = packed;
    }

    /** Returns an equal list for another value. The function shares or copies each blob. */
    public BlobStrings duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        BlobStrings other = new BlobStrings(owner, blobs.apply(packed));
        other.size = size;
        for (int i = 0; separate != null && i < size; i++) {
            Blob own = separate[i];
            other.setSeparate(i, own == null ? null : blobs.apply(own));
        }
        return other;
    }

    public int size() {
        return size;
    }

    /** Returns the blob that holds a string at {@link #offset}. It is valid until the next change. */
    public Blob blob(int index) {
        Blob own = separateAt(index);
        return own == null ? packed : own;
    }

    public int offset(int index) {
        return separateAt(index) == null ? size * Character.BYTES + start(index) : 0;
    }

    public int length(int index) {
        Blob own = separateAt(index);
        return own == null ? start(index + 1) - start(index) : own.length();
    }

    public byte[] get(int index) {
        return blob(index).toArray(offset(index), length(index));
    }

    /** Like {@link #blob}, for a change of the string's bytes in place. */
    public Blob writable(int index) {
        Blob own = separateAt(index);
        if (own == null) {
            packed = packed.writable();
        } else {
            setSeparate(index, own.writable());
        }
        return blob(index);
    }

    public void set(int index, byte[] string) {
        splice(index, index + 1, string);
    }

    public void insert(int index, byte[] string) {
        splice(index, index, string);
    }

    /** Removes the strings from {@code from} to before {@code to}. */
    public void remove(int from, int to) {
        splice(from, to, null);
    }

    /** Moves the strings from an index onwards to the end of another list of the same value. */
    public void moveTail(int from, BlobStrings target) {
        for (int i = from; i < size; i++) {
            Blob own = separateAt(i);
            target.insert(target.size, own == null ? get(i) : EMPTY);
            target.setSeparate(target.size - 1, own);
            setSeparate(i, null);
        }
        remove(from, size);
    }

    /** Frees all blobs. The list must not be used afterwards. */
    public void free() {
        freeSeparate(0, size);
        packed.free();
    }

    private int start(int index) {
        return index == 0 ? 0 : packed.getChar((index - 1) * Character.BYTES);
    }

    private @Nullable Blob separateAt(int index) {
        return separate == null ? null : separate[index];
    }

    private void setSeparate(int index, @Nullable Blob blob) {
        if (separate == null && blob != null) {
            separate = new Blob[SIZE_MAX];
        }
        if (separate != null) {
            separate[index] = blob;
        }
    }

    private void freeSeparate(int from, int to) {
        for (int i = from; i < to; i++) {
            Blob own = separateAt(i);
            if (own != null) {
                own.free();
            }
        }
    }

    /** Replaces a range with at most one string. */
    private void splice(int from, int to, byte @Nullable [] string) {
        Objects.checkFromToIndex(from, to, size);
        int added = string == null ? 0 : 1;
        int newSize = Objects.checkIndex(size - (to - from) + added, SIZE_MAX + 1);
        Blob own = string != null && string.length > PACKED_STRING_BYTES_MAX
                ? memory.copyOf(string, 0, string.length)
                : null;
        byte[] inline = string == null || own != null ? EMPTY : string;
        if (newSize == size && added == 1 && inline.length == start(to) - start(from)) {
            packed = packed.writable();
            packed.write(size * Character.BYTES + start(from), inline, 0, inline.length);
        } else {
            repack(from, to, newSize, inline);
        }
        freeSeparate(from, to);
        if (separate != null) {
            System.arraycopy(separate, to, separate, from + added, size - to);
            Arrays.fill(separate, newSize, SIZE_MAX, null);
        }
        if (added == 1) {
            setSeparate(from, own);
        }
        size = newSize;
    }

    private void repack(int from, int to, int newSize, byte[] inline) {
        int headBytes = start(from);
        int tailAt = start(to);
        int tailBytes = start(size) - tailAt;
        int newTailAt = headBytes + inline.length;
        int oldData = size * Character.BYTES;
        int data = newSize * Character.BYTES;
        int firstOfTail = newSize - (size - to);
        Blob next = memory.allocate(data + newTailAt + tailBytes);
        next.write(0, packed, 0, from * Character.BYTES);
        if (firstOfTail > from) {
            next.setChar(from * Character.BYTES, (char) newTailAt);
        }
        for (int i = 0; i < size - to; i++) {
            next.setChar((firstOfTail + i) * Character.BYTES, (char) (start(to + i + 1) - tailAt + newTailAt));
        }
        next.write(data, packed, oldData, headBytes);
        next.write(data + headBytes, inline, 0, inline.length);
        next.write(data + newTailAt, packed, oldData + tailAt, tailBytes);
        packed.free();
        packed = next;
    }
}
