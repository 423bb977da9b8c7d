package dev.vedette.keyspace;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * All databases of a server and their shared state: the clock, the expiry mode and the active snapshots.
 *
 * <p>The owner sets the clock before it runs commands, so all commands of a batch see the same time.
 */
public final class Keyspace {

    /** Values with more allocations than this count as lazily freed; see {@link #largeValuesRemoved}. */
    public static final int LAZY_FREE_THRESHOLD = 64;

    private static final long FRAGMENTED_BYTES_MIN = BlobAllocator.REGION_BYTES + (8L << 20);
    private static final int FRAGMENTED_DIVISOR = 13;

    private boolean countingUses = true;
    private final Database[] databases;
    private KeyspaceListener listener = KeyspaceListener.NONE;
    private ExpiryMode expiryMode = ExpiryMode.DELETE;
    private long nowMillis = System.currentTimeMillis();
    private long clockOffsetMillis;
    private boolean lfu;
    private int lfuLogFactor = 10;
    private int lfuDecayMinutes = 1;
    private long snapshotNumber;
    /** The active snapshots, oldest first. */
    private final List<KeyspaceSnapshot> snapshots = new ArrayList<>();

    /**
     * A cell that was removed from the table but is retained for snapshots. The snapshot numbered {@code snapshot}
     * needs it until it has finished {@code visit}; older snapshots need it until they end.
     */
    private record Kept(Cells cells, int cellId, long snapshot, long visit) {}

    /** Retained cells, in the order of their removal. */
    private final Deque<Kept> kept = new ArrayDeque<>();

    /** Storage of flushed or replaced databases that active snapshots still need. */
    private final Map<Database.Content, KeyTable> discarded = new HashMap<>();

    private BlobHeap blobs = new BlobHeap();
    /** The heaps of replaced datasets, until they are empty. */
    private final List<BlobHeap> replacedBlobs = new ArrayList<>();

    private HeldEntries.Pool heldEntries = new HeldEntries.Pool();
    private long copyOnWriteBytes;
    private long heapCopyOnWriteBytes;
    private long largeValuesRemoved;
    private long oldestSnapshot = Long.MAX_VALUE;
    private long newestSnapshot;

    private final PackableValue.@Nullable Factory collections;
    /** Databases with open collections have indexes from this value up to {@link #openTo}, exclusive. */
    private int openFrom = Integer.MAX_VALUE;

    private int openTo;

    private final boolean bySlot;

    private Keyspace(int databaseCount, boolean bySlot, PackableValue.@Nullable Factory collections) {
        this.bySlot = bySlot;
        this.collections = collections;
        databases = new Database[databaseCount];
    }

    /** Creates an empty keyspace with at least one database. Collections are stored on the heap. */
    public static Keyspace of(int databaseCount) {
        return of(databaseCount, null);
    }

    /**
     * Creates an empty keyspace that packs small collections into cells. The owner must call {@link #writeBack} after
     * each command.
     *
     * @param collections null to keep all collections on the heap
     */
    public static Keyspace of(int databaseCount, PackableValue.@Nullable Factory collections) {
        return withDatabases(new Keyspace(databaseCount, false, collections));
    }

    /** Like {@link #of(int, PackableValue.Factory)}, for cluster mode: one database, indexed by {@code HashSlot}. */
    public static Keyspace bySlot(PackableValue.@Nullable Factory collections) {
        return withDatabases(new Keyspace(1, true, collections));
    }

    private static Keyspace withDatabases(Keyspace keyspace) {
        Arrays.setAll(keyspace.databases, number -> new Database(keyspace, number));
        return keyspace;
    }

    /** Returns whether this keyspace was created by {@link #bySlot}. Thread-safe. */
    public boolean isBySlot() {
        return bySlot;
    }

    /**
     * Writes modified packed collections back to their cells. Invalidates all entries and collections returned before
     * this call.
     */
    public void writeBack() {
        if (openTo != 0) {
            for (int i = openFrom; i < openTo; i++) {
                databases[i].writeBack();
            }
            openFrom = Integer.MAX_VALUE;
            openTo = 0;
        }
        blobs.endCommand();
    }

