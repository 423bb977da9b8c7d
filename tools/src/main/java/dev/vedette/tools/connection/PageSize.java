package dev.vedette.tools.connection;

import dev.vedette.wire.resp.Reply;

/** Chooses the number of elements to request in the next page of a scan, from the sizes of the earlier pages. One thread. */
final class PageSize {

    private static final int GROWTH = 4;

    /** The bytes that the protocol adds to an element. */
    private static final int FRAMING_BYTES = 8;

    private final int countMax;
    private long lastCount;
    private long lastBytes;
    private long elements;
    private long bytes;

    PageSize(int countMax) {
        this.countMax = countMax;
    }

    /** Starts with one element and grows gradually, because a few elements reveal little about the next ones. */
    int next(long budgetBytes) {
        if (elements == 0) {
            return lastCount == 0 ? 1 : (int) Math.min(countMax, lastCount * GROWTH);
        }
        long elementBytes = Math.max(meanBytes(), lastBytes) + FRAMING_BYTES;
        return Math.clamp(Math.min(budgetBytes / elementBytes, lastCount * GROWTH), 1, countMax);
    }

    /** Records a page, for which {@code requested} elements were requested and {@code count} have arrived. */
    void record(int requested, int count, Reply page) {
        long pageBytes = bytesOf(page);
        lastCount = requested;
        lastBytes = pageBytes / Math.max(1, count);
        elements += count;
        bytes += pageBytes;
    }

    long meanBytes() {
        return bytes / Math.max(1, elements);
    }

    private static long bytesOf(Reply reply) {
        if (reply instanceof Reply.Bulk(byte[] content)) {
            return content.length;
        }
        long sum = 0;
        for (Reply element : reply.elements()) {
            sum += bytesOf(element);
        }
        return sum;
    }
}
