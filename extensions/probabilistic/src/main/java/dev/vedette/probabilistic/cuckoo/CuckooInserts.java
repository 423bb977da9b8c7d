package dev.vedette.probabilistic.cuckoo;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.probabilistic.sketch.SketchLimits;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** The handlers of the CF commands that create a filter or add items. */
final class CuckooInserts {

    private static final long CAPACITY_MAX = 1L << 30;
    private static final String CAPACITY_RANGE = "Capacity must be in the range [2 * BUCKETSIZE, 1073741824]";
    private static final String TOO_MANY_TABLES = "Maximum expansions reached";

    /** Selects the configured capacity, which is read only if a filter is created. */
    private static final long DEFAULT_CAPACITY = -1;

    private CuckooInserts() {}

    static void reserve(ModuleCall call) {
        Args args = call.args();
        if (args.count() % 2 == 0) {
            SketchCalls.failArity(call);
            return;
        }
        long capacity = call.integerArg(2, "Bad capacity");
        long bucketSize = call.integerDirective("cf-bucket-size");
        long iterations = call.integerDirective("cf-max-iterations");
        long expansion = call.integerDirective("cf-expansion-factor");
        for (int i = 3; i < args.count() && !call.failed(); i += 2) {
            if (args.is(i, "bucketsize")) {
                bucketSize = option(call, i + 1, "BUCKETSIZE", 1, CuckooShape.BUCKET_SIZE_MAX);
            } else if (args.is(i, "maxiterations")) {
                iterations = option(call, i + 1, "MAXITERATIONS", 1, CuckooShape.ITERATIONS_MAX);
            } else if (args.is(i, "expansion")) {
                expansion = option(call, i + 1, "EXPANSION", 0, CuckooShape.EXPANSION_MAX);
            } else if (!call.fromMaster()) {
                call.fail(Errors.SYNTAX);
            }
        }
        if (call.failed()
                || !allowsCapacity(call, capacity, bucketSize)
                || !SketchCalls.isAbsent(call, CuckooValue.class, "ERR item exists")) {
            return;
        }
        CuckooShape shape = CuckooShape.of(capacity, bucketSize, iterations, expansion);
        if (allowsFilter(call, shape)) {
            SketchCalls.store(call, new CuckooValue(shape));
            propagateCreation(call, shape);
        }
    }

    private static long option(ModuleCall call, int arg, String name, long min, long max) {
        long value = call.integerArg(arg, "Couldn't parse " + name);
        if (!call.failed() && (value < min || value > max)) {
            call.fail(name + ": value must be in the range [" + min + ", " + max + "]");
        }
        return value;
    }

    private static boolean allowsCapacity(ModuleCall call, long capacity, long bucketSize) {
        if (!call.fromMaster() && (capacity < 2 * bucketSize || capacity > CAPACITY_MAX)) {
            call.fail(CAPACITY_RANGE);
        }
        return !call.failed();
    }

    private static boolean allowsFilter(ModuleCall call, CuckooShape shape) {
        return SketchLimits.allowsValue(call, (double) shape.memoryBytes(0), SketchLimits.FILTER_BYTES_MAX);
    }

    /** Propagates all parameters, because a replica may have other defaults. */
    private static void propagateCreation(ModuleCall call, CuckooShape shape) {
        // Rounding up the buckets may exceed the capacity that Redis accepts. The limit is rounded to the same shape.
        long capacity = call.fromMaster() ? shape.slots(0) : Math.min(shape.slots(0), CAPACITY_MAX);
        SketchCalls.propagate(
                call,
                "CF.RESERVE",
                capacity + " BUCKETSIZE " + shape.bucketSize() + " MAXITERATIONS " + shape.maxIterations()
                        + " EXPANSION " + shape.expansion());
    }

    static void add(ModuleCall call, boolean onlyAbsent) {
        addItems(call, DEFAULT_CAPACITY, 2, onlyAbsent);
    }

    private static long defaultCapacity(ModuleCall call) {
        return Math.max(call.integerDirective("cf-initial-size"), 2 * call.integerDirective("cf-bucket-size"));
    }

