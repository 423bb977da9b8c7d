package dev.vedette.store.state.stats;

import java.util.Arrays;

/** A counter's rate of increase, averaged over the last sixteen samples, for INFO's instantaneous_* fields. */
public final class Rate {

    private static final int SAMPLES = 16;

    private final long[] perSecond = new long[SAMPLES];
    private int next;
    private long lastMillis;
    private long lastReading;

    /** Records the counter's current value as a sample. */
    void sample(long nowMillis, long reading) {
        long millis = nowMillis - lastMillis;
        perSecond[next] = lastMillis == 0 || millis <= 0 ? 0 : Math.max(0, (reading - lastReading) * 1000 / millis);
        next = (next + 1) % SAMPLES;
        lastMillis = nowMillis;
        lastReading = reading;
    }

    /** Returns the average increase per second. */
    public long perSecond() {
        return Arrays.stream(perSecond).sum() / SAMPLES;
    }

    /** Discards all samples. The counter must restart from 0. */
    void reset() {
        Arrays.fill(perSecond, 0);
        lastReading = 0;
    }
}
