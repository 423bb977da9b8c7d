package dev.vedette.store.type.stream;

import dev.vedette.commands.Args;
import dev.vedette.store.command.Call;
import dev.vedette.syntax.Decimals;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Parses stream ID arguments: {@code millis-sequence}, or only {@code millis} with a default sequence that depends on
 * the command. In ranges, {@code -} and {@code +} are the smallest and largest IDs.
 *
 * <p>Methods that take a {@link Call} reply with an error and return null for an invalid ID.
 */
final class IdArgs {

    private static final String INVALID = "ERR Invalid stream ID specified as stream command argument";
    private static final int LENGTH_MAX = 127;
    /** The ID requested by XADD. The sequence is not given in the {@code millis-*} form. */
    record RequestedId(StreamId id, boolean isSequenceGiven) {}

    /** One half of an ID: an unsigned 64-bit number. */
    private static final class Part {
        private long number;

        /** Parses the bytes like C's strtoull. Returns false if they are not a valid number. */
        boolean parse(byte[] array, int from, int to) {
            if (Decimals.isInteger(array, from, to - from)) {
                number = Decimals.parse(array, from, to - from);
                return number >= 0;
            }
            int at = from;
            while (at < to && (array[at] == ' ' || array[at] >= '\t' && array[at] <= '\r')) {
                at++;
            }
            String text = new String(array, at, to - at, StandardCharsets.ISO_8859_1);
            try {
                number = Decimals.parseUnsigned(text);
                return true;
            } catch (NumberFormatException invalid) {
                return false;
            }
        }
    }

    private IdArgs() {}

    /** Parses an ID; {@code -} and {@code +} are not accepted. */
    static @Nullable StreamId exact(Call call, int arg) {
        StreamId id = exactOrNull(call.args(), arg);
        if (id == null) {
            call.fail(INVALID);
        }
        return id;
    }

    /** Like {@link #exact}, but sends no error reply. */
    static @Nullable StreamId exactOrNull(Args args, int arg) {
        return parse(args.array(arg), args.offset(arg), args.length(arg), 0, false);
    }

    /** Parses an ID, {@code -} or {@code +}. */
    static @Nullable StreamId idOrInfinity(Call call, int arg) {
        return bound(call, arg, false, 0);
    }

    /** Parses XADD's ID, which may be {@code millis-*} to generate the sequence. */
    static @Nullable RequestedId wanted(Call call, int arg) {
        Args args = call.args();
        byte[] array = args.array(arg);
        int from = args.offset(arg);
        int to = from + args.length(arg);
        int hyphen = hyphen(array, from, to);
        if (hyphen == to - 2 && array[to - 1] == '*' && args.length(arg) <= LENGTH_MAX) {
            Part millis = new Part();
            if (millis.parse(array, from, hyphen)) {
                return new RequestedId(new StreamId(millis.number, 0), false);
            }
        }
        StreamId id = exact(call, arg);
        return id == null ? null : new RequestedId(id, true);
    }

    /**
     * Parses the start of a range and returns it as an inclusive bound. A leading {@code (} makes the argument
     * exclusive.
     */
    static @Nullable StreamId start(Call call, int arg) {
        boolean excluded = isExcluded(call.args(), arg);
        StreamId id = bound(call, arg, excluded, 0);
        if (id != null && excluded) {
            if (id.equals(StreamId.MAX)) {
                call.fail("ERR invalid start ID for the interval");
                return null;
            }
            return id.next();
        }
        return id;
    }

    /** Like {@link #start}, for the end of a range. */
    static @Nullable StreamId end(Call call, int arg) {
        boolean excluded = isExcluded(call.args(), arg);
        StreamId id = bound(call, arg, excluded, -1);
        if (id != null && excluded) {
            if (id.isZero()) {
                call.fail("ERR invalid end ID for the interval");
                return null;
            }
            return id.previous();
        }
        return id;
    }

    private static boolean isExcluded(Args args, int arg) {
        return args.length(arg) > 1 && args.array(arg)[args.offset(arg)] == '(';
    }

    private static @Nullable StreamId bound(Call call, int arg, boolean excluded, long missingSequence) {
        Args args = call.args();
        int skipped = excluded ? 1 : 0;
        StreamId id = parse(
                args.array(arg), args.offset(arg) + skipped, args.length(arg) - skipped, missingSequence, !excluded);
        if (id == null) {
            call.fail(INVALID);
        }
        return id;
    }

    private static @Nullable StreamId parse(
            byte[] array, int offset, int length, long missingSequence, boolean endsToo) {
        if (length > LENGTH_MAX) {
            return null;
        }
        if (length == 1 && endsToo && array[offset] == '-') {
            return StreamId.MIN;
        } else if (length == 1 && endsToo && array[offset] == '+') {
            return StreamId.MAX;
        }
        int to = offset + length;
        int hyphen = hyphen(array, offset, to);
        Part millis = new Part();
        Part sequence = new Part();
        sequence.number = missingSequence;
        if (!millis.parse(array, offset, hyphen) || hyphen < to && !sequence.parse(array, hyphen + 1, to)) {
            return null;
        }
        return new StreamId(millis.number, sequence.number);
    }

    /** Returns the offset of the first hyphen, or {@code to} if there is none. */
    private static int hyphen(byte[] array, int from, int to) {
        int at = from;
        while (at < to && array[at] != '-') {
            at++;
        }
        return at;
    }
}