    static void insert(ModuleCall call, boolean onlyAbsent) {
        Args args = call.args();
        long capacity = DEFAULT_CAPACITY;
        boolean creates = true;
        int i = 2;
        for (; i < args.count() && !args.is(i, "items") && !call.failed(); i++) {
            if (args.is(i, "nocreate")) {
                creates = false;
            } else if (i + 1 == args.count()) {
                SketchCalls.failArity(call);
            } else if (args.is(i, "capacity")) {
                capacity = call.integerArg(++i, 1, Long.MAX_VALUE, "Bad capacity");
            } else {
                call.fail("Unknown argument received");
            }
        }
        if (!call.failed() && i + 1 >= args.count()) {
            SketchCalls.failArity(call);
        }
        if (!call.failed()
                && (capacity == DEFAULT_CAPACITY
                        || allowsCapacity(call, capacity, call.integerDirective("cf-bucket-size")))) {
            addItems(call, creates ? capacity : 0, i + 1, onlyAbsent);
        }
    }

    /**
     * Adds the items from argument {@code first}.
     *
     * @param capacity the capacity of the filter to create if the key is missing, or 0 to fail instead
     */
    private static void addItems(ModuleCall call, long capacity, int first, boolean onlyAbsent) {
        CuckooValue filter = call.write(1, CuckooValue.class);
        if (call.failed()) {
            return;
        }
        boolean created = filter == null;
        if (filter == null) {
            if (capacity == 0) {
                call.fail(CuckooHandlers.NOT_FOUND);
                return;
            }
            CuckooShape shape = CuckooShape.of(
                    capacity == DEFAULT_CAPACITY ? defaultCapacity(call) : capacity,
                    call.integerDirective("cf-bucket-size"),
                    call.integerDirective("cf-max-iterations"),
                    call.integerDirective("cf-expansion-factor"));
            if (!allowsFilter(call, shape)) {
                return;
            }
            filter = new CuckooValue(shape);
        }
        // A Redis replica would refuse the command, even if the items fit.
        if (!call.fromMaster() && filter.tableCount() >= call.integerDirective("cf-max-expansions")) {
            call.fail(TOO_MANY_TABLES);
            return;
        }
        double items = call.argc() - first;
        double stepsPerItem =
                2.0 * filter.stepsPerLookup() + filter.shape.maxIterations() * (filter.shape.bucketSize() + 2);
        if (!SketchLimits.allowsWork(call, items * stepsPerItem)
                || !SketchLimits.allowsWrites(call, filter, items * (filter.shape.maxIterations() + 1))) {
            return;
        }
        if (created) {
            call.put(1, filter);
            propagateCreation(call, filter.shape);
        }
        addEach(call, filter, first, onlyAbsent, created);
    }

    /** A sub-filter that is refused ends the command, with an error as the item's reply. */
    private static void addEach(ModuleCall call, CuckooValue filter, int first, boolean onlyAbsent, boolean created) {
        ReplyWriter out = call.out();
        boolean many = first > 2;
        int mark = many ? out.open() : 0;
        boolean changed = false;
        int i = first;
        for (; i < call.argc(); i++) {
            long hash = CuckooValue.hash(call.args(), i);
            boolean present = onlyAbsent && filter.contains(hash);
            boolean added = !present && filter.add(hash);
            if (!present && !added && filter.shape.expansion() > 0) {
                String refusal = grow(call, filter);
                if (refusal != null) {
                    out.error(refusal);
                    break;
                }
                added = filter.add(hash);
            }
            changed |= added;
            if (present || added) {
                if (many && onlyAbsent) {
                    out.integer(added ? 1 : 0);
                } else {
                    out.bool(added);
                }
            } else if (many) {
                out.integer(-1);
            } else {
                out.error("Filter is full");
            }
        }
        if (many) {
            out.closeArray(mark, Math.min(i + 1, call.argc()) - first);
        }
        if (changed) {
            SketchCalls.modified(call);
            if (created || i < call.argc()) {
                call.propagateFirstArgs(i);
            }
        }
    }

    /** Appends a sub-filter, or returns the error that prevents it. */
    private static @Nullable String grow(ModuleCall call, CuckooValue filter) {
        int count = filter.tableCount();
        if (count >= (call.fromMaster() ? CuckooShape.TABLES_MAX : call.integerDirective("cf-max-expansions"))) {
            return TOO_MANY_TABLES;
        }
        String refusal = SketchLimits.refusal(
                call, filter.memoryBytes(), (double) filter.shape.memoryBytes(count), SketchLimits.FILTER_BYTES_MAX);
        if (refusal == null) {
            filter.grow();
            SketchLimits.trackGrowth(call);
        }
        return refusal;
    }
}
