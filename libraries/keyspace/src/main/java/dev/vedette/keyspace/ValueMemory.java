package dev.vedette.keyspace;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Blob}s of one value. They follow one ownership rule:
 *
 * <blockquote>
 * A blob belongs to its value, and a value belongs to its key. Both stay valid until the current command ends. Any
 * reader that outlives the command, or runs on another thread, holds a {@link Pin} on the value or a {@link
 * BlobLease} on the blob.
 * </blockquote>
 *
 * <p>While a value is pinned, the blobs that the reader can see are <em>frozen</em>: they are not modified, moved or
 * reused. The keyspace frees all blobs of a removed value, so a data type frees only those that it replaces or drops.
 *
 * <p>A new value keeps its blobs on the heap, so a temporary one needs no clean-up. The keyspace moves them off-heap
 * once the value is stored and large, or earlier on request ({@link Keyspace#attach}).
 *
 * <p>Thread: the thread that owns the keyspace. Only {@link Pin#close} is thread-safe.
 */
public final class ValueMemory {

    /** The heap size of this object. It is counted with the key, not in {@link Value#memoryBytes}. */
    static final int OBJECT_BYTES = 64;

    /** Null while the blobs are on the heap. */
    private volatile @Nullable BlobHeap heap;

    private @Nullable Blob live;
    /** The versions that are pinned, or not yet swept. */
    private @Nullable ValueVersion newest;
    /** Whether the set of live blobs differs from that of {@link #newest}. */
    private boolean changed;

    private long bytes;
    /** The total length of the live blobs that are off-heap. */
    private long offHeapBytes;

    private long reservedBytes;

    /** The number of versions so far. */
    private long generation;

    private boolean released;

    /** Keeps the content of a value readable, from any thread, as it was when the pin was taken. */
    public static final class Pin implements AutoCloseable {
        private final AtomicBoolean closed = new AtomicBoolean();

        private final ValueVersion version;

        private Pin(ValueVersion version) {
            this.version = version;
        }

        /** Thread-safe and idempotent. */
        @Override
        public void close() {
            if (!closed.getAndSet(true)) {
                version.unpin();
            }
        }
    }

    ValueMemory() {}

    /** Returns a new blob of zeros. */
    public Blob allocate(int length) {
        return create(length, 0);
    }

    /** Returns a new blob that the caller overwrites completely. */
    Blob allocateUninitialized(int length) {
        return create(length, length);
    }

    /** Returns a new blob with a copy of the range. */
    public Blob copyOf(byte[] from, int offset, int length) {
        Blob blob = create(length, length);
        blob.write(0, from, offset, length);
        return blob;
    }

    /** Returns a copy of any value's blob, truncated or padded with zeros to {@code length}. */
    public Blob copyOf(Blob from, int length) {
        int common = Math.min(from.length, length);
        Blob blob = create(length, common);
        blob.write(0, from, 0, common);
        return blob;
    }

    /**
     * Counts bytes that the value will allocate later as used, so that a later write cannot exceed a memory limit. Call
     * with a negative number when they are allocated.
     */
    public void reserve(long change) {
        bytes += change;
        reservedBytes += change;
        countReserved(change);
    }

    private void countReserved(long change) {
        BlobHeap offHeap = heap;
        if (offHeap != null) {
            offHeap.countReserved(change);
        }
    }

    /** Returns the size of the live blobs, including {@link Blob#OVERHEAD_BYTES} for each. */
    public long bytes() {
        return bytes;
    }

    /** Creates a blob whose first {@code uninitialized} bytes the caller overwrites. */
    private Blob create(int length, int uninitialized) {
        if (released) {
            throw new IllegalStateException("the value has been removed");
        }
        Blob blob = new Blob(this, generation);
        place(blob, length, uninitialized);
        bytes += Blob.OVERHEAD_BYTES;
        changed = true;
        blob.next = live;
        if (live != null) {
            live.previous = blob;
        }
        live = blob;
        return blob;
    }

    Blob resize(Blob blob, int length) {
        checkLive(blob);
        if (isFrozen(blob)) {
            Blob copy = copyOf(blob, length);
            free(blob);
            return copy;
        }
        if (length != blob.length) {
            place(blob, length, blob.length);
        }
        return blob;
    }

    /** Copies a leased blob to new storage, which may then be modified. */
    void relocate(Blob blob) {
        place(blob, blob.length, blob.length);
    }

    /** Frees the storage of a blob that is not frozen. The blob stays live, with length 0. */
    void vacate(Blob blob) {
        count(blob, -1);
        discard(blob);
    }

    Blob overwrite(Blob blob, byte[] from, int offset, int length) {
        checkLive(blob);
        if (isFrozen(blob)) {
            free(blob);
            return copyOf(from, offset, length);
        }
        if (length != blob.length || blob.isLeased()) {
            vacate(blob);
            place(blob, length, length);
        }
        blob.write(0, from, offset, length);
        return blob;
    }

    /** Gives the blob storage of the new length. Keeps its content, and clears the bytes from {@code zerosFrom} on. */
    private void place(Blob blob, int length, int zerosFrom) {
        if (length < 0) {
            throw new IllegalArgumentException("negative length " + length);
        }
        BlobHeap offHeap = heap;
        count(blob, -1);
        try {
            if (offHeap == null || !offHeap.place(blob, length, zerosFrom)) {
                byte[] array = new byte[length];
                blob.read(0, array, 0, Math.min(blob.length, length));
                discard(blob);
                blob.array = array;
                blob.length = length;
            }
        } finally {
            count(blob, 1);
        }
    }

    private void count(Blob blob, int sign) {
        long change = (long) sign * blob.length;
        bytes += change;
        if (blob.region != null) {
            countOffHeap(change);
        }
    }

    private void countOffHeap(long change) {
        BlobHeap offHeap = heap;
        if (offHeap != null) {
            offHeapBytes += change;
            offHeap.countLive(change);
        }
    }

    void free(Blob blob) {
        checkLive(blob);
        count(blob, -1);
        bytes -= Blob.OVERHEAD_BYTES;
        unlink(blob);
        changed = true;
        retireOrDiscard(blob, newest);
        if (blob.region != null) {
            countRetained(blob.length);
        }
    }

    private void retireOrDiscard(Blob blob, @Nullable ValueVersion versions) {
        ValueVersion pinned = ValueVersion.firstPinned(versions);
        if (pinned == null || !pinned.includes(blob)) {
            discard(blob);
        } else if (blob.region != null) {
            pinned.sharedBytes -= blob.length;
            pinned.retire(blob);
        }
    }

    private void checkLive(Blob blob) {
        if (released || blob.previous == blob) {
            throw new IllegalStateException("the blob has been freed");
        }
    }

    private void unlink(Blob blob) {
        if (blob.previous == null) {
            live = blob.next;
        } else {
            blob.previous.next = blob.next;
        }
        if (blob.next != null) {
            blob.next.previous = blob.previous;
        }
        blob.previous = blob;
        blob.next = null;
    }

    private void discard(Blob blob) {
        BlobHeap offHeap = heap;
        if (offHeap != null) {
            offHeap.allocator.free(blob);
        }
        blob.array = null;
        blob.length = 0;
    }

    // ------------------------------------------------------------------ for the keyspace

    @Nullable
    BlobHeap heap() {
        return heap;
    }

    /** Moves the blobs off-heap, where later ones are then allocated. Frozen blobs stay until they are replaced. */
    void attach(BlobHeap to) {
        if (heap == null) {
            heap = to;
            countReserved(reservedBytes);
            for (Blob blob = live; blob != null; blob = blob.next) {
                if (!isFrozen(blob)) {
                    place(blob, blob.length, blob.length);
                }
            }
        }
    }

    /** Moves the blobs to another keyspace's memory, one at a time. The value must never have been pinned. */
    void moveTo(BlobHeap to) {
        BlobHeap from = heap;
        if (from == null) {
            return;
        }
        countOffHeap(-offHeapBytes);
        countReserved(-reservedBytes);
        heap = to;
        countReserved(reservedBytes);
        for (Blob blob = live; blob != null; blob = blob.next) {
            byte[] content = blob.toArray(0, blob.length);
            from.allocator.free(blob);
            blob.array = content;
            blob.length = content.length;
            place(blob, content.length, content.length);
        }
    }

    Pin newPin() {
        return new Pin(pin());
    }

    /** Pins the current version. The caller unpins it exactly once. */
    ValueVersion pin() {
        BlobHeap offHeap = heap;
        if (offHeap != null) {
            offHeap.sweepForPin();
        } else if (sweep()) {
            sweep();
        }
        if (newest == null || changed) {
            newest = new ValueVersion(this, generation++, newest);
            changed = false;
        }
        newest.sharedBytes = bytes - reservedBytes;
        newest.pin();
        return newest;
    }

    boolean isPinned() {
        return ValueVersion.firstPinned(newest) != null;
    }

    boolean isFrozen(Blob blob) {
        ValueVersion pinned = ValueVersion.firstPinned(newest);
        return pinned != null && pinned.includes(blob);
    }

    long frozenBytes() {
        ValueVersion pinned = ValueVersion.firstPinned(newest);
        return pinned == null ? 0 : pinned.sharedBytes;
    }

    long offHeapBytes() {
        return offHeapBytes + reservedBytes;
    }

    /** Gives up all blobs. {@link #sweep} frees them once no pin is left. */
    void release() {
        released = true;
        if (isPinned()) {
            countRetained(offHeapBytes);
            ValueVersion.orphaned(newest);
        }
        countOffHeap(-offHeapBytes);
        countReserved(-reservedBytes);
        scheduleSweep();
    }

    private void countRetained(long retainedBytes) {
        BlobHeap offHeap = heap;
        if (offHeap != null) {
            offHeap.countRetained(retainedBytes);
        }
    }

    /** Thread-safe. */
    void scheduleSweep() {
        BlobHeap offHeap = heap;
        if (offHeap != null) {
            offHeap.scheduleSweep(this);
        }
    }

    /** Drops one blob or version whose readers have finished. Returns false if there is none. */
    boolean sweep() {
        ValueVersion newer = null;
        for (ValueVersion version = newest; version != null; newer = version, version = version.older) {
            if (!version.isPinned()) {
                sweep(version, newer);
                return true;
            }
        }
        Blob blob = live;
        if (!released || blob == null || newest != null) {
            return false;
        }
        unlink(blob);
        discard(blob);
        return true;
    }

    private void sweep(ValueVersion version, @Nullable ValueVersion newer) {
        Blob blob = version.takeRetired();
        if (blob != null) {
            retireOrDiscard(blob, version.older);
        } else if (newer != null) {
            newer.older = version.older;
        } else {
            newest = version.older;
            changed = true;
        }
    }
}
