package dev.vedette.store.type.hash;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.type.table.Bucket;
import dev.vedette.store.type.table.PackedTable;
import dev.vedette.store.type.table.PairVisitor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A Redis hash.
 *
 * <p>A small hash is packed into one array in insertion order and searched linearly:
 *
 * <pre>
 *   field length   value length   field   value   | field length   value length ...     (spare)
 *   (1 byte each, or 0xff and 4 bytes)
 * </pre>
 *
 * <p>When it exceeds hash-max-listpack-entries or hash-max-listpack-value, it is converted permanently to a {@link
 * PackedTable}. {@link #encoding} reports the two forms under Redis's names.
 *
 * <p>Reads are zero-copy: {@link #get} returns the value's location. Field TTLs are kept in a {@link FieldTimes}
 * attached to the table.
 */
public final class HashValue extends PackableValue {

    /** The latest field expiry that Redis can hold: 46 bits of Unix time in milliseconds. */
    public static final long REDIS_FIELD_EXPIRY_MAX_MILLIS = (1L << 46) - 1;

    private static final byte[] NONE = new byte[0];
    private static final int LONG = 0xff;
    private static final int FIRST_BYTES = 32;
    /** Hard size limit of the packed form, regardless of configuration. */
    private static final int LISTPACK_BYTES_MAX = 1 << 30;

    private static final int LISTPACK_FORMAT = 0;
    private static final int TABLE_FORMAT = 1;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    /** The packed pairs, from 0 to {@link #used}. Empty once {@link #table} holds the data. */
    private byte[] packed = NONE;

    private int used;
    private int count;
    private boolean shared;
    private @Nullable PackedTable table;

    /** Creates an empty hash in the packed form. */
    public HashValue() {}

    @Override
    public ValueType type() {
        return ValueType.HASH;
    }

    @Override
    public String encoding() {
        return table == null ? "listpack" : "hashtable";
    }

    /** Returns whether the hash has the listpack encoding. */
    public boolean isPacked() {
        return table == null;
    }

    @Override
    public long freeEffort() {
        return table == null ? 1 : size();
    }

    @Override
    public long size() {
        PackedTable t = table;
        return t == null ? count : t.size();
    }

    @Override
    public long memoryBytes() {
        PackedTable t = table;
        return 32 + (t == null ? (12L + packed.length + 7 & ~7L) : t.memoryBytes());
    }

    @Override
    public boolean isWorthPrefetching() {
        PackedTable large = table;
        return large != null && large.size() >= Database.PREFETCH_SIZE_MIN;
    }

    @Override
    public @Nullable ElementGroup groupToPrefetch(long hash) {
        PackedTable large = table;
        return large == null ? null : large.bucket(hash);
    }

    /**
     * Returns a copy with the same encoding. Storage is shared copy-on-write, a few dozen pairs at a time. Another
     * thread may read the copy while this hash is modified.
     */
    @Override
    public HashValue copy() {
        FieldTimes expiring = times();
        return copyWith(expiring == null ? null : expiring.copy());
    }

    /** Like {@link #copy}, but this hash becomes read-only. */
    @Override
    public HashValue successor() {
        FieldTimes expiring = times();
        return copyWith(expiring == null ? null : expiring.successor());
    }

    private HashValue copyWith(@Nullable FieldTimes expiring) {
        detach();
        HashValue copy = new HashValue();
        PackedTable t = table;
        if (t == null) {
            shared = true;
            copy.shared = true;
            copy.packed = packed;
            copy.used = used;
            copy.count = count;
        } else {
            PackedTable own = t.copy();
            own.attachTimes(expiring);
            copy.table = own;
        }
        return copy;
    }

    @Override
    public void compact() {
        if (table != null) {
            table.compact();
        }
        if (packed.length > used) {
            packed = Arrays.copyOf(packed, used);
            shared = false;
        }
    }

    // ------------------------------------------------------------------ reading

    /** The location of a value. {@link #get} fills it in, so one instance can serve many lookups. */
    public static final class Found {
        private byte[] array = NONE;
        private int offset;
        private int length;

        /** Returns the read-only array that holds the value at {@link #offset}, for {@link #length} bytes. */
        public byte[] array() {
            return array;
        }

        /** See {@link #array}. */
        public int offset() {
            return offset;
        }

        /** See {@link #array}. */
        public int length() {
            return length;
        }
    }

    /**
     * Looks up a field and returns whether it exists. If so, {@code found} points to its value until the next write.
     */
    public boolean get(byte[] field, int fieldOffset, int fieldLength, Found found) {
        PackedTable t = table;
        if (t == null) {
            int at = offsetOf(field, fieldOffset, fieldLength);
            if (at < 0) {
                return false;
            }
            found.array = packed;
            found.offset = dataAt(at) + fieldLength;
            found.length = valueLengthAt(at);
            return true;
        }
        long hash = KeyHash.of(field, fieldOffset, fieldLength);
        Bucket bucket = t.bucket(hash);
        int index = bucket.find(hash, field, fieldOffset, fieldLength);
        if (index < 0) {
            return false;
        }
        found.array = bucket.array(index);
        found.offset = bucket.keyOffset(index) + fieldLength;
        found.length = bucket.valueEnd(index) - found.offset;
        return true;
    }

    public boolean contains(byte[] field, int offset, int length) {
        PackedTable t = table;
        return t == null ? offsetOf(field, offset, length) >= 0 : t.contains(field, offset, length);
    }

    /** Visits every pair: in insertion order for the packed form, otherwise in no particular order. */
    public void forEach(PairVisitor visitor) {
        PackedTable t = table;
        if (t == null) {
            for (int at = 0; at < used; at = nextAt(at)) {
                visitPacked(at, visitor);
            }
        } else {
            t.forEach(visitor);
        }
    }

    /**
     * Runs one HSCAN step: visits about {@code count} pairs, or all pairs of a packed hash. Returns the next cursor, or
     * 0 when done. A field that exists throughout the scan is visited at least once.
     */
    public long scan(long cursor, long count, PairVisitor visitor) {
        PackedTable t = table;
        if (t == null) {
            forEach(visitor);
            return 0;
        }
        return t.scan(cursor, count, visitor);
    }

    /** Visits one pair, chosen uniformly at random. The hash must not be empty. */
    public void random(PairVisitor visitor) {
        PackedTable t = table;
        if (t == null) {
            int at = 0;
            for (int left = ThreadLocalRandom.current().nextInt(count); left > 0; left--) {
                at = nextAt(at);
            }
            visitPacked(at, visitor);
        } else {
            Bucket bucket = t.randomBucket();
            bucket.visit(ThreadLocalRandom.current().nextInt(bucket.count()), visitor);
        }
    }

    private void visitPacked(int at, PairVisitor visitor) {
        int data = dataAt(at);
        int fieldLength = fieldLengthAt(at);
        visitor.pair(packed, data, fieldLength, packed, data + fieldLength, valueLengthAt(at));
    }

    // ------------------------------------------------------------------ field expiry

    private @Nullable FieldTimes times() {
        PackedTable t = table;
        return t == null ? null : (FieldTimes) t.times();
    }

    /** Returns the field's expiry time in Unix milliseconds, or -1. */
    public long expireAt(byte[] field, int offset, int length) {
        FieldTimes expiring = times();
        return expiring == null ? -1 : expiring.get(field, offset, length);
    }

    /**
     * Sets the expiry time of an existing field, or removes it if the time is -1. Setting one converts the hash to a
     * table.
     */
    public void setExpireAt(byte[] field, int offset, int length, long expireAtMillis) {
        if (expireAtMillis == -1) {
            clearTtl(field, offset, length);
            return;
        }
        PackedTable t = table == null ? useTable() : table;
        FieldTimes expiring = (FieldTimes) t.times();
        if (expiring == null) {
            expiring = new FieldTimes(length);
            t.attachTimes(expiring);
        }
        expiring.set(field, offset, length, expireAtMillis);
    }

    private void clearTtl(byte[] field, int offset, int length) {
        FieldTimes expiring = times();
        if (expiring != null) {
            expiring.remove(field, offset, length);
        }
    }

    @Override
    public long nextFieldExpiryMillis() {
        FieldTimes expiring = times();
        return expiring == null ? Long.MAX_VALUE : expiring.earliestMillis();
    }

    @Override
    public Set<ValueFeature> features(long nowMillis) {
        if (hasFarFieldExpiry()) {
            return EnumSet.of(ValueFeature.FIELD_TTL, ValueFeature.FAR_FIELD_TTL);
        }
        return nextFieldExpiryMillis() == Long.MAX_VALUE ? Set.of() : Set.of(ValueFeature.FIELD_TTL);
    }

    /** Returns whether a field expires too late for Redis to load it; see {@link ValueFeature#FAR_FIELD_TTL}. */
    public boolean hasFarFieldExpiry() {
        FieldTimes expiring = times();
        return expiring != null && expiring.hasFarTimes();
    }

    @Override
    public List<byte[]> expireFields(long nowMillis, int max) {
        FieldTimes expiring = times();
        if (expiring == null) {
            return List.of();
        }
        List<byte[]> due = expiring.due(nowMillis, max);
        for (byte[] field : due) {
            remove(field, 0, field.length);
        }
        return due;
    }

    // ------------------------------------------------------------------ writing

    /**
     * Converts the hash to a table if a field or value of this length would exceed the limit. Call before writing it.
     *
     * @param hashMaxListpackValue the configured limit in bytes
     */
    public void admit(int length, int hashMaxListpackValue) {
        if (table == null && length > hashMaxListpackValue) {
            useTable();
        }
    }

    /**
     * Sets a field and clears its TTL. Converts the hash to a table if it then has too many pairs, even if only because
     * the limit was lowered.
     *
     * @param hashMaxListpackEntries the configured limit in pairs
     * @return true if the field is new
     */
    public boolean set(
            byte[] field,
            int fieldOffset,
            int fieldLength,
            byte[] value,
            int valueOffset,
            int valueLength,
            int hashMaxListpackEntries) {
        clearTtl(field, fieldOffset, fieldLength);
        return setKeepingTtl(field, fieldOffset, fieldLength, value, valueOffset, valueLength, hashMaxListpackEntries);
    }

    /** Like {@link #set}, but keeps the field's TTL. */
    public boolean setKeepingTtl(
            byte[] field,
            int fieldOffset,
            int fieldLength,
            byte[] value,
            int valueOffset,
            int valueLength,
            int hashMaxListpackEntries) {
        PackedTable t = table;
        if (t == null && used + 10L + fieldLength + valueLength > LISTPACK_BYTES_MAX) {
            t = useTable();
        }
        if (t != null) {
            return t.set(field, fieldOffset, fieldLength, value, valueOffset, valueLength);
        }
        int at = offsetOf(field, fieldOffset, fieldLength);
        if (at >= 0) {
            replace(at, value, valueOffset, valueLength);
            convertIfTooLarge(hashMaxListpackEntries);
            return false;
        }
        int header = lengthBytes(fieldLength) + lengthBytes(valueLength);
        int to = used;
        openGap(to, 0, header + fieldLength + valueLength);
        to = writeLength(to, fieldLength);
        to = writeLength(to, valueLength);
        System.arraycopy(field, fieldOffset, packed, to, fieldLength);
        System.arraycopy(value, valueOffset, packed, to + fieldLength, valueLength);
        count++;
        convertIfTooLarge(hashMaxListpackEntries);
        return true;
    }

    private void convertIfTooLarge(int hashMaxListpackEntries) {
        if (count > hashMaxListpackEntries) {
            useTable();
        }
    }

    /** Removes a field. Returns false if it did not exist. */
    public boolean remove(byte[] field, int offset, int length) {
        PackedTable t = table;
        if (t != null) {
            clearTtl(field, offset, length);
            return t.remove(field, offset, length);
        }
        int at = offsetOf(field, offset, length);
        if (at < 0) {
            return false;
        }
        openGap(at, nextAt(at) - at, 0);
        count--;
        if (!isBorrowed() && packed.length > 4 * FIRST_BYTES && used < packed.length >>> 2) {
            packed = Arrays.copyOf(packed, packed.length >>> 1);
        }
        return true;
    }

    private void replace(int at, byte[] value, int offset, int length) {
        int oldLength = valueLengthAt(at);
        int fieldLength = fieldLengthAt(at);
        int lengthAt = at + lengthBytes(fieldLength);
        if (lengthBytes(length) != lengthBytes(oldLength)) {
            openGap(lengthAt, lengthBytes(oldLength), lengthBytes(length));
        }
        int valueAt = lengthAt + lengthBytes(length) + fieldLength;
        openGap(valueAt, oldLength, length);
        writeLength(lengthAt, length);
        System.arraycopy(value, offset, packed, valueAt, length);
    }

    /**
     * Resizes the range of {@code oldSize} bytes at {@code at} to {@code size} bytes. Copies the array first if it is
     * shared.
     */
    private void openGap(int at, int oldSize, int size) {
        int newUsed = used - oldSize + size;
        byte[] from = packed;
        if (newUsed > from.length) {
            packed = Arrays.copyOf(
                    from,
                    Math.max(
                            Math.max(FIRST_BYTES, newUsed),
                            newUsed + (used >>> (used < PACKED_BYTES_MAX / 2 ? 1 : 3))));
            shared = false;
        } else if (shared) {
            packed = from.clone();
            shared = false;
        }
        if (oldSize != size) {
            System.arraycopy(from, at + oldSize, packed, at + size, used - at - oldSize);
            used = newUsed;
        }
    }

    private PackedTable useTable() {
        PackedTable t = new PackedTable();
        forEach(t::set);
        table = t;
        packed = NONE;
        used = 0;
        count = 0;
        shared = false;
        return t;
    }

    // ------------------------------------------------------------------ the packed form

    /** Returns the offset of the field's pair, or -1. */
    private int offsetOf(byte[] field, int offset, int length) {
        byte[] p = packed;
        int end = used;
        // Fields often differ only in their last byte, so checking it first avoids most full comparisons.
        byte last = length == 0 ? 0 : field[offset + length - 1];
        int at = 0;
        while (at < end) {
            int fieldLength = p[at] & 0xff;
            int valueLength = p[at + 1] & 0xff;
            int data = at + 2;
            if (fieldLength == LONG || valueLength == LONG) {
                fieldLength = fieldLengthAt(at);
                valueLength = valueLengthAt(at);
                data = dataAt(at);
            }
            if (fieldLength == length
                    && (length == 0
                            || p[data + length - 1] == last
                                    && Arrays.equals(p, data, data + length, field, offset, offset + length))) {
                return at;
            }
            at = data + fieldLength + valueLength;
        }
        return -1;
    }

    private int fieldLengthAt(int at) {
        return lengthAt(at);
    }

    private int valueLengthAt(int at) {
        return lengthAt(at + lengthBytesAt(at));
    }

    private int dataAt(int at) {
        int value = at + lengthBytesAt(at);
        return value + lengthBytesAt(value);
    }

    private int nextAt(int at) {
        return dataAt(at) + fieldLengthAt(at) + valueLengthAt(at);
    }

    private int lengthAt(int at) {
        int length = packed[at] & 0xff;
        return length == LONG ? (int) INTS.get(packed, at + 1) : length;
    }

    private int lengthBytesAt(int at) {
        return packed[at] == (byte) LONG ? 5 : 1;
    }

    private static int lengthBytes(int length) {
        return length < LONG ? 1 : 5;
    }

    private int writeLength(int at, int length) {
        if (length < LONG) {
            packed[at] = (byte) length;
            return at + 1;
        }
        packed[at] = (byte) LONG;
        INTS.set(packed, at + 1, length);
        return at + 5;
    }

    // ------------------------------------------------------------------ cell storage

    @Override
    protected int packedBytes() {
        if (table == null) {
            return used;
        }
        return table.isContiguous() ? table.first().usedBytes() : NOT_PACKED;
    }

    @Override
    protected byte[] packedArray() {
        return table == null ? packed : table.first().data();
    }

    @Override
    protected int packedFormat() {
        return table == null ? LISTPACK_FORMAT : TABLE_FORMAT;
    }

    @Override
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        boolean listpack = format == LISTPACK_FORMAT;
        PackedTable over = listpack ? null : PackedTable.over(array, elements, isBorrowed(), table);
        byte[] pairs = listpack ? array : NONE;
        if (table != over || packed != pairs) {
            table = over;
            packed = pairs;
        }
        used = listpack ? bytes : 0;
        count = listpack ? elements : 0;
        return 0;
    }

    @Override
    protected void leaveBuffer() {
        if (table == null) {
            packed = Arrays.copyOf(packed, used);
        } else {
            table.compact();
        }
    }

    @Override
    public void digest(ValueDigest digest) {
        forEach((fields, fieldAt, fieldLength, values, valueAt, valueLength) -> digest.field(
                fields, fieldAt, fieldLength, values, valueAt, valueLength, expireAt(fields, fieldAt, fieldLength)));
    }
}
