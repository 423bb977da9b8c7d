package dev.vedette.probabilistic.tdigest;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A merging t-digest (Dunning and Ertl, 2019): centroids, each with a mean and a weight.
 *
 * <p>Invariant: all centroids are sorted by mean, including those added since the last compression. Reads and snapshots
 * therefore never need to compress, and the RDB form holds all state that later commands depend on.
 */
final class TDigestValue extends SketchValue {

    /** The RDB form stores weights as doubles, which are exact up to this number. */
    static final long WEIGHT_MAX = 1L << 53;

    static final int CENTROID_BYTES = 16;

    /** The largest compression of a stored value, whose capacity is an int. */
    static final int STORED_COMPRESSION_MAX = 10_000_000;

    /** The relative amount by which rounding may have put another server's means out of order. */
    private static final double ROUNDING_TOLERANCE = 1e-9;

    private int compression;
    private double[] means = {};
    private long[] weights = {};
    private int size;
    private long weight;
    private double min = Double.MAX_VALUE;
    private double max = -Double.MAX_VALUE;

    // Statistics for TDIGEST.INFO. No other result depends on them.
    private int unmergedSize;
    private long unmergedWeight;
    private long compressions;

    TDigestValue(int compression) {
        this.compression = compression;
    }

    /** Returns the maximum number of centroids, plus one. */
    static int capacity(int compression) {
        return 6 * compression + 10;
    }

    int compression() {
        return compression;
    }

    int centroids() {
        return size;
    }

    double mean(int centroid) {
        return means[centroid];
    }

    long weight(int centroid) {
        return weights[centroid];
    }

    /** Returns the number of observations. */
    long weight() {
        return weight;
    }

    /** Returns NaN if the digest is empty. */
    double min() {
        return size == 0 ? Double.NaN : min;
    }

    /** Returns NaN if the digest is empty. */
    double max() {
        return size == 0 ? Double.NaN : max;
    }

    int unmergedCentroids() {
        return unmergedSize;
    }

    long unmergedWeight() {
        return unmergedWeight;
    }

    long compressions() {
        return compressions;
    }

    /** Adds finite observations, and may reorder the array. The caller checks {@link #WEIGHT_MAX}. */
    void add(double[] values) {
        for (int from = 0; from < values.length; ) {
            int to = from + reserve(values.length - from);
            Arrays.sort(values, from, to);
            insert(values, null, from, to);
            from = to;
        }
    }

    /** Adds the centroids of another digest. The caller checks {@link #WEIGHT_MAX}. */
    void addAll(TDigestValue source) {
        if (unmergedSize > 0) {
            compress();
        }
        for (int from = 0; from < source.size; ) {
            int to = from + reserve(source.size - from);
            insert(source.means, source.weights, from, to);
            from = to;
        }
        if (source.size > 0) {
            min = Math.min(min, source.min);
            max = Math.max(max, source.max);
        }
    }

    /** Makes space for up to {@code wanted} centroids, and returns their number, which is at least 1. */
    private int reserve(int wanted) {
        int limit = capacity(compression) - 1;
        if (size >= limit) {
            compress();
        }
        int count = Math.min(wanted, limit - size);
        ensureLength(size + count);
        return count;
    }

    private void ensureLength(int length) {
        if (length > means.length) {
            int grown = Math.min(capacity(compression), Math.max(length, 2 * means.length));
            means = Arrays.copyOf(means, grown);
            weights = Arrays.copyOf(weights, grown);
        }
    }

    /** Merges a sorted range into the centroids, from the back. Without {@code newWeights}, each has the weight 1. */
    private void insert(double[] newMeans, long @Nullable [] newWeights, int from, int to) {
        int end = size;
        for (int i = to - 1; i >= from; i--) {
            int at = countBelow(newMeans[i], true, end);
            int shift = i - from + 1;
            System.arraycopy(means, at, means, at + shift, end - at);
            System.arraycopy(weights, at, weights, at + shift, end - at);
            long added = newWeights == null ? 1 : newWeights[i];
            means[at + shift - 1] = newMeans[i];
            weights[at + shift - 1] = added;
            weight += added;
            unmergedWeight += added;
            end = at;
        }
        size += to - from;
        unmergedSize += to - from;
        min = Math.min(min, newMeans[from]);
        max = Math.max(max, newMeans[to - 1]);
    }

