package dev.vedette.timeseries.samples;

/** A cursor over rows that have a timestamp and at least one value. It starts before the first row. */
public interface Rows {

    /** Moves to the next row. Returns false at the end, and must not be called again then. */
    boolean next();

    /** Returns the row's timestamp in milliseconds. */
    long time();

    double value(int column);

    /** Returns the first value, which is the only one of a sample. */
    default double value() {
        return value(0);
    }
}
