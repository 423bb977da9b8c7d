package dev.vedette.timeseries.aggregate;

/** Divides time into intervals of equal length. One of them starts at {@code alignment}. The first and the last one may be shorter. */
public record Buckets(long durationMillis, long alignment) {

    /** Returns the first timestamp of the bucket that contains this one. */
    public long start(long time) {
        return Math.max(0, time - offset(time));
    }

    /** Returns the last timestamp of the bucket that contains this one. */
    public long last(long time) {
        return saturatedSum(time, durationMillis - 1 - offset(time));
    }

    /** Returns the start of the following bucket. */
    public long end(long time) {
        return saturatedSum(last(time), 1);
    }

    private long offset(long time) {
        return Math.floorMod(time - alignment, durationMillis);
    }

    /** Adds two non-negative numbers, and stops at {@link Long#MAX_VALUE}. */
    public static long saturatedSum(long first, long second) {
        return first + Math.min(second, Long.MAX_VALUE - first);
    }
}
