package dev.vedette.timeseries.aggregate;

import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/** The state of an {@link Aggregator} within one bucket. Its fields are those that Redis saves for an open bucket. */
public abstract class Accumulator implements Cloneable {

    /** Adds a sample that the aggregator {@linkplain Aggregator#accepts accepts}. Timestamps must increase. */
    public abstract void add(long time, double value);

    /** Returns the result. Requires a sample. */
    public abstract double result();

    /** Returns the result for a bucket without a sample. */
    public double emptyResult() {
        return Double.NaN;
    }

    /** Sets the bounds of the bucket, before its first sample. */
    public void begin(long start, long end) {}

    /** Receives the accumulator of the previous bucket with samples, for its last sample. Call before the first sample. */
    public void follow(Accumulator previous) {}

    /** Receives the nearest sample before the bucket. Call before the first sample. */
    public void precededBy(long time, double value) {}

    /** Receives the nearest sample after the bucket. Call after the last sample. */
    public void followedBy(long time, double value) {}

    public abstract void write(ModuleWriter out) throws IOException;

    /** Reads the fields of any supported version into a new accumulator. */
    public abstract void read(ModuleReader in) throws IOException;

    @Override
    public final Accumulator clone() {
        try {
            return (Accumulator) super.clone();
        } catch (CloneNotSupportedException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
