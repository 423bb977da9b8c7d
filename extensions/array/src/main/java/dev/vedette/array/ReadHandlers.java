package dev.vedette.array;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import java.util.function.Predicate;

/** The commands that read elements by index. */
final class ReadHandlers {

    /** Even a missing key has this many gaps to return. */
    private static final long RANGE_PLACES_MAX = 1_000_000;

    private ReadHandlers() {}

    static void get(ModuleCall call, boolean many) {
        ArrayValue array = ArrayCalls.read(call);
        long[] indexes = ArrayCalls.indexes(call, 1);
        if (call.failed()) {
            return;
        }
        if (many) {
            call.out().array(indexes.length);
        }
        for (long index : indexes) {
            ArrayCalls.replyAt(call.out(), array, index);
        }
    }

    static void range(ModuleCall call) {
        long start = ArrayCalls.index(call, 2);
        long end = ArrayCalls.index(call, 3);
        ArrayValue array = ArrayCalls.read(call);
        int step = Long.compareUnsigned(start, end) <= 0 ? 1 : -1;
        long places = (end - start) * step + 1;
        if (Long.compareUnsigned(places, RANGE_PLACES_MAX) > 0) {
            ArrayCalls.failOnce(call, "ERR range exceeds maximum of " + RANGE_PLACES_MAX + " items");
        }
        if (call.failed()) {
            return;
        }
        call.out().array(places);
        Cursor cursor = array.between(start, end);
        boolean more = cursor.next();
        for (long i = 0; i < places; i++) {
            if (more && cursor.index() == start + i * step) {
                cursor.reply(call.out());
                more = cursor.next();
            } else {
                call.out().nil();
            }
        }
    }

    static void scan(ModuleCall call) {
        long start = ArrayCalls.index(call, 2);
        long end = ArrayCalls.index(call, 3);
        if (call.argc() != 4 && call.argc() != 6) {
            ArrayCalls.failArity(call);
        } else if (call.argc() == 6 && !call.args().is(4, "limit")) {
            ArrayCalls.failOnce(call, Errors.SYNTAX);
        }
        long limit = call.argc() == 6 && !call.failed() ? ArrayCalls.limit(call, 5) : Long.MAX_VALUE;
        ArrayValue array = ArrayCalls.read(call);
        if (!call.failed()) {
            list(call.out(), array.between(start, end), _ -> true, limit, true);
        }
    }

    /** Writes the indexes of the accepted elements, or pairs of an index and an element. */
    static void list(ReplyWriter out, Cursor cursor, Predicate<Cursor> accepted, long limit, boolean withValues) {
        int mark = out.open();
        int count = 0;
        while (count < limit && cursor.next()) {
            if (accepted.test(cursor)) {
                count++;
                if (withValues) {
                    out.array(2);
                }
                out.unsigned(cursor.index());
                if (withValues) {
                    cursor.reply(out);
                }
            }
        }
        out.closeArray(mark, count);
    }

    static void length(ModuleCall call) {
        ArrayValue array = ArrayCalls.read(call);
        if (!call.failed()) {
            call.out().unsigned(array.length());
        }
    }

    static void count(ModuleCall call) {
        ArrayValue array = ArrayCalls.read(call);
        if (!call.failed()) {
            call.out().integer(array.size());
        }
    }
}
