package dev.vedette.store.keyspace.value;

import dev.vedette.store.keyspace.Database;
import dev.vedette.store.keyspace.ElementGroup;
import dev.vedette.store.keyspace.KeyHash;
import dev.vedette.store.keyspace.PackableValue;
import dev.vedette.store.keyspace.ValueType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A hash: fields with values.
 *
 * <p>Few short ones are packed into one array in the order in which they were added, and found by walking it:
 *
 * <pre>
 *   field length   value length   field   value   | field length   value length ...     (room)
 *   (1 byte each, or 0xff and 4 bytes)
 * </pre>
 *
 * Once there are more pairs than hash-max-listpack-entries, or a longer text than hash-max-listpack-value, they move to a
 * {@link PackedTable} and stay there, as in Redis; {@link #encoding} names the two forms as Redis does.
 *
 * <p>A pair is read in place, without garbage: {@link #get} says where it stands.
 *
 * <p>Fields may expire by themselves; their {@link FieldTimes} stand beside the table.
 */
public final class HashValue extends PackableValue {

    /** Sees pairs in place: {@code fields} and {@code values} may be one array; nothing is to be changed or kept. */
    @FunctionalInterface
    public interface PairVisitor {
        void pair(byte[] fields, int fieldOffset, int fieldLength, byte[] values, int valueOffset, int valueLength);
    }

    private static final byte[] NONE = new byte[0];
    private static final int LONG = 0xff;
    private static final int FIRST_BYTES = 32;
    /** The packed form is given up beyond this size whatever the limits say. */
    private static final int LISTPACK_BYTES_MAX = 1 << 30;

    private static final int LISTPACK_FORMAT = 0;
    private static final int TABLE_FORMAT = 1;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    /** The packed pairs from 0 to {@link #used}; empty when {@link #table} has them. */
    private byte[] packed = NONE;

    private int used;
    private int count;
    private boolean shared;
    private @Nullable PackedTable table;

    /** An empty hash in the packed form. */
    public HashValue() {}

    @Override
    public ValueType type() {
        return ValueType.HASH;
    }

    @Override
    public String encoding() {
        return table == null ? "listpack" : "hashtable";
    }

    /** Whether this is the packed form. */
    public boolean isPacked() {
        return table == null;
    }

    @Override
    public long pieces() {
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
    public boolean isWorthWarming() {
        PackedTable large = table;
        return large != null && large.size() >= Database.WARM_FROM;
    }

    @Override
    public @Nullable ElementGroup groupToWarm(long hash) {
        PackedTable large = table;
        return large == null ? null : large.bucket(hash);
    }

    /**
     * A hash of the same pairs in the same form. What the two share is copied when one of them changes it, some dozen
     * pairs at a time, and the copy may be read by another thread meanwhile.
     */
    @Override
    public HashValue copy() {
        FieldTimes expiring = times();
        return copyWith(expiring == null ? null : expiring.copy());
    }

    /** As {@link #copy}; this hash can then only be read. */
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
            own.times = expiring;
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

    /** Where a value stands; filled by {@link #get}, so that one object serves any number of look-ups. */
    public static final class Found {
        private byte[] array = NONE;
        private int offset;
        private int length;

        /** The array that holds the value, from {@link #offset} for {@link #length} bytes; not to be changed. */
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

    /** Looks a field up; when it is there, {@code found} says where its value stands until the next change. */
    public boolean get(byte[] field, int fieldOffset, int fieldLength, Found found) {
        PackedTable t = table;
        if (t == null) {
            int at = place(field, fieldOffset, fieldLength);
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

    /** Whether the field is there. */
    public boolean contains(byte[] field, int offset, int length) {
        PackedTable t = table;
        return t == null ? place(field, offset, length) >= 0 : t.contains(field, offset, length);
    }

    /** Shows every pair: in the packed form in the order in which they were added, else in no order. */
    public void forEach(PairVisitor visitor) {
        PackedTable t = table;
        if (t == null) {
            for (int at = 0; at < used; at = nextAt(at)) {
                showPacked(at, visitor);
            }
        } else {
            t.forEach(visitor);
        }
    }

    /**
     * One step of HSCAN: shows about {@code count} pairs (all of them in the packed form) and answers the next cursor, 0
     * at the end. A field that is there from the first step to the last is shown at least once.
     */
    public long scan(long cursor, long count, PairVisitor visitor) {
        PackedTable t = table;
        if (t == null) {
            forEach(visitor);
            return 0;
        }
        return t.scan(cursor, count, visitor);
    }

    /** Shows one pair chosen at random, each with the same chance; the hash must not be empty. */
    public void random(PairVisitor visitor) {
        PackedTable t = table;
        if (t == null) {
            int at = 0;
            for (int left = ThreadLocalRandom.current().nextInt(count); left > 0; left--) {
                at = nextAt(at);
            }
            showPacked(at, visitor);
        } else {
            Bucket bucket = t.randomBucket();
            bucket.show(ThreadLocalRandom.current().nextInt(bucket.count()), visitor);
        }
    }

    private void showPacked(int at, PairVisitor visitor) {
        int data = dataAt(at);
        int fieldLength = fieldLengthAt(at);
        visitor.pair(packed, data, fieldLength, packed, data + fieldLength, valueLengthAt(at));
    }

    // ------------------------------------------------------------------ fields that expire

    private @Nullable FieldTimes times() {
        PackedTable t = table;
        return t == null ? null : t.times;
    }

    /** When the field expires, in wall-clock milliseconds, or -1. */
    public long expireAt(byte[] field, int offset, int length) {
        FieldTimes expiring = times();
        return expiring == null ? -1 : expiring.get(field, offset, length);
    }

    /** Sets or removes (-1) the time of a field that is there. A hash with such fields is never packed. */
    public void setExpireAt(byte[] field, int offset, int length, long expireAtMillis) {
        if (expireAtMillis == -1) {
            forgetTime(field, offset, length);
            return;
        }
        PackedTable t = table == null ? useTable() : table;
        FieldTimes expiring = t.times;
        if (expiring == null) {
            expiring = new FieldTimes(length);
            t.times = expiring;
        }
        expiring.set(field, offset, length, expireAtMillis);
    }

    private void forgetTime(byte[] field, int offset, int length) {
        FieldTimes expiring = times();
        if (expiring != null) {
            expiring.remove(field, offset, length);
        }
    }

    @Override
    public long partsExpireFrom() {
        FieldTimes expiring = times();
        return expiring == null ? Long.MAX_VALUE : expiring.earliestMillis();
    }

    @Override
    public List<byte[]> expireParts(long nowMillis, int max) {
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

    // ------------------------------------------------------------------ changing

    /**
     * Gives up the packed form when a field or value of that length is about to come.
     *
     * @param hashMaxListpackValue the directive, in bytes
     */
    public void admit(int length, int hashMaxListpackValue) {
        if (table == null && length > hashMaxListpackValue) {
            useTable();
        }
    }

    /**
     * Sets a field, which does not expire from then on, and gives up the packed form when there are too many then (also if
     * the limit was lowered since).
     *
     * @param hashMaxListpackEntries the directive, in pairs
     * @return true when the field was not there
     */
    public boolean set(
            byte[] field,
            int fieldOffset,
            int fieldLength,
            byte[] value,
            int valueOffset,
            int valueLength,
            int hashMaxListpackEntries) {
        forgetTime(field, fieldOffset, fieldLength);
        return setKeepingTime(field, fieldOffset, fieldLength, value, valueOffset, valueLength, hashMaxListpackEntries);
    }

    /** As {@link #set}; a field that expires goes on to do so. */
    public boolean setKeepingTime(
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
        int at = place(field, fieldOffset, fieldLength);
        if (at >= 0) {
            replace(at, value, valueOffset, valueLength);
            giveUpPacked(hashMaxListpackEntries);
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
        giveUpPacked(hashMaxListpackEntries);
        return true;
    }

    private void giveUpPacked(int hashMaxListpackEntries) {
        if (count > hashMaxListpackEntries) {
            useTable();
        }
    }

    /** Removes a field; false when it was not there. */
    public boolean remove(byte[] field, int offset, int length) {
        PackedTable t = table;
        if (t != null) {
            forgetTime(field, offset, length);
            return t.remove(field, offset, length);
        }
        int at = place(field, offset, length);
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

    /** Puts {@code size} bytes of room in the place of {@code oldSize} bytes at {@code at}, in an array of our own. */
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

    /** Where the pair of that field begins, or -1. */
    private int place(byte[] field, int offset, int length) {
        byte[] p = packed;
        int end = used;
        // Fields of one hash often differ in their last byte only: looking there first spares most comparisons.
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

    // ------------------------------------------------------------------ in a cell

    @Override
    protected int packedBytes() {
        if (table == null) {
            return used;
        }
        return table.isOneRun() ? table.first().usedBytes() : NOT_PACKED;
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
}
