package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.MurmurHash;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.keyspace.ValueType;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/** The base class of the probabilistic values. An empty one stays in the keyspace. */
public abstract class SketchValue extends Value {

    /** The largest value of a 32-bit counter. */
    public static final long COUNTER_MAX = 0xffff_ffffL;

    private static final int BYTES_PER_DIGEST_PART = 128;

    /** Returns a copy. With {@code sharing}, it may share pages, and this value must never be modified again. */
    protected abstract SketchValue copy(boolean sharing);

    /**
     * Returns an array of zeros that belongs to this value.
     *
     * @param presentBytes the size of the value's other arrays
     */
    public final SketchBytes newArray(int length, long presentBytes) {
        return presentBytes + length <= SmallBytes.LENGTH_MAX
                ? new SmallBytes(new byte[length])
                : new PagedBytes(memory(), length);
    }

    /** Returns the owner of this value's blobs, for the parts of the value. */
    public final ValueMemory allocator() {
        return memory();
    }

    /** Writes the fields of the RDB form. */
    protected abstract void write(ModuleWriter out) throws IOException;

    @Override
    public final Value copy() {
        return copy(false);
    }

    @Override
    public final Value successor() {
        return copy(true);
    }

    @Override
    public final ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public final String encoding() {
        return "raw";
    }

    @Override
    public final long size() {
        return 1;
    }

    @Override
    public final long digestEffort() {
        return memoryBytes() / BYTES_PER_DIGEST_PART;
    }

    /** Adds two non-negative numbers, and stops at {@link Long#MAX_VALUE}. */
    protected static long saturatedSum(long first, long second) {
        return first + second < 0 ? Long.MAX_VALUE : first + second;
    }

    /** Returns the index of an item's cell in one row of a table that is stored row by row. */
    protected static int cell(byte[] array, int from, int count, int row, int width) {
        return row * width + Integer.remainderUnsigned(MurmurHash.hash32(array, from, count, row), width);
    }
}
