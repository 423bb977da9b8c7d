package dev.vedette.keyspace;

import static dev.vedette.keyspace.NativeMemory.ALL;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A resizable byte array that belongs to one value. Its bytes are on the heap while the value is small, and off-heap
 * afterwards; {@link ValueMemory} has the ownership rule. Numbers are little-endian.
 *
 * <p>Every access is bounds-checked, and a freed blob has length 0. A use after free therefore throws {@link
 * IndexOutOfBoundsException}, and never returns another value's bytes. Only {@link StringValue} reuses its
 * handles, which no reader keeps.
 */
public final class Blob {

    private static final ValueLayout.OfChar CHAR = ValueLayout.JAVA_CHAR_UNALIGNED.withOrder(LITTLE_ENDIAN);
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(LITTLE_ENDIAN);
    private static final ValueLayout.OfFloat FLOAT = ValueLayout.JAVA_FLOAT_UNALIGNED.withOrder(LITTLE_ENDIAN);
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(LITTLE_ENDIAN);
    private static final VarHandle CHARS = MethodHandles.byteArrayViewVarHandle(char[].class, LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, LITTLE_ENDIAN);

    private static final int CACHE_LINE_BYTES = 64;

    /** The memory that a blob needs besides its content. */
    public static final int OVERHEAD_BYTES = 64;

    private static final ValueMemory NO_OWNER = new ValueMemory();

    final ValueMemory owner;
    /** The number of versions that the owner had when this blob was allocated. */
    final long generation;

    int length;
    /** The content, if it is on the heap. */
    byte @Nullable [] array;
    /** The location of the content, if it is off-heap. */
    long address;

    @Nullable
    Region region;

    int indexInRegion;
    /** Links in a list of live or of retired blobs. {@code previous} is this blob itself once it is freed. */
    @Nullable
    Blob previous;

    @Nullable
    Blob next;

    @Nullable
    BlobLease lease;

    Blob(ValueMemory owner, long generation) {
        this.owner = owner;
        this.generation = generation;
    }

    /**
     * Returns a blob that is backed by the array and belongs to no value, so that the same code can access a small value's
     * array and a large value's blobs. It is never frozen, and cannot be resized or freed.
     */
    public static Blob wrap(byte[] array) {
        Blob blob = new Blob(NO_OWNER, 0);
        blob.array = array;
        blob.length = array.length;
        blob.previous = blob;
        return blob;
    }

    /** Returns whether this blob belongs to no value, like one from {@link #wrap}. */
    public boolean isWrapper() {
        return owner == NO_OWNER;
    }

    /** Returns the backing array, for reading only, or null if the content is off-heap. */
    public byte @Nullable [] heapArray() {
        return array;
    }

    public int length() {
        return length;
    }

    // ------------------------------------------------------------------ lifetime

    /** Returns whether a pinned reader may see this blob. A frozen blob can be read and freed, but not modified. */
    public boolean isFrozen() {
        return owner.isFrozen(this);
    }

    /**
     * Keeps the {@linkplain #view views} taken before the next write valid until the lease is released. Returns null for
     * a blob of a small or unstored value, whose bytes must be copied instead.
     */
    public @Nullable BlobLease lease() {
        BlobHeap heap = owner.heap();
        if (heap == null) {
            return null;
        }
        if (lease == null) {
            lease = new BlobLease(heap.allocator, this);
        }
        lease.retain();
        return lease;
    }

    boolean isLeased() {
        return lease != null && lease.hasReaders();
    }

    /** Moves the storage to a new handle that belongs to no value. */
    Blob detach() {
        Blob detached = new Blob(NO_OWNER, 0);
        detached.length = length;
        Region present = region;
        if (present != null) {
            present.add(detached, address);
            present.remove(this);
            length = 0;
        }
        return detached;
    }

    /** Returns this blob if it may be modified. Otherwise frees it and returns a copy. */
    public Blob writable() {
        return resized(length);
    }

    /** Like {@link #writable}, and also truncates the content or pads it with zeros. */
    public Blob resized(int newLength) {
        return owner.resize(this, newLength);
    }

    /** Like {@link #writable}, and also replaces the content with a copy of the range. */
    public Blob overwritten(byte[] from, int offset, int count) {
        return owner.overwrite(this, from, offset, count);
    }

    /** Frees a blob that its value no longer uses. Pinned readers can still read it. */
    public void free() {
        owner.free(this);
    }

    // ------------------------------------------------------------------ reading

    public byte get(int at) {
        return array != null ? array[at] : ALL.get(JAVA_BYTE, address(at, 1));
    }

    public char getChar(int at) {
        return array != null ? (char) CHARS.get(array, at) : ALL.get(CHAR, address(at, Character.BYTES));
    }

    public int getInt(int at) {
        return array != null ? (int) INTS.get(array, at) : ALL.get(INT, address(at, Integer.BYTES));
    }

    public long getLong(int at) {
        return array != null ? (long) LONGS.get(array, at) : ALL.get(LONG, address(at, Long.BYTES));
    }

