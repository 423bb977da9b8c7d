package dev.vedette.timeseries.aggregate;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The functions that combine samples. The RDB form numbers them in this order, from 1. */
public enum Aggregator {
    MIN("min"),
    MAX("max"),
    SUM("sum"),
    AVG("avg"),
    COUNT("count"),
    FIRST("first"),
    LAST("last"),
    RANGE("range"),
    STD_P("std.p"),
    STD_S("std.s"),
    VAR_P("var.p"),
    VAR_S("var.s"),
    TWA("twa"),
    COUNT_NAN("countnan"),
    COUNT_ALL("countall");

    private final String word;

    Aggregator(String word) {
        this.word = word;
    }

    /** Returns the aggregator with this name in any case, or null. */
    public static @Nullable Aggregator named(String name) {
        return Arrays.stream(values())
                .filter(candidate -> candidate.word.equalsIgnoreCase(name))
                .findAny()
                .orElse(null);
    }

    public String word() {
        return word;
    }

    public String upperCase() {
        return word.toUpperCase(Locale.ROOT);
    }

    public boolean isCount() {
        return this == COUNT || this == COUNT_NAN || this == COUNT_ALL;
    }

    /** Returns false for a value that the aggregator skips. */
    public boolean accepts(double value) {
        return this == COUNT_ALL || Double.isNaN(value) == (this == COUNT_NAN);
    }

    public Accumulator newAccumulator() {
        return switch (this) {
            case MIN, MAX, RANGE -> new Accumulators.Extremes(this);
            case SUM, COUNT, COUNT_NAN, COUNT_ALL -> new Accumulators.Total(this);
            case AVG -> new Accumulators.Mean();
            case FIRST -> new Accumulators.First();
            case LAST -> new Accumulators.Last();
            case STD_P, STD_S, VAR_P, VAR_S -> new Accumulators.Spread(this);
            case TWA -> new TimeWeightedMean();
        };
    }
}
