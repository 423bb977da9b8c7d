package dev.vedette.probabilistic.bloom;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.probabilistic.sketch.Chunks;
import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.probabilistic.sketch.SketchLimits;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.Doubles;
import org.jspecify.annotations.Nullable;

/** The handlers of the BF commands, other than {@link BloomReports}. */
final class BloomHandlers {

    static final String NOT_FOUND = "ERR not found";

    private static final String FULL = "ERR non scaling filter is full";
    private static final double ERROR_RATE_CAP = 0.25;
    private static final long CAPACITY_MAX = 1L << 30;
    private static final long EXPANSION_MAX = 32_768;

    /** The parameters of a new filter. An expansion of 0 makes it non-scaling. */
    private record Parameters(double errorRate, long capacity, long expansion) {}

    private BloomHandlers() {}

    static void reserve(ModuleCall call) {
        Args args = call.args();
        if (args.count() > 7) {
            SketchCalls.failArity(call);
            return;
        }
        double errorRate = call.doubleArg(2, "ERR bad error rate");
        if (!call.failed() && (errorRate <= 0 || errorRate >= 1)) {
            call.fail("ERR error rate must be in the range (0.000000, 1.000000)");
        }
        long capacity = call.failed() ? 0 : inRange(call, 3, "capacity", 1, CAPACITY_MAX);
        long expansion = -1;
        boolean nonScaling = false;
        for (int i = 4; i < args.count() && !call.failed(); i++) {
            if (args.is(i, "nonscaling")) {
                nonScaling = true;
            } else if (args.is(i, "expansion") && i + 1 == args.count()) {
                call.fail("ERR no expansion");
            } else if (args.is(i, "expansion")) {
                expansion = inRange(call, ++i, "expansion", 0, EXPANSION_MAX);
            } else if (!call.fromMaster()) {
                call.fail(Errors.SYNTAX);
            }
        }
        if (!call.failed() && nonScaling && expansion > 0) {
            call.fail("Nonscaling filters cannot expand");
        }
        if (call.failed() || !SketchCalls.isAbsent(call, BloomValue.class, "ERR item exists")) {
            return;
        }
        if (expansion < 0) {
            expansion = nonScaling ? 0 : call.integerDirective("bf-expansion-factor");
        }
        if (create(call, new Parameters(errorRate, capacity, expansion), 0) != null) {
            SketchCalls.commit(call);
        }
    }

    private static long inRange(ModuleCall call, int arg, String name, long min, long max) {
        long value = call.integerArg(arg, "ERR bad " + name);
        if (!call.failed() && (value < min || (value > max && !call.fromMaster()))) {
            call.fail("ERR " + name + " must be in the range [" + min + ", " + max + "]");
        }
        return value;
    }

    /** Stores a new filter, and propagates all of its parameters because a replica may have other defaults. */
    private static @Nullable BloomValue create(ModuleCall call, Parameters parameters, int itemsToAdd) {
        double errorRate = Math.min(parameters.errorRate, ERROR_RATE_CAP);
        // The error rates of a scaling filter's sub-filters add up to the requested rate.
        double firstRate = parameters.expansion == 0 ? errorRate : Math.max(errorRate / 2, Double.MIN_VALUE);
        BloomShape shape = BloomShape.of(parameters.capacity, firstRate);
        if (!SketchLimits.allowsValue(call, (double) shape.memoryBytes(), SketchLimits.FILTER_BYTES_MAX)
                || !SketchLimits.allowsWork(call, (double) itemsToAdd * shape.hashes())) {
            return null;
        }
        BloomValue filter = new BloomValue(shape, Math.min(parameters.expansion, SketchValue.COUNTER_MAX));
        call.put(1, filter);
        String growth = parameters.expansion == 0 ? " NONSCALING" : " EXPANSION " + parameters.expansion;
        SketchCalls.propagate(call, "BF.RESERVE", Doubles.text(errorRate) + " " + parameters.capacity + growth);
        return filter;
    }

    static void add(ModuleCall call, boolean many) {
        BloomValue filter = call.write(1, BloomValue.class);
        if (filter != null) {
            addItems(call, filter, 2, many, false);
        } else if (!call.failed()) {
            createAndAdd(
                    call,
                    new Parameters(
                            call.doubleDirective("bf-error-rate"),
                            call.integerDirective("bf-initial-size"),
                            call.integerDirective("bf-expansion-factor")),
                    2,
                    many);
        }
    }

