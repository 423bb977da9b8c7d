package dev.vedette.store.keyspace;

import org.jspecify.annotations.Nullable;

/**
 * A small open-addressing table: the keys whose hashes share their first {@link #depth} bits.
 *
 * <pre>
 *   tags     1 byte  for each slot: seven hash bits, the high bit set when in use
 *   places   4 bytes for each slot: the cell of a packed string or collection, or 0
 *   objects  a reference for each slot: anything else; not there as long as there is nothing else
 * </pre>
 *
 * <p>Linear probing from the low bits of the hash; the tags spare most looks at keys that differ; deletion shifts back
 * what follows, so there are no tombstones. A segment doubles up to {@link #SLOTS_MAX} slots, then its database splits it
 * in two: every step of growth is bounded. At rest it is cut to fit ({@link #trim}), so the number of slots need not be a
 * power of two.
 */
public final class Segment {

    static final int SLOTS_MIN = 8;
    static final int SLOTS_MAX = 512;
    /** A key's share of the table, about. */
    static final int SLOT_BYTES = 6;

    /** Stands in no slot: comparing with it reads a slot without a branch that is ever guessed wrong. */
    private static final int NEVER = -1;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = EACH_BYTE << 7;

    private final Cells cells;
    private byte[] tags;
    private int[] places;
    /** Their length. Kept here, so that reading a slot does not have to wait for an array's header. */
    private int slotCount;

    private @Nullable Entry @Nullable [] objects;
    int used;
    final int depth;
    /** No entry here expires before this wall-clock time, in milliseconds. */
    long expireAtLeast = Long.MAX_VALUE;
    /** The number of the newest snapshot that has seen this segment. */
    long visitedBySnapshot;
    /** Some cells may be marked as unseen by snapshots. */
    boolean hasUnseen;
    /** Which of that snapshot's visits it was, from 1 on; 0 when there was nothing to show. */
    long visit;

    Segment(Cells cells, int depth, int slotCount, long visitedBySnapshot) {
        this.cells = cells;
        this.depth = depth;
        this.tags = new byte[slotCount];
        this.places = new int[slotCount];
        this.slotCount = slotCount;
        this.visitedBySnapshot = visitedBySnapshot;
    }

    private static byte tag(long hash) {
        return (byte) (hash >>> 32 | 0x80);
    }

    /** Where a search begins: the low half of the hash, scaled to the slots. */
    private int home(long hash) {
        return (int) ((hash & 0xffffffffL) * slotCount >>> 32);
    }

    private static int next(int slot, byte[] tags) {
        return slot + 1 == tags.length ? 0 : slot + 1;
    }

    /** How many steps a search takes from one slot to another. */
    private int distance(int from, int to) {
        return to >= from ? to - from : to - from + tags.length;
    }

    // ------------------------------------------------------------------ reading

    int find(long hash, byte[] key, int offset, int length) {
        byte[] tags = this.tags;
        int slot = probe(home(hash), tag(hash), tags);
        while (slot >= 0 && !hasKey(slot, key, offset, length)) {
            slot = probe(next(slot, tags), tag(hash), tags);
        }
        return slot;
    }

    /**
     * The first slot from there on that has the tag, or -1 if an empty one comes first. Compares eight tags at once, so that
     * a fuller table costs no more mispredicted branches.
     */
    private static int probe(int from, byte tag, byte[] tags) {
        int slot = from;
        while (true) {
            int first = Math.min(slot, tags.length - Long.BYTES);
            long eight = KeyHash.longAt(tags, first);
            long differing = ((eight ^ (tag & 0xff) * EACH_BYTE) | HIGH_BITS) - EACH_BYTE;
            long stops = (~(eight & differing) & HIGH_BITS) >>> (slot - first) * Byte.SIZE;
            if (stops != 0) {
                slot += Long.numberOfTrailingZeros(stops) >>> 3;
                return tags[slot] == 0 ? -1 : slot;
            }
            slot = next(first + Long.BYTES - 1, tags);
        }
    }

    private boolean hasKey(int slot, byte[] key, int offset, int length) {
        int place = places[slot];
        return place != 0
                ? PackedString.hasKey(cells.address(place), key, offset, length)
                : object(slot).hasKey(key, offset, length);
    }

    /** The slot of the packed string in that cell. */
    int slotOf(long hash, int place) {
        int slot = home(hash);
        while (places[slot] != place) {
            if (tags[slot] == 0) {
                throw new IllegalStateException("no slot for the cell at " + place);
            }
            slot = next(slot, tags);
        }
        return slot;
    }

    /** Reads where a search for that hash begins; see {@link Database#warmSlots}. */
    int warmSlot(long hash) {
        int slot = home(hash);
        return places[slot] == NEVER ? 0 : tags[slot];
    }

    /** The slot that a search for that hash would look at first, most likely the one, or -1. */
    int likely(long hash) {
        return probe(home(hash), tag(hash), tags);
    }

    /** Number of entries. */
    public int size() {
        return used;
    }

    /** Number of slots. */
    public int slotCount() {
        return slotCount;
    }

    boolean isUsed(int slot) {
        return tags[slot] != 0;
    }

    /** Whether any entry may be an object. */
    boolean mayHaveObjects() {
        return objects != null;
    }

    /** The cell of the packed string in that slot, or 0. */
    int place(int slot) {
        return places[slot];
    }

    /** What is in a slot that is in use and has no cell. */
    Entry object(int slot) {
        @Nullable Entry[] others = objects;
        Entry object = others == null ? null : others[slot];
        if (object == null) {
            throw new IllegalStateException("tag without entry in slot " + slot);
        }
        return object;
    }

    /** The entry in a slot that is in use, to be shown to others. */
    Object entry(int slot) {
        int place = places[slot];
        return place != 0 ? cells.view(place) : object(slot);
    }

