package dev.vedette.keyspace;

import org.jspecify.annotations.Nullable;

/**
 * A small open-addressing hash table for the keys whose hashes share their top {@link #depth} bits.
 *
 * <pre>
 *   tags     1 byte per slot: seven hash bits, with the high bit set if the slot is used
 *   cellIds  4 bytes per slot: the cell of a packed string or collection, or 0
 *   objects  1 reference per slot: the heap entry; the array is allocated on demand
 * </pre>
 *
 * <p>Lookups use linear probing, and the tags avoid most key comparisons. Deletion shifts later entries back, so there
 * are no tombstones. A segment doubles up to {@link #SLOTS_MAX} slots and is then split by its database, which bounds
 * the cost of each growth step. An idle server shrinks segments to fit ({@link #trim}), so the slot count need not be a
 * power of two.
 */
final class Segment {

    static final int SLOTS_MIN = 8;
    static final int SLOTS_MAX = 512;
    /** The table's size per key, at its average load. */
    static final int SLOT_BYTES = 8;

    /**
     * A value that no slot holds. Comparing against it forces the slot to be loaded, with a perfectly predictable
     * branch.
     */
    private static final int NEVER = -1;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = EACH_BYTE << 7;

    private final Cells cells;
    private byte[] tags;
    private int[] cellIds;
    /** The length of the slot arrays, cached so that a slot access need not wait for an array header to load. */
    private int slotCount;

    private @Nullable Entry @Nullable [] objects;
    /** Null if no hash has field TTLs; see {@link FieldExpiry}. */
    private @Nullable FieldTtlSlots fieldTtls;

    int used;
    final int depth;

    /** The {@code HashSlot} of all keys in a segment of a {@link SlotTable}; otherwise 0. */
    final short hashSlot;
    /** Lower bound on the expiry times in this segment, in Unix milliseconds. */
    long expiryLowerBound = Long.MAX_VALUE;
    /** The same for the expiry times of hash fields. */
    long fieldExpiryLowerBound = Long.MAX_VALUE;
    /** The number of the newest snapshot that has visited this segment. */
    long visitedBySnapshot;
    /** Whether any cell may be flagged as newer than the active snapshots. */
    boolean hasUnseen;
    /** The sequence number, from 1, of that snapshot's visit to this segment, or 0 if nothing was delivered. */
    long visit;

    Segment(Cells cells, int hashSlot, int depth, int slotCount, long visitedBySnapshot) {
        this.cells = cells;
        this.hashSlot = (short) hashSlot;
        this.depth = depth;
        this.tags = new byte[slotCount];
        this.cellIds = new int[slotCount];
        this.slotCount = slotCount;
        this.visitedBySnapshot = visitedBySnapshot;
    }

    private static byte tag(long hash) {
        return (byte) (hash >>> 32 | 0x80);
    }

    /** Returns the slot where probing starts: bits 14 to 31 of the hash, scaled to the slot count. */
    private int home(long hash) {
        return (int) ((hash & 0xffffc000L) * slotCount >>> 32);
    }

    private static int next(int slot, byte[] tags) {
        return slot + 1 == tags.length ? 0 : slot + 1;
    }

