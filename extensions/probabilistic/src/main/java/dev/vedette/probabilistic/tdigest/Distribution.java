package dev.vedette.probabilistic.tdigest;

import java.util.Arrays;

/**
 * The estimates of a t-digest. Half of a centroid's weight lies on each side of its mean and is spread evenly towards
 * the neighbour. A centroid of weight 1, the minimum and the maximum are exact observations, and are not spread.
 *
 * <p>The estimates use compressed centroids. Recent observations beside a heavy centroid would otherwise confine its weight
 * to the narrow range between them.
 *
 * <p>A rank is a number of observations, from 0 to the digest's weight. Valid until the digest is modified.
 */
final class Distribution {

    private final TDigestValue digest;
    private final Centroids centroids;
    private final int last;
    private final double total;
    /** The total weight of the centroids before each one, and of all of them. */
    private final double[] before;

    Distribution(TDigestValue digest) {
        this.digest = digest;
        this.centroids = CompressedCentroids.of(digest);
        this.last = centroids.centroids() - 1;
        this.total = (double) digest.weight();
        this.before = new double[last + 2];
        for (int i = 0; i <= last; i++) {
            before[i + 1] = before[i] + centroids.weight(i);
        }
    }

    /** Returns the value at a fraction of the way from {@code low} to {@code high}, without overflow. */
    static double interpolate(double low, double high, double fraction) {
        double span = high - low;
        double value = Double.isFinite(span) ? low + span * fraction : low * (1 - fraction) + high * fraction;
        return value < low ? low : value > high ? high : value;
    }

    /** The inverse of {@link #interpolate}, for {@code low < high}. */
    private static double fraction(double low, double high, double value) {
        return Double.isFinite(high - low)
                ? (value - low) / (high - low)
                : (value / 2 - low / 2) / (high / 2 - low / 2);
    }

    /** Returns the rank at which the spread weight below a centroid ends. Index {@code last + 1} is the maximum. */
    private double lowerRank(int centroid) {
        return centroid > last ? total - 1 : before[centroid] + spreadHalf(centroid);
    }

    /** Returns the rank at which the spread weight above a centroid starts. Index -1 is the minimum. */
    private double upperRank(int centroid) {
        return centroid < 0 ? 1 : before[centroid + 1] - spreadHalf(centroid);
    }

    private double spreadHalf(int centroid) {
        return centroids.weight(centroid) == 1 ? 0 : centroids.weight(centroid) / 2.0;
    }

    private double value(int centroid) {
        return centroid < 0 ? digest.min() : centroid > last ? digest.max() : centroids.mean(centroid);
    }

    /** Returns the value at a rank, or NaN if the digest is empty. */
    double valueAt(double rank) {
        if (last < 0 || rank < 1) {
            return digest.min();
        }
        if (rank >= total - 1) {
            return digest.max();
        }
        int found = Arrays.binarySearch(before, rank);
        int centroid = found >= 0 ? found : -found - 2;
        if (centroids.weight(centroid) == 1) {
            return centroids.mean(centroid);
        }
        int left = rank < lowerRank(centroid) ? centroid - 1 : centroid;
        double from = upperRank(left);
        double width = lowerRank(left + 1) - from;
        return width > 0 ? interpolate(value(left), value(left + 1), (rank - from) / width) : value(left);
    }

    /** Returns the number of observations below the value plus half of those equal to it, or NaN if there are none. */
    double rankOf(double value) {
        if (last < 0) {
            return Double.NaN;
        }
        if (value < digest.min() || value > digest.max()) {
            return value < digest.min() ? 0 : total;
        }
        int below = centroids.countBelow(value, false, last + 1);
        int notAbove = centroids.countBelow(value, true, last + 1);
        if (notAbove > below) {
            return (before[below] + before[notAbove]) / 2;
        }
        if (value == digest.min() || value == digest.max()) {
            return value == digest.min() ? 0.5 : total - 0.5;
        }
        double from = upperRank(below - 1);
        return from + (lowerRank(below) - from) * fraction(value(below - 1), value(below), value);
    }

    /** Returns the mean of the observations between two quantiles, or NaN if there are none. */
    double trimmedMean(double lowQuantile, double highQuantile) {
        double from = Math.floor(total * lowQuantile);
        double to = Math.ceil(total * highQuantile);
        double mean = sum(from, to, 1) / (to - from);
        return Double.isFinite(mean) || to == from ? mean : sum(from, to, to - from);
    }

    private double sum(double fromRank, double toRank, double divisor) {
        double sum = 0;
        for (int i = 0; i <= last; i++) {
            double included = Math.min(toRank, before[i + 1]) - Math.max(fromRank, before[i]);
            sum += included > 0 ? centroids.mean(i) * (included / divisor) : 0;
        }
        return sum;
    }
}
