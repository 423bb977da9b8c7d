package dev.vedette.store.command;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The arrays in which running commands see their long arguments. Large allocations grow the heap without starting a GC, so a
 * free array is reused for as long as it exists, and is only weakly referenced. Thread: the store's event loop.
 */
final class ArgumentArrays {

    private static final int STEP_BYTES_MAX = 16 << 20;

    private final Deque<WeakReference<byte[]>> spare = new ArrayDeque<>();

    /** Returns an array of at least this length, with arbitrary content. */
    byte[] take(int length) {
        while (!spare.isEmpty()) {
            byte[] array = spare.pop().get();
            if (array != null && array.length >= length) {
                return array;
            }
        }
        long step = Math.clamp(Integer.highestOneBit(length), 1, STEP_BYTES_MAX);
        return new byte[(int) Math.min(Math.ceilDiv(length, step) * step, Integer.MAX_VALUE - 16)];
    }

    void giveBack(byte[] array) {
        spare.push(new WeakReference<>(array));
    }
}
