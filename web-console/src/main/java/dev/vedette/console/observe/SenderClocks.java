package dev.vedette.console.observe;

import java.util.HashMap;
import java.util.Map;

/**
 * Converts the timestamps of other processes to the console's clock. A sender's offset is the least difference between arrival and
 * timestamp of its recent messages, so neither clock skew nor a stalled event bus moves an event. Not thread-safe.
 */
final class SenderClocks {

    /** An offset is forgotten after at most twice this time, in case a clock has been set. */
    private static final long WINDOW_MILLIS = 300_000;

    private record Offsets(long sinceMillis, long current, long previous) {}

    private final Map<String, Offsets> bySender = new HashMap<>();

    /** Records a message, and returns the time on the console's clock at which it was sent. */
    long observe(String sender, long sentMillis, long nowMillis) {
        long sample = nowMillis - sentMillis;
        Offsets known = bySender.get(sender);
        long age = known == null ? Long.MAX_VALUE : Math.abs(nowMillis - known.sinceMillis);
        Offsets next = known == null || age > 2 * WINDOW_MILLIS
                ? new Offsets(nowMillis, sample, sample)
                : age > WINDOW_MILLIS
                        ? new Offsets(nowMillis, sample, known.current)
                        : new Offsets(known.sinceMillis, Math.min(known.current, sample), known.previous);
        if (known != null || bySender.size() < DeploymentState.NODES_MAX) {
            bySender.put(sender, next);
        }
        return sentMillis + Math.min(next.current, next.previous);
    }
}
