package dev.vedette.probabilistic.tdigest;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.probabilistic.sketch.SketchBytes;
import dev.vedette.probabilistic.sketch.SketchLoader;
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
 * therefore never modify the digest, and the RDB form holds all state that later commands depend on.
 */
final class TDigestValue extends SketchValue implements Centroids {

    /** The RDB form stores weights as doubles, which are exact up to this number. */
    static final long WEIGHT_MAX = 1L << 53;

    static final int CENTROID_BYTES = 16;

    /** The largest compression of a stored value, whose capacity is an int. */
    static final int STORED_COMPRESSION_MAX = 10_000_000;

    /** The relative amount by which rounding may have put another server's means out of order. */
    private static final double ROUNDING_TOLERANCE = 1e-9;

    private int compression;
    /** Two long words per centroid: the mean and the weight. */
    private SketchBytes nodes = newArray(0, 0);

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

    @Override
    public int centroids() {
        return size;
    }

    @Override
    public double mean(int centroid) {
        return Double.longBitsToDouble(nodes.longWord(2 * centroid));
    }

    @Override
    public long weight(int centroid) {
        return nodes.longWord(2 * centroid + 1);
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
            for (int i = to - 1, end = size; i >= from; i--) {
                end = insert(values[i], 1, end, i - from);
            }
            extendRange(values[from], values[to - 1]);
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
            for (int i = to - 1, end = size; i >= from; i--) {
                end = insert(source.mean(i), source.weight(i), end, i - from);
            }
            extendRange(source.mean(from), source.mean(to - 1));
            from = to;
        }
        if (source.size > 0) {
            extendRange(source.min, source.max);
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
        int present = nodes.length() / CENTROID_BYTES;
        if (length > present) {
            SketchBytes grown =
                    newArray(CENTROID_BYTES * Math.min(capacity(compression), Math.max(length, 2 * present)), 0);
            for (int word = 0; word < 2 * size; word++) {
                grown.setLongWord(word, nodes.longWord(word));
            }
            nodes.free();
            nodes = grown;
        }
    }

    private void set(int centroid, double mean, long observations) {
        nodes.setLongWord(2 * centroid, Double.doubleToRawLongBits(mean));
        nodes.setLongWord(2 * centroid + 1, observations);
    }

    /**
     * Takes one step of merging sorted centroids from the back, and returns the {@code end} for the next step.
     *
     * @param end the number of old centroids that have not been moved yet
     * @param pending the number of new centroids that are still to be inserted before this one
     */
    private int insert(double mean, long observations, int end, int pending) {
        int at = countBelow(mean, true, end);
        nodes.moveUp(at * CENTROID_BYTES, (at + pending + 1) * CENTROID_BYTES, (end - at) * CENTROID_BYTES);
        set(at + pending, mean, observations);
        weight += observations;
        unmergedWeight += observations;
        size++;
        unmergedSize++;
        return at;
    }

    private void extendRange(double low, double high) {
        min = Math.min(min, low);
        max = Math.max(max, high);
    }

    private void compress() {
        Centroids compressed = CompressedCentroids.of(this);
        size = compressed.centroids();
        for (int i = 0; i < size; i++) {
            set(i, compressed.mean(i), compressed.weight(i));
        }
        unmergedSize = 0;
        unmergedWeight = 0;
        compressions = saturatedSum(compressions, 1);
    }

    /** Replaces all state with a copy of another digest's. */
    void setTo(TDigestValue other) {
        compression = other.compression;
        nodes.free();
        nodes = other.nodes.copyFor(this);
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
        return 80 + nodes.memoryBytes();
    }

    @Override
    public void digest(ValueDigest digest) {
        // One item: a header, the centroids, and zeros up to a multiple of their size.
        digest.beginOrdered(CENTROID_BYTES * (size + 2L));
        ByteBuffer header = ByteBuffer.allocate(2 * CENTROID_BYTES)
                .putInt(compression)
                .putDouble(min)
                .putDouble(max);
        digest.part(header.array(), 0, header.position());
        ByteBuffer centroid = ByteBuffer.allocate(CENTROID_BYTES);
        for (int i = 0; i < size; i++) {
            digest.part(centroid.clear().putDouble(mean(i)).putLong(weight(i)).array(), 0, CENTROID_BYTES);
        }
        digest.part(header.array(), header.position(), header.remaining());
        digest.endOrdered();
    }

    @Override
    protected TDigestValue copy(boolean sharing) {
        TDigestValue copy = new TDigestValue(compression);
        copy.beginCopyOf(this, sharing);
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
            out.doubleValue(mean(i));
        }
        for (int i = 0; i < size; i++) {
            out.doubleValue((double) weight(i));
        }
    }

    /** Returns null for a digest that Redis may store but this class cannot represent. */
    static @Nullable Value read(ModuleReader in, SketchLoader loader) throws IOException {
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
            loader.expect(value, merged * CENTROID_BYTES);
            value.readCentroids(in, (int) merged);
        }
        if ((double) value.weight != total) {
            throw in.corrupt("the weights do not add up to the total");
        }
        return value;
    }

    private void readCentroids(ModuleReader in, int count) throws IOException {
        double tolerance = ROUNDING_TOLERANCE * Math.max(Math.abs(min), Math.abs(max));
        ensureLength(count);
        for (double previous = min; size < count; previous = mean(size++)) {
            double mean = in.doubleValue();
            if (!Double.isFinite(mean) || mean < previous - tolerance || mean > max + tolerance) {
                throw in.corrupt("the means are not sorted between the minimum and the maximum");
            }
            set(size, mean < previous ? previous : mean > max ? max : mean, 0);
        }
        for (int i = 0; i < count; i++) {
            double read = in.doubleValue();
            if (read != Math.rint(read) || read < 1 || read > (double) (WEIGHT_MAX - weight)) {
                throw in.corrupt("invalid weight of centroid " + i);
            }
            set(i, mean(i), (long) read);
            weight += (long) read;
        }
    }
}
