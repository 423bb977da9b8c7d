package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.HashDirectory;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.type.table.Slice;
import java.util.Arrays;

/**
 * Maps the members of a large sorted set to their scores and their IDs in {@link MemberPages}.
 *
 * <p>Like a database, it uses extendible hashing. A directory indexed by the top hash bits points to segments, each a blob
 * with linear probing. A full segment grows or splits, and two sparse siblings merge, so no write rehashes more than two
 * segments. A scan cursor is a hash prefix, so resizing never moves a member across it.
 *
 * <pre>
 *   slot:  hash (4 bytes) | ID + 1, or 0 if the slot is empty (4) | score (8)
 * </pre>
 *
 * <p>A <em>position</em> is the offset of a slot in its segment. Adding or removing a member invalidates it.
 */
final class MemberTable {

    private static final int ID = 4;
    private static final int SCORE = 8;
    private static final int SLOT_BYTES = 16;
    /** A full segment with this many members splits instead of growing. */
    private static final int SPLIT_MIN = 384;
    /** Siblings merge at this combined size, which is too low for another split soon. */
    private static final int MERGED_MAX = SPLIT_MIN / 2;

    private static final int DEPTH_MAX = 26;
    private static final int SEGMENT_OBJECT_BYTES = 32;

    private final ValueMemory memory;
    private final MemberPages members;
    private final Newest newest;
    private Segment[] directory;
    private int globalDepth;
    private int segments = 1;
    /** The number of segments whose depth equals the directory's. The directory halves when this reaches zero. */
    private int deepest = 1;

    /** The pages of the latest successor. Segments, which successors share, prefetch from them. */
    private static final class Newest {
        MemberPages members;

        Newest(MemberPages members) {
            this.members = members;
        }
    }

    /** The members whose hashes share their first {@code depth} bits. Immutable while its blob is frozen. */
    private static final class Segment extends ElementGroup {
        final Newest newest;
        final Blob slots;
        final int depth;
        int used;

        Segment(Newest newest, Blob slots, int depth, int used) {
            this.newest = newest;
            this.slots = slots;
            this.depth = depth;
            this.used = used;
        }

        int capacity() {
            return slots.length() / SLOT_BYTES;
        }

        int home(int hash) {
            // The multiplication spreads the low bits, because the high bits are equal throughout the segment.
            return SLOT_BYTES * (int) (Integer.toUnsignedLong(hash * 0x9e3779b1) * capacity() >>> Integer.SIZE);
        }

        int after(int at) {
            return at + SLOT_BYTES == slots.length() ? 0 : at + SLOT_BYTES;
        }

        /** Returns -1 for an empty slot. */
        int id(int at) {
            return slots.getInt(at + ID) - 1;
        }

        double score(int at) {
            return Double.longBitsToDouble(slots.getLong(at + SCORE));
        }

        /** Returns the first slot from {@code at} on that is empty or has the hash. */
        int probe(int hash, int at) {
            for (long head = slots.getLong(at); head != 0 && (int) head != hash; head = slots.getLong(at)) {
                at = after(at);
            }
            return at;
        }

        /** Inserts a slot, given as its two halves. */
        void insert(long head, long scoreBits) {
            int at = home((int) head);
            while (slots.getLong(at) != 0) {
                at = after(at);
            }
            slots.setLong(at, head);
            slots.setLong(at + SCORE, scoreBits);
            used++;
        }

        void remove(int hole) {
            for (int at = after(hole); id(at) >= 0; at = after(at)) {
                // A member may move back only if its home is not between the hole and its slot. The unsigned comparison
                // orders distances that wrap around after all others.
                if (Integer.compareUnsigned(at - home(slots.getInt(at)), at - hole) >= 0) {
                    slots.setLong(hole, slots.getLong(at));
                    slots.setLong(hole + SCORE, slots.getLong(at + SCORE));
                    hole = at;
                }
            }
            slots.setLong(hole, 0);
            used--;
        }

        /** Returns the number of members whose next hash bit is set. */
        int countHigh() {
            int high = 0;
            for (int at = 0; at < slots.length(); at += SLOT_BYTES) {
                high += slots.getInt(at) << depth >>> Integer.SIZE - 1;
            }
            return high;
        }

