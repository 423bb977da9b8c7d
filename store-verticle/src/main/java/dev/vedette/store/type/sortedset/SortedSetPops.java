package dev.vedette.store.type.sortedset;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Call;
import dev.vedette.store.state.session.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Blocking and non-blocking pops from either end of a sorted set. */
final class SortedSetPops {

    private static final byte[] ZPOPMIN = "ZPOPMIN".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ZPOPMAX = "ZPOPMAX".getBytes(StandardCharsets.US_ASCII);

    private SortedSetPops() {}

    // ------------------------------------------------------------------ ZPOPMIN and ZPOPMAX

    static void zpopmin(Call call) {
        pop(call, false);
    }

    static void zpopmax(Call call) {
        pop(call, true);
    }

    private static void pop(Call call, boolean max) {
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
        SortedSetValue.Ranked members = set.ranked(max ? size - 1 : 0, max);
        for (int i = 0; i < count && members.next(); i++) {
            if (nested) {
                out.array(2);
            }
            out.bulk(members.array(), members.offset(), members.length());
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

    /**
     * The parsed arguments of BZPOPMIN, BZPOPMAX, ZMPOP and BZMPOP.
     *
     * @param firstKey index of the first key argument
     * @param endKey index after the last key argument
     * @param count maximum number of members; 0 pops one member and uses BZPOPMIN's flat reply format
     */
    private record PopRequest(int firstKey, int endKey, boolean max, long count) {

        /** Pops from the first existing key. Returns false if no key exists or WRONGTYPE has been sent. */
        boolean take(Call call) {
            for (int key = firstKey; key < endKey; key++) {
                SortedSetValue set = call.write(key, SortedSetValue.class);
                if (call.failed()) {
                    return false;
                }
                if (set != null) {
                    take(call, key, set);
                    return true;
                }
            }
            return false;
        }

        /** Pops from the given key, which has become ready. Returns false if it holds no sorted set. */
        boolean take(Call call, byte[] ready) {
            Args args = call.args();
            for (int key = firstKey; key < endKey; key++) {
                int from = args.offset(key);
                if (Arrays.equals(args.array(key), from, from + args.length(key), ready, 0, ready.length)) {
                    SortedSetValue set = call.write(key, SortedSetValue.class);
                    if (set != null) {
                        take(call, key, set);
                    }
                    return set != null;
                }
            }
            return false;
        }

        private void take(Call call, int key, SortedSetValue set) {
            Args args = call.args();
            Replies out = call.out();
            int taken = (int) Math.min(Math.max(1, count), set.size());
            out.array(count == 0 ? 3 : 2);
            out.bulk(args.array(key), args.offset(key), args.length(key));
            if (count > 0) {
                out.array(taken);
            }
            SortedSetPops.take(call, key, set, taken, max, count > 0);
            call.propagation().begin(count == 0 ? 2 : 3);
            call.propagation().arg(max ? ZPOPMAX : ZPOPMIN);
            call.propagation().copyArg(key);
            if (count > 0) {
                call.propagation().integer(taken);
            }
        }

        /** Pops immediately if possible. Otherwise blocks the client until a key is ready or the timeout expires. */
        void takeOrWait(Call call, int timeoutArg) {
            long deadline = call.deadlineArg(timeoutArg);
            if (call.failed() || take(call) || call.failed()) {
                return;
            }
            if (!call.mayBlock()) {
                call.out().nilArray();
                return;
            }
            List<byte[]> keys = new ArrayList<>();
            for (int key = firstKey; key < endKey; key++) {
                keys.add(call.bytes(key));
            }
            call.waitForKeys(
                    keys,
                    ValueType.ZSET,
                    deadline,
                    this::take,
                    session -> session.replies().nilArray());
        }
    }

    static void bzpopmin(Call call) {
        new PopRequest(1, call.argc() - 1, false, 0).takeOrWait(call, call.argc() - 1);
    }

    static void bzpopmax(Call call) {
        new PopRequest(1, call.argc() - 1, true, 0).takeOrWait(call, call.argc() - 1);
    }

    static void zmpop(Call call) {
        PopRequest request = parseMultiPop(call, 1);
        if (request != null && !request.take(call) && !call.failed()) {
            call.out().nilArray();
        }
    }

    static void bzmpop(Call call) {
        PopRequest request = parseMultiPop(call, 2);
        if (request != null) {
            request.takeOrWait(call, 1);
        }
    }

    /**
     * Parses {@code numkeys key ... MIN|MAX [COUNT count]}. Replies with an error and returns null if it is invalid.
     */
    private static @Nullable PopRequest parseMultiPop(Call call, int numkeysArg) {
        Args args = call.args();
        long numkeys = call.integerArg(numkeysArg, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (call.failed()) {
            return null;
        }
        if (numkeys > args.count() - numkeysArg - 2) {
            call.fail(Errors.SYNTAX);
            return null;
        }
        int where = numkeysArg + 1 + (int) numkeys;
        boolean max = args.is(where, "max");
        if (!max && !args.is(where, "min")) {
            call.fail(Errors.SYNTAX);
            return null;
        }
        long count = 1;
        if (args.count() > where + 1) {
            if (args.count() == where + 2 || !args.is(where + 1, "count")) {
                call.fail(Errors.SYNTAX);
                return null;
            }
            count = call.integerArg(where + 2, 1, Long.MAX_VALUE, "ERR count should be greater than 0");
            if (!call.failed() && args.count() > where + 3) {
                call.fail(Errors.SYNTAX);
            }
        }
        return call.failed() ? null : new PopRequest(numkeysArg + 1, where, max, count);
    }
}
