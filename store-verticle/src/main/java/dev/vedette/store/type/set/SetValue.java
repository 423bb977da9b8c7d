package dev.vedette.store.type.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.type.table.BlobCollection;
import dev.vedette.store.type.table.PackedTable;
import dev.vedette.store.type.table.Slice;
import dev.vedette.syntax.Decimals;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A Redis set. A small set of canonical 64-bit integers is a sorted array ({@code intset}); any other set is a {@link
 * PackedTable} ({@code hashtable}). Only {@link #rebuild} converts a table back to an intset.
 */
public final class SetValue extends BlobCollection {

    /** Hard limit on the size of an intset, regardless of configuration, so that it fits in one blob. */
    private static final int INTSET_ENTRIES_MAX = 1 << 27;

    private static final int OBJECT_BYTES = 40;

    /** The packed format byte of a table. An intset uses its element width as the format. */
    private static final int TABLE_FORMAT = 0;

    private @Nullable IntegerSet integers;
    private @Nullable PackedTable members;

    /** Creates an empty intset. */
    public SetValue() {
        integers = new IntegerSet(this);
    }

    private SetValue(@Nullable IntegerSet integers) {
        this.integers = integers;
    }

    /** Creates an empty set in the encoding that its first member needs. */
    public static SetValue forMember(byte[] array, int offset, int length) {
        return Decimals.isInteger(array, offset, length) ? new SetValue() : hashtable();
    }

    /** Creates an empty {@code hashtable} set. */
    public static SetValue hashtable() {
        SetValue set = new SetValue(null);
        set.members = new PackedTable(set);
        return set;
    }

    @Override
    public boolean isWorthPrefetching() {
        PackedTable large = members;
        return large != null && large.size() >= Database.PREFETCH_SIZE_MIN;
    }

    @Override
    public @Nullable ElementGroup groupToPrefetch(long hash) {
        PackedTable large = members;
        return large == null ? null : large.groupToPrefetch(hash);
    }

    @Override
    public int prefetchReferenced(ElementGroup group, int position) {
        return members == null ? 0 : members.prefetchReferenced(group, position);
    }

    @Override
    public SetValue copy() {
        SetValue copy = new SetValue(null);
        copy.allocateLike(this);
        copy.integers = integers == null ? null : integers.copyFor(copy);
        copy.members = members == null ? null : members.copyFor(copy);
        return copy;
    }

    @Override
    public SetValue successor() {
        SetValue next = new SetValue(null);
        next.inheritMemory(this);
        next.integers = integers == null ? null : integers.successorFor(next);
        next.members = members == null ? null : members.successorFor(next);
        return next;
    }

    /** Returns an empty set for a result, which is off-heap from the start if one of the sources is. */
    static SetValue resultOf(@Nullable SetValue... sources) {
        SetValue result = new SetValue();
        for (SetValue source : sources) {
            if (source != null) {
                result.allocateLike(source);
            }
        }
        return result;
    }

    @Override
    public void compact() {
        if (integers != null) {
            integers.compact();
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
        PackedTable table = new PackedTable(this);
        for (int i = 0; i < ints.count(); i++) {
            byte[] member = Decimals.bytes(ints.get(i));
            table.add(member, 0, member.length);
        }
        ints.free();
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
        Slice member = new Slice();
        table().random(member, new Slice());
        return member.toArray();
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
        if (integers != null || size() > Math.min(intsetEntriesMax, INTSET_ENTRIES_MAX)) {
            return;
        }
        IntegerSet ints = new IntegerSet(this);
        for (Members at = members(); at.next(); ) {
            if (at.length() > Decimals.LENGTH_MAX || !Decimals.isInteger(at.array(), 0, at.length())) {
                ints.free();
                return;
            }
            ints.add(Decimals.parse(at.array(), 0, at.length()));
        }
        table().free();
        members = null;
        integers = ints;
    }

    // ------------------------------------------------------------------ iteration

    /**
     * Iterates over the members, in ascending order for an intset and unordered otherwise. Any write to the set
     * invalidates it.
     */
    public final class Members {
        private final @Nullable IntegerSet ints = integers;
        private final PackedTable.@Nullable Cursor cursor = members == null ? null : members.cursor();
        private final Slice member = cursor == null ? new Slice() : cursor.key();
        /** The current member at offset 0. For a table, null until {@link #array()} is called. */
        private byte @Nullable [] array;

        private int index;

        /** Advances to the next member. Returns false at the end. */
        public boolean next() {
            if (cursor != null) {
                array = null;
                return cursor.next();
            }
            if (ints == null || index == ints.count()) {
                return false;
            }
            if (array == null) {
                array = new byte[Decimals.LENGTH_MAX];
                member.pointAt(Blob.wrap(array), 0, 0);
            }
            member.pointAt(member.blob(), 0, Decimals.write(ints.get(index++), array, 0));
            return true;
        }

        /** Returns the current member without copying it. */
        public Slice member() {
            return member;
        }

        /**
         * Returns the read-only array that holds the current member at offset 0. It is valid until {@link #next} is
         * called.
         */
        public byte[] array() {
            if (array == null) {
                array = member.toScratch();
            }
            return array;
        }

        /** Returns the current member's length in bytes. */
        public int length() {
            return member.length();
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
                visitor.member(walk.array(), 0, walk.length());
            }
            return 0;
        }
        return table().scan(
                        cursor,
                        count,
                        (member, _, _) -> visitor.member(member.array(), member.offset(), member.length()));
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
        return OBJECT_BYTES + blobBytes() + (ints != null ? ints.heapBytes() : table().heapBytes());
    }

    // ------------------------------------------------------------------ cell storage

    @Override
    protected int packedBytes() {
        if (integers != null) {
            return integers.count() * integers.width();
        }
        return table().isContiguous() ? table().packedBytes() : NOT_PACKED;
    }

    @Override
    protected byte[] packedArray() {
        return integers != null ? integers.packedArray() : table().packedArray();
    }

    @Override
    protected int packedFormat() {
        return integers != null ? integers.width() : TABLE_FORMAT;
    }

    @Override
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        if (format == TABLE_FORMAT) {
            PackedTable over = PackedTable.over(this, array, elements, members);
            if (members != over) {
                members = over;
                integers = null;
            }
        } else {
            if (integers == null) {
                integers = new IntegerSet(this);
                members = null;
            }
            integers.adopt(array, format, elements);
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
            digest.member(at.member().blob(), at.member().at(), at.length());
        }
    }
}
