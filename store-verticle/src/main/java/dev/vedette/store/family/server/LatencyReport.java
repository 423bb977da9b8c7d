package dev.vedette.store.family.server;

import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.state.stats.LatencyMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Builds the human-readable reports of LATENCY GRAPH and LATENCY DOCTOR. */
final class LatencyReport {

    private static final int COLUMNS_MAX = 80;
    private static final int ROWS = 4;

    private LatencyReport() {}

    // ------------------------------------------------------------------ GRAPH

    /**
     * Draws the latest samples as bars. Each sample's age is written vertically below its bar.
     *
     * <pre>
     *   command - high 500 ms, low 300 ms (all time high 500 ms)
     *   ----------------...
     *     #
     *    #|
     *    ||
     *   _||
     *
     *   321
     *   sss
     * </pre>
     */
    static String graph(String name, LatencyMonitor.Event event, long nowSeconds) {
        List<LatencyMonitor.Sample> all = event.samples();
        List<LatencyMonitor.Sample> samples = all.subList(Math.max(0, all.size() - COLUMNS_MAX), all.size());
        long high =
                samples.stream().mapToLong(LatencyMonitor.Sample::millis).max().orElse(0);
        long low =
                samples.stream().mapToLong(LatencyMonitor.Sample::millis).min().orElse(0);
        StringBuilder text = new StringBuilder(name + " - high " + high + " ms, low " + low + " ms (all time high "
                + event.maxMillis() + " ms)\n" + "-".repeat(COLUMNS_MAX) + "\n");
        // Each row shows two height steps. The lowest sample is one step high.
        ToIntFunction<LatencyMonitor.Sample> steps =
                sample -> high == low ? 1 : 1 + (int) ((2 * ROWS - 1) * (sample.millis() - low) / (high - low));
        for (int row = ROWS - 1; row >= 0; row--) {
            for (LatencyMonitor.Sample sample : samples) {
                int above = steps.applyAsInt(sample) - 2 * row;
                text.append(above <= 0 ? ' ' : above == 1 ? '_' : above == 2 ? '#' : '|');
            }
            text.append('\n');
        }
        text.append('\n');
        appendLabels(text, samples, nowSeconds);
        return text.toString();
    }

    private static void appendLabels(StringBuilder text, List<LatencyMonitor.Sample> samples, long nowSeconds) {
        List<String> labels = samples.stream()
                .map(sample -> age(nowSeconds - sample.timeSeconds()))
                .toList();
        int longest = labels.stream().mapToInt(String::length).max().orElse(0);
        for (int i = 0; i < longest; i++) {
            for (String label : labels) {
                text.append(i < label.length() ? label.charAt(i) : ' ');
            }
            text.append('\n');
        }
    }

    private static String age(long seconds) {
        if (seconds < 60) {
            return seconds + "s";
        }
        if (seconds < 3600) {
            return seconds / 60 + "m";
        }
        return seconds < 86_400 ? seconds / 3600 + "h" : seconds / 86_400 + "d";
    }

    // ------------------------------------------------------------------ DOCTOR

    /** Returns a summary of the latency spikes with suggested remedies. */
    static String advice(Settings settings, LatencyMonitor latency) {
        if (settings.latencyThresholdMillis == 0) {
            return "Latency monitoring is off. Enable it with CONFIG SET latency-monitor-threshold <milliseconds>;"
                    + " start with the delay that your users would notice.\n";
        }
        Map<String, LatencyMonitor.Event> events = latency.events();
        if (events.isEmpty()) {
            return "Nothing has taken " + settings.latencyThresholdMillis
                    + " ms or longer since latency monitoring started.\n";
        }
        StringBuilder text = new StringBuilder("Latency spikes were recorded:\n\n");
        int number = 1;
        for (Map.Entry<String, LatencyMonitor.Event> event : events.entrySet()) {
            text.append(number++).append(". ").append(describe(event.getKey(), event.getValue()));
        }
        text.append("\nSuggestions:\n\n");
        for (String advice : remedies(events)) {
            text.append("- ").append(advice).append('\n');
        }
        return text.toString();
    }

    private static String describe(String name, LatencyMonitor.Event event) {
        List<LatencyMonitor.Sample> samples = event.samples();
        double average = samples.stream()
                .mapToLong(LatencyMonitor.Sample::millis)
                .average()
                .orElse(0);
        double deviation = samples.stream()
                .mapToDouble(sample -> Math.abs(sample.millis() - average))
                .average()
                .orElse(0);
        long span = samples.getLast().timeSeconds() - samples.getFirst().timeSeconds();
        double period = samples.size() == 1 ? 0 : (double) span / (samples.size() - 1);
        return name + ": " + samples.size() + " latency spikes (average " + Math.round(average) + "ms, mean deviation "
                + Math.round(deviation) + "ms, period " + ReadableNumbers.fixed(period, 2) + " sec). Longest ever "
                + event.maxMillis() + "ms.\n";
    }

    private static List<String> remedies(Map<String, LatencyMonitor.Event> events) {
        List<String> advice = new ArrayList<>();
        if (events.containsKey("command")) {
            advice.add("Find the slow commands with SLOWLOG GET. They are usually those that scan a whole collection.");
        }
        if (events.containsKey("fast-command")) {
            advice.add("Commands that are normally fast were slow. Check the GC log, the CPU load and swapping.");
        }
        if (events.keySet().stream().anyMatch(name -> name.startsWith("aof"))) {
            advice.add("AOF writes are slow. Use appendfsync everysec or a faster disk.");
        }
        if (events.containsKey("expire-cycle")) {
            advice.add("Many keys expire at the same time. Add jitter to their TTLs.");
        }
        if (events.keySet().stream().anyMatch(name -> name.startsWith("eviction"))) {
            advice.add("Eviction is delaying clients. Raise maxmemory or store less data.");
        }
        if (advice.isEmpty()) {
            advice.add("Check for other activity on the host at the times of the spikes.");
        }
        return advice;
    }
}
