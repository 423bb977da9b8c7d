package dev.vedette.store.type.string;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.platform.number.LongDoubles;
import dev.vedette.syntax.Decimals;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * One execution of INCREX: increments an integer or a float within bounds, and optionally sets the key's TTL.
 *
 * <p>A result outside the bounds leaves the key unchanged, or is clamped with SATURATE. The reply holds the resulting
 * value and the increment that was applied. The change is propagated as SET.
 */
final class BoundedIncrement {

    private static final BigDecimal INTEGER_MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal INTEGER_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    private final Call call;
    private final Args args;
    private boolean floating;
    private @Nullable BigDecimal increment;
    private int lowerArg;
    private int upperArg;
    private boolean saturates;
    private boolean onlyWithoutTtl;
    /** The TTL option, packed by {@link SetOptions}, or 0. */
    private long expiry;

    private BoundedIncrement(Call call) {
        this.call = call;
        this.args = call.args();
    }

    static void run(Call call) {
        BoundedIncrement command = new BoundedIncrement(call);
        int arg = 2;
        while (arg < call.argc() && !call.failed()) {
            arg += command.option(arg);
        }
        if (!call.failed()) {
            command.execute();
        }
    }

    // ------------------------------------------------------------------ arguments

    /** Parses one option and returns the number of arguments consumed. */
    private int option(int i) {
        boolean more = i + 1 < args.count();
        int option = SetOptions.option(args, i);
        if (more && increment == null && (args.is(i, "byint") || args.is(i, "byfloat"))) {
            floating = args.is(i, "byfloat");
            increment = numberArg(i + 1, "Increment");
            if (floating && isInfinityArg(i + 1)) {
                call.fail("ERR BYFLOAT increment cannot be Infinity");
            }
        } else if (more && lowerArg == 0 && args.is(i, "lbound")) {
            lowerArg = i + 1;
        } else if (more && upperArg == 0 && args.is(i, "ubound")) {
            upperArg = i + 1;
        } else if (more && expiry == 0 && SetOptions.hasTime(option)) {
            expiry = SetOptions.timed(option, i + 1);
        } else {
            flag(i, option);
            return 1;
        }
        return 2;
    }

    private void flag(int i, int option) {
        if (!saturates && args.is(i, "saturate")) {
            saturates = true;
        } else if (expiry == 0 && !onlyWithoutTtl && option == SetOptions.PERSIST) {
            expiry = option;
        } else if (!onlyWithoutTtl && expiry != SetOptions.PERSIST && args.is(i, "enx")) {
            onlyWithoutTtl = true;
        } else {
            call.fail(Errors.SYNTAX);
        }
    }

    private boolean isInfinityArg(int arg) {
        return LongDoubles.isInfinity(args.array(arg), args.offset(arg), args.length(arg));
    }

    /** Parses a number of the increment's type. Infinity becomes the largest float of that sign. */
    private BigDecimal numberArg(int arg, String name) {
        if (!floating) {
            return BigDecimal.valueOf(call.integerArg(arg, "ERR " + name + " is not an integer or out of range"));
        }
        if (isInfinityArg(arg)) {
            return args.array(arg)[args.offset(arg)] == '-' ? LongDoubles.LARGEST.negate() : LongDoubles.LARGEST;
        }
        BigDecimal number = LongDoubles.parse(args.array(arg), args.offset(arg), args.length(arg));
        if (number == null) {
            call.fail("ERR " + name + " is not a valid float");
            return BigDecimal.ZERO;
        }
        return number;
    }

    // ------------------------------------------------------------------ execution

