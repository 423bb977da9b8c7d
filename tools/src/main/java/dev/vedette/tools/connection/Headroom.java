package dev.vedette.tools.connection;

import dev.vedette.info.InfoFields;

/**
 * The memory that a server can spare for replies. Replies count towards {@code maxmemory} until they are sent, so a reader that
 * requests too much at once makes a cache evict its keys.
 *
 * @param limitBytes {@code maxmemory}; 0 if there is none or the server hides it
 * @param evicts true unless the server is known to keep its keys at the limit
 */
public record Headroom(long limitBytes, long freeBytes, boolean evicts) {

    public static final int BATCH_BYTES_MAX = 1 << 20;

    /** Replies up to this size fit in the buffer that Redis allocates for every client anyway. */
    static final int BATCH_BYTES_MIN = 16 << 10;

    /** The assumption for a server that hides its limit. */
    private static final long HIDDEN_FREE_BYTES = 16 << 20;

    static Headroom of(InfoFields info) {
        long limit = info.number("maxmemory", -1);
        long used = info.number("used_memory", -1);
        if (limit == 0) {
            return new Headroom(0, Long.MAX_VALUE, false);
        }
        boolean evicts = !info.text("maxmemory_policy").equals("noeviction");
        if (limit < 0 || used < 0) {
            return new Headroom(0, HIDDEN_FREE_BYTES, evicts);
        }
        return new Headroom(limit, Math.max(0, limit - used + info.number("mem_not_counted_for_evict", 0)), evicts);
    }

    /** Returns the limit for the replies of one round trip. It leaves a margin for a tool's other connections and for estimates. */
    int batchBytes() {
        return Math.clamp(freeBytes / 8, BATCH_BYTES_MIN, BATCH_BYTES_MAX);
    }

    /** Returns the size up to which one value is read whole. Pages are not atomic, so this exceeds {@link #batchBytes}. */
    long valueBytes() {
        return Math.max(freeBytes / 4, evicts ? BATCH_BYTES_MIN : BATCH_BYTES_MAX);
    }

    /**
     * Returns whether a value that has no pages may be read. A full cache has no free memory and evicts with every write, so it
     * gives up 1% of its limit. Otherwise such a cache could not be copied at all.
     */
    boolean tolerates(long bytes) {
        return !evicts || limitBytes == 0 || bytes <= Math.max(freeBytes - freeBytes / 8, limitBytes / 100);
    }
}
