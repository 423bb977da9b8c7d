package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Words;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A zero-copy command parser: arguments are slices of the input array.
 *
 * <pre>
 *   *2\r\n $3\r\n GET\r\n $1\r\n k\r\n        an array of bulk strings (RESP), or
 *   GET k\r\n                                 an inline command, quoted as in redis-cli
 * </pre>
 *
 * <p>An incomplete command stays in the caller's input, which must start with it again in the next call. Beyond {@link
 * Limits#contiguousBytesMax}, the parser copies the complete arguments instead, and collects a large argument in its own
 * array, which grows only as data arrives.
 * Limits and error messages match Redis's networking.c.
 */
public final class RequestParser {

    /** The result of one parse step. */
    public enum Found {
        /** A complete command, available through {@link #args}. It ends at {@link #next()}. */
        COMMAND,
        /** Ignorable input, such as an empty line. It ends at {@link #next()}. */
        NOTHING,
        /** More input is needed. The bytes before {@link #next()} have been consumed. */
        MORE,
        /** A protocol error, described by {@link #error()}. */
        BROKEN
    }

    /** The input limits, which depend on the sender. */
    public interface Limits {
        /** Returns the maximum argument length in bytes (proto-max-bulk-len). */
        long bulkBytesMax();

        /** Returns whether the client still has to authenticate, in which case only small requests are allowed. */
        boolean isUnauthenticated();

        /**
         * Returns whether the input is an AOF, where lines starting with '#' are skipped and inline commands are
         * invalid.
         */
        default boolean isFile() {
            return false;
        }

        /** Returns the length up to which the caller buffers an incomplete command, so that its arguments need no copy. */
        default int contiguousBytesMax() {
            return LINE_BYTES_MAX;
        }

        /** Returns whether there is enough memory for an argument of this length. */
        default boolean hasRoomFor(long bytes) {
            return true;
        }
    }

    private static final int LINE_BYTES_MAX = 64 * 1024;
    private static final int UNAUTHENTICATED_ARGUMENTS_MAX = 10;
    private static final int UNAUTHENTICATED_BULK_BYTES_MAX = 16 * 1024;
    /** An incomplete argument of at least this size is collected in its own array. */
    private static final int LARGE_BYTES = 32 * 1024;
    /** Approximate heap overhead per argument. */
    private static final int ARGUMENT_BYTES = 36;

    private static final int FIRST_LARGE_BYTES = 1024 * 1024;
    /** Once this much of an argument has arrived, its full declared length is allocated. */
    private static final int TRUSTED_BYTES = 32 * 1024 * 1024;

    private final Limits limits;
    /** The arguments of the last command if it was assembled from several reads, otherwise null. */
    private @Nullable Args gathered;

    private int next;
    private boolean canonical;
    private String error = "";
    private @Nullable Partial partial;

    /** The number of arguments that an incomplete command in the caller's input lacks, or 0. */
    private int unscanned;

    /** The offset in that command of its first incomplete argument. */
    private int scanned;

    /** The offset in that command at which this argument ends, as far as is known. */
    private int needed;
    /** The length of this argument's header if the argument is large, and otherwise 0. */
    private int largeHeader;

    // Results of line().
    private int lineEnd;
    private long number;

    /** The state of a command that spans several reads. */
    private static final class Partial {
        final Args args;
        int missing;
        /** The large argument being collected, or null. */
        byte @Nullable [] large;

        int largeLength;
        int filled;
        /** Heap bytes used by the complete arguments. */
        long argumentBytes;

        Partial(Args args, int missing) {
            this.args = args;
            this.missing = missing;
            this.argumentBytes = args.heldBytes();
        }
    }

    public RequestParser(Limits limits) {
        this.limits = limits;
    }

    /**
     * Returns the parsed arguments: {@code given}, which was passed to {@link #parse}, or a separate object if the
     * command spanned several reads. Slices are valid while the input array is unchanged.
     */
    public Args args(Args given) {
        return gathered == null ? given : gathered;
    }

    /** Returns the offset up to which the input has been consumed. */
    public int next() {
        return next;
    }

    /** Returns whether the command's bytes are canonical RESP, so that they can be propagated verbatim. */
    public boolean isCanonical() {
        return canonical;
    }

    /** Returns the error reply, without the leading minus, after {@link Found#BROKEN}. */
    public String error() {
        return error;
    }

    /** Returns whether the parser holds part of a command. */
    public boolean holdsPart() {
        return partial != null;
    }

    /** Returns the bytes received so far of a large argument. */
    public long heldBytes() {
        Partial held = partial;
        return held == null ? 0 : held.filled;
    }

    /** Returns the heap used for an incomplete command, including its complete arguments and spare capacity. */
    public long memoryBytes() {
        Partial held = partial;
        return held == null ? 0 : held.argumentBytes + (held.large == null ? 0 : held.large.length);
    }

