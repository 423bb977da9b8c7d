package dev.vedette.store.connection;

import dev.vedette.store.keyspace.Decimals;
import dev.vedette.store.keyspace.StringValue;
import dev.vedette.store.session.Args;
import dev.vedette.wire.syntax.Words;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds commands in a connection's bytes, without copying them: arguments are slices of the array that was read.
 *
 * <pre>
 *   *2\r\n $3\r\n GET\r\n $1\r\n k\r\n        an array of bulk strings (RESP), or
 *   GET k\r\n                                 a line of words, quoted as in redis-cli (inline)
 * </pre>
 *
 * <p>A command of which only the beginning has come is parsed anew when more is there, unless that would mean looking at
 * much again: then its arguments so far are copied, and a large one gathers in an array of its own, which grows with what
 * really comes. Limits and errors are those of Redis's networking.c.
 */
final class RequestParser {

    /** What a step found. */
    enum Found {
        /** A command is in {@link #args}; it ends at {@link #next()}. */
        COMMAND,
        /** Something that is no command and means nothing (an empty line) ends at {@link #next()}. */
        NOTHING,
        /** More bytes are needed; those before {@link #next()} are done with. */
        MORE,
        /** The peer does not speak the protocol; {@link #error()} tells. */
        BROKEN
    }

    /** What may be sent, which depends on who sends it. */
    interface Limits {
        /** proto-max-bulk-len, bytes. */
        long bulkBytesMax();

        /** Whether the client has not yet logged in: it gets little room. */
        boolean isStranger();

        /** Whether it is an append-only file that is read: lines that begin with '#' mean nothing, and no others are commands. */
        default boolean isFile() {
            return false;
        }

        /** Whether there is memory for an argument of that length. */
        default boolean hasRoomFor(long bytes) {
            return true;
        }
    }

    private static final int LINE_BYTES_MAX = 64 * 1024;
    private static final int STRANGER_ARGUMENTS_MAX = 10;
    private static final int STRANGER_BULK_BYTES_MAX = 16 * 1024;
    /** From this size on an argument that is not there whole gathers in an array of its own. */
    private static final int LARGE_BYTES = 32 * 1024;
    /** So much of an incomplete command may be looked at again and again. */
    private static final int AGAIN_BYTES_MAX = 64 * 1024;

    /** What an argument takes beside its bytes. */
    private static final int ARGUMENT_BYTES = 36;

    private static final int FIRST_LARGE_BYTES = 1024 * 1024;
    /** A peer that has sent so much of an argument is believed the rest. */
    private static final int TRUSTED_BYTES = 64 * 1024 * 1024;

    private final Limits limits;
    /** The arguments of the command found, if it came in pieces. */
    private @Nullable Args gathered;

    private int next;
    private boolean canonical;
    private String error = "";
    private @Nullable Partial partial;

    // Results of line().
    private int lineEnd;
    private long number;

    /** A command that comes in pieces. */
    private static final class Partial {
        final Args args;
        int missing;
        /** The large argument that is being gathered, or null. */
        byte @Nullable [] large;

        int largeLength;
        int filled;
        /** Bytes of the heap that the complete arguments take. */
        long argumentBytes;

        Partial(Args args, int missing) {
            this.args = args;
            this.missing = missing;
            this.argumentBytes = args.heldBytes();
        }
    }

    RequestParser(Limits limits) {
        this.limits = limits;
    }

    /**
     * The command found: what {@link #parse} was {@code given}, or, for a command that came in pieces, arguments of its own.
     * Slices are valid while the array parsed is unchanged.
     */
    Args args(Args given) {
        return gathered == null ? given : gathered;
    }

    /** Position up to which bytes have been used. */
    int next() {
        return next;
    }

    /** Whether the bytes of the command are exactly what an encoder would write, so that they can be passed on. */
    boolean isCanonical() {
        return canonical;
    }

    /** The reply's text, without sign, after {@link Found#BROKEN}. */
    String error() {
        return error;
    }

    /** Whether part of a command is held here. */
    boolean holdsPart() {
        return partial != null;
    }

    /** Bytes held here of a command that is not complete. */
    long heldBytes() {
        Partial held = partial;
        return held == null ? 0 : held.filled;
    }

    /** Bytes of the heap that it takes what is held here, arguments that are complete and room for what is to come included. */
    long memoryBytes() {
        Partial held = partial;
        return held == null ? 0 : held.argumentBytes + (held.large == null ? 0 : held.large.length);
    }

