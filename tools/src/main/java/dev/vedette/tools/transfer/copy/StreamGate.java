package dev.vedette.tools.transfer.copy;

import java.util.Arrays;

/**
 * Stops a feed at an exact replication offset, so that the target can be compared with a reading of the source at that offset.
 * Any thread may set the limit; the other methods are for the feed's thread.
 */
final class StreamGate {

    private volatile long limit = Long.MAX_VALUE;
    private byte[] withheld = {};
    private long offset;

    /** Lets the stream pass up to this offset: 0 stops it at once, and {@link Long#MAX_VALUE} opens the gate. */
    void limit(long lastOffset) {
        limit = lastOffset;
    }

    void startAt(long snapshotOffset) {
        offset = snapshotOffset;
        withheld = new byte[0];
    }

    boolean isEmpty() {
        return withheld.length == 0;
    }

    /** Adds the next bytes of the stream to the empty gate. */
    void fill(byte[] bytes) {
        withheld = bytes;
    }

    /** Removes and returns the bytes that may pass. */
    byte[] drain() {
        byte[] bytes = withheld;
        int count = Math.clamp(limit - offset, 0, bytes.length);
        offset += count;
        withheld = count == 0 ? bytes : Arrays.copyOfRange(bytes, count, bytes.length);
        return count == bytes.length ? bytes : Arrays.copyOf(bytes, count);
    }
}
