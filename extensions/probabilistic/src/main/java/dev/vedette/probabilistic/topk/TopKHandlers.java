package dev.vedette.probabilistic.topk;

import dev.vedette.commands.Args;
import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.probabilistic.sketch.SketchLimits;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;

/** The handlers of the TOPK commands. */
final class TopKHandlers {

    private static final String MISSING = "TopK: key does not exist";
    private static final String INVALID_DECAY = "TopK: invalid decay value. must be '<= 1' & '> 0'";
    private static final String INVALID_INCREMENT =
            "TopK: increment must be an integer greater or equal to 0 and smaller or equal to 100,000";

    private static final long INCREMENT_MAX = 100_000;

    /** The cost of one random draw, in the unit of {@link SketchLimits#STEPS_MAX}. */
    private static final int STEPS_PER_DRAW = 16;

    private TopKHandlers() {}

    static void reserve(ModuleCall call) {
        if (call.argc() != 3 && call.argc() != 6) {
            SketchCalls.failArity(call);
            return;
        }
        if (!SketchCalls.isAbsent(call, TopKValue.class, "TopK: key already exists")) {
            return;
        }
        long k = call.integerArg(2, 1, SketchValue.COUNTER_MAX, "TopK: invalid k");
        long width = dimension(call, 3, 8, "TopK: invalid width");
        long depth = dimension(call, 4, 7, "TopK: invalid depth");
        double decay = call.failed() || call.argc() == 3 ? 0.9 : call.doubleArg(5, INVALID_DECAY);
        if (decay <= 0 || decay > 1) {
            call.fail(INVALID_DECAY);
        }
        double bytes = (double) width * depth * TopKValue.BUCKET_BYTES + (double) k * TopList.SLOT_BYTES;
        if (!call.failed() && SketchLimits.allowsValue(call, bytes, SketchLimits.SKETCH_BYTES_MAX)) {
            SketchCalls.store(call, new TopKValue((int) k, (int) width, (int) depth, decay));
        }
    }

    private static long dimension(ModuleCall call, int arg, long byDefault, String error) {
        return call.failed() || arg >= call.argc()
                ? byDefault
                : call.integerArg(arg, 1, SketchValue.COUNTER_MAX, error);
    }

    static void add(ModuleCall call, boolean withIncrements) {
        Args args = call.args();
        int step = withIncrements ? 2 : 1;
        if (args.count() % step != 0) {
            SketchCalls.failArity(call);
            return;
        }
        TopKValue sketch = SketchCalls.required(call, call.write(1, TopKValue.class), MISSING);
        if (sketch == null) {
            return;
        }
        double steps = 0;
        int end = 2;
        for (; end < args.count() && (!withIncrements || isIncrement(args, end + 1)); end += step) {
            double draws = sketch.depth * sketch.decaysMax(withIncrements ? args.integer(end + 1) : 1);
            steps += sketch.top.k() + STEPS_PER_DRAW * draws;
        }
        // Redis applies the pairs before an invalid increment, so its replicas must too.
        if (end < args.count() && !call.fromMaster()) {
            call.fail(INVALID_INCREMENT);
            return;
        }
        if (!SketchLimits.allowsWork(call, steps)
                || !SketchLimits.allowsHashing(call, sketch.depth)
                || !allowsItems(call, sketch)
                || !SketchLimits.allowsWrites(
                        call, sketch, (end - 2.0) / step * (sketch.depth + sketch.top.writesPerUpdate()))) {
            return;
        }
        call.out().array((end - 2) / step);
        for (int i = 2; i < end; i += step) {
            byte[] expelled =
                    sketch.add(args.array(i), args.offset(i), args.length(i), withIncrements ? args.integer(i + 1) : 1);
            if (expelled == null) {
                call.out().nil();
            } else {
                call.out().bulk(expelled);
            }
        }
        SketchCalls.modified(call);
    }

    private static boolean isIncrement(Args args, int arg) {
        return args.isInteger(arg) && args.integer(arg) >= 0 && args.integer(arg) <= INCREMENT_MAX;
    }

    /** The top list stores whole items. They may take as much memory again as the largest empty sketch. */
    private static boolean allowsItems(ModuleCall call, TopKValue sketch) {
        if (!call.fromMaster() && sketch.memoryBytes() + call.args().lengthSum() > 2 * SketchLimits.SKETCH_BYTES_MAX) {
            call.fail("ERR the value could exceed the size limit of " + (2 * SketchLimits.SKETCH_BYTES_MAX >> 20)
                    + " MiB");
        }
        return !call.failed();
    }

    /** TOPK.QUERY, or with {@code counts} TOPK.COUNT. */
    static void query(ModuleCall call, boolean counts) {
        Args args = call.args();
        TopKValue sketch = SketchCalls.required(call, call.read(1, TopKValue.class), MISSING);
        if (sketch == null
                || !(counts
                        ? SketchLimits.allowsHashing(call, sketch.depth)
                        : SketchLimits.allowsWork(call, (args.count() - 2.0) * sketch.top.k()))) {
            return;
        }
        call.out().array(args.count() - 2);
        for (int i = 2; i < args.count(); i++) {
            if (counts) {
                call.out().integer(sketch.count(args.array(i), args.offset(i), args.length(i)));
            } else {
                call.out().bool(sketch.isInTop(args.array(i), args.offset(i), args.length(i)));
            }
        }
    }

    static void list(ModuleCall call) {
        boolean withCounts = call.argc() == 3;
        if (call.argc() > 3) {
            SketchCalls.failArity(call);
        } else if (withCounts && !call.args().is(2, "withcount")) {
            call.fail("WITHCOUNT keyword expected");
        }
        TopKValue sketch = call.failed() ? null : SketchCalls.required(call, call.read(1, TopKValue.class), MISSING);
        if (sketch == null) {
            return;
        }
        int[] ranking = sketch.top.ranking();
        call.out().array(ranking.length * (withCounts ? 2L : 1L));
        for (int slot : ranking) {
            sketch.top.reply(call.out(), slot);
            if (withCounts) {
                call.out().integer(sketch.top.count(slot));
            }
        }
    }

    static void info(ModuleCall call) {
        TopKValue sketch = SketchCalls.required(call, call.read(1, TopKValue.class), MISSING);
        if (sketch != null) {
            ReplyWriter out = call.out();
            out.map(4);
            SketchCalls.field(out, "k", sketch.top.k());
            SketchCalls.field(out, "width", sketch.width);
            SketchCalls.field(out, "depth", sketch.depth);
            out.simple("decay");
            out.dbl(sketch.decay);
        }
    }
}
