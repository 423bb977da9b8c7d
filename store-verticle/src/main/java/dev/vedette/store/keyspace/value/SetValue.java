package dev.vedette.store.keyspace.value;

import dev.vedette.store.keyspace.Database;
import dev.vedette.store.keyspace.Decimals;
import dev.vedette.store.keyspace.ElementGroup;
import dev.vedette.store.keyspace.PackableValue;
import dev.vedette.store.keyspace.ValueType;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A set. While all members are canonical 64-bit integers and not too many, a sorted array of integers ({@code intset});
 * otherwise a {@link PackedTable} ({@code hashtable}). It never goes back by itself.
 */
public final class SetValue extends PackableValue {

    /** Above this many integers even a larger limit is not obeyed, as in Redis. */
    private static final int INTSET_ENTRIES_MAX = 1 << 30;

    /** The format of a packed table; that of an intset is its width. */
    private static final int TABLE_FORMAT = 0;

    private @Nullable IntegerSet integers;
    private @Nullable PackedTable members;

    /** An empty set of integers, until something else is added. */
    public SetValue() {
        integers = new IntegerSet();
    }

    private SetValue(@Nullable IntegerSet integers, @Nullable PackedTable members) {
        this.integers = integers;
        this.members = members;
    }

    /** An empty set in the form that suits its first member. */
    public static SetValue forMember(byte[] array, int offset, int length) {
        return Decimals.isInteger(array, offset, length) ? new SetValue() : new SetValue(null, new PackedTable());
    }

    /** An empty {@code hashtable} set. It grows in small steps, so it has no use for the hint. */
    public static SetValue hashtable(int sizeHint) {
        return new SetValue(null, new PackedTable());
    }

    @Override
    public boolean isWorthWarming() {
        PackedTable large = members;
        return large != null && large.size() >= Database.WARM_FROM;
    }

    @Override
    public @Nullable ElementGroup groupToWarm(long hash) {
        PackedTable large = members;
        return large == null ? null : large.bucket(hash);
    }

    /**
     * A set of its own with the same members in the same form. What the two share is copied when one of them changes it,
     * some dozen members at a time, and the copy may be read by another thread meanwhile.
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

    /** Whether that member is in the set. */
    public boolean contains(byte[] array, int offset, int length) {
        IntegerSet ints = integers;
        if (ints != null) {
            return Decimals.isInteger(array, offset, length) && ints.contains(Decimals.parse(array, offset, length));
        }
        return table().contains(array, offset, length);
    }

    /**
     * Adds a copy of that member.
     *
     * @param intsetEntriesMax how many integers may stay packed (set-max-intset-entries)
     * @return false when it was there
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

    /** Removes that member; false when it was not there. */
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

    /** A member chosen at random, each with the same chance, as an array that must not be changed. */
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

    /** Removes a member chosen at random and answers it. */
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
     * Chooses the form anew, as if the members were added one by one to a new set: what SPOP does to the few members that
     * it leaves of a large set.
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

    // ------------------------------------------------------------------ walking

    /** Shows the members one by one: integers in ascending order, others in no order. Ends with the set's next change. */
    public final class Members {
        private final @Nullable IntegerSet ints = integers;
        private final PackedTable.@Nullable Cursor walk = members == null ? null : members.cursor();
        private int index;
        private byte[] array = new byte[Decimals.LENGTH_MAX];
        private int length;

        /** Goes to the next member; false at the end. */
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
            length = walk.bucket.keyLength(walk.index);
            if (length > array.length) {
                array = new byte[Math.max(length, Bucket.INLINE_BYTES_MAX)];
            }
            System.arraycopy(walk.bucket.array(walk.index), walk.bucket.keyOffset(walk.index), array, 0, length);
            return true;
        }

        /** The array that begins with the member, not to be changed, and not to be kept beyond {@link #next}. */
        public byte[] array() {
            return array;
        }

        /** Its length in bytes. */
        public int length() {
            return length;
        }
    }

    /** All members. */
    public Members members() {
        return new Members();
    }

    /**
     * One step of SSCAN: shows about {@code count} members, a packed set all at once. A member that is there from the
     * first step to the last is shown at least once.
     *
     * @param cursor 0 at first, then what the step before answered; any other value is harmless
     * @return the next cursor, 0 at the end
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

    // ------------------------------------------------------------------ as a value

    @Override
    public ValueType type() {
        return ValueType.SET;
    }

    @Override
    public String encoding() {
        return integers != null ? "intset" : "hashtable";
    }

    @Override
    public long pieces() {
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

    // ------------------------------------------------------------------ in a cell

    @Override
    protected int packedBytes() {
        if (integers != null) {
            return integers.count() * integers.width();
        }
        return table().isOneRun() ? table().first().usedBytes() : NOT_PACKED;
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
}
