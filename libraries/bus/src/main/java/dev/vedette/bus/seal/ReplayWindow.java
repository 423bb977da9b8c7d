package dev.vedette.bus.seal;

/**
 * A sliding anti-replay window for one sender. Accepts each sequence number once, in any order, within the latest
 * {@value #SIZE} numbers.
 */
public final class ReplayWindow {

    static final int SIZE = 1024;

    private final long first;
    private final long[] taken = new long[SIZE / Long.SIZE];
    /** The highest accepted number plus one. */
    private long next;

    /** Creates a window that rejects all numbers below {@code first}. */
    public ReplayWindow(long first) {
        this.first = first;
        this.next = first;
    }

    /** Accepts a number. Returns false if it was accepted before or is too old to check. */
    public boolean take(long number) {
        if (number < first || number < next - SIZE || (number < next && isTaken(number))) {
            return false;
        }
        // Clear the bits of the skipped numbers, which still hold values from the previous window.
        for (long skipped = Math.max(next, number - SIZE + 1); skipped < number; skipped++) {
            taken[word(skipped)] &= ~bit(skipped);
        }
        taken[word(number)] |= bit(number);
        next = Math.max(next, number + 1);
        return true;
    }

    private boolean isTaken(long number) {
        return (taken[word(number)] & bit(number)) != 0;
    }

    private static int word(long number) {
        return (int) (number / Long.SIZE % (SIZE / Long.SIZE));
    }

    private static long bit(long number) {
        return 1L << (number % Long.SIZE);
    }
}