    /** Bytes that are to come of an argument that is large and believed. */
    long missingBytes() {
        Partial held = partial;
        return held == null || held.large == null
                ? 0
                : (long) Math.min(held.large.length, held.largeLength) - held.filled;
    }

    /** Forgets what it has of an incomplete command. */
    void reset() {
        partial = null;
    }

    /** Looks for the next command in those bytes; its arguments go to {@code into}. */
    Found parse(byte[] in, int from, int end, Args into) {
        next = from;
        if (partial != null) {
            return resume(partial, in, from, end);
        }
        if (from == end) {
            return Found.MORE;
        }
        gathered = null;
        into.clear();
        if (in[from] == '*') {
            return array(in, from, end, into);
        }
        return limits.isFile() ? annotation(in, from, end) : inline(in, from, end, into);
    }

    private Found broken(String text) {
        error = "ERR Protocol error: " + text;
        return Found.BROKEN;
    }

    // ------------------------------------------------------------------ arrays of bulk strings

    private Found array(byte[] in, int from, int end, Args args) {
        if (!line(in, from + 1, end)) {
            return end - from > LINE_BYTES_MAX ? broken("too big mbulk count string") : Found.MORE;
        }
        if (number == NOT_A_NUMBER || number > Integer.MAX_VALUE) {
            return broken("invalid multibulk length");
        }
        if (number > STRANGER_ARGUMENTS_MAX && limits.isStranger()) {
            return broken("unauthenticated multibulk length");
        }
        int at = lineEnd;
        int count = (int) number;
        if (count <= 0 && limits.isFile()) {
            return broken("invalid multibulk length");
        }
        if (count <= 0) {
            next = at;
            return Found.NOTHING;
        }
        canonical = true;
        for (int i = 0; i < count; i++) {
            Found header = bulkHeader(in, at, end);
            if (header == Found.BROKEN) {
                return header;
            }
            long length = number;
            boolean whole = header == Found.COMMAND && end - lineEnd >= length + 2;
            if (!whole) {
                boolean large = header == Found.COMMAND && length >= LARGE_BYTES;
                if (large || end - from > AGAIN_BYTES_MAX) {
                    partial = new Partial(args.copy(), count - i);
                    return resume(partial, in, at, end);
                }
                return Found.MORE;
            }
            args.add(in, lineEnd, (int) length);
            at = lineEnd + (int) length;
            canonical &= in[at] == '\r' && in[at + 1] == '\n';
            at += 2;
        }
        next = at;
        return canonical || !limits.isFile() ? Found.COMMAND : broken("a line end is missing");
    }

    /** Reads {@code $length}; COMMAND when it is there and right. */
    private Found bulkHeader(byte[] in, int at, int end) {
        if (at == end) {
            return Found.MORE;
        }
        if (in[at] == '\r' && end - at >= 2) {
            return broken("expected '$', got ' '");
        }
        if (!line(in, at + 1, end)) {
            return end - at > LINE_BYTES_MAX ? broken("too big bulk count string") : Found.MORE;
        }
        if (in[at] != '$') {
            return broken("expected '$', got '" + (char) (in[at] & 0xff) + "'");
        }
        if (number < 0 || number > limits.bulkBytesMax() || number > Integer.MAX_VALUE - 64) {
            return broken("invalid bulk length");
        }
        if (number > STRANGER_BULK_BYTES_MAX && limits.isStranger()) {
            return broken("unauthenticated bulk length");
        }
        return Found.COMMAND;
    }

