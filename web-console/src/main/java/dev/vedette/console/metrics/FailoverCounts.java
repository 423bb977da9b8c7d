package dev.vedette.console.metrics;

import dev.vedette.health.view.FailoverRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts failovers per master name since the console started. The failover history drops old entries, and an aborted
 * failover may resume, so each failover is counted in its last observed state. Runs on the console's event loop.
 */
final class FailoverCounts {

    /**
     * The failover statistics of one master name.
     *
     * @param running whether a failover is in progress, starting from the first SDOWN
     * @param lastMillis duration of the latest completed failover; 0 if none has completed
     */
    record Count(String master, long done, long aborted, boolean running, long lastMillis) {
        Count with(FailoverRecord failover) {
            boolean isDone = failover.phase() == FailoverRecord.Phase.DONE;
            return new Count(
                    master,
                    done + (isDone ? 1 : 0),
                    aborted + (failover.phase() == FailoverRecord.Phase.ABORTED ? 1 : 0),
                    running || failover.phase().isRunning(),
                    isDone ? failover.durationMillis() : lastMillis);
        }
    }

    private final long startedMillis;
    private final Map<String, Count> forgotten = new TreeMap<>();
    private Map<Long, FailoverRecord> seen = new HashMap<>();

    /** Ignores failovers that ended before {@code startedMillis}, such as those restored from an earlier run. */
    FailoverCounts(long startedMillis) {
        this.startedMillis = startedMillis;
    }

    /**
     * Updates the counts from the current history. Returns a count for each master that had a failover or is in {@code
     * masters}.
     */
    List<Count> count(List<FailoverRecord> listed, List<String> masters) {
        Map<Long, FailoverRecord> present = new HashMap<>();
        listed.stream()
                .filter(failover -> failover.lastMillis() >= startedMillis)
                .forEach(failover -> present.put(failover.number(), failover));
        inOrder(seen).stream()
                .filter(failover -> !present.containsKey(failover.number()))
                .forEach(failover -> add(forgotten, failover));
        seen = present;
        Map<String, Count> counts = new TreeMap<>(forgotten);
        inOrder(present).forEach(failover -> add(counts, failover));
        masters.forEach(master -> counts.computeIfAbsent(master, FailoverCounts::none));
        return new ArrayList<>(counts.values());
    }

    private static List<FailoverRecord> inOrder(Map<Long, FailoverRecord> failovers) {
        return failovers.values().stream()
                .sorted(Comparator.comparingLong(FailoverRecord::number))
                .toList();
    }

    private static void add(Map<String, Count> counts, FailoverRecord failover) {
        counts.put(
                failover.master(),
                counts.computeIfAbsent(failover.master(), FailoverCounts::none).with(failover));
    }

    private static Count none(String master) {
        return new Count(master, 0, 0, false, 0);
    }
}
