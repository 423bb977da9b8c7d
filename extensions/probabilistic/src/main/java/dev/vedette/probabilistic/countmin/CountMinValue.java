package dev.vedette.probabilistic.countmin;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.probabilistic.sketch.SketchBytes;
import dev.vedette.probabilistic.sketch.SketchLoader;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/** A count-min sketch: rows of saturating 32-bit counters. An item has one counter per row, and its count is their minimum. */
final class CountMinValue extends SketchValue {

    final int width;
    final int depth;
    private final SketchBytes counters;
    private long total;

    /** Creates an empty sketch. The caller checks its size. */
    CountMinValue(int width, int depth) {
        this.width = width;
        this.depth = depth;
        this.counters = newArray(width * depth * Integer.BYTES, 0);
    }

    private CountMinValue(CountMinValue original, boolean sharing) {
        beginCopyOf(original, sharing);
        width = original.width;
        depth = original.depth;
        counters = original.counters.copyFor(this);
        total = original.total;
    }

    private CountMinValue(int width, int depth, long total, SketchLoader loader) throws IOException {
        this.width = width;
        this.depth = depth;
        this.total = total;
        this.counters = loader.readArray(this);
    }

    long total() {
        return total;
    }

    long count(byte[] array, int offset, int length) {
        long min = COUNTER_MAX;
        for (int row = 0; row < depth; row++) {
            min = Math.min(min, counters.word(cell(array, offset, length, row, width)));
        }
        return min;
    }

    /** Adds a non-negative amount, and returns the item's new count. */
    long increment(byte[] array, int offset, int length, long amount) {
        long min = COUNTER_MAX;
        for (int row = 0; row < depth; row++) {
            int cell = cell(array, offset, length, row, width);
            long count = Math.min(COUNTER_MAX, saturatedSum(counters.word(cell), amount));
            counters.setWord(cell, count);
            min = Math.min(min, count);
        }
        total = saturatedSum(total, amount);
        return min;
    }

    /**
     * Replaces the content with the weighted sum of sketches of the same dimensions, which may include this one. Returns
     * false, without a change, if a result is negative or too large.
     */
    boolean setToSum(CountMinValue[] sources, long[] weights) {
        long totalSum = 0;
        try {
            for (int i = 0; i < sources.length; i++) {
                totalSum = Math.addExact(totalSum, Math.multiplyExact(sources[i].total, weights[i]));
            }
            for (int cell = 0; cell < width * depth; cell++) {
                long sum = sum(sources, weights, cell);
                if (sum < 0 || sum > COUNTER_MAX) {
                    return false;
                }
            }
        } catch (ArithmeticException overflow) {
            return false;
        }
        if (totalSum < 0) {
            return false;
        }
        // A second pass needs no second array: each sum depends only on its own cell.
        for (int cell = 0; cell < width * depth; cell++) {
            counters.setWord(cell, sum(sources, weights, cell));
        }
        total = totalSum;
        return true;
    }

    private static long sum(CountMinValue[] sources, long[] weights, int cell) {
        long sum = 0;
        for (int i = 0; i < sources.length; i++) {
            sum = Math.addExact(sum, Math.multiplyExact(sources[i].counters.word(cell), weights[i]));
        }
        return sum;
    }

    @Override
    public String typeName() {
        return CountMinType.NAME;
    }

    @Override
    public long memoryBytes() {
        return 48 + counters.memoryBytes();
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.ordered(width);
        digest.ordered(total);
        counters.digest(digest);
    }

    @Override
    protected CountMinValue copy(boolean sharing) {
        return new CountMinValue(this, sharing);
    }

    @Override
    protected void write(ModuleWriter out) throws IOException {
        out.unsigned(width);
        out.unsigned(depth);
        out.unsigned(total);
        counters.write(out);
    }

    static Value read(ModuleReader in, SketchLoader loader) throws IOException {
        long width = in.unsigned();
        long depth = in.unsigned();
        long total = in.unsigned();
        // Redis's total is unsigned.
        CountMinValue value = new CountMinValue((int) width, (int) depth, total < 0 ? Long.MAX_VALUE : total, loader);
        if (width <= 0 || depth <= 0 || (double) width * depth * Integer.BYTES != value.counters.length()) {
            throw in.corrupt("the counters do not match the width and depth");
        }
        return value;
    }
}