    static void insert(ModuleCall call) {
        Args args = call.args();
        double errorRate = -1;
        long capacity = -1;
        long expansion = -1;
        boolean nonScaling = false;
        boolean creates = true;
        int i = 2;
        for (; i < args.count() && !args.is(i, "items") && !call.failed(); i++) {
            if (args.is(i, "nocreate")) {
                creates = false;
            } else if (args.is(i, "nonscaling")) {
                nonScaling = true;
            } else if (i + 1 == args.count()) {
                SketchCalls.failArity(call);
            } else if (args.is(i, "capacity")) {
                capacity = call.integerArg(++i, 1, call.fromMaster() ? Long.MAX_VALUE : CAPACITY_MAX, "Bad capacity");
            } else if (args.is(i, "expansion")) {
                expansion =
                        call.integerArg(++i, 0, call.fromMaster() ? Long.MAX_VALUE : EXPANSION_MAX, "Bad expansion");
            } else if (args.is(i, "error")) {
                errorRate = call.doubleArg(++i, "Bad error rate");
                if (errorRate <= 0 || errorRate >= 1) {
                    call.fail("Bad error rate");
                }
            } else {
                call.fail("Unknown argument received");
            }
        }
        if (!call.failed() && i + 1 >= args.count()) {
            SketchCalls.failArity(call);
        }
        BloomValue filter = call.failed() ? null : call.write(1, BloomValue.class);
        if (filter != null) {
            addItems(call, filter, i + 1, true, false);
        } else if (!call.failed() && creates) {
            errorRate = errorRate < 0 ? call.doubleDirective("bf-error-rate") : errorRate;
            capacity = capacity < 0 ? call.integerDirective("bf-initial-size") : capacity;
            expansion = expansion < 0 ? call.integerDirective("bf-expansion-factor") : expansion;
            createAndAdd(call, new Parameters(errorRate, capacity, nonScaling ? 0 : expansion), i + 1, true);
        } else if (!call.failed()) {
            call.fail(NOT_FOUND);
        }
    }

    private static void createAndAdd(ModuleCall call, Parameters parameters, int first, boolean many) {
        BloomValue filter = create(call, parameters, call.argc() - first);
        if (filter != null) {
            addItems(call, filter, first, many, true);
        }
    }

    /** Adds the items from argument {@code first}. An item that is refused ends the command, with an error as its reply. */
    private static void addItems(ModuleCall call, BloomValue filter, int first, boolean many, boolean created) {
        Args args = call.args();
        if (!SketchLimits.allowsWork(call, (double) (args.count() - first) * filter.stepsPerItem())
                || !SketchLimits.allowsWrites(call, filter, (double) (args.count() - first) * filter.writesPerItem())) {
            return;
        }
        ReplyWriter out = call.out();
        int mark = many ? out.open() : 0;
        boolean changed = false;
        int i = first;
        for (; i < args.count(); i++) {
            BloomValue.Outcome outcome = filter.add(args.array(i), args.offset(i), args.length(i));
            // Redis replicates the items that its non-scaling filter refused, so they are no error on a replica.
            if (outcome == BloomValue.Outcome.FULL && (filter.expansion() > 0 || !call.fromMaster())) {
                String refusal = grow(call, filter);
                if (refusal != null) {
                    out.error(refusal);
                    break;
                }
                outcome = filter.add(args.array(i), args.offset(i), args.length(i));
            }
            changed |= outcome == BloomValue.Outcome.ADDED;
            out.bool(outcome == BloomValue.Outcome.ADDED);
        }
        if (many) {
            out.closeArray(mark, Math.min(i + 1, args.count()) - first);
        }
        if (changed) {
            SketchCalls.modified(call);
            if (created || i < args.count()) {
                call.propagateFirstArgs(i);
            }
        }
    }

    /** Appends a sub-filter, or returns the error that prevents it. */
    private static @Nullable String grow(ModuleCall call, BloomValue filter) {
        if (filter.expansion() == 0) {
            return FULL;
        }
        BloomShape shape = filter.nextShape();
        if (shape == null) {
            return "ERR the filter cannot have more sub-filters; recreate it with a larger capacity or expansion";
        }
        String refusal = SketchLimits.refusal(
                call, filter.memoryBytes(), (double) shape.memoryBytes(), SketchLimits.FILTER_BYTES_MAX);
        if (refusal == null) {
            filter.grow(shape);
            SketchLimits.trackGrowth(call);
        }
        return refusal;
    }

    static void exists(ModuleCall call, boolean many) {
        Args args = call.args();
        BloomValue filter = SketchCalls.readIfType(call, BloomValue.class);
        if (filter != null && !SketchLimits.allowsWork(call, (args.count() - 2.0) * filter.stepsPerItem())) {
            return;
        }
        if (many) {
            call.out().array(args.count() - 2);
        }
        for (int i = 2; i < args.count(); i++) {
            call.out().bool(filter != null && filter.contains(args.array(i), args.offset(i), args.length(i)));
        }
    }

    static void scanDump(ModuleCall call) {
        BloomValue filter = SketchCalls.required(call, call.read(1, BloomValue.class), NOT_FOUND);
        if (filter == null) {
            return;
        }
        long iterator = call.integerArg(2, "Second argument must be numeric");
        if (!call.failed() && !Chunks.reply(call.out(), filter, iterator)) {
            call.out().array(2);
            call.out().integer(0);
            call.out().bulk("");
        }
    }

    static void loadChunk(ModuleCall call) {
        long iterator = call.integerArg(2, "ERR Second argument must be numeric");
        BloomValue filter = call.failed() ? null : call.write(1, BloomValue.class);
        if (call.failed()) {
            return;
        }
        if (iterator == Chunks.HEADER_ITERATOR) {
            BloomValue empty = BloomValue.fromHeader(
                    call.args().bytes(3),
                    bytes -> SketchLimits.allowsValue(call, (double) bytes, SketchLimits.FILTER_BYTES_MAX));
            if (empty != null) {
                SketchCalls.replace(call, empty);
            } else if (!call.failed()) {
                call.fail("ERR received bad data");
            }
        } else if (filter == null) {
            call.fail(NOT_FOUND);
        } else if (Chunks.load(call.args(), filter, iterator)) {
            SketchCalls.commit(call);
        } else {
            call.fail("ERR invalid offset - no link found");
        }
    }
}
