package dev.vedette.timeseries.series;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one series.
 *
 * @param retentionMillis how far samples may precede the newest one, or 0 for no limit
 * @param policy null if the directive applies, which only a loaded series can specify
 * @param ignoredMillis with {@code ignoredDifference}, how close to the newest sample a new one must be to be dropped
 */
public record SeriesOptions(
        long retentionMillis,
        boolean compressed,
        int chunkBytes,
        @Nullable DuplicatePolicy policy,
        long ignoredMillis,
        double ignoredDifference,
        List<Label> labels) {

    public static final int CHUNK_BYTES_MIN = 48;
    public static final int CHUNK_BYTES_MAX = 1 << 20;

    public SeriesOptions {
        labels = List.copyOf(labels);
    }

    public String encoding() {
        return compressed ? "compressed" : "uncompressed";
    }
}
