package dev.vedette.probabilistic.tdigest;

import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The handlers of the TDIGEST commands that read a digest. */
final class TDigestQueries {

    private static final int RANK_OF_EMPTY = -2;

    private TDigestQueries() {}

    private static @Nullable TDigestValue digest(ModuleCall call) {
        return SketchCalls.required(call, call.read(1, TDigestValue.class), TDigestWrites.MISSING);
    }

    /** Parses all arguments after the key, unless the call has failed. Fails the call at the first invalid one. */
    static double[] numbers(ModuleCall call, String error) {
        double[] numbers = new double[call.argc() - 2];
        for (int i = 0; i < numbers.length && !call.failed(); i++) {
            numbers[i] = call.doubleArg(2 + i, error);
        }
        return numbers;
    }

    private static void reply(ModuleCall call, double[] numbers, DoubleUnaryOperator estimate) {
        call.out().array(numbers.length);
        for (double number : numbers) {
            call.out().dbl(estimate.applyAsDouble(number));
        }
    }

    static void extreme(ModuleCall call, boolean largest) {
        TDigestValue digest = digest(call);
        if (digest != null) {
            call.out().dbl(largest ? digest.max() : digest.min());
        }
    }

    static void quantile(ModuleCall call) {
        TDigestValue digest = digest(call);
        double[] quantiles = numbers(call, "ERR T-Digest: error parsing quantile");
        if (!call.failed() && Arrays.stream(quantiles).anyMatch(quantile -> quantile < 0 || quantile > 1)) {
            call.fail("ERR T-Digest: quantile should be in [0,1]");
        }
        if (digest != null && !call.failed()) {
            Distribution distribution = new Distribution(digest);
            reply(call, quantiles, quantile -> distribution.valueAt(quantile * digest.weight()));
        }
    }

    static void cdf(ModuleCall call) {
        TDigestValue digest = digest(call);
        double[] values = numbers(call, "ERR T-Digest: error parsing cdf");
        if (digest != null && !call.failed()) {
            Distribution distribution = new Distribution(digest);
            reply(call, values, value -> distribution.rankOf(value) / digest.weight());
        }
    }

    static void rank(ModuleCall call, boolean reverse) {
        TDigestValue digest = digest(call);
        double[] values = numbers(call, "ERR T-Digest: error parsing value");
        if (digest == null || call.failed()) {
            return;
        }
        Distribution distribution = new Distribution(digest);
        call.out().array(values.length);
        for (double value : values) {
            if (digest.weight() == 0) {
                call.out().integer(RANK_OF_EMPTY);
            } else if (reverse ? value > digest.max() : value < digest.min()) {
                call.out().integer(-1);
            } else {
                double rank = distribution.rankOf(value);
                // Halves are rounded down, so that a unique smallest observation has the rank 0.
                call.out().integer((long) Math.ceil((reverse ? digest.weight() - rank : rank) - 0.5));
            }
        }
    }

    static void byRank(ModuleCall call, boolean reverse) {
        TDigestValue digest = digest(call);
        double[] ranks = new double[call.argc() - 2];
        for (int i = 0; i < ranks.length && !call.failed(); i++) {
            ranks[i] = (double) call.integerArg(2 + i, "ERR T-Digest: error parsing rank");
            if (ranks[i] < 0) {
                call.fail("ERR T-Digest: rank needs to be non negative");
            }
        }
        if (digest == null || call.failed()) {
            return;
        }
        Distribution distribution = new Distribution(digest);
        double count = (double) digest.weight();
        double beyond = reverse ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        reply(
                call,
                ranks,
                rank -> count > 0 && rank >= count ? beyond : distribution.valueAt(reverse ? count - 1 - rank : rank));
    }

    static void trimmedMean(ModuleCall call) {
        TDigestValue digest = digest(call);
        double low = call.failed() ? 0 : call.doubleArg(2, "ERR T-Digest: error parsing low_cut_percentile");
        double high = call.failed() ? 0 : call.doubleArg(3, "ERR T-Digest: error parsing high_cut_percentile");
        if (digest == null || call.failed()) {
            return;
        }
        if (low < 0 || low > 1 || high < 0 || high > 1) {
            call.fail("ERR T-Digest: low_cut_percentile and high_cut_percentile should be in [0,1]");
        } else if (low >= high) {
            call.fail("ERR T-Digest: low_cut_percentile should be lower than high_cut_percentile");
        } else {
            call.out().dbl(new Distribution(digest).trimmedMean(low, high));
        }
    }

    static void info(ModuleCall call) {
        TDigestValue digest = digest(call);
        if (digest == null) {
            return;
        }
        ReplyWriter out = call.out();
        out.map(9);
        SketchCalls.field(out, "Compression", digest.compression());
        SketchCalls.field(out, "Capacity", TDigestValue.capacity(digest.compression()));
        SketchCalls.field(out, "Merged nodes", digest.centroids() - digest.unmergedCentroids());
        SketchCalls.field(out, "Unmerged nodes", digest.unmergedCentroids());
        SketchCalls.field(out, "Merged weight", digest.weight() - digest.unmergedWeight());
        SketchCalls.field(out, "Unmerged weight", digest.unmergedWeight());
        SketchCalls.field(out, "Observations", digest.weight());
        SketchCalls.field(out, "Total compressions", digest.compressions());
        SketchCalls.field(out, "Memory usage", digest.memoryBytes());
    }
}
