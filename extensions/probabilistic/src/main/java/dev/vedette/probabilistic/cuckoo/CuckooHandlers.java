package dev.vedette.probabilistic.cuckoo;

import dev.vedette.probabilistic.sketch.Chunks;
import dev.vedette.probabilistic.sketch.SketchCalls;
import dev.vedette.probabilistic.sketch.SketchLimits;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;

/** The handlers of the CF commands, other than {@link CuckooInserts}. */
final class CuckooHandlers {

    static final String NOT_FOUND = "ERR not found";

    private static final String INVALID_POSITION = "Invalid position";

    // The overheads that Redis includes in the reported size.
    private static final int FILTER_BYTES = 40;
    private static final long TABLE_BYTES = 16;

    private CuckooHandlers() {}

    static void exists(ModuleCall call, boolean many) {
        CuckooValue filter = SketchCalls.readIfType(call, CuckooValue.class);
        if (filter != null && !SketchLimits.allowsWork(call, (call.argc() - 2.0) * filter.stepsPerLookup())) {
            return;
        }
        if (many) {
            call.out().array(call.argc() - 2);
        }
        for (int i = 2; i < call.argc(); i++) {
            call.out().bool(filter != null && filter.contains(CuckooValue.hash(call.args(), i)));
        }
    }

    static void count(ModuleCall call) {
        CuckooValue filter = SketchCalls.readIfType(call, CuckooValue.class);
        call.out().integer(filter == null ? 0 : filter.count(CuckooValue.hash(call.args(), 2)));
    }

    static void delete(ModuleCall call) {
        CuckooValue filter = SketchCalls.required(call, call.write(1, CuckooValue.class), "Not found");
        if (filter == null) {
            return;
        }
        boolean removed = filter.remove(CuckooValue.hash(call.args(), 2));
        if (removed) {
            SketchCalls.modified(call);
        }
        call.out().bool(removed);
    }

    static void compact(ModuleCall call) {
        CuckooValue filter =
                SketchCalls.required(call, call.write(1, CuckooValue.class), "Cuckoo filter was not found");
        if (filter != null
                && (filter.tableCount() == 1 || SketchLimits.allowsWrites(call, filter, (double) filter.items()))) {
            filter.compactTables(true);
            SketchCalls.commit(call);
        }
    }

    static void info(ModuleCall call) {
        CuckooValue filter = SketchCalls.required(call, call.read(1, CuckooValue.class), NOT_FOUND);
        if (filter == null) {
            return;
        }
        ReplyWriter out = call.out();
        out.map(8);
        SketchCalls.field(out, "Size", FILTER_BYTES + TABLE_BYTES * filter.tableCount() + filter.slotCount());
        SketchCalls.field(out, "Number of buckets", filter.shape.buckets());
        SketchCalls.field(out, "Number of filters", filter.tableCount());
        SketchCalls.field(out, "Number of items inserted", filter.items());
        SketchCalls.field(out, "Number of items deleted", filter.deletions());
        SketchCalls.field(out, "Bucket size", filter.shape.bucketSize());
        SketchCalls.field(out, "Expansion rate", filter.shape.expansion());
        SketchCalls.field(out, "Max iterations", filter.shape.maxIterations());
    }

    static void debug(ModuleCall call) {
        CuckooValue filter = SketchCalls.required(call, call.read(1, CuckooValue.class), NOT_FOUND);
        if (filter != null) {
            CuckooShape shape = filter.shape;
            call.out()
                    .bulk("bktsize:" + shape.bucketSize() + " buckets:" + shape.buckets() + " items:" + filter.items()
                            + " deletes:" + filter.deletions() + " filters:" + filter.tableCount() + " max_iterations:"
                            + shape.maxIterations() + " expansion:" + shape.expansion());
        }
    }

    static void scanDump(ModuleCall call) {
        long iterator = call.integerArg(2, 0, Long.MAX_VALUE, INVALID_POSITION);
        CuckooValue filter =
                call.failed() ? null : SketchCalls.required(call, call.read(1, CuckooValue.class), NOT_FOUND);
        // As in Redis, a filter without items has no chunks.
        if (filter != null && (filter.items() == 0 || !Chunks.reply(call.out(), filter, iterator))) {
            call.out().array(2);
            call.out().integer(0);
            call.out().nil();
        }
    }

    static void loadChunk(ModuleCall call) {
        long iterator = call.integerArg(2, 1, Long.MAX_VALUE, INVALID_POSITION);
        CuckooValue filter = call.failed() ? null : call.write(1, CuckooValue.class);
        if (call.failed()) {
            return;
        }
        if (iterator == Chunks.HEADER_ITERATOR) {
            CuckooValue empty = CuckooValue.fromHeader(
                    call.args().bytes(3),
                    bytes -> SketchLimits.allowsValue(call, (double) bytes, SketchLimits.FILTER_BYTES_MAX));
            if (empty != null) {
                SketchCalls.replace(call, empty);
            } else if (!call.failed()) {
                call.fail("Invalid header");
            }
        } else if (filter == null) {
            call.fail(NOT_FOUND);
        } else if (Chunks.load(call.args(), filter, iterator)) {
            SketchCalls.commit(call);
        } else {
            call.fail("Couldn't load chunk!");
        }
    }
}
