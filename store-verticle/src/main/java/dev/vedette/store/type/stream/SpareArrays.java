package dev.vedette.store.type.stream;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A pool of arrays that stream blocks have outgrown, for reuse by other growing blocks.
 *
 * <p>A slowly written stream keeps each array long enough for it to be promoted to the old generation, where only a
 * compaction frees it. With many streams, another block soon needs the size that one has just released, so most growth
 * produces no garbage.
 *
 * <p>Each thread has its own pool of at most 1.4 MB.
 */
final class SpareArrays {

    static final int STEP_BYTES = 128;
    /** Enough for a block of the default stream-node-max-bytes. */
    static final int BYTES_MAX = 36 * STEP_BYTES;

    static final int KEPT_OF_A_SIZE = 16;

    private static final ThreadLocal<SpareArrays> OF_THREAD = ThreadLocal.withInitial(SpareArrays::new);

    /** One stack per size class. */
    private final byte[] @Nullable [] kept = new byte[BYTES_MAX / STEP_BYTES * KEPT_OF_A_SIZE][];

    private final int[] counts = new int[BYTES_MAX / STEP_BYTES];

    static SpareArrays ofThread() {
        return OF_THREAD.get();
    }

    /** Returns an array of at least the given length, with undefined content. */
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

    /** Returns an array to the pool. It must no longer be referenced elsewhere. */
    void give(byte[] array) {
        int size = array.length / STEP_BYTES - 1;
        if (array.length % STEP_BYTES == 0 && size >= 0 && size < counts.length && counts[size] < KEPT_OF_A_SIZE) {
            kept[size * KEPT_OF_A_SIZE + counts[size]++] = array;
        }
    }
}
