package dev.vedette.keyspace;

import static dev.vedette.keyspace.NativeMemory.ALL;
import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Places {@link Blob}s in off-heap memory. Most share regions of 32 MB, which {@link Spans} divides. A huge blob has a
 * mapping of its own, in which it can grow to twice its size without a copy. {@link #compact} evacuates sparse regions
 * and returns them to the OS.
 *
 * <p>Thread: the thread that owns the keyspace, except for {@link #leaseEnded}.
 */
final class BlobAllocator {

    /** Whether freed memory is poisoned, and writes to frozen blobs are detected. Tests turn this on. */
    static final boolean AUDIT = Boolean.getBoolean("vedette.audit");

    static final byte POISON = (byte) 0xdb;
    static final int REGION_BYTES = 32 << 20;
    /** Limits both the unusable end of a region and the time to move one blob. */
    static final int SHARED_BYTES_MAX = REGION_BYTES / 16;
    /** Linux allows about 65,000 mappings. Beyond this number, huge blobs share regions if they fit. */
    private static final int DEDICATED_MAX = 8192;
    /** Compaction tolerates gaps of one region, or of this fraction of the used memory if that is more. */
    private static final int SLACK_DIVISOR = 20;
    /** A region with a smaller gap is not worth the copy. */
    private static final int EVACUATED_GAP_BYTES_MIN = REGION_BYTES / 15;

    /** Huge pages would double the size of a smaller dataset. */
    private static final int SMALL_DATASET_BYTES = 4 << 20;

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Spans spans = new Spans();
    /** The shared regions, by range ID. */
    private final List<@Nullable Region> regions = new ArrayList<>();

    private final Queue<Blob> endedLeases = new ConcurrentLinkedQueue<>();
    private final AtomicLong leasedBytes = new AtomicLong();

    private int dedicatedCount;
    private long usedBytes;
    private long gapBytes;
    private @Nullable Region evacuating;
    /** The blobs of {@link #evacuating} from this index on could not be moved. */
    private int unvisited;

    /** Returns the total length of all blobs. */
    long usedBytes() {
        return usedBytes;
    }

    /** Returns the bytes that only {@link BlobLease}s keep alive. */
    long leasedBytes() {
        return leasedBytes.get();
    }

    /** Returns the resident bytes that hold no blob. */
    long gapBytes() {
        return gapBytes;
    }

    /**
     * Gives the blob off-heap storage of this length. Keeps its content, and clears the bytes from {@code zerosFrom} on.
     *
     * @return false if the OS provides no memory; the blob is then unchanged
     */
    boolean place(Blob blob, int length, int zerosFrom) {
        Region present = blob.region;
        if (present != null
                && present.dedicated
                && !blob.isLeased()
                && length >= blob.length
                && length <= present.memory.bytes()
                && present.memory.makeWritable(length)) {
            usedBytes += length - blob.length;
            blob.length = length;
            return true;
        }
        boolean huge = length > (dedicatedCount < DEDICATED_MAX ? SHARED_BYTES_MAX : REGION_BYTES / 2);
        return huge ? placeDedicated(blob, length) : placeShared(blob, length, zerosFrom);
    }

    private boolean placeDedicated(Blob blob, int length) {
        NativeMemory memory = NativeMemory.map(2L * length, length);
        if (memory == null) {
            return false;
        }
        memory.preferHugePages(0);
        dedicatedCount++;
        move(blob, new Region(memory, true), memory.address(), length);
        return true;
    }

    private boolean placeShared(Blob blob, int length, int zerosFrom) {
        long span = spans.allocate(length);
        if (span == 0) {
            if (!addRegion()) {
                return false;
            }
            span = spans.allocate(length);
        }
        Region region = requireNonNull(regions.get(Spans.rangeId(span)));
        gapBytes -= region.gapBytes();
        region.usedBytes += Spans.size(span);
        int end = (int) (span - region.memory.address()) + Spans.size(span);
        if (region.touchedBytes < SMALL_DATASET_BYTES && end >= SMALL_DATASET_BYTES) {
            region.memory.preferHugePages(0);
        }
        region.touchedBytes = Math.max(region.touchedBytes, end);
        gapBytes += region.gapBytes();
        move(blob, region, span, length);
        if (zerosFrom < length) {
            blob.clear(zerosFrom, length - zerosFrom);
        }
        return true;
    }

    private boolean addRegion() {
        NativeMemory memory = NativeMemory.map(REGION_BYTES, REGION_BYTES);
        if (memory == null) {
            return false;
        }
        if (usedBytes > SMALL_DATASET_BYTES) {
            memory.preferHugePages(0);
        }
        if (!regions.contains(null)) {
            regions.add(null);
        }
        int id = regions.indexOf(null);
        regions.set(id, new Region(memory, false));
        spans.addRange(id, memory.address(), REGION_BYTES);
        return true;
    }

    private void move(Blob blob, Region to, long address, int length) {
        int kept = Math.min(blob.length, length);
        if (kept > 0) {
            ALL.asSlice(address, kept).copyFrom(blob.segment(0, kept));
        }
        free(blob);
        to.add(blob, address);
        blob.array = null;
        blob.length = length;
        usedBytes += length;
    }

    void leaseEnded(Blob storage) {
        leasedBytes.addAndGet(-storage.length);
        endedLeases.add(storage);
    }

    /** Frees the storage of one lease that has ended. Returns false if there is none. */
    boolean freeEndedLease() {
        Blob storage = endedLeases.poll();
        if (storage != null) {
            free(storage);
        }
        return storage != null;
    }

    /** Frees the blob's off-heap storage, if it has any, or passes it to the blob's lease. */
    void free(Blob blob) {
        BlobLease lease = blob.lease;
        blob.lease = null;
        if (lease != null && lease.hasReaders()) {
            leasedBytes.addAndGet(blob.length);
            lease.inherit(blob.detach());
        }
        Region region = blob.region;
        if (region == null) {
            return;
        }
        if (region.dedicated) {
            dedicatedCount--;
            region.memory.close(blob.length);
        } else {
            if (AUDIT) {
                blob.segment(0, blob.length).fill(POISON);
            }
            region.usedBytes -= Spans.size(blob.address);
            gapBytes += Spans.size(blob.address);
            spans.free(blob.address);
        }
        usedBytes -= blob.length;
        blob.length = 0;
        region.remove(blob);
    }

    /** Does one step of compaction, which moves at most one blob. Returns false if there is nothing to do. */
    boolean compact() {
        Region region = evacuating;
        if (region == null) {
            return beginEvacuation();
        }
        unvisited = Math.min(unvisited, region.blobs.size());
        if (unvisited == 0) {
            endEvacuation(region);
            return true;
        }
        Blob blob = region.blobs.get(--unvisited);
        boolean hasReaders = blob.isFrozen() || blob.isLeased() || blob.isWrapper();
        if (!hasReaders && blob.length <= SHARED_BYTES_MAX) {
            placeShared(blob, blob.length, blob.length);
        }
        return true;
    }

    /** Returns the empty regions to the OS. Moves no blob, so it is safe during a command. */
    void releaseEmptyRegions() {
        if (evacuating != null) {
            endEvacuation(evacuating);
        }
        for (Region region : regions) {
            if (region != null && region.blobs.isEmpty()) {
                spans.withdraw(region.memory.address());
                endEvacuation(region);
            }
        }
    }

    private boolean beginEvacuation() {
        // A dataset of less than a region tolerates only as much as it uses.
        if (gapBytes <= Math.max(Math.min(REGION_BYTES, usedBytes), usedBytes / SLACK_DIVISOR)) {
            return false;
        }
        long now = System.nanoTime();
        Region emptiest = null;
        for (Region region : regions) {
            if (region != null
                    && (region.usedBytes == 0
                            || region.gapBytes() >= EVACUATED_GAP_BYTES_MIN && now - region.evacuableAtNanos >= 0)
                    && (emptiest == null || region.usedBytes < emptiest.usedBytes)) {
                emptiest = region;
            }
        }
        if (emptiest == null) {
            return false;
        }
        spans.withdraw(emptiest.memory.address());
        evacuating = emptiest;
        unvisited = emptiest.blobs.size();
        return true;
    }

    private void endEvacuation(Region region) {
        evacuating = null;
        if (region.blobs.isEmpty()) {
            spans.forgetWithdrawn();
            regions.set(regions.indexOf(region), null);
            gapBytes -= region.gapBytes();
            region.memory.close(region.touchedBytes);
        } else {
            spans.restore(region.memory.address());
            region.evacuableAtNanos = System.nanoTime() + RETRY_NANOS;
        }
    }
}
