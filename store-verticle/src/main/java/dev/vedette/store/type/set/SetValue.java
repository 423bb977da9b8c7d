package dev.vedette.store.type.set;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.type.table.Bucket;
import dev.vedette.store.type.table.PackedTable;
import dev.vedette.syntax.Decimals;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A Redis set. A small set of canonical 64-bit integers is a sorted array ({@code intset}); any other set is a {@link
 * PackedTable} ({@code hashtable}). Only {@link #rebuild} converts a table back to an intset.
 */
public final class SetValue extends PackableValue {

    /** Hard limit on the size of an intset, regardless of configuration, as in Redis. */
    private static final int INTSET_ENTRIES_MAX = 1 << 30;

    /** The packed format byte of a table. An intset uses its element width as the format. */
    private static final int TABLE_FORMAT = 0;

    private @Nullable IntegerSet integers;
    private @Nullable PackedTable members;

    /** Creates an empty intset. */
    public SetValue() {
        integers = new IntegerSet();
    }

    private SetValue(@Nullable IntegerSet integers, @Nullable PackedTable members) {
        this.integers = integers;
        this.members = members;
    }

    /** Creates an empty set in the encoding that its first member needs. */
    public static SetValue forMember(byte[] array, int offset, int length) {
        return Decimals.isInteger(array, offset, length) ? new SetValue() : new SetValue(null, new PackedTable());
    }

    /** Creates an empty {@code hashtable} set. */
    public static SetValue hashtable() {
        return new SetValue(null, new PackedTable());
    }

    @Override
    public boolean isWorthPrefetching() {
        PackedTable large = members;
        return large != null && large.size() >= Database.PREFETCH_SIZE_MIN;
    }

    @Override
    public @Nullable ElementGroup groupToPrefetch(long hash) {
        PackedTable large = members;
        return large == null ? null : large.bucket(hash);
    }

    /**
     * Returns a copy with the same encoding. A table is shared copy-on-write, a few dozen members at a time. Another
     * thread may read the copy while this set is modified.
     */
    @Override
    public SetValue copy() {
        detach();
        IntegerSet ints = integers;
        return ints != null ? new SetValue(ints.copy(), null) : new SetValue(null, table().copy());
    }

    @Override
    public void compact() {
        if (integers != null) {
            integers = integers.copy();
        } else {
            table().compact();
        }
    }

    private PackedTable table() {
        PackedTable table = members;
        if (table == null) {
            throw new IllegalStateException("an intset has no table");
        }
        return table;
    }

    // ------------------------------------------------------------------ members

    public boolean contains(byte[] array, int offset, int length) {
        IntegerSet ints = integers;
        if (ints != null) {
            return Decimals.isInteger(array, offset, length) && ints.contains(Decimals.parse(array, offset, length));
        }
        return table().contains(array, offset, length);
    }

    /**
     * Adds a copy of the member.
     *
     * @param intsetEntriesMax the value of set-max-intset-entries
     * @return false if the member was already present
     */
    public boolean add(byte[] array, int offset, int length, int intsetEntriesMax) {
        IntegerSet ints = integers;
        if (ints != null) {
            if (Decimals.isInteger(array, offset, length)) {
                boolean added = ints.add(Decimals.parse(array, offset, length));
                if (added && ints.count() > Math.min(intsetEntriesMax, INTSET_ENTRIES_MAX)) {
                    toTable(ints);
                }
                return added;
            }
            toTable(ints);
        }
        return table().add(array, offset, length);
    }

    private void toTable(IntegerSet ints) {
        PackedTable table = new PackedTable();
        for (int i = 0; i < ints.count(); i++) {
            byte[] member = Decimals.bytes(ints.get(i));
            table.add(member, 0, member.length);
        }
        members = table;
        integers = null;
    }

    /** Removes the member. Returns false if it was not present. */
    public boolean remove(byte[] array, int offset, int length) {
        IntegerSet ints = integers;
        if (ints != null) {
            if (!Decimals.isInteger(array, offset, length)) {
                return false;
            }
            int at = ints.find(Decimals.parse(array, offset, length));
            if (at < 0) {
                return false;
            }
            ints.removeAt(at);
            return true;
        }
        return table().remove(array, offset, length);
    }

    /** Returns a member chosen uniformly at random. The array must not be modified. */
    public byte[] random() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        IntegerSet ints = integers;
        if (ints != null) {
            return Decimals.bytes(ints.get(random.nextInt(ints.count())));
        }
        Bucket bucket = table().randomBucket();
        int index = random.nextInt(bucket.count());
        return Arrays.copyOfRange(bucket.array(index), bucket.keyOffset(index), bucket.valueEnd(index));
    }

    /** Removes and returns a random member. */
    public byte[] removeRandom() {
        IntegerSet ints = integers;
        if (ints != null) {
            int at = ThreadLocalRandom.current().nextInt(ints.count());
            byte[] member = Decimals.bytes(ints.get(at));
            ints.removeAt(at);
            return member;
        }
        byte[] member = random();
        table().remove(member, 0, member.length);
        return member;
    }

    /**
     * Reselects the encoding as if the members were added to a new set. SPOP does this when it leaves only a few
     * members of a large set.
     */
    public void rebuild(int intsetEntriesMax) {
        if (integers != null || members == null) {
            return;
        }
        Members walk = members();
        SetValue rebuilt = null;
        while (walk.next()) {
            if (rebuilt == null) {
                rebuilt = forMember(walk.array, 0, walk.length);
            }
            rebuilt.add(walk.array, 0, walk.length, intsetEntriesMax);
        }
        if (rebuilt != null) {
            integers = rebuilt.integers;
            members = rebuilt.members;
        }
    }

    // ------------------------------------------------------------------ iteration

    /**
     * Iterates over the members, in ascending order for an intset and unordered otherwise. Any write to the set
     * invalidates it.
     */
    public final class Members {
        private final @Nullable IntegerSet ints = integers;
        private final PackedTable.@Nullable Cursor walk = members == null ? null : members.cursor();
        private int index;
        private byte[] array = new byte[Decimals.LENGTH_MAX];
        private int length;

        /** Advances to the next member. Returns false at the end. */
        public boolean next() {
            IntegerSet ofIntegers = ints;
            if (ofIntegers != null) {
                if (index == ofIntegers.count()) {
                    return false;
                }
                length = Decimals.write(ofIntegers.get(index++), array, 0);
                return true;
            }
            if (walk == null || !walk.next()) {
                return false;
            }
            length = walk.keyLength();
            if (length > array.length) {
                array = new byte[Math.max(length, Bucket.INLINE_BYTES_MAX)];
            }
            walk.copyKey(array);
            return true;
        }

        /**
         * Returns the read-only array that holds the current member at offset 0. It is valid until {@link #next} is
         * called.
         */
        public byte[] array() {
            return array;
        }

        /** Returns the current member's length in bytes. */
        public int length() {
            return length;
        }
    }

    /** Returns an iterator over all members. */
    public Members members() {
        return new Members();
    }

    /**
     * Runs one SSCAN step: visits about {@code count} members, or all members of an intset. A member that exists
     * throughout the scan is visited at least once.
     *
     * @param cursor 0 to start, then the previous result; any other value is harmless
     * @return the next cursor, or 0 when the scan is complete
     */
    public long scan(long cursor, long count, MemberVisitor visitor) {
        if (integers != null) {
            Members walk = members();
            while (walk.next()) {
                visitor.member(walk.array, 0, walk.length);
            }
            return 0;
        }
        return table().scan(
                        cursor,
                        count,
                        (array, offset, length, values, valueOffset, valueLength) ->
                                visitor.member(array, offset, length));
    }

    // ------------------------------------------------------------------ Value methods

    @Override
    public ValueType type() {
        return ValueType.SET;
    }

    @Override
    public String encoding() {
        return integers != null ? "intset" : "hashtable";
    }

    @Override
    public long freeEffort() {
        return integers != null ? 1 : size();
    }

    @Override
    public long size() {
        IntegerSet ints = integers;
        return ints != null ? ints.count() : table().size();
    }

    @Override
    public long memoryBytes() {
        IntegerSet ints = integers;
        return 24 + (ints != null ? 24 + 16 + ints.capacityBytes() : table().memoryBytes());
    }

    // ------------------------------------------------------------------ cell storage

    @Override
    protected int packedBytes() {
        if (integers != null) {
            return integers.count() * integers.width();
        }
        return table().isContiguous() ? table().first().usedBytes() : NOT_PACKED;
    }

    @Override
    protected byte[] packedArray() {
        return integers != null ? integers.bytes() : table().first().data();
    }

    @Override
    protected int packedFormat() {
        return integers != null ? integers.width() : TABLE_FORMAT;
    }

    @Override
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        if (format == TABLE_FORMAT) {
            PackedTable over = PackedTable.over(array, elements, isBorrowed(), members);
            if (members != over) {
                members = over;
                integers = null;
            }
        } else {
            if (integers == null) {
                integers = new IntegerSet();
                members = null;
            }
            integers.adopt(array, format, elements, isBorrowed());
        }
        return 0;
    }

    @Override
    protected void leaveBuffer() {
        compact();
    }

    @Override
    public void digest(ValueDigest digest) {
        for (Members at = members(); at.next(); ) {
            digest.member(at.array(), 0, at.length());
        }
    }
}