    /** Returns the parsed length of an incomplete command in the caller's input, which Redis omits from the query buffer. */
    public int scannedBytes() {
        return unscanned == 0 ? 0 : scanned + largeHeader;
    }

    /**
     * Returns the capacity to provide for the incomplete command in the caller's input, of which {@code received} bytes have
     * arrived. A declared length is trusted only in proportion to these bytes.
     */
    public int capacityWanted(int received) {
        return unscanned == 0 ? received : Math.max(received, trusted(needed, received));
    }

    private static int trusted(int declared, int received) {
        if (received >= TRUSTED_BYTES) {
            return declared;
        }
        int bytes = 2 * FIRST_LARGE_BYTES;
        while (bytes <= received) {
            bytes *= 4;
        }
        return Math.min(declared, bytes);
    }

    /** Discards any incomplete command. */
    public void reset() {
        partial = null;
        unscanned = 0;
    }

    /** Parses the next command from the byte range, storing its arguments in {@code into}. */
    public Found parse(byte[] in, int from, int end, Args into) {
        next = from;
        if (partial != null) {
            return resume(partial, in, from, end);
        }
        gathered = null;
        if (from == end || unscanned > 0 && isStillIncomplete(in, from, end)) {
            return Found.MORE;
        }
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
        if (number > UNAUTHENTICATED_ARGUMENTS_MAX && limits.isUnauthenticated()) {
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
                if (!canonical && limits.isFile() && end - from > LINE_BYTES_MAX) {
                    return broken("expected CRLF after a bulk string");
                }
                if (awaits(header, in, from, at, end, count - i)) {
                    return Found.MORE;
                }
                partial = new Partial(args.copy(), count - i);
                return resume(partial, in, at, end);
            }
            args.add(in, lineEnd, (int) length);
            at = lineEnd + (int) length;
            canonical &= in[at] == '\r' && in[at + 1] == '\n';
            at += 2;
        }
        next = at;
        return canonical || !limits.isFile() ? Found.COMMAND : broken("expected CRLF after a bulk string");
    }

    /** Scans only the new part of an incomplete command, so that many reads take linear time. */
    private boolean isStillIncomplete(byte[] in, int from, int end) {
        int at = from + scanned;
        int missing = unscanned;
        unscanned = 0;
        for (; missing > 0; missing--) {
            Found header = bulkHeader(in, at, end);
            if (header != Found.COMMAND || end - lineEnd < number + 2) {
                return header != Found.BROKEN && awaits(header, in, from, at, end, missing);
            }
            at = lineEnd + (int) number + 2;
            if (!isEnded(in, at - 2)) {
                return false;
            }
        }
        return false;
    }

    /** Leaves a command whose argument at {@code at} is incomplete in the input. Returns false if it is too long for that. */
    private boolean awaits(Found header, byte[] in, int from, int at, int end, int missing) {
        long bytes = (header == Found.COMMAND ? lineEnd + number + 2 : end) - from;
        // The input array already counts as used, so only a command that fills it needs more memory.
        boolean grows = bytes > 2L * FIRST_LARGE_BYTES && bytes >= in.length - from;
        if (bytes > limits.contiguousBytesMax() || grows && !limits.hasRoomFor(bytes)) {
            return false;
        }
        unscanned = missing;
        scanned = at - from;
        needed = (int) bytes;
        largeHeader = header == Found.COMMAND && number >= LARGE_BYTES ? lineEnd - at : 0;
        return true;
    }

    /** Parses a {@code $length} header. Returns COMMAND if it is complete and valid. */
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
        if (number > UNAUTHENTICATED_BULK_BYTES_MAX && limits.isUnauthenticated()) {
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
                        return broken("expected CRLF after a bulk string");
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
                return broken("expected CRLF after a bulk string");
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

    /**
     * Checks for the CRLF after an argument in an AOF, where a torn write can leave garbage. As in Redis, client input
     * is not checked.
     */
    private boolean isEnded(byte[] in, int at) {
        return !limits.isFile() || in[at] == '\r' && in[at + 1] == '\n';
    }

    /**
     * Appends available input to the large argument. Returns the number of bytes consumed, or -1 if memory is
     * insufficient.
     */
    private int gather(Partial part, byte[] in, int from, int end) {
        byte[] large = part.large;
        if (large == null) {
            return 0;
        }
        int count = Math.min(end - from, part.largeLength - part.filled);
        if (part.filled + count > large.length) {
            int wanted = part.filled + count;
            int room = trusted(part.largeLength, wanted);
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

    /** Parses a number terminated by a line ending. Returns false if the line is incomplete. */
    private boolean line(byte[] in, int from, int end) {
        // Fast path for one or two digits.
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
        lineEnd = at + 2;
        return true;
    }

    // ------------------------------------------------------------------ inline commands and AOF annotations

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