    /** Returns how many of the first {@code end} centroids have a mean below the value, or also equal to it. */
    int countBelow(double value, boolean orEqual, int end) {
        int low = 0;
        int high = end;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (means[middle] < value || (orEqual && means[middle] == value)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Merges neighbours until at most half of the capacity is in use. */
    private void compress() {
        if (size > 1) {
            // StrictMath gives a replica the same result on any CPU.
            double scale = compression / (2 * Math.PI * weight * StrictMath.log((double) weight));
            // Only a tiny compression with an enormous weight needs a second pass.
            do {
                mergeNeighbours(scale);
                scale /= 2;
            } while (size > capacity(compression) / 2);
        }
        unmergedSize = 0;
        unmergedWeight = 0;
        compressions = saturatedSum(compressions, 1);
    }

    /** A centroid at quantile q may have a weight of up to {@code q * (1 - q) / scale}. */
    private void mergeNeighbours(double scale) {
        int last = 0;
        long before = 0;
        for (int i = 1; i < size; i++) {
            long merged = weights[last] + weights[i];
            double left = (double) before / weight;
            double right = (double) (before + merged) / weight;
            if (merged * scale <= Math.min(left * (1 - left), right * (1 - right))) {
                means[last] = Distribution.interpolate(means[last], means[i], (double) weights[i] / merged);
                weights[last] = merged;
            } else {
                before += weights[last++];
                means[last] = means[i];
                weights[last] = weights[i];
            }
        }
        size = last + 1;
    }

    /** Replaces all state with a copy of another digest's. */
    void setTo(TDigestValue other) {
        compression = other.compression;
        means = other.means.clone();
        weights = other.weights.clone();
        size = other.size;
        weight = other.weight;
        min = other.min;
        max = other.max;
        unmergedSize = other.unmergedSize;
        unmergedWeight = other.unmergedWeight;
        compressions = other.compressions;
    }

    @Override
    public String typeName() {
        return TDigestType.NAME;
    }

    @Override
    public long memoryBytes() {
        return 112 + (long) CENTROID_BYTES * means.length;
    }

    @Override
    public void digest(ValueDigest digest) {
        ByteBuffer bytes = ByteBuffer.allocate(CENTROID_BYTES * (size + 2));
        bytes.putInt(compression).putDouble(min).putDouble(max);
        for (int i = 0; i < size; i++) {
            bytes.putDouble(means[i]).putLong(weights[i]);
        }
        digest.ordered(bytes.array());
    }

    @Override
    protected TDigestValue copy(boolean sharing) {
        TDigestValue copy = new TDigestValue(compression);
        copy.setTo(this);
        return copy;
    }

    // ------------------------------------------------------------------ RDB form

    /** Writes all centroids as merged ones. Like Redis, which compresses first, it counts that as a compression. */
    @Override
    protected void write(ModuleWriter out) throws IOException {
        out.doubleValue(compression);
        out.doubleValue(min);
        out.doubleValue(max);
        out.signed(capacity(compression));
        out.signed(size);
        out.signed(0);
        out.signed(saturatedSum(compressions, unmergedSize > 0 ? 1 : 0));
        out.doubleValue((double) weight);
        out.doubleValue(0);
        for (int i = 0; i < size; i++) {
            out.doubleValue(means[i]);
        }
        for (int i = 0; i < size; i++) {
            out.doubleValue((double) weights[i]);
        }
    }

    /** Returns null for a digest that Redis may store but this class cannot represent. */
    static @Nullable Value read(ModuleReader in) throws IOException {
        double compression = in.doubleValue();
        double min = in.doubleValue();
        double max = in.doubleValue();
        long capacity = in.signed();
        long merged = in.signed();
        long unmerged = in.signed();
        long compressions = in.signed();
        double total = in.doubleValue() + in.doubleValue();
        if (compression != Math.rint(compression)
                || compression < 1
                || (double) capacity != 6 * compression + 10
                || merged < 0
                || merged > capacity
                || unmerged < 0
                || compressions < 0) {
            throw in.corrupt("invalid compression, capacity or counters");
        }
        if (compression > STORED_COMPRESSION_MAX || unmerged > 0 || total > WEIGHT_MAX) {
            return null;
        }
        TDigestValue value = new TDigestValue((int) compression);
        value.compressions = compressions;
        if (merged > 0) {
            if (!Double.isFinite(min) || !Double.isFinite(max) || min > max) {
                throw in.corrupt("invalid minimum or maximum");
            }
            value.min = min;
            value.max = max;
            value.readCentroids(in, (int) merged);
        }
        if ((double) value.weight != total) {
            throw in.corrupt("the weights do not add up to the total");
        }
        return value;
    }

    private void readCentroids(ModuleReader in, int count) throws IOException {
        double tolerance = ROUNDING_TOLERANCE * Math.max(Math.abs(min), Math.abs(max));
        for (double previous = min; size < count; previous = means[size++]) {
            double mean = in.doubleValue();
            if (!Double.isFinite(mean) || mean < previous - tolerance || mean > max + tolerance) {
                throw in.corrupt("the means are not sorted between the minimum and the maximum");
            }
            // The arrays grow with the data, so a false count allocates nothing.
            ensureLength(size + 1);
            means[size] = mean < previous ? previous : mean > max ? max : mean;
        }
        for (int i = 0; i < count; i++) {
            double read = in.doubleValue();
            if (read != Math.rint(read) || read < 1 || read > (double) (WEIGHT_MAX - weight)) {
                throw in.corrupt("invalid weight of centroid " + i);
            }
            weights[i] = (long) read;
            weight += weights[i];
        }
    }
}
