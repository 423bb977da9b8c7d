package dev.vedette.keyspace;

import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Converts the small collections of one database between off-heap cells and heap objects.
 *
 * <pre>
 *            lookup                 grown too large, or hot
 *   cell  ----------&gt;  open  -------------------------------&gt;  object
 *     ^   &lt;----------                                             |
 *     |    write-back              small, within a second         |
 *     +-----------------------------------------------------------+
 * </pre>
 *
 * <p>Opening a collection copies it out of its cell. The copy is cheaper than the cache misses of following object
 * references, except for hot keys, which therefore remain objects for the rest of the second. An object that is waiting
 * to be packed is accounted at its cell size, so reads never change {@code used_memory}.
 *
 * <p>Snapshots treat a write-back like a SET: a cell that a snapshot needs is replaced, not overwritten.
 */
final class CollectionPacking {

    /** A key becomes hot when it is opened this many times in one period. */
    static final int HOT_OPENS = 32;

    static final long PERIOD_MILLIS = 1000;

    private static final int HOT_KEYS_MAX = 1024;
    private static final int COUNTERS = 2048;
    private static final int COUNT_MASK = 0xff;

    private final Cells cells;
    private final OpenCollections open;
    /**
     * Keys of objects that are small enough to be packed. Holding the entries instead could retain values that were
     * since deleted or grew large.
     */
    private final Deque<byte[]> waiting = new ArrayDeque<>(0);

    /** Open counters, indexed by some bits of the key's hash. Each holds a 24-bit hash tag and an 8-bit count. */
    private int[] counters = {};

    private long periodMillis;
    private int due;

    CollectionPacking(Cells cells, OpenCollections open) {
        this.cells = cells;
        this.open = open;
    }

    /** Closes all open collections of the database, and stores those that may have changed. */
    void writeBack(Database database) {
        while (!open.isEmpty()) {
            OpenCollections.Handle handle = open.last();
            if (handle.cellId != 0) {
                boolean hot = isHot(handle.hash) && !database.keyspace().isSnapshotActive();
                if (hot || handle.dirty && !store(database, handle)) {
                    Segment segment = database.segment(handle.hash);
                    database.toObject(segment, segment.slotOf(handle.hash, handle.cellId));
                }
            }
            open.closeLast();
        }
    }

    private boolean isHot(long hash) {
        if (counters.length == 0) {
            counters = new int[COUNTERS];
        }
        int index = (int) hash >>> HashSlot.BITS & COUNTERS - 1;
        int tag = (int) (hash >>> 32) & ~COUNT_MASK;
        int counter = counters[index];
        int opens = (counter & ~COUNT_MASK) == tag ? (counter & COUNT_MASK) + 1 : 1;
        counters[index] = tag | opens % HOT_OPENS;
        return opens == HOT_OPENS && waiting.size() < HOT_KEYS_MAX;
    }

    /** Writes the value back to its cell or to a new one. Returns false if no cell can hold it. */
    private boolean store(Database database, OpenCollections.Handle handle) {
        PackableValue value = handle.value();
        int cellId = handle.cellId;
        long address = cells.address(cellId);
        int upToValue = (int) (PackedString.valueAddress(address, PackedString.header(address)) - address);
        int length = PackedCollection.length(value);
        Segment segment = database.segment(handle.hash);
        if (segment.fieldTtls() != null || value.nextFieldExpiryMillis() != Long.MAX_VALUE) {
            database.content().fieldExpiry.update(database, segment, segment.slotOf(handle.hash, cellId));
        }
        if (cells.hasSizeClassOf(cellId, upToValue + length)
                && database.keyspace().mayOverwrite(segment, address)) {
            PackedCollection.write(address, value, length);
            return true;
        }
        int other = cells.allocate(upToValue + length);
        if (other == 0) {
            return false;
        }
        PackedString.copy(address, cells.address(other), upToValue);
        PackedCollection.write(cells.address(other), value, length);
        segment.setCellId(segment.slotOf(handle.hash, cellId), other);
        handle.cellId = other;
        database.markUnseen(segment, other);
        database.keyspace().free(cells, segment, cellId);
        return true;
    }

    /** Queues a new or modified heap entry for packing if it is small enough. */
    void offer(Entry entry) {
        if (entry.packing == Entry.Packing.NONE && open.isEnabled() && entry.cellBytes() > 0) {
            waiting.add(entry.key);
            entry.packing = Entry.Packing.WAITING;
        }
    }

    /**
     * Packs the queued objects once per period, stopping at the deadline ({@link System#nanoTime}). Must not be called
     * during a snapshot.
     *
     * @return true if work remains
     */
    boolean packWaiting(Database database, long deadlineNanos) {
        long now = database.keyspace().nowMillis();
        if (Math.abs(now - periodMillis) >= PERIOD_MILLIS) {
            periodMillis = now;
            Arrays.fill(counters, 0);
            database.content().bytes.measure();
            due = waiting.size();
        }
        while (due > 0) {
            due--;
            pack(database, waiting.remove());
            if (System.nanoTime() - deadlineNanos >= 0) {
                break;
            }
        }
        return due > 0;
    }

    private void pack(Database database, byte[] key) {
        long hash = database.hash(key, 0, key.length);
        Segment segment = database.segment(hash);
        int slot = segment.find(hash, key, 0, key.length);
        if (slot < 0 || segment.cellId(slot) != 0) {
            return;
        }
        Entry entry = segment.object(slot);
        int size = entry.cellBytes();
        int cellId = size == 0 ? 0 : cells.allocate(size);
        if (cellId == 0) {
            entry.packing = size == 0 ? Entry.Packing.NONE : Entry.Packing.NO_CELL;
            database.content().bytes.markDirty(entry);
            return;
        }
        PackableValue value = (PackableValue) entry.value;
        int length = PackedCollection.length(value);
        long address = cells.address(cellId);
        PackedString.write(
                address, PackedCollection.flags(value), entry.access, key, 0, key.length, length, entry.expireAtMillis);
        PackedCollection.write(address, value, length);
        database.content().bytes.removed(entry);
        segment.setCellId(slot, cellId);
        segment.dropObjectsIfNone();
    }
}
