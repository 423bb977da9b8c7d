package dev.vedette.store.keyspace.value;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Arrays that one stream's block has outgrown, kept for the next block that grows to their size.
 *
 * <p>A slowly written stream keeps each array long enough for it to reach the old generation, where only a compaction frees
 * it. Among many streams one is always about to need what another leaves, so most growth makes no garbage at all.
 *
 * <p>Each thread has its own, at most 1.4 MB.
 */
final class SpareArrays {

    static final int STEP_BYTES = 128;
    /** Enough for a block of the default stream-node-max-bytes. */
    static final int BYTES_MAX = 36 * STEP_BYTES;

    static final int KEPT_OF_A_SIZE = 16;

    private static final ThreadLocal<SpareArrays> OF_THREAD = ThreadLocal.withInitial(SpareArrays::new);

    /** A stack for each size. */
    private final byte[] @Nullable [] kept = new byte[BYTES_MAX / STEP_BYTES * KEPT_OF_A_SIZE][];

    private final int[] counts = new int[BYTES_MAX / STEP_BYTES];

    static SpareArrays ofThread() {
        return OF_THREAD.get();
    }

    /** An array of at least that length, with any content. */
    byte[] take(int length) {
        if (length > BYTES_MAX) {
            return new byte[length];
        }
        int size = (length - 1) / STEP_BYTES;
        if (counts[size] == 0) {
            return new byte[(size + 1) * STEP_BYTES];
        }
        int top = size * KEPT_OF_A_SIZE + --counts[size];
        byte[] array = Objects.requireNonNull(kept[top]);
        kept[top] = null;
        return array;
    }

    /** Takes over an array that nobody reads any more. */
    void give(byte[] array) {
        int size = array.length / STEP_BYTES - 1;
        if (array.length % STEP_BYTES == 0 && size >= 0 && size < counts.length && counts[size] < KEPT_OF_A_SIZE) {
            kept[size * KEPT_OF_A_SIZE + counts[size]++] = array;
        }
    }
}
