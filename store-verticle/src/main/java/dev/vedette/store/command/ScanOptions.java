package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Value;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Glob;
import dev.vedette.wire.resp.HashSlot;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Cursor parsing, option parsing and reply framing shared by SCAN, SSCAN, HSCAN and ZSCAN. */
@ApiStatus.Internal
public final class ScanOptions {

    private static final String INVALID_CURSOR = "ERR invalid cursor";
    private static final long COUNT_DEFAULT = 10;

    /** The kind of collection that is scanned, which determines the options beyond MATCH and COUNT. */
    public enum Target {
        KEYS,
        CLUSTER_KEYS,
        SET,
        HASH,
        SORTED_SET
    }

    private boolean namesOnly;
    private int replies;
    private int slot = -1;
    private long count = COUNT_DEFAULT;
    private byte @Nullable [] pattern;
    private @Nullable String type;

    private ScanOptions() {}

    /** Parses a cursor, an unsigned 64-bit number. Replies with an error if it is invalid. */
    public static long cursorArg(Call call, int arg) {
        String text = call.args().latin(arg);
        try {
            return text.isEmpty() ? 0 : Decimals.parseUnsigned(text);
        } catch (NumberFormatException invalid) {
            call.fail(INVALID_CURSOR);
            return 0;
        }
    }

    /** Parses the options starting at {@code firstArg}. Replies with an error and returns null if they are invalid. */
    public static @Nullable ScanOptions parse(Call call, int firstArg, Target target) {
        ScanOptions options = new ScanOptions();
        Args args = call.args();
        for (int i = firstArg; i < args.count(); i++) {
            if (args.is(i, "novalues")) {
                options.namesOnly(call, target == Target.HASH, "ERR NOVALUES option can only be used in HSCAN");
            } else if (args.is(i, "noscores")) {
                options.namesOnly(call, target == Target.SORTED_SET, "ERR NOSCORES option can only be used in ZSCAN");
            } else if (i + 1 == args.count()) {
                call.fail(Errors.SYNTAX);
            } else if (args.is(i, "count")) {
                options.count = call.integerArg(++i);
                if (!call.failed() && options.count < 1) {
                    call.fail(Errors.SYNTAX);
                }
            } else if (args.is(i, "match")) {
                options.pattern = args.bytes(++i);
            } else if (target == Target.CLUSTER_KEYS && options.slot < 0 && args.is(i, "slot")) {
                options.slot = (int) call.integerArg(++i, 0, HashSlot.COUNT - 1, Errors.INVALID_SLOT);
            } else if ((target == Target.KEYS || target == Target.CLUSTER_KEYS) && args.is(i, "type")) {
                options.type = args.text(++i);
            } else {
                call.fail(Errors.SYNTAX);
            }
            if (call.failed()) {
                return null;
            }
        }
        if (options.pattern != null && Arrays.equals(options.pattern, new byte[] {'*'})) {
            options.pattern = null;
        }
        return options;
    }

    private void namesOnly(Call call, boolean allowed, String error) {
        namesOnly = allowed;
        if (!allowed) {
            call.fail(error);
        }
    }

    /** Returns false if NOVALUES or NOSCORES was given. */
    public boolean withValues() {
        return !namesOnly;
    }

    /** Returns the COUNT hint: the approximate number of elements to visit per call. */
    public long count() {
        return count;
    }

    /** Returns true if a member, field or key matches the MATCH pattern, or if there is no pattern. */
    public boolean matches(byte[] array, int offset, int length) {
        byte[] glob = pattern;
        return glob == null || Glob.matches(glob, array, offset, length, false);
    }

    /** Returns the value of the SLOT option, or -1. */
    public int slot() {
        return slot;
    }

    /** Returns the value of the TYPE option, or null. */
    public @Nullable String type() {
        return type;
    }

    // ------------------------------------------------------------------ the reply

    /** Writes the matching elements of one scan step, counts them with {@link #addReply}, and returns the next cursor. */
    @FunctionalInterface
    public interface Step<V> {
        long scan(V value, long cursor, ScanOptions options);
    }

    /** Runs SSCAN, HSCAN or ZSCAN. As in Redis, the options are not validated if the key is missing. */
    public static <V extends Value> void scanValue(Call call, Class<V> type, Target target, Step<V> step) {
        long cursor = cursorArg(call, 2);
        V value = call.failed() ? null : call.read(1, type);
        if (call.failed()) {
            return;
        }
        if (value == null) {
            close(call, open(call), 0, 0);
            return;
        }
        ScanOptions options = parse(call, 3, target);
        if (options != null) {
            int mark = open(call);
            long next = step.scan(value, cursor, options);
            close(call, mark, next, options.replies);
        }
    }

    public void addReply() {
        replies++;
    }

    /** Starts a reply whose next cursor is not yet known. Returns the mark to pass to {@link #close}. */
    public static int open(Call call) {
        call.out().array(2);
        return call.out().open();
    }

    /** Finishes the reply started at {@code mark} by inserting the cursor and the element count before the elements. */
    public static void close(Call call, int mark, long nextCursor, int replies) {
        byte[] cursor = Long.toUnsignedString(nextCursor).getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        call.out().closeArray(mark, cursor, replies);
    }
}
