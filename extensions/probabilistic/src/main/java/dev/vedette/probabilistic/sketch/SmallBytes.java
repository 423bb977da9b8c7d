package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.ValueDigest;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** An array on the heap, for a value so small that a page table and blob handles would add noticeably to its size. */
final class SmallBytes implements SketchBytes {

    static final int LENGTH_MAX = 2048;

    private static final int OBJECT_BYTES = 32;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] bytes;

    SmallBytes(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + (long) bytes.length;
    }

    @Override
    public int length() {
        return bytes.length;
    }

    @Override
    public byte get(int at) {
        return bytes[at];
    }

    @Override
    public void set(int at, byte value) {
        bytes[at] = value;
    }

    @Override
    public long word(int index) {
        return Integer.toUnsignedLong((int) INTS.get(bytes, index * Integer.BYTES));
    }

    @Override
    public void setWord(int index, long value) {
        INTS.set(bytes, index * Integer.BYTES, (int) value);
    }

    @Override
    public long longWord(int index) {
        return (long) LONGS.get(bytes, index * Long.BYTES);
    }

    @Override
    public void setLongWord(int index, long value) {
        LONGS.set(bytes, index * Long.BYTES, value);
    }

    @Override
    public int lastIndexOfWord(int value, int end) {
        int index = end - 1;
        while (index >= 0 && (int) word(index) != value) {
            index--;
        }
        return index;
    }

    @Override
    public int nextNonZero(int from) {
        int at = from;
        while (at < bytes.length && bytes[at] == 0) {
            at++;
        }
        return at;
    }

    @Override
    public byte[] range(int from, int count) {
        return Arrays.copyOfRange(bytes, from, from + count);
    }

    @Override
    public void put(int to, byte[] source, int offset, int count) {
        System.arraycopy(source, offset, bytes, to, count);
    }

    @Override
    public void moveUp(int from, int to, int count) {
        put(to, bytes, from, count);
    }

    @Override
    public SketchBytes copyFor(SketchValue owner) {
        return new SmallBytes(bytes.clone());
    }

    @Override
    public void free() {}

    @Override
    public void digest(ValueDigest digest) {
        digest.ordered(bytes);
    }

    @Override
    public void write(ModuleWriter out) throws IOException {
        out.string(bytes);
    }
}
