package dev.vedette.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Collects the samples of one scrape and writes them grouped by metric. A duplicate sample replaces the earlier one.
 * Not thread-safe.
 */
public final class Samples {

    enum Type {
        GAUGE,
        COUNTER,
        /**
         * For a counter whose name does not end in {@code _total}; the library would append that suffix to a COUNTER.
         */
        UNTYPED
    }

    private record Metric(Type type, String help, Map<Labels, Double> values) {}

    private final Map<String, Metric> metrics = new LinkedHashMap<>();

    /** Adds a gauge sample; skips NaN. */
    public void gauge(String name, String help, Labels labels, double value) {
        add(Type.GAUGE, name, help, labels, value);
    }

    /** Adds a counter sample; skips NaN and negative values. */
    public void counter(String name, String help, Labels labels, double value) {
        add(Type.COUNTER, name, help, labels, value);
    }

    void add(Type type, String name, String help, Labels labels, double value) {
        if (Double.isNaN(value) || type == Type.COUNTER && value < 0) {
            return;
        }
        metrics.computeIfAbsent(name, first -> new Metric(type, help, new LinkedHashMap<>()))
                .values
                .put(labels, value);
    }

    /** Returns the content type of {@link #text}. */
    static String contentType() {
        return PrometheusTextFormatWriter.CONTENT_TYPE;
    }

    /** Renders all samples in the Prometheus text format. */
    public Buffer text() {
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        metrics.forEach((name, metric) -> all.metricSnapshot(snapshot(name, metric)));
        ByteArrayOutputStream out = new ByteArrayOutputStream(64 << 10);
        try {
            PrometheusTextFormatWriter.create().write(out, all.build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Buffer.buffer(out.toByteArray());
    }

    private static MetricSnapshot snapshot(String name, Metric metric) {
        return switch (metric.type) {
            case GAUGE -> {
                GaugeSnapshot.Builder made = GaugeSnapshot.builder().name(name).help(metric.help);
                metric.values.forEach((labels, value) -> made.dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(labels)
                        .value(value)
                        .build()));
                yield made.build();
            }
            case COUNTER -> {
                CounterSnapshot.Builder made =
                        CounterSnapshot.builder().name(name).help(metric.help);
                metric.values.forEach((labels, value) -> made.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(labels)
                        .value(value)
                        .build()));
                yield made.build();
            }
            case UNTYPED -> {
                UnknownSnapshot.Builder made =
                        UnknownSnapshot.builder().name(name).help(metric.help);
                metric.values.forEach((labels, value) -> made.dataPoint(UnknownDataPointSnapshot.builder()
                        .labels(labels)
                        .value(value)
                        .build()));
                yield made.build();
            }
        };
    }
}
