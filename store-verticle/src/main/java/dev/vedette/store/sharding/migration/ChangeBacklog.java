package dev.vedette.store.sharding.migration;

import dev.vedette.store.persistence.snapshot.SlotSnapshot;
import java.util.ArrayDeque;
import java.util.Arrays;

/** The changes of migrating slots that have not been sent yet, in chunks. A chunk may end inside a command. */
final class ChangeBacklog {

    private final ArrayDeque<byte[]> full = new ArrayDeque<>();
    private final byte[] last = new byte[SlotSnapshot.CHUNK_BYTES];
    private int lastLength;

    void add(byte[] array, int from, int to) {
        for (int at = from; at < to; ) {
            int count = Math.min(to - at, last.length - lastLength);
            System.arraycopy(array, at, last, lastLength, count);
            at += count;
            lastLength += count;
            if (lastLength == last.length) {
                full.add(last.clone());
                lastLength = 0;
            }
        }
    }

    /** Removes and returns the oldest chunk. The backlog must not be empty. */
    byte[] take() {
        if (!full.isEmpty()) {
            return full.remove();
        }
        byte[] chunk = Arrays.copyOf(last, lastLength);
        lastLength = 0;
        return chunk;
    }

    long bytes() {
        return (long) full.size() * last.length + lastLength;
    }

    void clear() {
        full.clear();
        lastLength = 0;
    }
}
