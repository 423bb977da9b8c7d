package dev.vedette.store.platform.heap;

/**
 * Detects by measurement that live objects fill the heap, for work that cannot be refused in advance. It forces a GC only when the JVM
 * is about to need one anyway. Not thread-safe.
 *
 * <p>Clients' writes are rejected within {@link #marginBytes} of the usable size. A script may use a part of that margin, and a load or a
 * replica a larger part, so that a server can load and replicate all data that it has accepted.
 */
public final class HeapLimit {

    public static final String REMEDY =
            "Restart the server with more memory, or with a larger -Xmx in VEDETTE_JAVA_OPTS.";

    private static final int MARGIN_SHARE = 16;
    private static final long LARGE_MARGIN_BYTES = 32L << 20;
    private static final int LARGE_MARGIN_SHARE = 128;

    /** G1 allocates only in whole free regions of 1 MB, so the last ones are no margin. */
    private static final long UNUSABLE_BYTES = 2L << 20;

    private static final int UNUSABLE_SHARE = 32;

    /** Reading the heap's usage takes a lock in the JVM, so only a heap that is near the limit is read at every call. */
    private static final int CALLS_PER_CHECK = 8;

    private static final long NEAR_BYTES = 16L << 20;

    /** A full heap is measured again after this many times the duration of the GC. */
    private static final int REST_FACTOR = 8;

    private final JavaHeap heap;
    private final long collectAboveBytes;
    private final long liveBytesMax;
    private int callsUntilCheck;
    private boolean reached;
    private long restEndNanos;

    private HeapLimit(JavaHeap heap, long maxBytes, long reserveBytes) {
        this.heap = heap;
        collectAboveBytes = usableBytes(maxBytes) - reserveBytes;
        liveBytesMax = collectAboveBytes - marginBytes(maxBytes) / 8;
    }

    /** Returns the limit for a script or a transaction that has started. */
    public static HeapLimit forClients(JavaHeap heap, long maxBytes) {
        return new HeapLimit(heap, maxBytes, marginBytes(maxBytes) * 3 / 4);
    }

    /** Returns the limit for a dump, an AOF or a master's stream. */
    public static HeapLimit forLoads(JavaHeap heap, long maxBytes) {
        return new HeapLimit(heap, maxBytes, marginBytes(maxBytes) / 2);
    }

    /** Returns the part of the heap that objects can fill. */
    public static long usableBytes(long maxBytes) {
        return maxBytes - Math.min(UNUSABLE_BYTES, maxBytes / UNUSABLE_SHARE);
    }

    /** Returns the free bytes below which a heap is nearly full: 1/16 of it, or a smaller share of a large one. */
    public static long marginBytes(long maxBytes) {
        return Math.min(maxBytes / MARGIN_SHARE, LARGE_MARGIN_BYTES + maxBytes / LARGE_MARGIN_SHARE);
    }

    /** Returns whether the work must stop. Call before each small piece of it. */
    public boolean isReached() {
        if (!reached && --callsUntilCheck > 0) {
            return false;
        }
        long usedBytes = heap.usedBytes();
        callsUntilCheck = usedBytes > collectAboveBytes - NEAR_BYTES ? 1 : CALLS_PER_CHECK;
        if (usedBytes <= (reached ? liveBytesMax : collectAboveBytes)) {
            reached = false;
        } else if (!reached || System.nanoTime() - restEndNanos >= 0) {
            measure();
        }
        return reached;
    }

    private void measure() {
        long startNanos = System.nanoTime();
        heap.collectYoung();
        if (heap.usedBytes() > liveBytesMax) {
            heap.collectAll(liveBytesMax);
        }
        reached = heap.usedBytes() > liveBytesMax;
        long endNanos = System.nanoTime();
        restEndNanos = endNanos + REST_FACTOR * (endNanos - startNanos);
    }
}
