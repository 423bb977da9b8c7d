package dev.vedette.probabilistic.topk;

import dev.vedette.keyspace.MurmurHash;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.probabilistic.sketch.SketchBytes;
import dev.vedette.probabilistic.sketch.SketchLoader;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A HeavyKeeper sketch (Gong et al., 2018): rows of buckets, each with a fingerprint and a count. An item that meets
 * another fingerprint decrements that count with probability {@code decay^count}, and takes the bucket at zero.
 *
 * <p>The random numbers come from a generator that is part of the stored value, so every copy makes the same choices.
 */
final class TopKValue extends SketchValue {

    static final int BUCKET_BYTES = 8;

    private static final int FINGERPRINT_SEED = 1919;

    /** A probability below e to the minus this is smaller than any number that {@link #nextUniform} returns. */
    private static final double NEGLIGIBLE_EXPONENT = 38;

    final int width;
    final int depth;
    final double decay;
    final TopList top;
    /** Two words per bucket: the fingerprint and the count. */
    private final SketchBytes buckets;

    /** Creates an empty sketch. The caller checks its size. */
    TopKValue(int k, int width, int depth, double decay) {
        this.width = width;
        this.depth = depth;
        this.decay = decay;
        this.buckets = newArray(width * depth * BUCKET_BYTES, 0);
        this.top = new TopList(this, k);
    }

    private TopKValue(TopKValue original, boolean sharing) {
        beginCopyOf(original, sharing);
        width = original.width;
        depth = original.depth;
        decay = original.decay;
        buckets = original.buckets.copyFor(this);
        top = original.top.copyFor(this);
    }

    /** Reads the RDB form. */
    TopKValue(ModuleReader in, SketchLoader loader) throws IOException {
        long k = in.unsigned();
        long columns = in.unsigned();
        long rows = in.unsigned();
        decay = in.doubleValue();
        if (Double.isNaN(decay) || decay <= 0 || decay > 1) {
            throw in.corrupt("the decay is not in (0, 1]");
        }
        buckets = loader.readArray(this);
        if (columns <= 0 || rows <= 0 || (double) columns * rows * BUCKET_BYTES != buckets.length()) {
            throw in.corrupt("the buckets do not match the width and depth");
        }
        width = (int) columns;
        depth = (int) rows;
        top = TopList.read(in, loader, this, k);
    }

    /** Counts an item {@code amount} times. Returns the item that this expels from the top list, if any. */
    byte @Nullable [] add(byte[] array, int offset, int length, long amount) {
        int fingerprint = MurmurHash.hash32(array, offset, length, FINGERPRINT_SEED);
        long max = 0;
        for (int row = 0; row < depth; row++) {
            max = Math.max(max, addToBucket(2 * cell(array, offset, length, row, width), fingerprint, amount));
        }
        return max >= top.minCount() ? top.update(fingerprint, array, offset, length, max) : null;
    }

    /** Returns the bucket's new count if the fingerprint owns the bucket afterwards, and otherwise 0. */
    private long addToBucket(int word, int fingerprint, long amount) {
        long count = buckets.word(word + 1);
        long left = amount;
        if (count > 0 && (int) buckets.word(word) != fingerprint) {
            while (count > 0) {
                left = left == 0 ? 0 : left - failuresBeforeDecay(count, left);
                if (left == 0) {
                    buckets.setWord(word + 1, count);
                    return 0;
                }
                // The occurrence that empties the bucket is also the first one that it counts.
                left -= --count > 0 ? 1 : 0;
            }
        }
        count = Math.min(COUNTER_MAX, count + left);
        buckets.setWord(word, fingerprint);
        buckets.setWord(word + 1, count);
        return count;
    }

    /** Samples how many of the next occurrences leave a count unchanged. One draw replaces a draw per occurrence. */
    private long failuresBeforeDecay(long count, long occurrences) {
        double probability = 1;
        double square = decay;
        for (long bits = count; bits != 0; bits >>>= 1, square *= square) {
            probability *= (bits & 1) == 0 ? 1 : square;
        }
        double uniform = nextUniform();
        if (uniform < probability) {
            return 0;
        }
        if (occurrences == 1 || probability == 0) {
            return occurrences;
        }
        // The inverse of the geometric distribution. StrictMath gives a replica the same result on any CPU.
        return Math.clamp((long) (StrictMath.log1p(-uniform) / StrictMath.log1p(-probability)), 1, occurrences);
    }

    /** Returns a number strictly between 0 and 1, from SplitMix64. */
    private double nextUniform() {
        top.randomState += 0x9e3779b97f4a7c15L;
        long z = top.randomState;
        z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return ((z ^ z >>> 31) >>> 11 | 1) * 0x1p-53;
    }

    /** Returns an upper estimate of the number of times that one increment decrements one bucket. */
    double decaysMax(long amount) {
        return amount <= 1 || decay == 1
                ? amount
                : Math.min((double) amount, 1 - NEGLIGIBLE_EXPONENT / Math.log(decay));
    }

    boolean isInTop(byte[] array, int offset, int length) {
        return top.find(MurmurHash.hash32(array, offset, length, FINGERPRINT_SEED), array, offset, length) >= 0;
    }

    /** Returns the highest count among the item's buckets that it owns. */
    long count(byte[] array, int offset, int length) {
        int fingerprint = MurmurHash.hash32(array, offset, length, FINGERPRINT_SEED);
        long max = 0;
        for (int row = 0; row < depth; row++) {
            int word = 2 * cell(array, offset, length, row, width);
            if ((int) buckets.word(word) == fingerprint) {
                max = Math.max(max, buckets.word(word + 1));
            }
        }
        return max;
    }

    @Override
    public String typeName() {
        return TopKType.NAME;
    }

    @Override
    public long memoryBytes() {
        return 48 + buckets.memoryBytes() + top.memoryBytes();
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.ordered(width);
        digest.ordered(Double.doubleToLongBits(decay));
        buckets.digest(digest);
        top.digest(digest);
    }

    @Override
    protected TopKValue copy(boolean sharing) {
        return new TopKValue(this, sharing);
    }

    @Override
    protected void write(ModuleWriter out) throws IOException {
        out.unsigned(top.k());
        out.unsigned(width);
        out.unsigned(depth);
        out.doubleValue(decay);
        buckets.write(out);
        top.write(out);
    }
}
