package dev.vedette.search.index;

import dev.vedette.search.limits.SearchException;

/** Limits the heap that the rows of all running queries hold together. Thread: the event loop. */
final class ResultMemory {

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;

    private long usedBytes;

    void take(long bytes) {
        if (usedBytes + bytes > BYTES_MAX) {
            throw new SearchException("OOM The results of the running queries exceed an eighth of the heap ("
                    + (BYTES_MAX >> 20) + " MB); return fewer documents or fields");
        }
        usedBytes += bytes;
    }

    void giveBack(long bytes) {
        usedBytes -= bytes;
    }
}