    /**
     * Allocates a new value's blobs off-heap from now on, so that a large value never passes through the heap. The value is
     * freed when the command ends, unless it is stored or {@linkplain Value#retain retained}.
     */
    public void attach(Value value) {
        blobs.attach(value);
    }

    /** Moves all keys of a freshly loaded keyspace into this one, replacing keys of the same name, and releases it. */
    public void merge(Keyspace loaded) {
        for (Database from : loaded.databases) {
            Database into = databases[from.number()];
            into.observeReplacement();
            List<byte[]> moved = new ArrayList<>();
            from.forEach(entry -> {
                byte[] key = Entries.key(entry);
                if (entry instanceof Entry object) {
                    moved.add(key);
                    if (object.value.blobs != null) {
                        object.value.blobs.moveTo(blobs);
                    }
                }
                into.putEntry(key, 0, key.length, entry, Entries.expireAt(entry));
            });
            moved.forEach(key -> from.remove(key, 0, key.length));
        }
        loaded.release();
    }

    BlobHeap blobs() {
        return blobs;
    }

    /** Records that the database has an open collection. */
    void opened(int database) {
        openFrom = Math.min(openFrom, database);
        openTo = Math.max(openTo, database + 1);
    }

    PackableValue.@Nullable Factory collections() {
        return collections;
    }

    public int databaseCount() {
        return databases.length;
    }

    /** Returns the database with the given index, from 0 to {@link #databaseCount()} - 1. */
    public Database database(int number) {
        return databases[number];
    }

    /** Swaps the contents of two databases (SWAPDB). Clients that selected one now see the other's data. */
    public void swap(int a, int b) {
        writeBack();
        databases[a].exchangeContent(databases[b]);
    }

    /**
     * Replaces all data with that of {@code other}, which must have the same layout and must not be used afterwards.
     */
    public void adopt(Keyspace other) {
        writeBack();
        other.writeBack();
        replacedBlobs.add(blobs);
        blobs = other.blobs;
        other.blobs = new BlobHeap();
        for (int i = 0; i < databases.length; i++) {
            databases[i].exchangeContent(other.databases[i]);
            Database old = other.databases[i];
            old.clear(this);
        }
    }

    /** Returns the number of keys in all databases. */
    public long size() {
        return sum(Database::size);
    }

    /** Returns the approximate memory used by keys and values, on and off the heap, without scanning them. */
    public long dataBytes() {
        return sum(Database::dataBytes);
    }

    /** Returns the off-heap part of {@link #dataBytes}. */
    public long offHeapBytes() {
        // A flushed table's blobs count as live until they are released.
        return Math.min(dataBytes(), packedBytes() + blobs.liveBytes() - blobs.incomingBytes + blobs.reservedBytes());
    }

    /** Returns the part of {@link #dataBytes} that is packed into cells. */
    public long packedBytes() {
        return sum(Database::cellBytes);
    }

    /** Returns the off-heap memory that new values cannot reuse: current values, and old ones that snapshots retain. */
    public long occupiedOffHeapBytes() {
        if (!isSnapshotActive()) {
            return offHeapBytes();
        }
        long bytes = allocatedBlobBytes()
                - leasedBytes()
                - blobs.incomingBytes
                + blobs.reservedBytes()
                + sum(database -> database.content().cells.blockBytes());
        for (Database.Content content : discarded.keySet()) {
            bytes += content.cells.blockBytes();
        }
        return bytes;
    }

    /** Returns whether unused off-heap memory is piling up faster than {@link #defragment} returns it. */
    public boolean isFragmented() {
        long unused = blobs.allocator.gapBytes()
                + (isSnapshotActive() ? 0 : sum(Database::freeCellBytes) + obsoleteBlobBytes());
        return unused > Math.max(FRAGMENTED_BYTES_MIN, (packedBytes() + blobs.liveBytes()) / FRAGMENTED_DIVISOR);
    }

    private long obsoleteBlobBytes() {
        return Math.max(0, allocatedBlobBytes() - blobs.liveBytes() - leasedBytes());
    }

    /** Returns the bytes that no value uses any more, and that only {@link BlobLease}s keep alive. */
    public long leasedBytes() {
        long bytes = blobs.allocator.leasedBytes();
        for (int i = 0; i < replacedBlobs.size(); i++) {
            bytes += replacedBlobs.get(i).allocator.leasedBytes();
        }
        return bytes;
    }

