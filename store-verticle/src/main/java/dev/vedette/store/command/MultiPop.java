package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A pop from the first non-empty list or sorted set among several keys, as in LMPOP, BLPOP and BZPOPMIN.
 *
 * @param firstKey index of the first key argument
 * @param endKey index after the last key argument
 * @param high true for a list's tail or the highest scores
 * @param count maximum number of elements; 0 pops one element and selects the flat reply format of BLPOP and BZPOPMIN
 */
@ApiStatus.Internal
public record MultiPop(int firstKey, int endKey, boolean high, long count) {

    /** Pops from one key argument and replies. Returns false if the key is missing or WRONGTYPE has been sent. */
    @FunctionalInterface
    public interface Attempt {
        boolean pop(Call call, int key, MultiPop request);
    }

    /** Parses {@code numkeys key ... low|high [COUNT count]}. Replies with an error and returns null if it is invalid. */
    public static @Nullable MultiPop parse(Call call, int numkeysArg, String low, String high) {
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
        boolean fromHigh = args.is(where, high);
        if (!fromHigh && !args.is(where, low)) {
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
        return call.failed() ? null : new MultiPop(numkeysArg + 1, where, fromHigh, count);
    }

    /** Pops, or replies with nil if all keys are missing. */
    public void popOrNil(Call call, Attempt attempt) {
        if (!tryKeys(call, attempt)) {
            call.out().nilArray();
        }
    }

    /** Pops immediately if possible. Otherwise blocks the client until a key is ready or the timeout expires. */
    public void popOrWait(Call call, int timeoutArg, ValueType type, Attempt attempt) {
        long deadlineMillis = call.deadlineArg(timeoutArg);
        if (tryKeys(call, attempt)) {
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
                type,
                deadlineMillis,
                (again, ready) -> attempt.pop(again, argOf(again.args(), ready), this),
                session -> session.replies().nilArray());
    }

    /** Tries the keys in order. Returns whether a reply or an error has been sent. */
    private boolean tryKeys(Call call, Attempt attempt) {
        for (int key = firstKey; key < endKey && !call.failed(); key++) {
            if (attempt.pop(call, key, this)) {
                return true;
            }
        }
        return call.failed();
    }

    private int argOf(Args args, byte[] key) {
        for (int arg = firstKey; arg < endKey; arg++) {
            if (Arrays.equals(args.bytes(arg), key)) {
                return arg;
            }
        }
        throw new IllegalStateException("blocked on a key that is not among the command's arguments");
    }
}