    private Found resume(Partial part, byte[] in, int from, int end) {
        int at = from;
        while (part.missing > 0) {
            if (part.large == null) {
                Found header = bulkHeader(in, at, end);
                if (header != Found.COMMAND) {
                    next = at;
                    return header;
                }
                int length = (int) number;
                if (end - lineEnd >= length + 2) {
                    if (!isEnded(in, lineEnd + length)) {
                        return broken("a line end is missing");
                    }
                    part.args.add(Arrays.copyOfRange(in, lineEnd, lineEnd + length));
                    part.argumentBytes += ARGUMENT_BYTES + length;
                    at = lineEnd + length + 2;
                    part.missing--;
                    continue;
                }
                if (length < LARGE_BYTES) {
                    next = at;
                    return Found.MORE;
                }
                part.large = new byte[Math.min(length, FIRST_LARGE_BYTES)];
                part.largeLength = length;
                part.filled = 0;
                at = lineEnd;
            }
            int taken = gather(part, in, at, end);
            if (taken < 0) {
                error = "OOM no memory for an argument of " + part.largeLength + " bytes";
                return Found.BROKEN;
            }
            at += taken;
            if (part.filled < part.largeLength || end - at < 2) {
                next = at;
                return Found.MORE;
            }
            if (!isEnded(in, at)) {
                return broken("a line end is missing");
            }
            at += 2;
            byte[] large = part.large;
            if (large != null) {
                part.args.add(large, 0, part.largeLength);
                part.argumentBytes += ARGUMENT_BYTES + large.length;
            }
            part.large = null;
            part.missing--;
        }
        partial = null;
        gathered = part.args;
        canonical = false;
        next = at;
        return Found.COMMAND;
    }

    /** What was torn by a power cut may have any bytes where an argument should end; clients are trusted, as by Redis. */
    private boolean isEnded(byte[] in, int at) {
        return !limits.isFile() || in[at] == '\r' && in[at + 1] == '\n';
    }

    /** Takes what has come of a large argument; answers how many bytes, or -1 when there is no memory for it. */
    private int gather(Partial part, byte[] in, int from, int end) {
        byte[] large = part.large;
        if (large == null) {
            return 0;
        }
        int count = Math.min(end - from, part.largeLength - part.filled);
        if (part.filled + count > large.length) {
            int wanted = part.filled + count;
            int room = wanted >= TRUSTED_BYTES
                    ? StringValue.roomFor(part.largeLength)
                    : (int) Math.min(StringValue.roomFor(part.largeLength), Math.max(4L * large.length, wanted));
            if (!limits.hasRoomFor(room)) {
                return -1;
            }
            large = Arrays.copyOf(large, room);
            part.large = large;
        }
        System.arraycopy(in, from, large, part.filled, count);
        part.filled += count;
        return count;
    }

    private static final long NOT_A_NUMBER = Long.MIN_VALUE;

    /** Reads a number up to a line's end; false when the end is not there yet. */
    private boolean line(byte[] in, int from, int end) {
        // The usual case first: one or two digits.
        if (end - from >= 3 && in[from + 1] == '\r' && in[from] >= '0' && in[from] <= '9') {
            number = (long) in[from] - '0';
            lineEnd = from + 3;
            return true;
        }
        if (end - from >= 4 && in[from + 2] == '\r') {
            int tens = in[from] - '0';
            int ones = in[from + 1] - '0';
            if (tens >= 1 && tens <= 9 && ones >= 0 && ones <= 9) {
                number = tens * 10L + ones;
                lineEnd = from + 4;
                return true;
            }
        }
        int at = from;
        while (at < end && in[at] != '\r') {
            at++;
        }
        if (end - at < 2) {
            return false;
        }
        number = Decimals.isInteger(in, from, at - from) ? Decimals.parse(in, from, at - from) : NOT_A_NUMBER;
        if (number == NOT_A_NUMBER) {
            number = Long.MIN_VALUE;
        }
        lineEnd = at + 2;
        return true;
    }

    // ------------------------------------------------------------------ lines

    private Found annotation(byte[] in, int from, int end) {
        if (in[from] != '#') {
            return broken("expected '*' or '#'");
        }
        int at = from;
        while (at < end && in[at] != '\n') {
            at++;
        }
        next = at == end ? from : at + 1;
        return at == end ? Found.MORE : Found.NOTHING;
    }

    private Found inline(byte[] in, int from, int end, Args args) {
        int at = from;
        while (at < end && in[at] != '\n') {
            at++;
        }
        if (at == end) {
            return end - from > LINE_BYTES_MAX ? broken("too big inline request") : Found.MORE;
        }
        next = at + 1;
        int lineLength = at - from;
        if (lineLength > 0 && in[at - 1] == '\r') {
            lineLength--;
        }
        List<byte[]> words = Words.split(in, from, from + lineLength);
        if (words == null) {
            return broken("unbalanced quotes in request");
        }
        if (words.isEmpty()) {
            return Found.NOTHING;
        }
        for (byte[] word : words) {
            args.add(word);
        }
        canonical = false;
        return Found.COMMAND;
    }
}
