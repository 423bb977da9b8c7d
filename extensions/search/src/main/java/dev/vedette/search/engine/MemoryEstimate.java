package dev.vedette.search.engine;

/**
 * The memory of an index's live documents: queued, buffered and in segments. A removal is credited with the average size of a
 * document as soon as it is queued, so that eviction stops in time. Each refresh corrects the estimate. Thread-safe.
 */
final class MemoryEstimate {

    private long queuedBytes;
    private long bufferBytes;
    private long segmentBytes;
    private long segmentDocuments;

    // Queued, or applied since the last refresh.
    private long puts;
    private long removals;

    private boolean released;
    private volatile long bytes;

    long bytes() {
        return bytes;
    }

    synchronized void putQueued(long documentBytes) {
        puts++;
        queuedBytes += documentBytes;
        update();
    }

    synchronized void removalQueued() {
        removals++;
        update();
    }

    synchronized void putApplied(long documentBytes, long newBufferBytes) {
        queuedBytes -= documentBytes;
        bufferBytes = newBufferBytes;
        update();
    }

    synchronized void refreshed(long newSegmentBytes, long documents, long appliedPuts, long appliedRemovals) {
        segmentBytes = newSegmentBytes;
        segmentDocuments = documents;
        bufferBytes = 0;
        puts -= appliedPuts;
        removals -= appliedRemovals;
        update();
    }

    /** Sets the estimate to 0 for good. */
    synchronized void release() {
        released = true;
        update();
    }

    private void update() {
        double liveShare = Math.max(0, 1 - (double) removals / Math.max(1, segmentDocuments + puts));
        bytes = released ? 0 : (long) ((queuedBytes + bufferBytes + segmentBytes) * liveShare);
    }
}
