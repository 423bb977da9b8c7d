package dev.vedette.sentinel.decide;

/**
 * The down state of an instance.
 *
 * @param down true if the instance is down: SDOWN, or ODOWN in {@link Master#down()}
 * @param downSinceMs when the instance last went down, or {@link Moment#NEVER}; kept after it recovers
 */
public record DownState(boolean down, long downSinceMs) {

    /** The state of an instance that has never been down. */
    public static final DownState UP = new DownState(false, Moment.NEVER);

    DownState goneDown(long nowMs) {
        return new DownState(true, nowMs);
    }

    DownState back() {
        return new DownState(false, downSinceMs);
    }
}