        /** Distributes the members by their next hash bit, and frees this segment. */
        void moveTo(Segment low, Segment high) {
            for (int at = 0; at < slots.length(); at += SLOT_BYTES) {
                long head = slots.getLong(at);
                if (head != 0) {
                    ((int) head << depth < 0 ? high : low).insert(head, slots.getLong(at + SCORE));
                }
            }
            slots.free();
        }

        @Override
        public int prefetchFields() {
            return slots.length();
        }

        @Override
        public int prefetchSlot(long hash) {
            return id(home(shortened(hash)));
        }

        @Override
        public int likelyPosition(long hash) {
            return id(probe(shortened(hash), home(shortened(hash))));
        }

        @Override
        public int prefetchElement(int id) {
            return id < 0 ? 0 : newest.members.hash(id);
        }
    }

    MemberTable(ValueMemory memory, int sizeHint) {
        this.memory = memory;
        members = new MemberPages(memory);
        newest = new Newest(members);
        directory = new Segment[] {newSegment(0, Math.min(sizeHint, SPLIT_MIN))};
    }

    private MemberTable(MemberTable other, ValueMemory memory, Newest newest) {
        this.memory = memory;
        this.newest = newest;
        members = newest.members;
        directory = other.directory.clone();
        globalDepth = other.globalDepth;
        segments = other.segments;
        deepest = other.deepest;
    }

    /** Returns a copy that shares the segments and pages until it modifies them. */
    MemberTable successor() {
        newest.members = members.successor();
        return new MemberTable(this, memory, newest);
    }

    MemberTable copy(ValueMemory to) {
        MemberTable copy = new MemberTable(this, to, new Newest(members.copy(to)));
        for (int i = 0; i < directory.length; i += span(directory[i])) {
            Segment from = directory[i];
            copy.install(
                    i, new Segment(copy.newest, to.copyOf(from.slots, from.slots.length()), from.depth, from.used));
        }
        return copy;
    }

    static int hash(byte[] array, int offset, int length) {
        return shortened(KeyHash.of(array, offset, length));
    }

    private static int shortened(long keyHash) {
        return (int) (keyHash >>> Integer.SIZE);
    }

    private static long widened(int hash) {
        return (long) hash << Integer.SIZE;
    }

    MemberPages members() {
        return members;
    }

    /** Returns the memory outside blobs that grows with the table. */
    long directoryBytes() {
        return 4L * directory.length + (long) SEGMENT_OBJECT_BYTES * segments + members.directoryBytes();
    }

    ElementGroup group(long keyHash) {
        return segment(shortened(keyHash));
    }

    /** Loads the slot at which a search for the hash starts into the CPU cache. */
    int prefetch(int hash) {
        return segment(hash).prefetchSlot(widened(hash));
    }

    /** Returns the member's position, or -1. */
    int find(int hash, byte[] array, int offset, int length) {
        Segment segment = segment(hash);
        for (int at = segment.home(hash); ; at = segment.after(at)) {
            at = segment.probe(hash, at);
            int id = segment.id(at);
            if (id < 0) {
                return -1;
            }
            if (members.compare(id, array, offset, length) == 0) {
                return at;
            }
        }
    }

    /** Returns the position of a member that is present. */
    int find(int hash, int id) {
        Segment segment = segment(hash);
        for (int at = segment.home(hash); segment.id(at) >= 0; at = segment.after(at)) {
            if (segment.id(at) == id) {
                return at;
            }
        }
        throw new IllegalStateException("member " + id + " is not in the table");
    }

    /** Returns the member's score, or NaN if it is not present. */
    double score(byte[] array, int offset, int length) {
        int hash = hash(array, offset, length);
        int position = find(hash, array, offset, length);
        return position < 0 ? Double.NaN : score(hash, position);
    }

    double score(int hash, int position) {
        return segment(hash).score(position);
    }

    int id(int hash, int position) {
        return segment(hash).id(position);
    }

    void setScore(int hash, int position, double score) {
        writable(hash).slots.setLong(position + SCORE, Double.doubleToRawLongBits(score));
    }

    /** Adds a member, which must not be present, and returns its ID. */
    int add(int hash, byte[] array, int offset, int length, double score) {
        Segment segment = segment(hash);
        if (5 * (segment.used + 1) > 4 * segment.capacity()) {
            if (segment.used < SPLIT_MIN) {
                resize(hash, segment);
            } else {
                split(hash, segment);
            }
        }
        int id = members.add(hash, array, offset, length);
        writable(hash)
                .insert(id + 1L << Integer.SIZE | Integer.toUnsignedLong(hash), Double.doubleToRawLongBits(score));
        return id;
    }

