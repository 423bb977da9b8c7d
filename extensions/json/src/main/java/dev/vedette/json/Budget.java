package dev.vedette.json;

import java.util.function.LongPredicate;

/**
 * Enforces the limits of one command. A command from the master or the AOF has already been accepted, so only the
 * limits that protect the stack apply to it.
 */
final class Budget {

    static final int DEPTH_MAX = 128;
    /** The nesting limit for data that another server has accepted. */
    static final int REPLAYED_DEPTH_MAX = 512;

    static final int DOCUMENT_BYTES_MAX = 64 << 20;
    static final int REPLY_BYTES_MAX = 128 << 20;
    static final int PATH_BYTES_MAX = 64 << 10;
    static final int MATCHES_MAX = 1_000_000;

    /** A step is one visited value, or this many bytes scanned or copied. */
    private static final int BYTES_PER_STEP = 32;

    /** The cost of finding an entry by a tree's indexes and tables, in bytes scanned. */
    private static final int TREE_ACCESS_BYTES = 512;

    /** A matching unit is one state of a regular expression applied to one byte. */
    private static final int MATCHING_PER_STEP = 4;

    private static final long MATCHING_PER_BYTE = 512;
    private static final long MATCHING_MAX = 1_000_000_000;

    private static final long STEPS_BASE = 5_000_000;
    private static final long STEPS_PER_BYTE = 4;
    private static final long STEPS_MAX = 50_000_000;
    /** Smaller allocations are covered by the server's regular headroom checks. */
    private static final long UNCHECKED_BYTES_MAX = 1 << 20;

    /** An edit and the following compaction each allocate up to twice the text. */
    private static final int REWRITE_FACTOR = 4;

    private final boolean replayed;
    private final LongPredicate fitsOffHeap;
    private final LongPredicate fitsOnHeap;
    private long steps;
    private long stepsMax = STEPS_BASE;
    private long largestInputBytes;
    private long totalInputBytes;
    private long allocatedBytes;
    private long matching;
    private long checkedBytes = UNCHECKED_BYTES_MAX;

    Budget(boolean replayed, LongPredicate fitsOffHeap, LongPredicate fitsOnHeap) {
        this.replayed = replayed;
        this.fitsOffHeap = fitsOffHeap;
        this.fitsOnHeap = fitsOnHeap;
    }

    /** Returns a budget for data that has already been accepted. */
    static Budget forReplay() {
        return new Budget(true, _ -> true, _ -> true);
    }

    /** Raises the step limit in proportion to a document or argument that the command processes. */
    void allowFor(long inputBytes) {
        stepsMax = Math.min(STEPS_MAX, stepsMax + STEPS_PER_BYTE * inputBytes);
        largestInputBytes = Math.max(largestInputBytes, inputBytes);
        totalInputBytes += inputBytes;
    }

    void spend(long count) {
        steps += count;
        if (steps > stepsMax && !replayed) {
            throw new Refusal("ERR JSON path is too expensive: it needs more than " + stepsMax
                    + " steps; use a more specific path");
        }
    }

    /** Spends one step, and more for the bytes. */
    void spendBytes(long bytes) {
        spend(1 + bytes / BYTES_PER_STEP);
    }

    /** Spends the cost of one lookup in a value, or of one update of it. */
    void spendAccess(Node value) {
        spendBytes(value instanceof Tree ? TREE_ACCESS_BYTES : value.textLength());
    }

    /** Spends matching units. They have an allowance of their own, so that a search can read all of a document's strings. */
    void spendMatching(long units) {
        long covered = Math.min(units, Math.min(MATCHING_MAX, MATCHING_PER_BYTE * totalInputBytes) - matching);
        matching += covered;
        spend((units - covered) / MATCHING_PER_STEP);
    }

    /** Counts a new chunk. Rewriting the inputs is always allowed, so that deletions work on a full server. */
    void countAllocation(int bytes) {
        allocatedBytes += bytes;
        reserve(allocatedBytes - REWRITE_FACTOR * totalInputBytes);
    }

    int depthMax() {
        return replayed ? REPLAYED_DEPTH_MAX : DEPTH_MAX;
    }

    void checkDepth(int depth) {
        if (depth > depthMax()) {
            throw Refusal.unsupported("ERR JSON document would be nested deeper than " + depthMax() + " levels");
        }
    }

    void checkMatches(int count) {
        if (count > MATCHES_MAX && !replayed) {
            throw new Refusal("ERR JSON path selects more than " + MATCHES_MAX + " values; use a more specific path");
        }
    }

    void checkPathLength(int bytes) {
        if (bytes > PATH_BYTES_MAX && !replayed) {
            throw new Refusal("ERR JSON path exceeds " + (PATH_BYTES_MAX >> 10) + " KiB");
        }
    }

    /** Checks a change of a document's text length. An oversized document from another server may still shrink. */
    void checkGrowth(long oldBytes, long growthBytes) {
        if (growthBytes > 0 && oldBytes + growthBytes > DOCUMENT_BYTES_MAX && !replayed) {
            throw new Refusal("ERR JSON document would exceed " + (DOCUMENT_BYTES_MAX >> 20)
                    + " MiB; split it over several keys");
        }
        reserve(growthBytes);
    }

    /** Checks the length of a reply's JSON text. A whole document is always within the limit. */
    void checkReply(long bytes) {
        if (bytes > Math.max(REPLY_BYTES_MAX, largestInputBytes + 2) && !replayed) {
            throw new Refusal("ERR JSON reply would exceed " + (REPLY_BYTES_MAX >> 20) + " MiB; select fewer values");
        }
    }

    /** Checks that the process has memory for text of this length, with its tables and indexes. */
    private void reserve(long bytes) {
        if (bytes > checkedBytes && !replayed) {
            checkedBytes = bytes + bytes / 4;
            if (!fitsOffHeap.test(2 * checkedBytes)) {
                throw new Refusal("OOM not enough memory for " + bytes + " bytes of JSON text");
            }
        }
    }

    /** Checks that the heap has space for a write's temporary objects. */
    void reserveHeap(long bytes) {
        if (bytes > UNCHECKED_BYTES_MAX && !replayed && !fitsOnHeap.test(bytes)) {
            throw new Refusal("OOM not enough heap for " + bytes + " bytes of temporary JSON data");
        }
    }
}
