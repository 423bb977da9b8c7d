package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.Doubles;

/**
 * The part of a {@link Call} that needs no server state: its arguments and its reply. If an argument is invalid, the
 * accessor writes the error reply itself and sets {@link #failed()}.
 */
abstract sealed class Request implements ModuleCall permits Call {

    Args args = Args.of();
    Replies out;
    boolean failed;

    Request(Replies out) {
        this.out = out;
    }

    /** Returns the time of the current command batch, in Unix milliseconds. */
    @Override
    public abstract long nowMillis();

    /** Returns the time for timeouts and statistics. Unlike {@link #nowMillis}, tests cannot advance it. */
    public abstract long wallMillis();

    /** Returns the writer of this call's effect. */
    public abstract Propagation propagation();

    @Override
    public Args args() {
        return args;
    }

    @Override
    public int argc() {
        return args.count();
    }

    @Override
    public Replies out() {
        return out;
    }

    @Override
    public boolean failed() {
        return failed;
    }

    @Override
    public void fail(String error) {
        out.error(error);
        failed = true;
    }

    /** Returns the argument as an array that may be retained. */
    public byte[] bytes(int arg) {
        return args.bytes(arg);
    }

    /** Parses the argument as a 64-bit integer. Fails the call with Redis's standard error if it is invalid. */
    public long integerArg(int arg) {
        return integerArg(arg, Errors.NOT_AN_INTEGER);
    }

    @Override
    public long integerArg(int arg, String error) {
        if (!args.isInteger(arg)) {
            fail(error);
            return 0;
        }
        return args.integer(arg);
    }

    @Override
    public long integerArg(int arg, long min, long max, String error) {
        long value = integerArg(arg, error);
        if (!failed && (value < min || value > max)) {
            fail(error);
        }
        return value;
    }

    /** Parses the argument as a 32-bit integer. Fails the call with Redis's errors if it is invalid or out of range. */
    public int intArg(int arg) {
        long value = integerArg(arg);
        if (!failed && value != (int) value) {
            fail("ERR value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        return (int) value;
    }

    /**
     * Parses the count of SRANDMEMBER and similar commands, where a negative count allows duplicates. The count can be
     * huge, so the caller should stop writing elements once {@link Replies#isMuted} is true.
     */
    public long randomCountArg(int arg) {
        long value = integerArg(arg);
        if (!failed && value == Long.MIN_VALUE) {
            fail("ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return value;
    }

    @Override
    public double doubleArg(int arg, String error) {
        double value = doubleArgOrNaN(arg);
        if (Double.isNaN(value)) {
            fail(error);
        }
        return value;
    }

    /**
     * Parses the argument as a double, and returns NaN without a reply if it is invalid. A spelling that a replica might reject is
     * propagated in canonical form.
     */
    public double doubleArgOrNaN(int arg) {
        double value = Doubles.parseSimple(args.array(arg), args.offset(arg), args.length(arg));
        return Double.isNaN(value) ? parseOtherDouble(arg) : value;
    }

    private double parseOtherDouble(int arg) {
        double value = Doubles.parse(args.array(arg), args.offset(arg), args.length(arg));
        if (!Double.isNaN(value) && !Doubles.isPortable(args.array(arg), args.offset(arg), args.length(arg), value)) {
            propagation().replaceArg(arg, Doubles.text(value));
        }
        return value;
    }

    /** Like {@link #doubleArg(int, String)}, with Redis's standard error. */
    public double doubleArg(int arg) {
        return doubleArg(arg, Errors.NOT_A_FLOAT);
    }

    /**
     * Parses the argument as a timeout in fractional seconds.
     *
     * @return the deadline in Unix milliseconds, or {@link Long#MAX_VALUE} for a timeout of 0 (wait forever)
     */
    public long deadlineArg(int arg) {
        double seconds = doubleArg(arg, "ERR timeout is not a float or out of range");
        if (Double.isNaN(seconds)) {
            return 0;
        }
        double millis = Math.ceil(seconds * 1000);
        if (millis < 0) {
            fail("ERR timeout is negative");
            return 0;
        }
        if (millis + nowMillis() >= 0x1p63) {
            fail("ERR timeout is out of range");
            return 0;
        }
        return millis == 0 || millis > Long.MAX_VALUE / 2.0 ? Long.MAX_VALUE : wallMillis() + (long) millis;
    }

    /** Replies with the value of a string entry. */
    public void replyString(Object entry) {
        if (Entries.isInteger(entry)) {
            out.bulkInteger(Entries.integer(entry));
        } else {
            out.bulkOf(entry);
        }
    }
}
