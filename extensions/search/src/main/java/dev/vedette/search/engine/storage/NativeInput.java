package dev.vedette.search.engine.storage;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.MemorySegmentAccessInput;
import org.apache.lucene.store.RandomAccessInput;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file in native memory. With the Vector API, Lucene computes distances directly on that memory. A read after the file
 * has been freed throws an exception.
 */
final class NativeInput extends IndexInput implements MemorySegmentAccessInput {

    private static final ValueLayout.OfShort SHORT =
            ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfFloat FLOAT =
            ValueLayout.JAVA_FLOAT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

    private final MemorySegment content;

    /** Null in clones and slices, which Lucene does not close. */
    private @Nullable MemoryFile file;

    private long position;

    NativeInput(String description, MemorySegment content, @Nullable MemoryFile file) {
        super(description);
        this.content = content;
        this.file = file;
    }

    @Override
    public byte readByte() {
        return readByte(position++);
    }

    @Override
    public byte readByte(long at) {
        return content.get(ValueLayout.JAVA_BYTE, at);
    }

    @Override
    public short readShort() {
        return readShort(advance(Short.BYTES));
    }

    @Override
    public short readShort(long at) {
        return content.get(SHORT, at);
    }

    @Override
    public int readInt() {
        return readInt(advance(Integer.BYTES));
    }

    @Override
    public int readInt(long at) {
        return content.get(INT, at);
    }

    @Override
    public long readLong() {
        return readLong(advance(Long.BYTES));
    }

    @Override
    public long readLong(long at) {
        return content.get(LONG, at);
    }

    @Override
    public void readBytes(byte[] target, int offset, int count) {
        readBytes(advance(count), target, offset, count);
    }

    @Override
    public void readBytes(long at, byte[] target, int offset, int count) {
        MemorySegment.copy(content, ValueLayout.JAVA_BYTE, at, target, offset, count);
    }

    @Override
    public void readInts(int[] target, int offset, int count) {
        MemorySegment.copy(content, INT, advance((long) count * Integer.BYTES), target, offset, count);
    }

    @Override
    public void readLongs(long[] target, int offset, int count) {
        MemorySegment.copy(content, LONG, advance((long) count * Long.BYTES), target, offset, count);
    }

    @Override
    public void readFloats(float[] target, int offset, int count) {
        MemorySegment.copy(content, FLOAT, advance((long) count * Float.BYTES), target, offset, count);
    }

    @Override
    public long getFilePointer() {
        return position;
    }

    @Override
    public void seek(long at) {
        position = at;
    }

    @Override
    public long length() {
        return content.byteSize();
    }

    @Override
    public NativeInput slice(String description, long offset, long length) {
        return new NativeInput(description, content.asSlice(offset, length), null);
    }

    @Override
    public RandomAccessInput randomAccessSlice(long offset, long length) {
        return slice(toString(), offset, length);
    }

    @Override
    public MemorySegment segmentSliceOrNull(long offset, long length) {
        return content.asSlice(offset, length);
    }

    @Override
    public NativeInput clone() {
        NativeInput copy = new NativeInput(toString(), content, null);
        copy.position = position;
        return copy;
    }

    @Override
    public void close() {
        if (file != null) {
            file.release();
            file = null;
        }
    }

    /** Returns the position before the move. */
    private long advance(long bytes) {
        position += bytes;
        return position - bytes;
    }
}