    /** Returns the length of all off-heap blobs, including those that wait for a pinned reader or for {@link #defragment}. */
    public long allocatedBlobBytes() {
        long bytes = blobs.allocator.usedBytes();
        for (BlobHeap replaced : replacedBlobs) {
            bytes += replaced.allocator.usedBytes();
        }
        return bytes;
    }

    /** Returns the resident bytes in free cells and between blobs, which {@link #dataBytes} does not include. */
    public long gapBytes() {
        return sum(Database::freeCellBytes) + blobs.allocator.gapBytes();
    }

    /** Returns the part of {@link #dataBytes} used by the hash tables themselves. */
    public long tableBytes() {
        return (long) Segment.SLOT_BYTES * size();
    }

    private long sum(ToLongFunction<Database> part) {
        long sum = 0;
        for (Database database : databases) {
            sum += part.applyAsLong(database);
        }
        return sum;
    }

    /** Removes all data and frees its memory. The keyspace must not be used afterwards. */
    public void release() {
        for (Database database : databases) {
            database.clear();
        }
        reclaimBlobs(System.nanoTime() + Long.MAX_VALUE / 2);
    }

    private boolean reclaimBlobs(long deadlineNanos) {
        boolean more = blobs.reclaim(deadlineNanos);
        for (BlobHeap replaced : replacedBlobs) {
            more |= replaced.reclaim(deadlineNanos);
        }
        replacedBlobs.removeIf(replaced -> replaced.allocator.usedBytes() + replaced.allocator.gapBytes() == 0);
        return more;
    }

    /**
     * Frees removed values, packs small collections and compacts sparse memory to return it to the OS. Stops at the
     * deadline ({@link System#nanoTime}). Invalidates all entries returned earlier. Cells stay during a snapshot.
     *
     * @return true if work remains
     */
    public boolean defragment(long deadlineNanos) {
        writeBack();
        boolean more = reclaimBlobs(deadlineNanos);
        if (isSnapshotActive()) {
            return more;
        }
        for (Database database : databases) {
            more |= database.defragment(deadlineNanos);
        }
        return more;
    }

    /**
     * Releases spare capacity in databases that have changed substantially. Intended for an idle server. The deadline,
     * invalidation and snapshot rules of {@link #defragment} apply.
     *
     * @return true if work remains
     */
    public boolean trim(long deadlineNanos) {
        if (isSnapshotActive()) {
            return false;
        }
        writeBack();
        for (Database database : databases) {
            if (database.content().trimming.run(database, deadlineNanos)) {
                return true;
            }
        }
        return false;
    }

    /** Sets the listener for expired, added and replaced keys. */
    public void setListener(KeyspaceListener listener) {
        this.listener = listener;
    }

    KeyspaceListener listener() {
        return listener;
    }

    public ExpiryMode expiryMode() {
        return expiryMode;
    }

    /** Sets how lookups handle expired entries, and returns the previous mode. */
    public ExpiryMode setExpiryMode(ExpiryMode mode) {
        ExpiryMode before = expiryMode;
        if (mode != before) {
            expiryMode = mode;
        }
        return before;
    }

    /** Returns whether lookups update LRU/LFU data. False while serving a client with CLIENT NO-TOUCH. */
    boolean isCountingUses() {
        return countingUses;
    }

    /** See {@link #isCountingUses}. */
    public void setCountingUses(boolean counting) {
        countingUses = counting;
    }

    /** Returns the time of the current command batch, in Unix milliseconds. */
    public long nowMillis() {
        return nowMillis;
    }

    /** Sets the time that subsequent commands see. */
    public void setNowMillis(long nowMillis) {
        this.nowMillis = nowMillis;
    }

    /** Returns whether access bits hold LFU counters (maxmemory-policy *-lfu) instead of LRU timestamps. */
    public boolean isLfu() {
        return lfu;
    }

    /** See {@link #isLfu}. */
    public void setLfu(boolean lfu) {
        this.lfu = lfu;
    }

    /** Sets lfu-log-factor and lfu-decay-time. */
    public void tuneLfu(int logFactor, int decayMinutes) {
        lfuLogFactor = logFactor;
        lfuDecayMinutes = decayMinutes;
    }

