package dev.vedette.store.type.sortedset;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.MultiPop;
import dev.vedette.store.state.reply.Replies;
import java.nio.charset.StandardCharsets;

/** Blocking and non-blocking pops from either end of a sorted set. */
final class SortedSetPops {

    private static final byte[] ZPOPMIN = "ZPOPMIN".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ZPOPMAX = "ZPOPMAX".getBytes(StandardCharsets.US_ASCII);

    private SortedSetPops() {}

    // ------------------------------------------------------------------ ZPOPMIN and ZPOPMAX

    static void pop(Call call, boolean max) {
        if (call.argc() > 3) {
            call.fail(Errors.SYNTAX);
            return;
        }
        boolean counted = call.argc() == 3;
        long count = counted ? call.integerArg(2, 0, Long.MAX_VALUE, Errors.MUST_BE_POSITIVE) : 1;
        if (call.failed()) {
            return;
        }
        SortedSetValue set = call.write(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        Replies out = call.out();
        if (set == null || count == 0) {
            out.array(0);
            return;
        }
        int taken = (int) Math.min(count, set.size());
        boolean nested = counted && out.protocol() == 3;
        out.array(nested ? taken : 2L * taken);
        take(call, 1, set, taken, max, nested);
    }

    /** Pops {@code count} members and writes them with their scores, as two-element arrays if {@code nested}. */
    private static void take(Call call, int keyArg, SortedSetValue set, int count, boolean max, boolean nested) {
        Replies out = call.out();
        int size = (int) set.size();
        MemberCursor members = set.ranked(max ? size - 1 : 0, max);
        for (int i = 0; i < count && members.next(); i++) {
            if (nested) {
                out.array(2);
            }
            members.writeTo(out);
            out.dbl(members.score());
        }
        if (max) {
            set.removeRange(size - count, size);
        } else {
            set.removeRange(0, count);
        }
        call.modified(keyArg, NotifyClass.ZSET, max ? "zpopmax" : "zpopmin");
        call.addChanges(count - 1);
        call.removeIfEmpty(keyArg, set);
    }

    // ------------------------------------------------------------------ multi-key pops

    private static boolean popWithKey(Call call, int key, MultiPop request) {
        SortedSetValue set = call.write(key, SortedSetValue.class);
        if (set == null) {
            return false;
        }
        long count = request.count();
        Args args = call.args();
        Replies out = call.out();
        int taken = (int) Math.min(Math.max(1, count), set.size());
        out.array(count == 0 ? 3 : 2);
        out.bulk(args.array(key), args.offset(key), args.length(key));
        if (count > 0) {
            out.array(taken);
        }
        take(call, key, set, taken, request.high(), count > 0);
        call.propagation().begin(count == 0 ? 2 : 3, request.high() ? ZPOPMAX : ZPOPMIN, key);
        if (count > 0) {
            call.propagation().integer(taken);
        }
        return true;
    }

    static void popOrWait(Call call, boolean max) {
        new MultiPop(1, call.argc() - 1, max, 0)
                .popOrWait(call, call.argc() - 1, ValueType.ZSET, SortedSetPops::popWithKey);
    }

    static void zmpop(Call call) {
        MultiPop request = MultiPop.parse(call, 1, "min", "max");
        if (request != null) {
            request.popOrNil(call, SortedSetPops::popWithKey);
        }
    }

    static void bzmpop(Call call) {
        MultiPop request = MultiPop.parse(call, 2, "min", "max");
        if (request != null) {
            request.popOrWait(call, 1, ValueType.ZSET, SortedSetPops::popWithKey);
        }
    }
}
