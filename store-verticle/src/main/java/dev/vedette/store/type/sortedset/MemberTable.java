package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.HashDirectory;
import dev.vedette.keyspace.KeyHash;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The hash table of a large sorted set. Each entry is one array: a header that holds the score, followed
 * by the member's bytes.
 *
 * <p>Like a database, it uses extendible hashing. A directory indexed by the top hash bits points to segments of at
 * most {@link #SLOTS_MAX} slots, with linear probing and one tag byte per slot. A full segment splits and two sparse
 * siblings merge. Each resize step therefore touches at most two segments and, rarely, the directory, which is a few
 * hundred times smaller than the table.
 *
 * <p>A scan cursor is a hash prefix, so resizing never moves an entry across it.
 *
 * <p>{@link #copy} shares segments copy-on-write. Entries stay shared even after their segment is copied, so check
 * {@link #mayWrite} before modifying a header.
 */
final class MemberTable {

    static final int SLOTS_MIN = 8;
    static final int SLOTS_MAX = 512;

    /**
     * Sibling segments merge at or below this combined size. It is a quarter of the capacity, so they do not split
     * again soon.
     */
    private static final int MERGED_MAX = SLOTS_MAX / 4;

    private static final int DEPTH_MAX = 26;

    /** Array header size plus average padding, in bytes. */
    private static final int MEMBER_OVERHEAD_BYTES = 16;

    /**
     * Identifies the segments that this table may modify. Replacing the token makes all existing segments
     * copy-on-write.
     */
    private Object token = new Object();

    private Segment[] directory;
    private int globalDepth;
    /** The number of segments whose depth equals the directory's. The directory halves when this reaches zero. */
    private int deepest = 1;

    private int size;
    private long memberBytes;

    /** The members whose hashes share their first {@code depth} bits. */
    private static final class Segment extends ElementGroup {
        /**
         * A value that no slot holds. Comparing against it forces the slot to be loaded, with a perfectly predictable
         * branch.
         */
        private static final byte[] NEVER = {};

        final int depth;
        byte[] @Nullable [] slots;
        byte[] tags;
        int used;
        /** The {@link #token} of the only table that may modify this segment. */
        final Object owner;
        /** Whether another table may reference this segment's entries. */
        final boolean frozen;

        Segment(int depth, int slotCount, Object owner, boolean frozen) {
            this.depth = depth;
            this.owner = owner;
            this.frozen = frozen;
            this.slots = new byte[slotCount] @Nullable [];
            this.tags = new byte[slotCount];
        }

        int find(long hash, byte[] member, int offset, int length) {
            byte tag = tag(hash);
            byte[] tags = this.tags;
            int mask = tags.length - 1;
            int slot = (int) hash & mask;
            while (true) {
                byte at = tags[slot];
                if (at == 0) {
                    return -1;
                }
                if (at == tag) {
                    byte[] entry = slots[slot];
                    if (entry != null
                            && entry.length - ScoreTree.HEADER == length
                            && Arrays.equals(entry, ScoreTree.HEADER, entry.length, member, offset, offset + length)) {
                        return slot;
                    }
                }
                slot = slot + 1 & mask;
            }
        }

        void insert(long hash, byte[] entry) {
            int mask = tags.length - 1;
            int slot = (int) hash & mask;
            while (tags[slot] != 0) {
                slot = slot + 1 & mask;
            }
            tags[slot] = tag(hash);
            slots[slot] = entry;
            used++;
        }

        @Override
        public int prefetchFields() {
            return used;
        }

        @Override
        public int prefetchSlot(long hash) {
            int slot = (int) hash & tags.length - 1;
            return slots[slot] == NEVER ? 0 : tags[slot];
        }

        @Override
        public int likelyPosition(long hash) {
            byte tag = tag(hash);
            byte[] tags = this.tags;
            int mask = tags.length - 1;
            int slot = (int) hash & mask;
            while (tags[slot] != 0 && tags[slot] != tag) {
                slot = slot + 1 & mask;
            }
            return slot;
        }

        @Override
        public int prefetchElement(int position) {
            byte[] likely = slots[position];
            return likely == null ? 0 : likely[likely.length - 1];
        }

        boolean isFull() {
            return used >= tags.length - (tags.length >>> 3);
        }

        void removeAt(int slot) {
            int mask = tags.length - 1;
            int hole = slot;
            int next = slot;
            while (true) {
                next = next + 1 & mask;
                if (tags[next] == 0) {
                    break;
                }
                byte[] entry = slots[next];
                int home = entry == null ? next : (int) hashOf(entry) & mask;
                // An entry may move back only if its home slot is not between the hole and its current slot.
                if ((next - home & mask) >= (next - hole & mask)) {
                    slots[hole] = entry;
                    tags[hole] = tags[next];
                    hole = next;
                }
            }
            slots[hole] = null;
            tags[hole] = 0;
            used--;
        }

        void resize(int slotCount) {
            byte[] @Nullable [] old = slots;
            slots = new byte[slotCount] @Nullable [];
            tags = new byte[slotCount];
            used = 0;
            takeAll(old);
        }

        Segment own(Object newOwner) {
            Segment own = new Segment(depth, 0, newOwner, true);
            own.slots = slots.clone();
            own.tags = tags.clone();
            own.used = used;
            return own;
        }

        void takeAll(byte[] @Nullable [] from) {
            for (byte[] entry : from) {
                if (entry != null) {
                    insert(hashOf(entry), entry);
                }
            }
        }
    }

    /** Creates an empty table presized for {@code sizeHint} members. */
    MemberTable(int sizeHint) {
        int slotCount = SLOTS_MIN;
        while (slotCount < SLOTS_MAX && slotCount - (slotCount >>> 3) <= sizeHint) {
            slotCount <<= 1;
        }
        this.directory = new Segment[] {new Segment(0, slotCount, token, false)};
    }

    private MemberTable(MemberTable other) {
        directory = other.directory.clone();
        globalDepth = other.globalDepth;
        deepest = other.deepest;
        size = other.size;
        memberBytes = other.memberBytes;
    }

    /** Returns a copy that shares all segments and duplicates only the directory. Another thread may read the copy. */
    MemberTable copy() {
        token = new Object();
        return new MemberTable(this);
    }

    /**
     * Returns whether the entry with this hash belongs exclusively to this table, so that its header may be modified.
     */
    boolean mayWrite(long hash) {
        Segment segment = directory[index(hash)];
        return segment.owner == token && !segment.frozen;
    }

    private Segment ownSegment(long hash) {
        Segment segment = directory[index(hash)];
        if (segment.owner != token) {
            segment = segment.own(token);
            int span = 1 << (globalDepth - segment.depth);
            int first = index(hash) & -span;
            Arrays.fill(directory, first, first + span, segment);
        }
        return segment;
    }

    private static byte tag(long hash) {
        return (byte) (hash >>> 32 | 0x80);
    }

    static long hashOf(byte[] entry) {
        return KeyHash.of(entry, ScoreTree.HEADER, entry.length - ScoreTree.HEADER);
    }

    int size() {
        return size;
    }

    /** Returns the approximate heap size. */
    long memoryBytes() {
        long slots = globalDepth == 0 ? directory[0].tags.length * 5L : size * 8L;
        return 64 + directory.length * 4L + slots + memberBytes;
    }

    /** Returns the segment for the hash, for prefetching. */
    ElementGroup group(long hash) {
        return directory[index(hash)];
    }

    /** Returns the member's entry, or null. {@code hash} must be the member's {@link KeyHash}. */
    byte @Nullable [] find(long hash, byte[] member, int offset, int length) {
        Segment segment = directory[index(hash)];
        int slot = segment.find(hash, member, offset, length);
        return slot < 0 ? null : segment.slots[slot];
    }

    /** Inserts an entry. Its member must not be present. */
    void insert(long hash, byte[] entry) {
        Segment segment = ownSegment(hash);
        while (segment.isFull()) {
            if (segment.tags.length < SLOTS_MAX) {
                segment.resize(segment.tags.length * 2);
            } else {
                split(hash, segment);
                segment = directory[index(hash)];
            }
        }
        segment.insert(hash, entry);
        size++;
        memberBytes += entry.length + MEMBER_OVERHEAD_BYTES;
    }

    /** Replaces the existing entry that has the same member. */
    void replace(long hash, byte[] entry) {
        Segment segment = ownSegment(hash);
        int slot = segment.find(hash, entry, ScoreTree.HEADER, entry.length - ScoreTree.HEADER);
        if (slot < 0) {
            throw new IllegalStateException("the member to replace is not in the table");
        }
        segment.slots[slot] = entry;
    }

    /** Removes the member and returns its entry, or null if it is not present. */
    byte @Nullable [] remove(long hash, byte[] member, int offset, int length) {
        Segment segment = directory[index(hash)];
        int slot = segment.find(hash, member, offset, length);
        if (slot < 0) {
            return null;
        }
        byte[] entry = segment.slots[slot];
        segment = ownSegment(hash);
        segment.removeAt(slot);
        size--;
        if (entry != null) {
            memberBytes -= entry.length + MEMBER_OVERHEAD_BYTES;
        }
        shrink(hash, segment);
        return entry;
    }

    // ------------------------------------------------------------------ growing and shrinking

    private int index(long hash) {
        return HashDirectory.index(hash, globalDepth);
    }

    private void split(long hash, Segment full) {
        if (full.depth == globalDepth) {
            directory = HashDirectory.doubled(directory, DEPTH_MAX);
            globalDepth++;
            deepest = 0;
        }
        int depth = full.depth + 1;
        if (depth == globalDepth) {
            deepest += 2;
        }
        Segment low = new Segment(depth, SLOTS_MAX, token, full.frozen);
        Segment high = new Segment(depth, SLOTS_MAX, token, full.frozen);
        long bit = 1L << (64 - depth);
        for (byte[] entry : full.slots) {
            if (entry != null) {
                long entryHash = hashOf(entry);
                ((entryHash & bit) == 0 ? low : high).insert(entryHash, entry);
            }
        }
        int span = 1 << (globalDepth - full.depth);
        int first = index(hash) & -span;
        Arrays.fill(directory, first, first + span / 2, low);
        Arrays.fill(directory, first + span / 2, first + span, high);
    }

    private void shrink(long hash, Segment sparse) {
        Segment segment = sparse;
        while (segment.depth > 0) {
            int span = 1 << (globalDepth - segment.depth);
            int first = index(hash) & -span;
            Segment buddy = directory[first ^ span];
            if (buddy.depth != segment.depth || buddy.used + segment.used > MERGED_MAX) {
                return;
            }
            boolean frozen = segment.frozen || buddy.frozen || buddy.owner != token;
            Segment merged = new Segment(segment.depth - 1, SLOTS_MAX, token, frozen);
            merged.takeAll(segment.slots);
            merged.takeAll(buddy.slots);
            int firstOfBoth = first & ~span;
            Arrays.fill(directory, firstOfBoth, firstOfBoth + 2 * span, merged);
            if (segment.depth == globalDepth) {
                deepest -= 2;
                if (deepest == 0) {
                    halveDirectory();
                }
            }
            segment = merged;
        }
        int slotCount = segment.tags.length;
        while (slotCount > SLOTS_MIN && segment.used < slotCount >>> 3) {
            slotCount >>>= 1;
        }
        if (slotCount < segment.tags.length) {
            segment.resize(slotCount);
        }
    }

    private void halveDirectory() {
        while (deepest == 0) {
            Segment[] halved = new Segment[directory.length / 2];
            for (int i = 0; i < halved.length; i++) {
                halved[i] = directory[2 * i];
            }
            directory = halved;
            globalDepth--;
            for (int i = 0; i < halved.length; i += 1 << (globalDepth - halved[i].depth)) {
                if (halved[i].depth == globalDepth) {
                    deepest++;
                }
            }
        }
    }

    // ------------------------------------------------------------------ iteration

    /** Iterates over the entries in no particular order. Any write to the table invalidates it. */
    final class Walk {
        private int position;
        private int slot;

        /** Returns the next entry, or null at the end. */
        byte @Nullable [] next() {
            while (position < directory.length) {
                Segment segment = directory[position];
                byte[] @Nullable [] slots = segment.slots;
                while (slot < slots.length) {
                    byte[] entry = slots[slot++];
                    if (entry != null) {
                        return entry;
                    }
                }
                slot = 0;
                position += 1 << (globalDepth - segment.depth);
            }
            return null;
        }
    }

    Walk walk() {
        return new Walk();
    }

    /**
     * Runs one scan step: visits about {@code count} entries and returns the next cursor, or 0 when done. A member that
     * exists throughout the scan is visited at least once.
     */
    long scan(long cursor, long count, Consumer<byte[]> visitor) {
        long from = cursor << HashDirectory.CURSOR_SHIFT;
        long visited = 0;
        do {
            Segment segment = directory[index(from)];
            long next = HashDirectory.scanEnd(from, segment.depth, segment.used, count);
            for (byte[] entry : segment.slots) {
                if (entry != null) {
                    long hash = hashOf(entry);
                    if (Long.compareUnsigned(hash, from) >= 0 && (next == 0 || Long.compareUnsigned(hash, next) < 0)) {
                        visitor.accept(entry);
                        visited++;
                    }
                }
            }
            from = next;
        } while (from != 0 && visited < count);
        return from >>> HashDirectory.CURSOR_SHIFT;
    }
}
