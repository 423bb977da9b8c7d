package dev.vedette.keyspace;

import dev.vedette.wire.resp.HashSlot;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The key table of cluster mode: one directory per {@link HashSlot}, created on demand. All share the database's cells.
 *
 * <pre>
 *   hash     = pppp..........HHHH      p: index in the slot's directory
 *   position = HHHHpppp..........      H: the hash slot (14 bits)
 * </pre>
 *
 * <p>Segments ignore the low 14 bits of a hash, so those can carry the slot from {@link #hash} to {@link #segment}.
 */
final class SlotTable extends KeyTable {

    private static final int SLOT_MASK = HashSlot.COUNT - 1;
    private static final int SLOT_SHIFT = Long.SIZE - HashSlot.BITS;

    private final Segment[] @Nullable [] directories = new Segment[HashSlot.COUNT][];

    /** The first segment of each directory. It is the only one up to 448 keys, so most lookups skip the directory. */
    private final @Nullable Segment[] firsts = new @Nullable Segment[HashSlot.COUNT];

    private final SlotCounts keys = new SlotCounts();
    private final SlotCounts ttls = new SlotCounts();
    private BitSet hidden = new BitSet();

    SlotTable(Cells cells) {
        super(cells);
    }

    /** Replaces the low bits of a key's {@link KeyHash} with its slot. */
    static long hash(long keyHash, int slot) {
        return keyHash & ~(long) SLOT_MASK | slot;
    }

    static int slotAt(long position) {
        return (int) (position >>> SLOT_SHIFT);
    }

    /** Returns the first position of the slot. */
    static long start(int slot) {
        return (long) slot << SLOT_SHIFT;
    }

    @Override
    Segment segment(long hash) {
        int slot = (int) hash & SLOT_MASK;
        Segment first = firsts[slot];
        if (first != null && first.depth == 0) {
            return first;
        }
        Segment[] directory = directory(slot);
        return directory[HashDirectory.index(hash, depth(directory))];
    }

    private Segment[] directory(int slot) {
        Segment[] directory = directories[slot];
        if (directory == null) {
            directory = new Segment[] {new Segment(cells, slot, 0, Segment.SLOTS_MIN, 0)};
            setDirectory(slot, directory);
        }
        return directory;
    }

    private void setDirectory(int slot, Segment @Nullable [] directory) {
        directories[slot] = directory;
        firsts[slot] = directory == null ? null : directory[0];
    }

    @Override
    Segment segmentAt(long position) {
        return segment(Long.rotateLeft(position, HashSlot.BITS));
    }

    @Override
    long after(long position, Segment segment) {
        long prefix = segment.nextPrefix(position << HashSlot.BITS);
        return prefix != 0
                ? start(segment.hashSlot) | prefix >>> HashSlot.BITS
                : start(Math.max(0, keys.next(segment.hashSlot + 1)));
    }

    @Override
    void split(long hash, Segment full) {
        setDirectory(full.hashSlot, split(directory(full.hashSlot), hash, full));
    }

    @Override
    void countKeys(Segment segment, int change) {
        super.countKeys(segment, change);
        keys.add(segment.hashSlot, change);
    }

    @Override
    void countTtls(Segment segment, int change) {
        super.countTtls(segment, change);
        ttls.add(segment.hashSlot, change);
    }

    /** The number of keys does not reveal their slots, so nothing can be allocated in advance. */
    @Override
    void presize(long expectedKeys, long snapshotNumber) {}

    @Override
    List<Segment[]> directories() {
        return Arrays.stream(directories).filter(Objects::nonNull).toList();
    }

    @Override
    long tableBytes() {
        return super.tableBytes() + 4L * Integer.BYTES * HashSlot.COUNT;
    }

    // ------------------------------------------------------------------ one slot

    int size(int slot) {
        return keys.get(slot);
    }

    long size(BitSet slots) {
        return keys.sum(slots);
    }

    long ttlCount(BitSet slots) {
        return ttls.sum(slots);
    }

    /** See {@link Database#scanSlot}. */
    long scanSlot(int slot, long cursor, long count, Consumer<Object> action) {
        Segment[] directory = directories[slot];
        return directory == null ? 0 : SegmentScans.scan(directory, depth(directory), cursor, count, action);
    }

    /** Frees the directory of a slot without keys. No caller may still refer to one of its segments. */
    void dropIfEmpty(int slot) {
        if (keys.get(slot) == 0) {
            setDirectory(slot, null);
        }
    }

    // ------------------------------------------------------------------ visible keys

    /** The caller must not modify the set afterwards. */
    void setHidden(BitSet slots) {
        hidden = slots;
    }

    @Override
    boolean isHidden(Segment segment) {
        return hidden.get(segment.hashSlot);
    }

    @Override
    long visibleSize() {
        return size() - keys.sum(hidden);
    }

    @Override
    long visibleTtlCount() {
        return ttlCount() - ttls.sum(hidden);
    }

    private int nextVisible(SlotCounts counts, int from) {
        int slot = counts.next(from);
        while (slot >= 0 && hidden.get(slot)) {
            slot = counts.next(hidden.nextClearBit(slot));
        }
        return slot;
    }

    /** Like {@link #nextVisible}, but wraps around at the last slot. */
    private int nextVisibleWrapping(SlotCounts counts, int from) {
        int slot = nextVisible(counts, from);
        return slot >= 0 ? slot : nextVisible(counts, 0);
    }

    @Override
    long scan(long cursor, long count, Consumer<Object> action) {
        return scan(cursor, count, false, action);
    }

    long scan(long cursor, long count, boolean withHidden, Consumer<Object> action) {
        long position = cursor << HashDirectory.CURSOR_SHIFT;
        long[] visited = {0};
        Consumer<Object> counting = entry -> {
            visited[0]++;
            action.accept(entry);
        };
        int slot = nextToScan(slotAt(position), withHidden);
        long inSlot = slot == slotAt(position) ? position << HashSlot.BITS >>> HashDirectory.CURSOR_SHIFT : 0;
        while (slot >= 0 && visited[0] < count) {
            inSlot = scanSlot(slot, inSlot, count - visited[0], counting);
            if (inSlot == 0) {
                slot = nextToScan(slot + 1, withHidden);
            }
        }
        return slot < 0 ? 0 : start(slot) >>> HashDirectory.CURSOR_SHIFT | inSlot >>> HashSlot.BITS;
    }

    private int nextToScan(int from, boolean withHidden) {
        return withHidden ? keys.next(from) : nextVisible(keys, from);
    }

    @Override
    @Nullable
    Object random() {
        int slot = size() == 0 ? -1 : nextVisibleWrapping(keys, keys.pick(ThreadLocalRandom.current(), size()));
        return slot < 0 ? null : SegmentScans.random(directory(slot));
    }

    @Override
    boolean sample(Random random, int count, boolean onlyWithTtl, Consumer<Object> action) {
        SlotCounts counts = onlyWithTtl ? ttls : keys;
        long total = onlyWithTtl ? ttlCount() : size();
        int first = total == 0 ? -1 : nextVisibleWrapping(counts, counts.pick(random, total));
        if (first < 0) {
            return false;
        }
        long left = count;
        int slot = first;
        do {
            Segment[] directory = directory(slot);
            long wanted = Math.min(left, counts.get(slot));
            left -= SegmentScans.sample(directory, depth(directory), random, wanted, onlyWithTtl, action);
            slot = left == 0 ? first : nextVisibleWrapping(counts, slot + 1);
        } while (slot != first);
        return left < count;
    }
}
