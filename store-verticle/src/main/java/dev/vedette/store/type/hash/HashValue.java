package dev.vedette.store.type.hash;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.type.table.BlobCollection;
import dev.vedette.store.type.table.PackedTable;
import dev.vedette.store.type.table.PairVisitor;
import dev.vedette.store.type.table.Slice;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A Redis hash.
 *
 * <p>A small hash is packed into one blob in insertion order and searched linearly:
 *
 * <pre>
 *   field length   value length   field   value   | field length   value length ...     (spare)
 *   (1 byte each, or 0xff and 4 bytes)
 * </pre>
 *
 * <p>When it exceeds hash-max-listpack-entries or hash-max-listpack-value, it is converted permanently to a {@link
 * PackedTable}. {@link #encoding} reports the two forms under Redis's names.
 *
 * <p>Reads are zero-copy: {@link #get} returns the value's location. Only a table has field TTLs.
 */
public final class HashValue extends BlobCollection {

    /** The latest field expiry that Redis can hold: 46 bits of Unix time in milliseconds. */
    public static final long REDIS_FIELD_EXPIRY_MAX_MILLIS = (1L << 46) - 1;

    private static final int LONG = 0xff;
    private static final int OBJECT_BYTES = 48;
    /** Hard size limit of the packed form, regardless of configuration. */
    private static final int LISTPACK_BYTES_MAX = 1 << 30;

    /** Limits the capacity that {@link #presize} wastes if a command repeats its fields. */
    private static final int PRESIZED_BYTES_MAX = 16 << 10;

    private static final int LISTPACK_FORMAT = 0;
    private static final int TABLE_FORMAT = 1;

    /** The packed pairs, from 0 to {@link #used}. Empty once {@link #table} holds the data. */
    private Blob packed = EMPTY;

    private int used;
    private int count;
    private @Nullable PackedTable table;
    /** The fields of the table that this object omits, if it is a view from {@link #withoutExpiredFields}. */
    private PackedTable.@Nullable Expired hidden;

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
        return t == null ? count : t.size() - (hidden == null ? 0 : hidden.count());
    }

    @Override
    public long memoryBytes() {
        PackedTable t = table;
        return OBJECT_BYTES + blobBytes() + (t == null ? wrapperBytes(packed) : t.heapBytes());
    }

    @Override
    public boolean isWorthPrefetching() {
        PackedTable large = table;
        return large != null && large.size() >= Database.PREFETCH_SIZE_MIN;
    }

    @Override
    public @Nullable ElementGroup groupToPrefetch(long hash) {
        PackedTable large = table;
        return large == null ? null : large.groupToPrefetch(hash);
    }

    @Override
    public int prefetchReferenced(ElementGroup group, int position) {
        return table == null ? 0 : table.prefetchReferenced(group, position);
    }

    @Override
    public HashValue copy() {
        HashValue copy = new HashValue();
        copy.allocateLike(this);
        if (table == null) {
            copy.packed = copy.copyOf(packed, used);
            copy.used = used;
            copy.count = count;
        } else {
            copy.table = table.copyFor(copy);
        }
        if (hidden != null) {
            copy.expireFields(hidden.nowMillis(), Integer.MAX_VALUE);
        }
        return copy;
    }

    @Override
    public HashValue successor() {
        HashValue next = new HashValue();
        next.inheritMemory(this);
        if (table == null) {
            next.packed = next.inherit(packed);
            next.used = used;
            next.count = count;
        } else {
            next.table = table.successorFor(next);
        }
        return next;
    }

    @Override
    public void compact() {
        if (table == null) {
            packed = trimmed(packed, used);
        } else {
            table.compact();
        }
    }

    // ------------------------------------------------------------------ reading

    /** Looks up a field and returns whether it exists. If so, {@code value} points to its value until the next write. */
    public boolean get(byte[] field, int offset, int length, Slice value) {
        if (table != null) {
            return table.get(field, offset, length, value) && !isHidden(field, offset, length);
        }
        int at = offsetOf(field, offset, length);
        if (at >= 0) {
            value.pointAt(packed, dataAt(at) + length, valueLengthAt(at));
        }
        return at >= 0;
    }

    public boolean contains(byte[] field, int offset, int length) {
        return table == null
                ? offsetOf(field, offset, length) >= 0
                : table.contains(field, offset, length) && !isHidden(field, offset, length);
    }

    /** Visits every pair: in insertion order for the packed form, otherwise in no particular order. */
    public void forEach(PairVisitor visitor) {
        if (table != null) {
            table.forEach(unlessHidden(visitor));
            return;
        }
        Slice field = new Slice();
        Slice value = new Slice();
        for (int at = 0; at < used; at = value.at() + value.length()) {
            locate(at, field, value);
            visitor.pair(field, value, -1);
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
        return t.scan(cursor, count, unlessHidden(visitor));
    }

    /** Visits one pair, chosen uniformly at random. The hash must not be empty. */
    public void random(PairVisitor visitor) {
        Slice field = new Slice();
        Slice value = new Slice();
        long expireAt = -1;
        if (table == null) {
            int at = 0;
            for (int left = ThreadLocalRandom.current().nextInt(count); left > 0; left--) {
                at = nextAt(at);
            }
            locate(at, field, value);
        } else {
            do {
                expireAt = table.random(field, value);
            } while (isHidden(expireAt));
        }
        visitor.pair(field, value, expireAt);
    }

    private void locate(int at, Slice field, Slice value) {
        int fieldLength = fieldLengthAt(at);
        int valueLengthAt = at + lengthBytes(fieldLength);
        int valueLength = lengthAt(valueLengthAt);
        int data = valueLengthAt + lengthBytes(valueLength);
        field.pointAt(packed, data, fieldLength);
        value.pointAt(packed, data + fieldLength, valueLength);
    }

    // ------------------------------------------------------------------ field expiry

    @Override
    protected HashValue withoutExpiredFields(long nowMillis) {
        HashValue view = new HashValue();
        view.table = table;
        view.hidden = Objects.requireNonNull(table).expired(nowMillis);
        return view;
    }

    private boolean isHidden(long expireAtMillis) {
        return hidden != null && hidden.includes(expireAtMillis);
    }

    private boolean isHidden(byte[] field, int offset, int length) {
        return hidden != null && table != null && isHidden(table.expireAt(field, offset, length));
    }

    private PairVisitor unlessHidden(PairVisitor visitor) {
        if (hidden == null) {
            return visitor;
        }
        return (field, value, expireAt) -> {
            if (!isHidden(expireAt)) {
                visitor.pair(field, value, expireAt);
            }
        };
    }

    /** Returns the field's expiry time in Unix milliseconds, or -1. */
    public long expireAt(byte[] field, int offset, int length) {
        long expireAt = table == null ? -1 : table.expireAt(field, offset, length);
        return isHidden(expireAt) ? -1 : expireAt;
    }

    /**
     * Sets the expiry time of an existing field, or removes it if the time is -1. Setting one converts the hash to a
     * table.
     */
    public void setExpireAt(byte[] field, int offset, int length, long expireAtMillis) {
        if (table == null && expireAtMillis != -1) {
            useTable();
        }
        if (table != null) {
            table.setExpireAt(field, offset, length, expireAtMillis);
        }
    }

    @Override
    public long nextFieldExpiryMillis() {
        if (hidden != null) {
            return hidden.nextMillis();
        }
        return table == null ? Long.MAX_VALUE : table.earliestExpiryMillis();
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
        return table != null && table.hasFarExpiry();
    }

    @Override
    public List<byte[]> expireFields(long nowMillis, int max) {
        List<byte[]> expired = new ArrayList<>();
        while (table != null && expired.size() < max) {
            byte[] field = table.firstExpired(nowMillis);
            if (field == null) {
                break;
            }
            table.remove(field, 0, field.length);
            expired.add(field);
        }
        return expired;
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

    /** Sizes a new hash for pairs of {@code bytes} bytes in total, so that it need not grow pair by pair. Call after {@link #admit}. */
    void presize(int pairs, long bytes) {
        if (bytes + 2L * pairs > PRESIZED_BYTES_MAX) {
            return;
        }
        if (table == null) {
            packed = resized(packed, (int) bytes + 2 * pairs);
        } else {
            table.presize(pairs, (int) bytes);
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
        if (table != null) {
            return table.set(field, fieldOffset, fieldLength, value, valueOffset, valueLength, false);
        }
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
            return t.set(field, fieldOffset, fieldLength, value, valueOffset, valueLength, true);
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
        packed.write(to, field, fieldOffset, fieldLength);
        packed.write(to + fieldLength, value, valueOffset, valueLength);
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
            return t.remove(field, offset, length);
        }
        int at = offsetOf(field, offset, length);
        if (at < 0) {
            return false;
        }
        openGap(at, nextAt(at) - at, 0);
        count--;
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
        packed.write(valueAt, value, offset, length);
    }

    /** Makes the packed form writable, and resizes its range of {@code oldSize} bytes at {@code at} to {@code size} bytes. */
    private void openGap(int at, int oldSize, int size) {
        int newUsed = used - oldSize + size;
        setPacked(grown(packed, Math.max(used, newUsed)));
        if (oldSize != size) {
            packed.write(at + size, packed, at + oldSize, used - at - oldSize);
            used = newUsed;
        }
        if (size < oldSize) {
            setPacked(fitted(packed, used));
        }
    }

    private void setPacked(Blob fitted) {
        // Skipping the store avoids the GC write barrier.
        if (fitted != packed) {
            packed = fitted;
        }
    }

    private PackedTable useTable() {
        byte[] buffer = isBorrowed() && packed.isWrapper() ? packed.heapArray() : null;
        if (buffer != null) {
            // The table takes over the buffer, so that it need not grow field by field.
            packed = Blob.wrap(packed.toArray(0, used));
        }
        PackedTable t = buffer == null ? new PackedTable(this) : PackedTable.over(this, buffer, 0, null);
        forEach((field, value, _) -> t.set(
                field.array(), field.offset(), field.length(), value.array(), value.offset(), value.length(), true));
        free(packed);
        table = t;
        packed = EMPTY;
        used = 0;
        count = 0;
        return t;
    }

    // ------------------------------------------------------------------ the packed form

    /** Returns the offset of the field's pair, or -1. */
    private int offsetOf(byte[] field, int offset, int length) {
        Blob p = packed;
        int end = used;
        // Fields often differ only at their end, so checking the last two bytes first avoids most full comparisons.
        int suffix = 0;
        int mask = 0;
        for (int i = Math.max(0, length - 2); i < length; i++) {
            suffix = suffix >>> 8 | (field[offset + i] & 0xff) << 8;
            mask = mask >>> 8 | 0xff00;
        }
        int at = 0;
        while (at < end) {
            int lengths = p.getChar(at);
            int fieldLength = lengths & 0xff;
            int valueLength = lengths >>> 8;
            int data = at + 2;
            if (fieldLength == LONG || valueLength == LONG) {
                fieldLength = fieldLengthAt(at);
                valueLength = valueLengthAt(at);
                data = dataAt(at);
            }
            if (fieldLength == length
                    && (p.getChar(data + length - 2) & mask) == suffix
                    && p.compare(data, length, field, offset, length) == 0) {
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
        int length = packed.get(at) & 0xff;
        return length == LONG ? packed.getInt(at + 1) : length;
    }

    private int lengthBytesAt(int at) {
        return packed.get(at) == (byte) LONG ? 5 : 1;
    }

    private static int lengthBytes(int length) {
        return length < LONG ? 1 : 5;
    }

    private int writeLength(int at, int length) {
        if (length < LONG) {
            packed.set(at, (byte) length);
            return at + 1;
        }
        packed.set(at, (byte) LONG);
        packed.setInt(at + 1, length);
        return at + 5;
    }

    // ------------------------------------------------------------------ cell storage

    @Override
    protected int packedBytes() {
        if (table == null) {
            return used;
        }
        return table.isContiguous() ? table.packedBytes() : NOT_PACKED;
    }

    @Override
    protected byte[] packedArray() {
        return table == null ? arrayOf(packed, used) : table.packedArray();
    }

    @Override
    protected int packedFormat() {
        return table == null ? LISTPACK_FORMAT : TABLE_FORMAT;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        boolean listpack = format == LISTPACK_FORMAT;
        PackedTable over = listpack ? null : PackedTable.over(this, array, elements, table);
        if (table != over || listpack && packed.heapArray() != array) {
            table = over;
            packed = listpack ? Blob.wrap(array) : EMPTY;
        }
        used = listpack ? bytes : 0;
        count = listpack ? elements : 0;
        return 0;
    }

    @Override
    protected void unpackFieldExpiry(long nextMillis) {
        Objects.requireNonNull(table).restoreExpiry(nextMillis);
    }

    @Override
    protected void leaveBuffer() {
        compact();
    }

    @Override
    public void digest(ValueDigest digest) {
        forEach((field, value, expireAt) -> digest.field(
                field.blob(), field.at(), field.length(), value.blob(), value.at(), value.length(), expireAt));
    }
}