    /** Loads an off-heap range into the CPU cache, with one bounds check. The result only keeps the JIT from eliminating the loads. */
    public int prefetch(int at, int count) {
        if (array != null) {
            return 0;
        }
        long from = address(at, count);
        int sum = 0;
        for (long line = from & -CACHE_LINE_BYTES; line < from + count; line += CACHE_LINE_BYTES) {
            sum += ALL.get(JAVA_BYTE, line);
        }
        return sum;
    }

    /** Copies {@code count} bytes to the array. */
    public void read(int at, byte[] to, int offset, int count) {
        if (array != null) {
            System.arraycopy(array, at, to, offset, count);
        } else {
            MemorySegment.copy(ALL, JAVA_BYTE, address(at, count), to, offset, count);
        }
    }

    /** Fills the array with the numbers from a position. */
    public void read(int at, int[] to) {
        if (array != null) {
            MemorySegment.copy(MemorySegment.ofArray(array), INT, at, to, 0, to.length);
        } else {
            MemorySegment.copy(ALL, INT, address(at, to.length * Integer.BYTES), to, 0, to.length);
        }
    }

    /** Fills the array with the numbers from a position. */
    public void read(int at, float[] to) {
        if (array != null) {
            MemorySegment.copy(MemorySegment.ofArray(array), FLOAT, at, to, 0, to.length);
        } else {
            MemorySegment.copy(ALL, FLOAT, address(at, to.length * Float.BYTES), to, 0, to.length);
        }
    }

    /** Returns a copy of a range. */
    public byte[] toArray(int at, int count) {
        byte[] copy = new byte[count];
        read(at, copy, 0, count);
        return copy;
    }

    /** Compares a range with a range of the array, like {@link Arrays#compareUnsigned(byte[], byte[])}. */
    public int compare(int at, int count, byte[] other, int offset, int otherCount) {
        if (array != null) {
            return Arrays.compareUnsigned(array, at, at + count, other, offset, offset + otherCount);
        }
        long from = address(at, count);
        int common = Math.min(count, otherCount);
        int i = 0;
        while (i <= common - Long.BYTES && ALL.get(LONG, from + i) == (long) LONGS.get(other, offset + i)) {
            i += Long.BYTES;
        }
        for (; i < common; i++) {
            int order = Byte.compareUnsigned(ALL.get(JAVA_BYTE, from + i), other[offset + i]);
            if (order != 0) {
                return order;
            }
        }
        return count - otherCount;
    }

    /**
     * Returns a read-only view of a range, without copying. The view does not notice a resize, free or move: keep it
     * only during the current call, or while holding a {@link ValueMemory.Pin} or a {@link #lease}.
     */
    public MemorySegment view(int at, int count) {
        return segment(at, count).asReadOnly();
    }

    // ------------------------------------------------------------------ writing

    public void set(int at, byte value) {
        checkWritable();
        if (array != null) {
            array[at] = value;
        } else {
            ALL.set(JAVA_BYTE, address(at, 1), value);
        }
    }

    public void setChar(int at, char value) {
        checkWritable();
        if (array != null) {
            CHARS.set(array, at, value);
        } else {
            ALL.set(CHAR, address(at, Character.BYTES), value);
        }
    }

    public void setInt(int at, int value) {
        checkWritable();
        if (array != null) {
            INTS.set(array, at, value);
        } else {
            ALL.set(INT, address(at, Integer.BYTES), value);
        }
    }

    public void setLong(int at, long value) {
        checkWritable();
        if (array != null) {
            LONGS.set(array, at, value);
        } else {
            ALL.set(LONG, address(at, Long.BYTES), value);
        }
    }

    /** Copies {@code count} bytes from the array. */
    public void write(int at, byte[] from, int offset, int count) {
        checkWritable();
        if (array != null) {
            System.arraycopy(from, offset, array, at, count);
        } else {
            MemorySegment.copy(from, offset, ALL, JAVA_BYTE, address(at, count), count);
        }
    }

    /** Copies {@code count} bytes from a blob, which may be this one. The ranges may overlap. */
    public void write(int at, Blob from, int offset, int count) {
        checkWritable();
        if (from.array != null) {
            write(at, from.array, offset, count);
        } else if (array != null) {
            from.read(offset, array, at, count);
        } else {
            MemorySegment.copy(ALL, from.address(offset, count), ALL, address(at, count), count);
        }
    }

    /** Sets a range to zeros. */
    public void clear(int at, int count) {
        checkWritable();
        segment(at, count).fill((byte) 0);
    }

    private void checkWritable() {
        if (BlobAllocator.AUDIT && isFrozen()) {
            throw new IllegalStateException("write to a blob that a pinned reader can see");
        }
        if (isLeased()) {
            owner.relocate(this);
        }
    }

    MemorySegment segment(int at, int count) {
        return array != null ? MemorySegment.ofArray(array).asSlice(at, count) : ALL.asSlice(address(at, count), count);
    }

    private long address(int at, int count) {
        return address + Objects.checkFromIndexSize(at, count, length);
    }
}
