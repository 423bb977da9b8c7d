package dev.vedette.probabilistic.tdigest;

import dev.vedette.commands.Args;
import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.probabilistic.sketch.SketchLimits;
import dev.vedette.store.extension.ModuleCall;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The handlers of the TDIGEST commands that modify a digest. */
final class TDigestWrites {

    static final String MISSING = "ERR T-Digest: key does not exist";

    private static final String WRONG_KEYWORD = "ERR T-Digest: wrong keyword";
    private static final String OVERFLOW = "ERR T-Digest: overflow detected";
    private static final int COMPRESSION_DEFAULT = 100;

    /** Adding one observation moves up to six centroids per unit of compression. */
    private static final int COMPRESSION_MAX = 100_000;

    /** The cost of merging one centroid, in the unit of {@link SketchLimits#STEPS_MAX}. */
    private static final int STEPS_PER_CENTROID = 16;

    private TDigestWrites() {}

    static void create(ModuleCall call) {
        if (call.argc() != 2 && call.argc() != 4) {
            SketchCalls.failArity(call);
            return;
        }
        if (!SketchCalls.isAbsent(call, TDigestValue.class, "ERR T-Digest: key already exists")) {
            return;
        }
        if (call.argc() == 4 && !call.args().is(2, "compression")) {
            call.fail(WRONG_KEYWORD);
            return;
        }
        int compression = call.argc() == 4 ? compression(call, 3) : COMPRESSION_DEFAULT;
        if (!call.failed()) {
            SketchCalls.store(call, new TDigestValue(compression));
        }
    }

    private static int compression(ModuleCall call, int arg) {
        long value = call.integerArg(arg, "ERR T-Digest: error parsing compression parameter");
        int max = call.fromMaster() ? TDigestValue.STORED_COMPRESSION_MAX : COMPRESSION_MAX;
        if (!call.failed() && value <= 0) {
            call.fail("ERR T-Digest: compression parameter needs to be a positive integer");
        } else if (value > max) {
            call.fail("ERR T-Digest: compression parameter exceeds the limit of " + max);
        }
        return (int) value;
    }

    static void add(ModuleCall call) {
        TDigestValue digest = SketchCalls.required(call, call.write(1, TDigestValue.class), MISSING);
        if (digest == null) {
            return;
        }
        double[] values = TDigestQueries.numbers(call, "ERR T-Digest: error parsing val parameter");
        if (call.failed()) {
            return;
        }
        for (double value : values) {
            if (Double.isInfinite(value)) {
                call.fail("ERR T-Digest: val parameter needs to be a finite number");
                return;
            }
        }
        if (digest.weight() + values.length > TDigestValue.WEIGHT_MAX) {
            call.fail(OVERFLOW);
            return;
        }
        if (SketchLimits.allowsWrites(call, digest, digest.centroids())) {
            digest.add(values);
            SketchCalls.commit(call);
        }
    }

    static void reset(ModuleCall call) {
        TDigestValue digest = SketchCalls.required(call, call.write(1, TDigestValue.class), MISSING);
        if (digest != null) {
            digest.setTo(new TDigestValue(digest.compression()));
            SketchCalls.commit(call);
        }
    }

    static void merge(ModuleCall call) {
        Args args = call.args();
        long count = call.integerArg(2, "ERR T-Digest: error parsing numkeys");
        if (!call.failed() && count <= 0) {
            call.fail("ERR T-Digest: numkeys needs to be a positive integer");
        } else if (count > args.count() - 3) {
            SketchCalls.failArity(call);
        }
        int compression = 0;
        boolean overrides = false;
        for (int i = 3 + (int) count; !call.failed() && i < args.count(); i++) {
            if (args.is(i, "override")) {
                overrides = true;
            } else if (!args.is(i, "compression")) {
                call.fail(WRONG_KEYWORD);
            } else if (++i == args.count()) {
                SketchCalls.failArity(call);
            } else {
                compression = compression(call, i);
            }
        }
        TDigestValue target = call.failed() ? null : call.write(1, TDigestValue.class);
        List<TDigestValue> sources = new ArrayList<>();
        if (target != null && !overrides) {
            sources.add(target);
            compression = compression == 0 ? target.compression() : compression;
        }
        for (int i = 0; !call.failed() && i < count; i++) {
            TDigestValue source = SketchCalls.required(call, call.read(3 + i, TDigestValue.class), MISSING);
            if (source != null) {
                sources.add(source);
            }
        }
        TDigestValue merged = call.failed() ? null : merged(call, sources, compression);
        if (merged != null && target == null) {
            SketchCalls.store(call, merged);
        } else if (merged != null && target != null) {
            target.setTo(merged);
            SketchCalls.commit(call);
        }
    }

    /** Returns a new digest, or fails the call. A compression of 0 selects the highest among the sources. */
    private static @Nullable TDigestValue merged(
            ModuleCall call, List<TDigestValue> sources, int requestedCompression) {
        int compression = requestedCompression;
        long weight = 0;
        long centroids = 0;
        for (TDigestValue source : sources) {
            compression = requestedCompression == 0 ? Math.max(compression, source.compression()) : compression;
            centroids += source.centroids();
            weight += source.weight();
            if (weight > TDigestValue.WEIGHT_MAX) {
                call.fail(OVERFLOW);
                return null;
            }
        }
        // Each source is preceded by a compression of the result so far.
        double kept = (double) Math.min(centroids, TDigestValue.capacity(compression));
        if (!SketchLimits.allowsWork(call, STEPS_PER_CENTROID * (double) centroids + kept * sources.size())) {
            return null;
        }
        TDigestValue merged = new TDigestValue(compression);
        sources.forEach(merged::addAll);
        return merged;
    }
}