    int lfuLogFactor() {
        return lfuLogFactor;
    }

    /** Returns lfu-decay-time. */
    public int lfuDecayMinutes() {
        return lfuDecayMinutes;
    }

    /** Returns how far {@link #nowMillis} is ahead of the wall clock. It is 0 unless a test has advanced the clock. */
    public long clockOffsetMillis() {
        return clockOffsetMillis;
    }

    /** Sets {@link #nowMillis} to the wall-clock time plus an offset. */
    public void setClock(long wallMillis, long offsetMillis) {
        clockOffsetMillis = offsetMillis;
        setNowMillis(wallMillis + offsetMillis);
    }

    /** Returns {@link #nowMillis} without the offset, for timeouts and statistics. */
    public long wallMillis() {
        return nowMillis - clockOffsetMillis;
    }

    // ------------------------------------------------------------------ snapshot

    /**
     * Starts a point-in-time snapshot. Snapshots may overlap; those that still need a segment share one capture of it.
     */
    public KeyspaceSnapshot beginSnapshot(SegmentVisitor visitor) {
        return begin(visitor, null);
    }

    /** Starts a snapshot of some hash slots, hidden or not. Requires {@link #isBySlot}. */
    public KeyspaceSnapshot beginSnapshot(SegmentVisitor visitor, BitSet slots) {
        return begin(visitor, (BitSet) slots.clone());
    }

    private KeyspaceSnapshot begin(SegmentVisitor visitor, @Nullable BitSet slots) {
        writeBack();
        // Values that have grown must move off-heap before they are pinned.
        for (Database database : databases) {
            database.content().bytes.measure();
        }
        if (snapshots.isEmpty()) {
            copyOnWriteBytes = 0;
            blobs.takeRetainedBytes();
        }
        KeyspaceSnapshot snapshot = new KeyspaceSnapshot(this, ++snapshotNumber, visitor, slots);
        snapshots.add(snapshot);
        snapshotsChanged();
        return snapshot;
    }

    void ended(KeyspaceSnapshot snapshot) {
        copyOnWriteBytes += blobs.takeRetainedBytes();
        snapshots.remove(snapshot);
        snapshotsChanged();
        freeKept();
        discarded.entrySet().removeIf(storage -> {
            boolean needed = isNeeded(storage.getKey());
            if (!needed) {
                storage.getKey().close(storage.getValue());
            }
            return !needed;
        });
        if (snapshots.isEmpty()) {
            heapCopyOnWriteBytes = 0;
            heldEntries.close();
            heldEntries = new HeldEntries.Pool();
        }
    }

    private boolean isNeeded(Database.Content content) {
        boolean needed = false;
        for (KeyspaceSnapshot snapshot : snapshots) {
            needed |= snapshot.needs(content);
        }
        return needed;
    }

    private void snapshotsChanged() {
        oldestSnapshot = snapshots.isEmpty() ? Long.MAX_VALUE : snapshots.getFirst().number;
        newestSnapshot = snapshots.isEmpty() ? 0 : snapshots.getLast().number;
    }

    /** Requests that all active snapshots give up, because the old values that they retain no longer fit in memory. */
    public void abortSnapshots() {
        snapshots.forEach(KeyspaceSnapshot::abort);
    }

    public boolean isSnapshotActive() {
        return newestSnapshot != 0;
    }

    /**
     * Returns the copy-on-write overhead: the bytes of old values retained for the active snapshots, or for the most
     * recent ones if none is active. The count is cumulative, so some of this memory may already be free.
     */
    public long copyOnWriteBytes() {
        if (isSnapshotActive()) {
            copyOnWriteBytes += blobs.takeRetainedBytes();
        }
        return copyOnWriteBytes;
    }

    /** Returns the heap's part of {@link #copyOnWriteBytes} while a snapshot is active, and otherwise 0. */
    public long heapCopyOnWriteBytes() {
        return heapCopyOnWriteBytes;
    }

    /** Updates the copy-on-write and lazy-free statistics for a heap value that is being removed from its key. */
    void valueRemoved(Entry entry) {
        countCopyOnWrite(entry.value, DataBytes.of(entry));
        countIfLarge(entry.value);
    }