    void remove(int hash, int position) {
        Segment segment = writable(hash);
        members.remove(segment.id(position));
        segment.remove(position);
        while (segment.used <= MERGED_MAX / 2 && merge(hash, segment)) {
            segment = segment(hash);
        }
        if (4 * (segment.used + 2) < segment.capacity()) {
            resize(hash, segment);
        }
    }

    /** See {@link SortedSetValue#scan}. */
    long scan(long cursor, long count, ScoredMemberVisitor visitor) {
        Slice member = new Slice();
        long from = cursor << HashDirectory.CURSOR_SHIFT;
        long visited = 0;
        do {
            Segment segment = segment(shortened(from));
            long next = HashDirectory.scanEnd(from, segment.depth, segment.used, count - visited);
            for (int at = 0; at < segment.slots.length(); at += SLOT_BYTES) {
                long hash = widened(segment.slots.getInt(at));
                if (Long.compareUnsigned(hash - from, next - 1 - from) <= 0 && segment.id(at) >= 0) {
                    members.locate(segment.id(at), member);
                    visitor.member(member.toScratch(), 0, member.length(), segment.score(at));
                    visited++;
                }
            }
            from = next;
        } while (from != 0 && visited < count);
        return from >>> HashDirectory.CURSOR_SHIFT;
    }

    // ------------------------------------------------------------------ the directory

    private int index(int hash) {
        return HashDirectory.index(widened(hash), globalDepth);
    }

    private Segment segment(int hash) {
        return directory[index(hash)];
    }

    /** Returns the number of directory entries that point to the segment. */
    private int span(Segment segment) {
        return 1 << globalDepth - segment.depth;
    }

    private void install(int index, Segment segment) {
        int first = index & -span(segment);
        Arrays.fill(directory, first, first + span(segment), segment);
    }

    private Segment writable(int hash) {
        Segment segment = segment(hash);
        if (segment.slots.isFrozen()) {
            segment = new Segment(newest, segment.slots.writable(), segment.depth, segment.used);
            install(index(hash), segment);
        }
        return segment;
    }

    /** Returns a segment that can take about 40 % more than this number of members. */
    private Segment newSegment(int depth, int size) {
        return new Segment(newest, memory.allocate(SLOT_BYTES * (4 + size * 7 / 4)), depth, 0);
    }

    private void resize(int hash, Segment old) {
        Segment resized = newSegment(old.depth, old.used);
        old.moveTo(resized, resized);
        install(index(hash), resized);
    }

    private void split(int hash, Segment full) {
        if (full.depth == globalDepth) {
            directory = HashDirectory.doubled(directory, DEPTH_MAX);
            globalDepth++;
            deepest = 0;
        }
        int highCount = full.countHigh();
        Segment low = newSegment(full.depth + 1, full.used - highCount);
        Segment high = newSegment(full.depth + 1, highCount);
        full.moveTo(low, high);
        install(index(hash) & ~span(low), low);
        install(index(hash) | span(high), high);
        segments++;
        deepest += low.depth == globalDepth ? 2 : 0;
    }

    /** Merges the segment with its sibling. Returns false if there is none, or if they are too large. */
    private boolean merge(int hash, Segment segment) {
        if (segment.depth == 0) {
            return false;
        }
        Segment sibling = directory[index(hash) ^ span(segment)];
        if (sibling.depth != segment.depth || sibling.used + segment.used > MERGED_MAX) {
            return false;
        }
        Segment merged = newSegment(segment.depth - 1, sibling.used + segment.used);
        segment.moveTo(merged, merged);
        sibling.moveTo(merged, merged);
        install(index(hash), merged);
        segments--;
        deepest -= segment.depth == globalDepth ? 2 : 0;
        if (deepest == 0) {
            halveDirectory();
        }
        return true;
    }

    private void halveDirectory() {
        Segment[] halved = new Segment[directory.length / 2];
        globalDepth--;
        for (int i = 0; i < halved.length; i++) {
            halved[i] = directory[2 * i];
            deepest += halved[i].depth == globalDepth ? 1 : 0;
        }
        directory = halved;
    }
}
