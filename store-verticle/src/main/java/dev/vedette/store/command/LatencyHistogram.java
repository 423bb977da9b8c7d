package dev.vedette.store.command;

import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/**
 * A log-linear histogram of one command's latencies. It uses the same buckets as Redis, so it reports the same
 * percentiles.
 *
 * <pre>
 *   nanoseconds    0 .. 255    256 .. 511   512 .. 1023   ...   up to 1 s
 *   buckets          256           128          128       128 per power of two
 *   bucket width      1             2            4        ...
 * </pre>
 *
 * <p>Recording takes a few instructions, and allocates only when a new maximum needs more buckets.
 */
@ApiStatus.Internal
public final class LatencyHistogram {

    private static final int HALF_BITS = 7;
    private static final int HALF = 1 << HALF_BITS;
    private static final long NANOS_MAX = 1_000_000_000L;

    private long[] cells = new long[2 * HALF];
    /** The sum of each group of {@link #HALF} buckets, so that a percentile query can skip whole groups. */
    private long[] halves = new long[2];

    private long count;

    /** Records one duration. */
    public void record(long nanos) {
        int cell = cell(Math.clamp(nanos, 1, NANOS_MAX));
        if (cell >= cells.length) {
            cells = Arrays.copyOf(cells, (cell | HALF - 1) + 1);
            halves = Arrays.copyOf(halves, cells.length >>> HALF_BITS);
        }
        cells[cell]++;
        halves[cell >>> HALF_BITS]++;
        count++;
    }

    /** Returns the number of recorded durations. */
    public long count() {
        return count;
    }

    private static int cell(long nanos) {
        int scale = 64 - Long.numberOfLeadingZeros(nanos | 2 * HALF - 1) - (HALF_BITS + 1);
        return (scale << HALF_BITS) + (int) (nanos >>> scale);
    }

    private static long highest(int cell) {
        int scale = Math.max(0, (cell >>> HALF_BITS) - 1);
        long within = cell - ((long) scale << HALF_BITS);
        return (within + 1 << scale) - 1;
    }

    /** Returns the percentile in nanoseconds, as the upper bound of its bucket. */
    public long percentileNanos(double percent) {
        long wanted = Math.max(1, (long) (Math.min(percent, 100) / 100 * count + 0.5));
        long seen = 0;
        int half = 0;
        while (half < halves.length && seen + halves[half] < wanted) {
            seen += halves[half++];
        }
        for (int cell = half << HALF_BITS; cell < cells.length; cell++) {
            seen += cells[cell];
            if (seen >= wanted) {
                return highest(cell);
            }
        }
        return 0;
    }

    /**
     * Returns the total count of the buckets whose upper bound is above {@code afterNanos} and at most {@code
     * upToNanos}.
     */
    public long countBetween(long afterNanos, long upToNanos) {
        int end = cellAfter(upToNanos);
        long seen = 0;
        for (int cell = cellAfter(afterNanos); cell < end; cell++) {
            seen += cells[cell];
        }
        return seen;
    }

    /** Returns the first bucket whose upper bound is above {@code nanos}. */
    private int cellAfter(long nanos) {
        return nanos > 2 * NANOS_MAX ? cells.length : Math.min(cells.length, cell(nanos + 1));
    }
}
