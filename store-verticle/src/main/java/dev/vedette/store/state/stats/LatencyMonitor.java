package dev.vedette.store.state.stats;

import dev.vedette.store.state.instance.Instance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records latency spikes for the LATENCY command: the most recent samples of each event type, at most one per second.
 * Durations below latency-monitor-threshold are ignored.
 */
public final class LatencyMonitor {

    /** The number of samples kept per event. */
    private static final int SAMPLES_MAX = 160;

    /** The highest latency within one second. */
    public record Sample(long timeSeconds, long millis) {}

    /** The samples of one event, oldest first. */
    public static final class Event {
        private final List<Sample> samples = new ArrayList<>();
        private long maxMillis;

        /** Returns the samples, oldest first. There is at least one. */
        public List<Sample> samples() {
            return Collections.unmodifiableList(samples);
        }

        public Sample latest() {
            return samples.getLast();
        }

        /** Returns the highest latency since the last reset, including samples that have been dropped. */
        public long maxMillis() {
            return maxMillis;
        }

        private void add(long timeSeconds, long millis) {
            maxMillis = Math.max(maxMillis, millis);
            if (!samples.isEmpty() && samples.getLast().timeSeconds == timeSeconds) {
                Sample last = samples.removeLast();
                samples.add(new Sample(timeSeconds, Math.max(last.millis, millis)));
                return;
            }
            if (samples.size() == SAMPLES_MAX) {
                samples.removeFirst();
            }
            samples.add(new Sample(timeSeconds, millis));
        }
    }

    private final Instance instance;
    private final Map<String, Event> events = new TreeMap<>();

    public LatencyMonitor(Instance instance) {
        this.instance = instance;
    }

    /**
     * Records a duration if it reaches the threshold.
     *
     * @param event the event name, such as command, fast-command, expire-cycle, eviction-cycle or aof-fsync-always
     */
    public void add(String event, long millis, long nowMillis) {
        long threshold = instance.settings().latencyThresholdMillis;
        if (threshold > 0 && millis >= threshold) {
            events.computeIfAbsent(event, e -> new Event()).add(nowMillis / 1000, millis);
        }
    }

    /** Returns all recorded events by name. */
    public Map<String, Event> events() {
        return Collections.unmodifiableMap(events);
    }

    /** Returns the event with the name, or null. */
    public @Nullable Event event(String name) {
        return events.get(name);
    }

    /** Removes an event's samples. Returns false if it had none. */
    public boolean reset(String name) {
        return events.remove(name) != null;
    }

    /** Removes all events and returns how many there were. */
    public int reset() {
        int count = events.size();
        events.clear();
        return count;
    }
}