    private void execute() {
        BigDecimal lower = floating ? LongDoubles.LARGEST.negate() : INTEGER_MIN;
        BigDecimal upper = floating ? LongDoubles.LARGEST : INTEGER_MAX;
        if (lowerArg != 0) {
            lower = numberArg(lowerArg, "LBOUND");
        }
        if (upperArg != 0 && !call.failed()) {
            upper = numberArg(upperArg, "UBOUND");
        }
        if (!call.failed() && lower.compareTo(upper) > 0) {
            call.fail("ERR LBOUND can't be greater than UBOUND");
        }
        if (!call.failed() && onlyWithoutTtl && expiry == 0) {
            call.fail("ERR ENX flag requires an expiration");
        }
        long expireAt = !call.failed() && SetOptions.hasTime(expiry) ? SetOptions.expireAt(call, expiry) : -1;
        Object entry = call.failed() ? null : call.writeString(1);
        BigDecimal before = entry == null ? BigDecimal.ZERO : value(entry);
        if (call.failed()) {
            return;
        }
        BigDecimal sum = add(before, increment == null ? BigDecimal.ONE : increment);
        BigDecimal result = sum.max(lower).min(upper);
        if (result.compareTo(sum) != 0 && !saturates) {
            reply(before, BigDecimal.ZERO);
            return;
        }
        BigDecimal applied = add(result, before.negate());
        if (floating
                ? applied.abs().compareTo(LongDoubles.LARGEST) > 0
                : applied.toBigInteger().bitLength() >= Long.SIZE) {
            call.fail(floating ? "ERR applied increment would be Infinity" : "ERR applied increment would overflow");
            return;
        }
        store(entry, result, expireAt);
        reply(result, applied);
    }

    /** Parses the stored string. Replies with an error if it is not a number of the increment's type. */
    private BigDecimal value(Object entry) {
        StringPieces text = StringPieces.first(entry);
        byte[] array = text.array();
        int length = text.length();
        if (floating) {
            BigDecimal number = LongDoubles.parse(array, 0, length);
            if (number != null) {
                return number;
            }
            call.fail(LongDoubles.isInfinity(array, 0, length) ? "ERR value cannot be Infinity" : Errors.NOT_A_FLOAT);
        } else if (Decimals.isInteger(array, 0, length)) {
            return BigDecimal.valueOf(Decimals.parse(array, 0, length));
        } else {
            call.fail(Errors.NOT_AN_INTEGER);
        }
        return BigDecimal.ZERO;
    }

    /** Adds with the rounding of the increment's type. A sum that overflows the type is returned exactly. */
    private BigDecimal add(BigDecimal a, BigDecimal b) {
        BigDecimal rounded = floating ? LongDoubles.add(a, b) : null;
        return rounded == null ? a.add(b) : rounded;
    }

    private void store(@Nullable Object entry, BigDecimal result, long requestedExpireAt) {
        long oldExpireAt = entry == null ? -1 : Entries.expireAt(entry);
        boolean timed = requestedExpireAt != -1 && !(onlyWithoutTtl && oldExpireAt != -1);
        boolean persists = expiry == SetOptions.PERSIST;
        if (timed && call.isDue(requestedExpireAt)) {
            if (entry != null) {
                StringCommands.remove(call, call.settings().lazyfreeLazyExpire);
            }
            return;
        }
        long expireAt = timed || persists ? requestedExpireAt : oldExpireAt;
        byte[] text = floating ? LongDoubles.text(result) : Decimals.bytes(result.longValueExact());
        call.db().setString(args.array(1), args.offset(1), args.length(1), text, 0, text.length, expireAt);
        call.modified(1, NotifyClass.STRING, floating ? "incrbyfloat" : "incrby");
        if (timed || persists && oldExpireAt != -1) {
            call.notifyOnly(1, NotifyClass.GENERIC, timed ? "expire" : "persist");
        }
        StringCommands.propagateSet(call, 1, text, timed ? expireAt : -1, !timed && !persists);
    }

    private void reply(BigDecimal value, BigDecimal applied) {
        call.out().array(2);
        reply(value);
        reply(applied);
    }

    private void reply(BigDecimal number) {
        if (floating) {
            call.out().plainDouble(number);
        } else {
            call.out().integer(number.longValueExact());
        }
    }
}
