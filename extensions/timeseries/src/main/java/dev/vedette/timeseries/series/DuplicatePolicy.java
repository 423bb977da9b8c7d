package dev.vedette.timeseries.series;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Decides the value of a timestamp that is written twice. The RDB form numbers the policies in this order, from 1. */
public enum DuplicatePolicy {
    BLOCK,
    LAST,
    FIRST,
    MIN,
    MAX,
    SUM;

    /** Returns the policy with this name in any case, or null. */
    public static @Nullable DuplicatePolicy named(String name) {
        return Arrays.stream(values())
                .filter(policy -> policy.name().equalsIgnoreCase(name))
                .findAny()
                .orElse(null);
    }

    boolean refuses(double old, double value) {
        return this == BLOCK || (this != FIRST && this != LAST && Double.isNaN(old) != Double.isNaN(value));
    }

    /** Under any policy, a number prevails over NaN. */
    double merge(double old, double value) {
        if (Double.isNaN(old) || Double.isNaN(value)) {
            return Double.isNaN(old) ? value : old;
        }
        return switch (this) {
            case BLOCK, FIRST -> old;
            case LAST -> value;
            case MIN -> old < value ? old : value;
            case MAX -> old > value ? old : value;
            case SUM -> old + value;
        };
    }
}
