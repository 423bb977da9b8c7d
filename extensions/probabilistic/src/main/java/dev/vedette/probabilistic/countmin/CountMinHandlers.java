package dev.vedette.probabilistic.countmin;

import dev.vedette.commands.Args;
import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.probabilistic.sketch.SketchLimits;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.store.extension.ModuleCall;

/** The handlers of the CMS commands. */
final class CountMinHandlers {

    private static final String MISSING = "CMS: key does not exist";
    private static final String EXISTS = "CMS: key already exists";

    private CountMinHandlers() {}

    static void initByDimensions(ModuleCall call) {
        if (!SketchCalls.isAbsent(call, CountMinValue.class, EXISTS)) {
            return;
        }
        long width = call.integerArg(2, 1, Long.MAX_VALUE, "CMS: invalid width");
        long depth = call.failed() ? 0 : call.integerArg(3, 1, Long.MAX_VALUE, "CMS: invalid depth");
        if (!call.failed()) {
            create(call, (double) width, (double) depth);
        }
    }

    static void initByProbability(ModuleCall call) {
        if (!SketchCalls.isAbsent(call, CountMinValue.class, EXISTS)) {
            return;
        }
        double error = fraction(call, 2, "CMS: invalid overestimation value");
        double probability = call.failed() ? 0 : fraction(call, 3, "CMS: invalid prob value");
        if (!call.failed()) {
            // Each row halves the probability of an overestimate, so the depth is ceil(-log2(probability)).
            create(call, Math.ceil(2 / error), -Math.getExponent(probability));
        }
    }

    private static double fraction(ModuleCall call, int arg, String error) {
        double value = call.doubleArg(arg, error);
        if (value <= 0 || value >= 1) {
            call.fail(error);
        }
        return value;
    }

    private static void create(ModuleCall call, double width, double depth) {
        if (SketchLimits.allowsValue(call, width * depth * Integer.BYTES, SketchLimits.SKETCH_BYTES_MAX)) {
            SketchCalls.store(call, new CountMinValue((int) width, (int) depth));
        }
    }

    static void increment(ModuleCall call) {
        Args args = call.args();
        if (args.count() % 2 != 0) {
            SketchCalls.failArity(call);
            return;
        }
        CountMinValue sketch = SketchCalls.required(call, call.write(1, CountMinValue.class), MISSING);
        for (int i = 3; i < args.count() && !call.failed(); i += 2) {
            if (call.integerArg(i, "CMS: Cannot parse number") < 0) {
                call.fail("CMS: Number cannot be negative");
            }
        }
        if (sketch == null
                || call.failed()
                || !SketchLimits.allowsHashing(call, sketch.depth)
                || !SketchLimits.allowsWrites(call, sketch, (args.count() / 2.0 - 1) * sketch.depth)) {
            return;
        }
        call.out().array(args.count() / 2 - 1);
        for (int i = 2; i < args.count(); i += 2) {
            long count = sketch.increment(args.array(i), args.offset(i), args.length(i), args.integer(i + 1));
            // The counters have changed in either case, so a replica must not treat the overflow as a failure.
            if (count == SketchValue.COUNTER_MAX && !call.fromMaster()) {
                call.out().error("CMS: INCRBY overflow");
            } else {
                call.out().integer(count);
            }
        }
        SketchCalls.modified(call);
    }

    static void query(ModuleCall call) {
        Args args = call.args();
        CountMinValue sketch = SketchCalls.required(call, call.read(1, CountMinValue.class), MISSING);
        if (sketch != null && SketchLimits.allowsHashing(call, sketch.depth)) {
            call.out().array(args.count() - 2);
            for (int i = 2; i < args.count(); i++) {
                call.out().integer(sketch.count(args.array(i), args.offset(i), args.length(i)));
            }
        }
    }

    static void merge(ModuleCall call) {
        CountMinValue target = SketchCalls.required(call, call.write(1, CountMinValue.class), MISSING);
        if (target == null) {
            return;
        }
        long count = call.integerArg(2, 1, Integer.MAX_VALUE, "CMS: invalid numkeys");
        if (call.failed()) {
            return;
        }
        boolean weighted = 3 + count < call.argc() && call.args().is(3 + (int) count, "weights");
        if (call.argc() != (weighted ? 4 + 2 * count : 3 + count)) {
            call.fail(weighted ? "CMS: wrong number of keys/weights" : "CMS: wrong number of keys");
            return;
        }
        CountMinValue[] sources = new CountMinValue[(int) count];
        long[] weights = new long[sources.length];
        for (int i = 0; i < sources.length; i++) {
            weights[i] = weighted ? call.integerArg(4 + sources.length + i, "CMS: invalid weight value") : 1;
            CountMinValue source =
                    call.failed() ? null : SketchCalls.required(call, call.read(3 + i, CountMinValue.class), MISSING);
            if (source == null) {
                return;
            }
            if (source.width != target.width || source.depth != target.depth) {
                call.fail("CMS: width/depth is not equal");
                return;
            }
            sources[i] = source;
        }
        if (!SketchLimits.allowsWork(call, (double) count * target.width * target.depth)
                || !SketchLimits.allowsWrites(call, target, (double) target.width * target.depth)) {
            return;
        }
        if (target.setToSum(sources, weights)) {
            SketchCalls.commit(call);
        } else {
            call.fail("CMS: MERGE overflow");
        }
    }

    static void info(ModuleCall call) {
        CountMinValue sketch = SketchCalls.required(call, call.read(1, CountMinValue.class), MISSING);
        if (sketch != null) {
            call.out().map(3);
            SketchCalls.field(call.out(), "width", sketch.width);
            SketchCalls.field(call.out(), "depth", sketch.depth);
            SketchCalls.field(call.out(), "count", sketch.total());
        }
    }
}
