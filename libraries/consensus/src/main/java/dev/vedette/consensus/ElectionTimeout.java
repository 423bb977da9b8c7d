package dev.vedette.consensus;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The election timeout in force. It exceeds the configured one while heartbeats are repeatedly late, as on a machine
 * without spare CPU, and while the group rests. A crash or a single process pause does not raise it. Thread-safe.
 */
final class ElectionTimeout {

    private static final int MAX_FACTOR = 8;
    private static final int WINDOW_SECONDS = 30;
    private static final int IGNORED_GAPS = 2;

    /** The default. A leader with a longer timeout must assume that its followers have this one. */
    static final long SHORT_MS = 500;

    /** The timeout while the group rests. Ratis then sends a heartbeat after half of it. */
    static final long REST_MS = 2500;

    private final long configuredMs;
    private final LongSupplier clockMs;
    private final Map<String, Long> lastHeartbeatMs = new HashMap<>();

    /** One value per second, because a pause of this process delays the heartbeats of all peers. */
    private final TreeMap<Long, Long> longestGapMs = new TreeMap<>();

    private long restUntilMs = Long.MIN_VALUE;

    ElectionTimeout(long configuredMs, LongSupplier clockMs) {
        this.configuredMs = configuredMs;
        this.clockMs = clockMs;
    }

    /** After a rest, the long timeout lasts until the leader's frequent heartbeats have arrived. */
    synchronized void rest(boolean resting) {
        restUntilMs = resting ? Long.MAX_VALUE : Math.min(restUntilMs, clockMs.getAsLong() + 2 * configuredMs);
    }

    /** Records a heartbeat from a leader, or a follower's reply to one. */
    synchronized void heartbeat(String voterId) {
        long nowMs = clockMs.getAsLong();
        // A longer gap is an outage, which no permitted timeout would cover.
        lastHeartbeatMs.values().removeIf(lastMs -> nowMs - lastMs > MAX_FACTOR * configuredMs);
        Long lastMs = lastHeartbeatMs.put(voterId, nowMs);
        if (lastMs != null && lastMs >= restUntilMs && nowMs - lastMs > configuredMs * 3 / 4) {
            longestGapMs.merge(nowMs / 1000, nowMs - lastMs, Math::max);
        }
    }

    /** Returns whether heartbeats at half this timeout are frequent, and none has been late recently. */
    synchronized boolean toleratesHalfPeriod() {
        return millis() <= SHORT_MS && longestGapMs.isEmpty();
    }

    synchronized long millis() {
        return Math.max(measuredMs(), clockMs.getAsLong() < restUntilMs ? REST_MS : 0);
    }

    private long measuredMs() {
        longestGapMs.headMap(clockMs.getAsLong() / 1000 - WINDOW_SECONDS).clear();
        if (longestGapMs.size() <= IGNORED_GAPS) {
            return configuredMs;
        }
        long gapMs = longestGapMs.values().stream()
                .sorted(Comparator.reverseOrder())
                .toList()
                .get(IGNORED_GAPS);
        return Math.min(2 * gapMs, MAX_FACTOR * configuredMs);
    }
}