    long hash(int slot) {
        int place = places[slot];
        return place != 0 ? cells.hash(place) : object(slot).hash();
    }

    long expireAt(int slot) {
        int place = places[slot];
        return place != 0 ? PackedString.expireAt(cells.address(place)) : object(slot).expireAtMillis;
    }

    int access(int slot) {
        int place = places[slot];
        return place != 0 ? PackedString.access(cells.address(place)) : object(slot).access;
    }

    void setAccess(int slot, int access) {
        int place = places[slot];
        if (place != 0) {
            PackedString.setAccess(cells.address(place), access);
        } else {
            object(slot).access = access;
        }
    }

    // ------------------------------------------------------------------ changing

    boolean isFull() {
        return used >= tags.length - (tags.length >>> 3);
    }

    boolean canGrow() {
        return tags.length < SLOTS_MAX;
    }

    void grow() {
        resize(Math.min(SLOTS_MAX, tags.length * 2));
    }

    /** Gives memory back after many deletions; the load stays below a quarter, so it does not grow again at once. */
    void shrinkIfSparse() {
        int slots = tags.length;
        while (slots > SLOTS_MIN && used < slots >>> 3) {
            slots = Math.max(SLOTS_MIN, slots >>> 1);
        }
        if (slots < tags.length) {
            resize(slots);
        }
    }

    /** Shrinks to a load of three quarters, if that saves an eighth. A sixth more keys fit in before it grows again. */
    void trim() {
        int slots = Math.max(SLOTS_MIN, used + used / 3 + 1);
        if (slots <= tags.length - (tags.length >>> 3)) {
            resize(slots);
        }
    }

    /** What a segment splits into, by the next bit of the hash. */
    record Halves(Segment low, Segment high) {}

    Halves split() {
        Segment low = emptyHalf();
        Segment high = emptyHalf();
        long bit = Long.MIN_VALUE >>> depth;
        for (int slot = 0; slot < tags.length; slot++) {
            if (tags[slot] != 0) {
                long hash = hash(slot);
                ((hash & bit) == 0 ? low : high).insertFrom(this, slot, hash);
            }
        }
        return new Halves(low, high);
    }

    private Segment emptyHalf() {
        Segment half = new Segment(cells, depth + 1, SLOTS_MAX, visitedBySnapshot);
        half.visit = visit;
        half.hasUnseen = hasUnseen;
        half.expireAtLeast = expireAtLeast;
        return half;
    }

    private void resize(int slots) {
        Segment resized = new Segment(cells, depth, slots, visitedBySnapshot);
        for (int slot = 0; slot < tags.length; slot++) {
            if (tags[slot] != 0) {
                resized.insertFrom(this, slot, hash(slot));
            }
        }
        tags = resized.tags;
        places = resized.places;
        slotCount = slots;
        objects = resized.objects;
    }

    /** Puts in what is in a slot of another segment; there must be room. */
    private void insertFrom(Segment other, int from, long hash) {
        int place = other.places[from];
        int slot = claim(hash);
        if (place != 0) {
            places[slot] = place;
        } else {
            setObject(slot, other.object(from));
        }
    }

    /** Takes the slot for a key of that hash that is not there; there must be room. The slot's content is to be set. */
    int claim(long hash) {
        int slot = home(hash);
        while (tags[slot] != 0) {
            slot = next(slot, tags);
        }
        tags[slot] = tag(hash);
        used++;
        return slot;
    }

    void setPlace(int slot, int place) {
        if (places[slot] == 0 && objects != null) {
            objects[slot] = null;
        }
        places[slot] = place;
    }

    void setObject(int slot, Entry object) {
        @Nullable Entry[] others = objects;
        if (others == null) {
            others = new @Nullable Entry[tags.length];
            objects = others;
        }
        others[slot] = object;
        places[slot] = 0;
    }

    /** Gives the array of references back if it holds none. */
    void dropObjectsIfNone() {
        @Nullable Entry[] others = objects;
        for (int slot = 0; others != null && slot < others.length; slot++) {
            if (others[slot] != null) {
                return;
            }
        }
        objects = null;
    }

    void removeAt(int slot) {
        int hole = slot;
        int next = slot;
        while (true) {
            next = next(next, tags);
            if (tags[next] == 0) {
                break;
            }
            int home = home(hash(next));
            // The entry may move back only if its home is not between the hole and where it stands.
            if (distance(home, next) >= distance(hole, next)) {
                places[hole] = places[next];
                if (objects != null) {
                    objects[hole] = objects[next];
                }
                tags[hole] = tags[next];
                hole = next;
            }
        }
        places[hole] = 0;
        if (objects != null) {
            objects[hole] = null;
        }
        tags[hole] = 0;
        used--;
    }

    /** The first hash beyond those of this segment, which that hash belongs to; 0 when there is none. */
    long nextPrefix(long hash) {
        return depth == 0 ? 0 : (hash | -1L >>> depth) + 1;
    }

    /** Notes the entries as they are now, for the snapshot of that number and all before it. */
    void hold(long snapshot, HeldEntries into) {
        for (int slot = 0; slot < tags.length; slot++) {
            if (tags[slot] == 0) {
                continue;
            }
            int place = places[slot];
            if (place != 0) {
                if (hasUnseen && PackedString.isUnseen(cells.address(place))) {
                    PackedString.setSeen(cells.address(place));
                }
                into.addPacked(cells, place);
            } else {
                into.addObject(object(slot).hold(snapshot));
            }
        }
        hasUnseen = false;
    }

    /** Bytes of the segment itself. */
    long tableBytes() {
        return 88 + (objects == null ? 5L : 9L) * tags.length;
    }
}
