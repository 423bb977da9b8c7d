package dev.vedette.store.type.hash;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;

/**
 * The arguments of HEXPIRE and its variants, HGETEX and HSETEX: a {@code FIELDS} clause, and options before or after it.
 * The accepted forms are those of Redis and of Valkey together.
 */
final class FieldOptions {

    static final String MISPLACED = "ERR Mandatory argument FIELDS is missing or not at the right position";
    static final String MISCOUNTED = "ERR The `numfields` parameter must match the number of arguments";

    /**
     * The latest absolute time that a client may set, in the year 10889. Redis stops at 46 bits and Valkey at 63; clients
     * of Redis 7.4 expect an error from 48 bits on.
     */
    private static final long ABSOLUTE_MAX_MILLIS = (1L << 48) - 1;

    enum Form {
        /** HEXPIRE and its variants, whose time is argument 2. */
        EXPIRE,
        GET,
        SET
    }

    /** NX and XX refer to a field's TTL in HEXPIRE, and to the key in HSETEX. */
    boolean nx;

    boolean xx;
    boolean gt;
    boolean lt;
    boolean fnx;
    boolean fxx;
    boolean persist;
    boolean keepTtl;
    /** The time given by EX, PX, EXAT or PXAT in Unix milliseconds, or -1. */
    long expireAt = -1;
    /** The index of the first field. */
    int from;
    /** The index after the last field or value. */
    int end;

    private final Call call;
    private final Args args;
    private final Form form;
    private String timeOption = "";

    /** Parses the arguments. Replies with an error if they are invalid. */
    FieldOptions(Call call, Form form) {
        this.call = call;
        this.args = call.args();
        this.form = form;
        int i = form == Form.EXPIRE ? 3 : 2;
        while (i < args.count() && !call.failed()) {
            i = args.is(i, "fields") ? fields(i) : option(i);
        }
        if (!call.failed() && from == 0) {
            call.fail(form == Form.EXPIRE ? MISPLACED : "ERR missing FIELDS argument");
        }
    }

    /** Parses an expiry argument and returns it as Unix time in milliseconds. */
    static long timeArg(Call call, int arg, boolean seconds, boolean relative) {
        long time = call.integerArg(arg);
        if (time < 0) {
            call.fail("ERR invalid expire time, must be >= 0");
            return 0;
        }
        long base = relative ? call.nowMillis() : 0;
        long unit = seconds ? 1000 : 1;
        long clientMax = relative ? HashValue.REDIS_FIELD_EXPIRY_MAX_MILLIS : ABSOLUTE_MAX_MILLIS;
        if (time > ((call.fromMaster() ? Long.MAX_VALUE : clientMax) - base) / unit) {
            call.fail("ERR invalid expire time in '" + call.command().fullName() + "' command");
            return 0;
        }
        return base + time * unit;
    }

    /** Returns whether EX, PX, EXAT or PXAT was given. */
    boolean timed() {
        return expireAt != -1;
    }

    /** Returns whether HEXPIRE's conditions allow changing a field's expiry from {@code present} (-1 for none). */
    boolean allows(long present, long requested) {
        if (present == -1) {
            return !xx && !gt;
        }
        return !nx && (!gt || requested > present) && (!lt || requested < present);
    }

    /** Parses the clause at {@code i} and returns the index of the next argument. */
    private int fields(int i) {
        if (from != 0) {
            call.fail("ERR FIELDS keyword specified multiple times");
        } else if (i + 2 >= args.count()) {
            call.fail(
                    form == Form.EXPIRE
                            ? "ERR FIELDS requires at least numfields and one field argument"
                            : Errors.arity(call.command().fullName()));
        } else {
            String notPositive = form == Form.EXPIRE
                    ? "ERR Parameter `numFields` should be greater than 0"
                    : "ERR invalid number of fields";
            long count = call.integerArg(i + 1, 1, Integer.MAX_VALUE, notPositive);
            long arguments = form == Form.SET ? 2 * count : count;
            from = i + 2;
            if (!call.failed() && arguments > args.count() - from) {
                call.fail("ERR wrong number of arguments");
            }
            end = from + (int) arguments;
        }
        return end;
    }

    /** Parses the option at {@code i} and returns the index of the next argument. */
    private int option(int i) {
        if (form != Form.EXPIRE) {
            for (String name : new String[] {"ex", "px", "exat", "pxat"}) {
                if (args.is(i, name)) {
                    time(i, name);
                    return i + 2;
                }
            }
        }
        if (form == Form.GET && args.is(i, "persist")) {
            persist = choose("persist");
        } else if (form == Form.SET && args.is(i, "keepttl")) {
            keepTtl = choose("keepttl");
        } else if (form == Form.GET || !condition(i)) {
            call.fail("ERR unknown argument: " + args.latin(i));
        }
        return i + 1;
    }

    private void time(int i, String name) {
        // A master rewrites only the last of repeated times to PXAT.
        if (!(call.fromMaster() && expireAt != -1) && !choose(name)) {
            return;
        }
        if (i + 1 == args.count()) {
            call.fail("ERR missing expire time");
        } else {
            expireAt = timeArg(call, i + 1, name.startsWith("ex"), !name.endsWith("at"));
        }
    }

    /** Selects one of the mutually exclusive TTL options. Replies with an error if another one was given. */
    private boolean choose(String name) {
        if (!timeOption.isEmpty() && !timeOption.equals(name)) {
            call.fail("ERR Only one of EX, PX, EXAT, PXAT or " + (form == Form.SET ? "KEEPTTL" : "PERSIST")
                    + " arguments can be specified");
        }
        timeOption = name;
        return !call.failed();
    }

    /** Parses a condition. Returns false if the argument is not one. */
    private boolean condition(int i) {
        if (args.is(i, "nx")) {
            nx = true;
        } else if (args.is(i, "xx")) {
            xx = true;
        } else if (form == Form.EXPIRE && args.is(i, "gt")) {
            gt = true;
        } else if (form == Form.EXPIRE && args.is(i, "lt")) {
            lt = true;
        } else if (form == Form.SET && args.is(i, "fnx")) {
            fnx = true;
        } else if (form == Form.SET && args.is(i, "fxx")) {
            fxx = true;
        } else {
            return false;
        }
        if (fnx && fxx) {
            call.fail("ERR Only one of FXX or FNX arguments can be specified");
        } else if (nx && (xx || gt || lt) || gt && lt) {
            call.fail(form == Form.EXPIRE ? "ERR Multiple condition flags specified" : Errors.SYNTAX);
        }
        return true;
    }
}
