package dev.vedette.search.engine;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;

/**
 * Reports an index's documents, buffer and Lucene objects to the budget. A removal is credited with the average size of a document
 * as soon as it is queued, so that eviction stops in time. Each refresh corrects the estimate. Thread-safe.
 */
final class MemoryEstimate {

    // The heap objects that Lucene does not report.
    private static final int WRITER_BYTES = 16 << 10;
    private static final int SEGMENT_BYTES = 20 << 10;
    private static final int BUFFER_BYTES = 128 << 10;

    private final MemoryBudget.Share documents;
    private final MemoryBudget.Share buffer;
    private final MemoryBudget.Share objects;
    private long segmentBytes;
    private long segmentDocuments;

    /** Queued, or applied since the last refresh. */
    private long removals;

    private boolean released;

    MemoryEstimate(MemoryBudget budget) {
        documents = budget.share(Use.DOCUMENTS);
        buffer = budget.share(Use.BUFFERS);
        objects = budget.share(Use.OTHER_HEAP);
    }

    synchronized long bytes() {
        return documents.bytes();
    }

    synchronized long documents() {
        return segmentDocuments;
    }

    synchronized void removalQueued() {
        removals++;
        updateDocuments();
    }

    synchronized void buffered(long bytes) {
        buffer.set(released ? 0 : BUFFER_BYTES + bytes);
    }

    synchronized void refreshed(long newSegmentBytes, long newDocuments, long segments, long appliedRemovals) {
        segmentBytes = released ? 0 : newSegmentBytes;
        segmentDocuments = newDocuments;
        removals -= appliedRemovals;
        buffer.set(0);
        objects.set(released ? 0 : WRITER_BYTES + segments * SEGMENT_BYTES);
        updateDocuments();
    }

    /** Sets the estimate to 0 for good. */
    synchronized void release() {
        released = true;
        refreshed(0, 0, 0, 0);
    }

    private void updateDocuments() {
        double liveShare = Math.max(0, 1 - (double) removals / Math.max(1, segmentDocuments));
        documents.set((long) (segmentBytes * liveShare));
    }
}
