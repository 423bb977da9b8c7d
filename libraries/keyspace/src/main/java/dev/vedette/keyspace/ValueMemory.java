package dev.vedette.keyspace;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Blob}s of one value. They follow one ownership rule:
 *
 * <blockquote>
 * A blob belongs to its value, and a value belongs to its key. Both stay valid until the current command ends. Any
 * reader that outlives the command, or runs on another thread, holds a {@link Pin}.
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

    private static final AtomicIntegerFieldUpdater<ValueMemory> PINS =
            AtomicIntegerFieldUpdater.newUpdater(ValueMemory.class, "pins");

    /** Null while the blobs are on the heap. */
    private volatile @Nullable BlobHeap heap;

    private @Nullable Blob live;
    /** Blobs that were freed while frozen. */
    private @Nullable Blob retired;

    private long bytes;
    /** The total length of the live blobs that are off-heap. */
    private long offHeapBytes;

    private volatile int pins;
    private int generation;
    private boolean released;

    /** Keeps the content of a value readable, from any thread, as it was when the pin was taken. */
    public final class Pin implements AutoCloseable {
        private final AtomicBoolean closed = new AtomicBoolean();

        private Pin() {}

        /** Thread-safe and idempotent. */
        @Override
        public void close() {
            if (!closed.getAndSet(true)) {
                unpin();
            }
        }
    }

    ValueMemory() {}

    /** Returns a new blob of zeros. */
    public Blob allocate(int length) {
        return create(length, 0);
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
        if (!isFrozen(blob)) {
            discard(blob);
        } else if (blob.region != null) {
            blob.next = retired;
            retired = blob;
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
            for (Blob blob = live; blob != null; blob = blob.next) {
                if (!isFrozen(blob)) {
                    place(blob, blob.length, blob.length);
                }
            }
        }
    }

    Pin newPin() {
        pin();
        return new Pin();
    }

    void pin() {
        generation++;
        PINS.incrementAndGet(this);
    }

    /** Thread-safe. */
    void unpin() {
        if (PINS.decrementAndGet(this) == 0) {
            scheduleSweep();
        }
    }

    boolean isPinned() {
        return pins != 0;
    }

    boolean isFrozen(Blob blob) {
        return pins != 0 && blob.generation != generation;
    }

    /** Gives up all blobs. {@link #sweep} frees them once no pin is left. */
    void release() {
        released = true;
        countOffHeap(-offHeapBytes);
        scheduleSweep();
    }

    private void scheduleSweep() {
        BlobHeap offHeap = heap;
        if (offHeap != null) {
            offHeap.scheduleSweep(this);
        }
    }

    /** Frees one blob that no reader needs any more. Returns false if there is none. */
    boolean sweep() {
        Blob blob = retired != null ? retired : released ? live : null;
        if (blob == null || pins != 0) {
            return false;
        }
        if (blob == retired) {
            retired = blob.next;
            blob.next = null;
        } else {
            unlink(blob);
        }
        discard(blob);
        return true;
    }
}
