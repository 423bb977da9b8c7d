package dev.vedette.store.type.stream;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;

/** The options of XREAD or XREADGROUP. They stay valid while the client is blocked. */
final class ReadOptions {

    /** The value of {@link #claimIdleMillis} without CLAIM. */
    static final long NO_CLAIM = -1;

    final boolean grouped;
    byte[] group = new byte[0];
    byte[] consumer = new byte[0];
    boolean noAck;
    boolean blocks;
    long deadlineMillis;
    /** The maximum number of entries per stream, or 0 for no limit. */
    long count;

    /** The limits of the whole reply. */
    long maxCount = Long.MAX_VALUE;

    long maxBytes = Long.MAX_VALUE;

    long claimIdleMillis = NO_CLAIM;
    int firstKey;
    int keys;
    private boolean groupGiven;

    /** Parses the arguments up to STREAMS. Replies with an error if they are invalid. */
    ReadOptions(Call call, boolean grouped) {
        this.grouped = grouped;
        int i = 1;
        while (i < call.argc() && firstKey == 0 && !call.failed()) {
            i += option(call, i);
        }
        if (call.failed()) {
            return;
        }
        if (firstKey == 0) {
            call.fail(Errors.SYNTAX);
        } else if (grouped && !groupGiven) {
            call.fail("ERR Missing GROUP option for XREADGROUP");
        } else if (maxCount < count) {
            call.fail("ERR MAXCOUNT must be greater than or equal to COUNT");
        }
    }

    /** Parses one option and returns the number of arguments consumed. */
    private int option(Call call, int i) {
        Args args = call.args();
        int more = args.count() - i - 1;
        if (more >= 1 && args.is(i, "block")) {
            block(call, i + 1);
        } else if (more >= 1 && args.is(i, "count")) {
            count = Math.max(0, call.integerArg(i + 1));
        } else if (more >= 1 && args.is(i, "maxcount")) {
            maxCount = call.integerArg(i + 1, 1, Long.MAX_VALUE, "ERR MAXCOUNT must be a positive integer");
        } else if (more >= 1 && args.is(i, "maxsize")) {
            maxBytes = call.integerArg(i + 1, 1, Long.MAX_VALUE, "ERR MAXSIZE must be a positive integer");
        } else if (more >= 1 && args.is(i, "claim")) {
            claim(call, i + 1);
        } else if (more >= 1 && args.is(i, "streams")) {
            firstKey = i + 1;
            keys = more / 2;
            if (more % 2 != 0) {
                call.fail(
                        "ERR Unbalanced '" + call.command().fullName() + "' list of streams: for each stream key an ID"
                                + (grouped ? " or '>'" : ", '+', or '$'") + " must be specified.");
            }
        } else if (more >= 2 && args.is(i, "group")) {
            groupGiven = requireGrouped(call, "GROUP");
            group = call.bytes(i + 1);
            consumer = call.bytes(i + 2);
            return 3;
        } else if (args.is(i, "noack")) {
            noAck = requireGrouped(call, "NOACK");
            return 1;
        } else {
            call.fail(Errors.SYNTAX);
        }
        return 2;
    }

    private boolean requireGrouped(Call call, String option) {
        if (!grouped) {
            call.fail("ERR The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
        }
        return grouped;
    }

    private void block(Call call, int arg) {
        long millis = call.timeoutMillisArg(arg);
        blocks = true;
        deadlineMillis = millis == 0 || millis > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : call.wallMillis() + millis;
    }

    private void claim(Call call, int arg) {
        if (requireGrouped(call, "CLAIM")) {
            claimIdleMillis = call.integerArg(arg, "ERR min-idle-time is not an integer or out of range");
            if (claimIdleMillis < 0) {
                call.fail("ERR min-idle-time must be a positive integer");
            }
        }
    }
}
