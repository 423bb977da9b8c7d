package dev.vedette.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The samples of a response in the Prometheus text format. */
public record PrometheusText(List<Sample> samples) {

    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:][\\w:]*)(?:\\{(.*)})? (\\S+)");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\",?");

    /** One sample. Label values keep their escapes. */
    public record Sample(String metric, Map<String, String> labels, double value) {}

    /** Parses the text. Fails at a line that is neither a sample nor a comment. */
    public static PrometheusText parse(String text) {
        List<Sample> samples = new ArrayList<>();
        for (String line : text.split("\n")) {
            if (line.startsWith("#") || line.isEmpty()) {
                continue;
            }
            Matcher sample = SAMPLE.matcher(line);
            if (!sample.matches()) {
                throw new AssertionError("no sample: " + line);
            }
            Map<String, String> labels = new TreeMap<>();
            Matcher label = LABEL.matcher(sample.group(2) == null ? "" : sample.group(2));
            while (label.lookingAt()) {
                labels.put(label.group(1), label.group(2));
                label.region(label.end(), label.regionEnd());
            }
            if (label.regionStart() != label.regionEnd()) {
                throw new AssertionError("no labels: " + line);
            }
            samples.add(new Sample(sample.group(1), labels, Double.parseDouble(sample.group(3))));
        }
        return new PrometheusText(samples);
    }

    /** Returns the names of all metrics. */
    public Set<String> metrics() {
        Set<String> names = new TreeSet<>();
        samples.forEach(sample -> names.add(sample.metric));
        return names;
    }

    /** Returns the value of the only sample that has at least these labels. */
    public double value(String metric, String... namesAndValues) {
        List<Sample> found = samples.stream()
                .filter(sample -> sample.metric.equals(metric) && hasLabels(sample, namesAndValues))
                .toList();
        if (found.size() != 1) {
            throw new AssertionError(metric + " " + List.of(namesAndValues) + " is there " + found.size() + " times");
        }
        return found.getFirst().value;
    }

    private static boolean hasLabels(Sample sample, String... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (!namesAndValues[i + 1].equals(sample.labels.get(namesAndValues[i]))) {
                return false;
            }
        }
        return true;
    }
}
