package dev.vedette.console.observe;

/**
 * A ring buffer of a node's metrics for the last ten minutes, at about one sample per second. Not thread-safe; owned by
 * {@link DeploymentState}.
 */
public final class MetricSamples {

    /** Ten minutes at one sample per second. */
    public static final int SAMPLES_MAX = 600;

    /** A sample that follows the previous one by less than this is dropped. */
    static final long SPACING_MILLIS = 900;

    /** One sample. The time is on the console's clock, and {@code offset} is the replication offset. */
    public record Sample(long atMillis, long opsPerSecond, long memoryBytes, long offset) {}

    private final Sample[] ring = new Sample[SAMPLES_MAX];
    private long count;

    void add(Sample sample) {
        if (count > 0 && sample.atMillis() - latest().atMillis() < SPACING_MILLIS) {
            return;
        }
        ring[(int) (count++ % SAMPLES_MAX)] = sample;
    }

    /** Returns the total number of samples added; the latest has the index {@code count() - 1}. */
    public long count() {
        return count;
    }

    /** Returns the index of the oldest retained sample. */
    public long first() {
        return Math.max(0, count - SAMPLES_MAX);
    }

    /** Returns a sample by index, from {@link #first()} to {@code count() - 1}. */
    public Sample get(long number) {
        if (number < first() || number >= count) {
            throw new IndexOutOfBoundsException("sample " + number + " of " + first() + ".." + count);
        }
        return ring[(int) (number % SAMPLES_MAX)];
    }

    /**
     * Returns the time of the first retained sample whose offset exceeds {@code offset}, or -1. This dates the oldest
     * write that a replica at that offset is missing.
     */
    long passedMillis(long offset) {
        long passed = -1;
        for (long number = count - 1; number >= first() && get(number).offset() > offset; number--) {
            passed = get(number).atMillis();
        }
        return passed;
    }

    private Sample latest() {
        return get(count - 1);
    }
}
