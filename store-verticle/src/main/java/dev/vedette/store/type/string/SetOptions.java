package dev.vedette.store.type.string;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;

/**
 * The options of SET, MSETEX and GETEX, packed into one {@code long} to avoid allocation. The lower half has one bit per
 * option. The upper half holds the index of the expiry time argument.
 */
final class SetOptions {

    static final int NX = 1;
    static final int XX = 1 << 1;
    static final int GET = 1 << 2;
    static final int KEEPTTL = 1 << 3;
    static final int PERSIST = 1 << 4;
    static final int EX = 1 << 5;
    static final int PX = 1 << 6;
    static final int EXAT = 1 << 7;
    static final int PXAT = 1 << 8;
    /** IFEQ or another {@link Comparison}; see {@link #comparisonArg}. */
    static final int COMPARISON = 1 << 9;

    private static final int TIMES = EX | PX | EXAT | PXAT;

    private SetOptions() {}

    /** Packs an expiry option together with the index of its time argument. */
    static long timed(int option, int timeArg) {
        return (long) timeArg << 32 | option;
    }

    static boolean has(long options, int option) {
        return (options & option) != 0;
    }

    /** Returns true if EX, PX, EXAT or PXAT was given. */
    static boolean hasTime(long options) {
        return has(options, TIMES);
    }

    /** Parses SET's options starting at {@code firstArg}. Replies with a syntax error if they are invalid. */
    static long ofSet(Call call, int firstArg) {
        return parse(call, firstArg, NX | XX | GET | KEEPTTL | TIMES | COMPARISON);
    }

    /** Parses MSETEX's options starting at {@code firstArg}. Replies with a syntax error if they are invalid. */
    static long ofMsetex(Call call, int firstArg) {
        return parse(call, firstArg, NX | XX | KEEPTTL | TIMES);
    }

    /** Parses GETEX's options starting at {@code firstArg}. Replies with a syntax error if they are invalid. */
    static long ofGetex(Call call, int firstArg) {
        return parse(call, firstArg, PERSIST | TIMES);
    }

    private static long parse(Call call, int firstArg, int allowed) {
        Args args = call.args();
        long options = 0;
        int comparisonArg = 0;
        for (int i = firstArg; i < args.count(); i++) {
            int option = option(args, i);
            boolean timed = (option & TIMES) != 0;
            // A master rewrites only the last of repeated times to PXAT.
            int excluded = timed && call.fromMaster() ? excludedBy(option) & ~TIMES : excludedBy(option);
            boolean secondComparison = option == COMPARISON
                    && comparisonArg != 0
                    && Comparison.of(args, i) != Comparison.of(args, comparisonArg);
            if ((option & allowed) == 0
                    || (options & excluded) != 0
                    || secondComparison
                    || (timed || option == COMPARISON) && i + 1 == args.count()) {
                call.fail(Errors.SYNTAX);
                return 0;
            }
            options = timed ? timed((int) options & ~TIMES | option, i + 1) : options | option;
            comparisonArg = option == COMPARISON ? i : comparisonArg;
            i += hasOperand(option) ? 1 : 0;
        }
        return options;
    }

    private static boolean hasOperand(int option) {
        return (option & (TIMES | COMPARISON)) != 0;
    }

    /** Returns the bit of the option at {@code i}, or 0. */
    static int option(Args args, int i) {
        if (args.is(i, "nx")) {
            return NX;
        } else if (args.is(i, "xx")) {
            return XX;
        } else if (args.is(i, "get")) {
            return GET;
        } else if (args.is(i, "keepttl")) {
            return KEEPTTL;
        } else if (args.is(i, "persist")) {
            return PERSIST;
        } else if (args.is(i, "ex")) {
            return EX;
        } else if (args.is(i, "px")) {
            return PX;
        } else if (args.is(i, "exat")) {
            return EXAT;
        } else if (args.is(i, "pxat")) {
            return PXAT;
        }
        return Comparison.of(args, i) == null ? 0 : COMPARISON;
    }

    private static int excludedBy(int option) {
        return switch (option) {
            case NX -> XX;
            case XX -> NX;
            case GET -> 0;
            case COMPARISON -> NX | XX;
            default -> (KEEPTTL | PERSIST | TIMES) & ~option;
        };
    }

    /**
     * Returns the expiry as Unix time in milliseconds. Replies with an error if the time is not an integer or is out of
     * range.
     */
    static long expireAt(Call call, long options) {
        int arg = (int) (options >>> 32);
        long time = call.integerArg(arg);
        if (call.failed()) {
            return 0;
        }
        boolean seconds = has(options, EX | EXAT);
        boolean fits = time > 0 && (!seconds || time <= Long.MAX_VALUE / 1000);
        long millis = seconds ? time * 1000 : time;
        long at = has(options, EX | PX) ? millis + call.nowMillis() : millis;
        if (!fits || at <= 0) {
            call.fail("ERR invalid expire time in '" + call.command().fullName() + "' command");
        }
        return at;
    }

    /** Returns the index of SET's comparison, whose operand follows it, or 0. */
    static int comparisonArg(Args args) {
        int found = 0;
        for (int i = 3; i < args.count(); i++) {
            int option = option(args, i);
            found = option == COMPARISON ? i : found;
            i += hasOperand(option) ? 1 : 0;
        }
        return found;
    }

    /** Returns true if SET has the GET option, and so reads the old value. */
    static boolean reads(Args args) {
        // Like Redis, count a GET that is in an operand's position too.
        for (int i = 3; i < args.count(); i++) {
            if (args.is(i, "get")) {
                return true;
            }
        }
        return false;
    }
}
