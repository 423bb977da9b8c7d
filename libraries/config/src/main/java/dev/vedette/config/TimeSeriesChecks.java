package dev.vedette.config;

import org.jspecify.annotations.Nullable;

/** Validates the time series directives. Each method returns the error, or null. */
final class TimeSeriesChecks {

    /** Up to ten digits, so that no unit overflows. */
    private static final String DURATION = "[1-9]\\d{0,9}[msMhd]";

    private static final String RULE =
            "(?i:min|max|sum|avg|count|countnan|countall|first|last|range|twa|(std|var)\\.[ps]):" + DURATION + "(:("
                    + DURATION + "|0[msMhd]?)){1,2}";

    private TimeSeriesChecks() {}

    static @Nullable String badChunkSize(String text) {
        int bytes = text.matches("\\d{1,7}") ? Integer.parseInt(text) : 0;
        return bytes >= 48 && bytes <= 1 << 20 && bytes % 8 == 0
                ? null
                : "argument must be a multiple of 8 between 48 and 1048576";
    }

    static @Nullable String badDifference(String text) {
        boolean valid =
                text.matches("(\\d++\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?") && Double.isFinite(Double.parseDouble(text));
        return valid ? null : "argument must be a number that is not negative";
    }

    static @Nullable String badPolicy(String text) {
        for (String rule : text.split(";", -1)) {
            if (!rule.isEmpty() && !rule.matches(RULE)) {
                return "each rule must have the form aggregator:duration:retention[:alignment], such as avg:1M:30d";
            }
        }
        return null;
    }
}
