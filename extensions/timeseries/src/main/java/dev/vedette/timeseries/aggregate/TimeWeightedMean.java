package dev.vedette.timeseries.aggregate;

import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/** The mean height of the line through the samples. It extends to a bound of the bucket only if there is a sample beyond that bound. */
public final class TimeWeightedMean extends Accumulator {

    private double area;
    private long previousTime;
    private double previousValue;
    private long start;
    private long end;

    /** The interval that {@link #area} covers. */
    private long coveredFrom;

    private long coveredTo;
    private boolean preceded;
    private long count;

    /** Returns the height at {@code time} of the straight line through two samples. */
    public static double interpolate(long time, long leftTime, double left, long rightTime, double right) {
        return left + (double) (time - leftTime) * (right - left) / (double) (rightTime - leftTime);
    }

    @Override
    public void begin(long bucketStart, long bucketEnd) {
        start = bucketStart;
        end = bucketEnd;
    }

    @Override
    public void follow(Accumulator previous) {
        if (previous instanceof TimeWeightedMean other && other.count > 0) {
            precededBy(other.previousTime, other.previousValue);
        }
    }

    @Override
    public void precededBy(long time, double value) {
        previousTime = time;
        previousValue = value;
        preceded = true;
    }

    @Override
    public void add(long time, double value) {
        if (count++ > 0) {
            addTrapezoid(previousValue, value, time - previousTime);
        } else if (preceded) {
            coveredFrom = start;
            addTrapezoid(interpolate(start, previousTime, previousValue, time, value), value, time - start);
        } else {
            coveredFrom = time;
        }
        coveredTo = time;
        previousTime = time;
        previousValue = value;
    }

    @Override
    public void followedBy(long time, double value) {
        addTrapezoid(previousValue, interpolate(end, previousTime, previousValue, time, value), end - previousTime);
        coveredTo = end;
    }

    private void addTrapezoid(double left, double right, long millis) {
        area += (left + right) * (double) millis / 2;
    }

    @Override
    public double result() {
        return coveredTo == coveredFrom ? previousValue : area / (double) (coveredTo - coveredFrom);
    }

    @Override
    public void write(ModuleWriter out) throws IOException {
        out.doubleValue(area);
        out.unsigned(previousTime);
        out.doubleValue(previousValue);
        // The last field is the direction, which is always forwards in a rule.
        for (long field : new long[] {start, end, coveredFrom, coveredTo, preceded ? 0 : 1, count, 0}) {
            out.unsigned(field);
        }
    }

    @Override
    public void read(ModuleReader in) throws IOException {
        area = in.doubleValue();
        previousTime = in.unsigned();
        previousValue = in.doubleValue();
        start = in.unsigned();
        end = in.unsigned();
        coveredFrom = in.unsigned();
        coveredTo = in.unsigned();
        preceded = in.unsigned() == 0;
        count = in.unsigned();
        in.unsigned();
    }
}
