package dev.vedette.probabilistic.tdigest;

import java.util.Arrays;

/** The result of compressing a digest, which itself stays unchanged. Used only within one command. */
final class CompressedCentroids implements Centroids {

    private static final int INITIAL_CAPACITY = 64;

    private double[] means = new double[INITIAL_CAPACITY];
    private long[] weights = new long[INITIAL_CAPACITY];
    private int size;

    /** Merges neighbours until at most half of the digest's capacity is in use. */
    static CompressedCentroids of(TDigestValue digest) {
        long total = digest.weight();
        // StrictMath gives a replica the same result on any CPU.
        double scale = digest.compression() / (2 * Math.PI * total * StrictMath.log((double) total));
        CompressedCentroids result = new CompressedCentroids(digest, total, scale);
        // Only a tiny compression with an enormous weight needs a second pass.
        while (result.size > TDigestValue.capacity(digest.compression()) / 2) {
            scale /= 2;
            result = new CompressedCentroids(result, total, scale);
        }
        return result;
    }

    /** A centroid at quantile q may have a weight of up to {@code q * (1 - q) / scale}. */
    private CompressedCentroids(Centroids source, long total, double scale) {
        if (source.centroids() > 0) {
            append(source.mean(0), source.weight(0));
        }
        long before = 0;
        for (int i = 1; i < source.centroids(); i++) {
            int last = size - 1;
            long weight = source.weight(i);
            long merged = weights[last] + weight;
            double left = (double) before / total;
            double right = (double) (before + merged) / total;
            if (merged * scale <= Math.min(left * (1 - left), right * (1 - right))) {
                means[last] = Distribution.interpolate(means[last], source.mean(i), (double) weight / merged);
                weights[last] = merged;
            } else {
                before += weights[last];
                append(source.mean(i), weight);
            }
        }
    }

    private void append(double mean, long weight) {
        if (size == means.length) {
            means = Arrays.copyOf(means, 2 * size);
            weights = Arrays.copyOf(weights, 2 * size);
        }
        means[size] = mean;
        weights[size++] = weight;
    }

    @Override
    public int centroids() {
        return size;
    }

    @Override
    public double mean(int centroid) {
        return means[centroid];
    }

    @Override
    public long weight(int centroid) {
        return weights[centroid];
    }
}
