package dev.vedette.timeseries.samples;

/** Rows with one value. {@link #next} sets both fields. */
public abstract class SampleRows implements Rows {

    protected long time;
    protected double value;

    @Override
    public final long time() {
        return time;
    }

    @Override
    public final double value(int column) {
        return value;
    }
}