    /** Returns the number of probe steps from one slot to another. */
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
     * Returns the first slot at or after {@code from} that has the tag, or -1 if an empty slot comes first. Compares
     * eight tags at once, so a fuller table causes no extra branch mispredictions.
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
        int cellId = cellIds[slot];
        return cellId != 0
                ? PackedString.hasKey(cells.address(cellId), key, offset, length)
                : object(slot).hasKey(key, offset, length);
    }

    /** Returns the slot that references the cell. */
    int slotOf(long hash, int cellId) {
        int slot = home(hash);
        while (cellIds[slot] != cellId) {
            if (tags[slot] == 0) {
                throw new IllegalStateException("no slot references cell " + cellId);
            }
            slot = next(slot, tags);
        }
        return slot;
    }

    /** Prefetches the hash's home slot; see {@link Database#prefetchSlots}. */
    int prefetchSlot(long hash) {
        int slot = home(hash);
        return cellIds[slot] == NEVER ? 0 : tags[slot];
    }

    /** Returns the first slot whose tag matches the hash, or -1. Does not compare keys. */
    int likelySlot(long hash) {
        return probe(home(hash), tag(hash), tags);
    }

    public int slotCount() {
        return slotCount;
    }

    boolean isUsed(int slot) {
        return tags[slot] != 0;
    }

    /** Returns whether the segment may contain heap entries. */
    boolean mayHaveObjects() {
        return objects != null;
    }

    /** Returns the slot's cell ID, or 0 if the slot holds no packed entry. */
    int cellId(int slot) {
        return cellIds[slot];
    }

    /** Returns the slot's heap entry, which must exist. */
    Entry object(int slot) {
        @Nullable Entry[] others = objects;
        Entry object = others == null ? null : others[slot];
        if (object == null) {
            throw new IllegalStateException("tag without entry in slot " + slot);
        }
        return object;
    }

    /** Returns the entry in a used slot, for access through {@link Entries}. */
    Object entry(int slot) {
        int cellId = cellIds[slot];
        return cellId != 0 ? cells.view(cellId) : object(slot);
    }

    long hash(int slot) {
        int cellId = cellIds[slot];
        return cellId != 0 ? cells.hash(cellId) : object(slot).hash();
    }

    long expireAt(int slot) {
        int cellId = cellIds[slot];
        return cellId != 0 ? PackedString.expireAt(cells.address(cellId)) : object(slot).expireAtMillis;
    }

    int access(int slot) {
        int cellId = cellIds[slot];
        return cellId != 0 ? PackedString.access(cells.address(cellId)) : object(slot).access;
    }

    void setAccess(int slot, int access) {
        int cellId = cellIds[slot];
        if (cellId != 0) {
            PackedString.setAccess(cells.address(cellId), access);
        } else {
            object(slot).access = access;
        }
    }

    // ------------------------------------------------------------------ hash field TTLs

    /** Returns {@link Value#nextFieldExpiryMillis} for a used slot, without copying a packed value. */
    long nextFieldExpiryMillis(int slot) {
        int cellId = cellIds[slot];
        return cellId != 0
                ? cells.nextFieldExpiryMillis(cellId)
                : object(slot).value.nextFieldExpiryMillis();
    }

    boolean hasExpiredFields(int slot, long nowMillis) {
        return fieldExpiryLowerBound <= nowMillis && nextFieldExpiryMillis(slot) <= nowMillis;
    }

    boolean hasFieldTtls(int slot) {
        return fieldTtls != null && fieldTtls.contains(slot);
    }

    @Nullable
    FieldTtlSlots fieldTtls() {
        return fieldTtls;
    }

    private long fieldExpiryBound(int slot) {
        return fieldTtls != null && fieldTtls.contains(slot) ? fieldTtls.groupBound(slot) : Long.MAX_VALUE;
    }

    /** Records a lower bound on the slot's field expiry times, or {@link Long#MAX_VALUE} if it has none. */
    void setFieldExpiry(int slot, long millis) {
        if (fieldTtls == null && millis != Long.MAX_VALUE) {
            fieldTtls = new FieldTtlSlots(slotCount);
        }
        if (fieldTtls != null) {
            fieldExpiryLowerBound = Math.min(fieldExpiryLowerBound, millis);
            fieldTtls.set(slot, millis);
            if (fieldTtls.isEmpty()) {
                fieldTtls = null;
                fieldExpiryLowerBound = Long.MAX_VALUE;
            }
        }
    }

    // ------------------------------------------------------------------ writing

    boolean isFull() {
        return used >= tags.length - (tags.length >>> 3);
    }

    boolean canGrow() {
        return tags.length < SLOTS_MAX;
    }

    void grow() {
        resize(Math.min(SLOTS_MAX, tags.length * 2));
    }

    /** Shrinks the segment after many deletions. The load factor stays below 1/4, so it does not grow again soon. */
    void shrinkIfSparse() {
        int slots = tags.length;
        while (slots > SLOTS_MIN && used < slots >>> 3) {
            slots = Math.max(SLOTS_MIN, slots >>> 1);
        }
        if (slots < tags.length) {
            resize(slots);
        }
    }

    /** Shrinks to a load factor of 3/4 if that saves at least 1/8 of the slots. This leaves space for 1/6 more keys. */
    void trim() {
        int slots = Math.max(SLOTS_MIN, used + used / 3 + 1);
        if (slots <= tags.length - (tags.length >>> 3)) {
            resize(slots);
        }
    }

    /** The result of splitting a segment on the next hash bit. */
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
        Segment half = new Segment(cells, hashSlot, depth + 1, SLOTS_MAX, visitedBySnapshot);
        half.visit = visit;
        half.hasUnseen = hasUnseen;
        half.expiryLowerBound = expiryLowerBound;
        return half;
    }

    private void resize(int slots) {
        Segment resized = new Segment(cells, hashSlot, depth, slots, visitedBySnapshot);
        for (int slot = 0; slot < tags.length; slot++) {
            if (tags[slot] != 0) {
                resized.insertFrom(this, slot, hash(slot));
            }
        }
        tags = resized.tags;
        cellIds = resized.cellIds;
        slotCount = slots;
        objects = resized.objects;
        fieldTtls = resized.fieldTtls;
    }

    /** Inserts the entry from a slot of another segment. This segment must not be full. */
    private void insertFrom(Segment other, int from, long hash) {
        int cellId = other.cellIds[from];
        int slot = claim(hash);
        setFieldExpiry(slot, other.fieldExpiryBound(from));
        if (cellId != 0) {
            cellIds[slot] = cellId;
        } else {
            setObject(slot, other.object(from));
        }
    }

    /** Claims a slot for a new key and returns it for the caller to fill. The segment must not be full. */
    int claim(long hash) {
        int slot = home(hash);
        while (tags[slot] != 0) {
            slot = next(slot, tags);
        }
        tags[slot] = tag(hash);
        used++;
        return slot;
    }

    void setCellId(int slot, int cellId) {
        if (cellIds[slot] == 0 && objects != null) {
            objects[slot] = null;
        }
        cellIds[slot] = cellId;
    }

    void setObject(int slot, Entry object) {
        @Nullable Entry[] others = objects;
        if (others == null) {
            others = new @Nullable Entry[tags.length];
            objects = others;
        }
        others[slot] = object;
        cellIds[slot] = 0;
    }

    /** Drops the array of heap entries if it is empty. */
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
            // The entry may move back only if its home slot is not between the hole and its current slot.
            if (distance(home, next) >= distance(hole, next)) {
                cellIds[hole] = cellIds[next];
                if (objects != null) {
                    objects[hole] = objects[next];
                }
                tags[hole] = tags[next];
                setFieldExpiry(hole, fieldExpiryBound(next));
                hole = next;
            }
        }
        cellIds[hole] = 0;
        if (objects != null) {
            objects[hole] = null;
        }
        tags[hole] = 0;
        setFieldExpiry(hole, Long.MAX_VALUE);
        used--;
    }

    /** Given a hash in this segment, returns the first hash of the next segment, or 0 if this is the last one. */
    long nextPrefix(long hash) {
        return depth == 0 ? 0 : (hash | -1L >>> depth) + 1;
    }

    /** Captures the current entries for the given snapshot and all older ones. */
    void hold(long snapshot, HeldEntries into) {
        for (int slot = 0; slot < tags.length; slot++) {
            if (tags[slot] == 0) {
                continue;
            }
            int cellId = cellIds[slot];
            if (cellId != 0) {
                if (hasUnseen && PackedString.isUnseen(cells.address(cellId))) {
                    PackedString.setSeen(cells.address(cellId));
                }
                into.addPacked(cells, cellId);
            } else {
                into.addObject(object(slot).hold(snapshot));
            }
        }
        hasUnseen = false;
    }

    /** Returns the size of the segment in bytes, excluding keys and values. */
    long tableBytes() {
        long marks = fieldTtls == null ? 0 : fieldTtls.heapBytes();
        return 96 + marks + (objects == null ? 5L : 9L) * tags.length;
    }
}