    /** Counts a removed value in {@link #largeValuesRemoved} if it is large enough. */
    void countIfLarge(Value value) {
        largeValuesRemoved += value.freeEffort() > LAZY_FREE_THRESHOLD ? 1 : 0;
    }

    /**
     * Adds {@code bytes} to the copy-on-write overhead if a snapshot holds the value. Call before the value is modified
     * or removed.
     */
    void countCopyOnWrite(Value value, long bytes) {
        if (isHeld(value)) {
            // Off-heap blobs are counted when they are dropped.
            long onHeap = Math.max(0, bytes - (value.blobs == null ? 0 : value.blobs.offHeapBytes()));
            copyOnWriteBytes += onHeap;
            heapCopyOnWriteBytes += onHeap;
        }
    }

    /**
     * Returns the number of removed values that Redis's lazy freeing would handle in the background: those with more
     * than {@link #LAZY_FREE_THRESHOLD} allocations. Here, all of them are freed lazily.
     */
    public long largeValuesRemoved() {
        return largeValuesRemoved;
    }

    /**
     * Returns whether the packed entry may be overwritten in place. That is safe if no snapshot is active, if the only
     * active one has finished with the segment, or if the entry is newer than all active snapshots.
     */
    boolean mayOverwrite(Segment segment, long address) {
        return newestSnapshot == 0
                || snapshots.size() == 1
                        && segment.visitedBySnapshot == newestSnapshot
                        && segment.visit <= snapshots.getFirst().finishedVisits()
                || PackedString.isUnseen(address);
    }

    /** Frees one of the segment's cells, or defers freeing it until no active snapshot needs it. */
    void free(Cells cells, Segment segment, int cellId) {
        if (mayOverwrite(segment, cells.address(cellId))) {
            cells.free(cellId);
            return;
        }
        copyOnWriteBytes += cells.retire(cellId);
        boolean byOne = snapshots.size() == 1 && segment.visitedBySnapshot == newestSnapshot;
        kept.add(new Kept(cells, cellId, newestSnapshot, byOne ? segment.visit : Long.MAX_VALUE));
        freeKept();
    }

    /** Frees retained cells, oldest first, up to the first one that a snapshot still needs. */
    private void freeKept() {
        KeyspaceSnapshot first = snapshots.isEmpty() ? null : snapshots.getFirst();
        for (Kept oldest = kept.peek(); oldest != null; oldest = kept.peek()) {
            boolean needed = first != null
                    && (first.number < oldest.snapshot
                            || first.number == oldest.snapshot && first.finishedVisits() < oldest.visit);
            if (needed) {
                return;
            }
            kept.remove();
            oldest.cells.freeRetired(oldest.cellId);
        }
    }

    /** Returns whether an active snapshot may reference the value. */
    boolean isHeld(Value value) {
        return value.heldBySnapshot >= oldestSnapshot;
    }

    /**
     * Lets active snapshots capture the segment. Must be called before the segment or any of its entries is modified.
     */
    void beforeChange(Database.Content content, Segment segment) {
        if (segment.visitedBySnapshot < newestSnapshot) {
            deliver(content, segment);
        }
    }

    private void deliver(Database.Content content, Segment segment) {
        long visited = segment.visitedBySnapshot;
        segment.visitedBySnapshot = newestSnapshot;
        segment.visit = 0;
        int recipients = 0;
        for (KeyspaceSnapshot snapshot : snapshots) {
            if (snapshot.number > visited && snapshot.has(content, segment)) {
                recipients++;
            }
        }
        if (recipients == 0 || segment.used == 0) {
            return;
        }
        HeldEntries entries = heldEntries.take();
        segment.hold(newestSnapshot, entries);
        entries.share(recipients);
        for (KeyspaceSnapshot snapshot : snapshots) {
            if (snapshot.number > visited && snapshot.has(content, segment)) {
                segment.visit = snapshot.visit(content, entries);
            }
        }
    }

    /** Discards a database's table. If active snapshots need it, its memory is retained until they end. */
    void discardTable(Database.Content content, KeyTable table) {
        for (KeyspaceSnapshot snapshot : snapshots) {
            snapshot.retainDiscarded(content, table);
        }
        if (isNeeded(content)) {
            discarded.put(content, table);
        } else {
            content.close(table);
        }
    }

    long snapshotNumber() {
        return snapshotNumber;
    }
}
