package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import dev.vedette.store.command.PagedArgument;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Words;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A zero-copy command parser: arguments are slices of the input array.
 *
 * <pre>
 *   *2\r\n $3\r\n GET\r\n $1\r\n k\r\n        an array of bulk strings (RESP), or
 *   GET k\r\n                                 an inline command, quoted as in redis-cli
 * </pre>
 *
 * <p>An incomplete command stays in the caller's input, which must start with it again in the next call. If it is too long
 * for that, the parser consumes it into a {@link GatheredCommand} instead.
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
        /** A command that was discarded for lack of memory; see {@link #error()}. It ends at {@link #next()}. */
        REFUSED,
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

        /** Like {@link #contiguousBytesMax}, for a command that starts with {@code head} and has a long argument. */
        default int pagedBytesMin(Args head) {
            return contiguousBytesMax();
        }

        /** Returns empty storage for a long argument. */
        default PagedArgument newArgument(int length) {
            return PagedArgument.onHeap(length);
        }

        /** See {@link dev.vedette.store.command.LongRequests#refusal}. */
        default @Nullable String refusal(Args head, long totalBytes, long missingBytes) {
            return null;
        }
    }

    private static final String NO_CRLF = "expected CRLF after a bulk string";
    private static final int LINE_BYTES_MAX = 64 * 1024;
    private static final int UNAUTHENTICATED_ARGUMENTS_MAX = 10;
    private static final int UNAUTHENTICATED_BULK_BYTES_MAX = 16 * 1024;
    /** A gathered argument of at least this size is received in pages. */
    private static final int LARGE_BYTES = 32 * 1024;

    private final Limits limits;
    /** The arguments of the last command if it was assembled from several reads, otherwise null. */
    private @Nullable Args gathered;

    private int next;
    private boolean canonical;
    private String error = "";
    private @Nullable GatheredCommand partial;

    /** The number of arguments that an incomplete command in the caller's input lacks, or 0. */
    private int unscanned;

    /** The offset in that command of its first incomplete argument. */
    private int scanned;

    /** The offset in that command at which this argument ends, as far as is known. */
    private int needed;
    /** The length of this argument's header if the argument is large, and otherwise 0. */
    private int largeHeader;

    /** That command's {@link Limits#pagedBytesMin}. */
    private int pagedBytesMin;

    // Results of line().
    private int lineEnd;
    private long number;

    public RequestParser(Limits limits) {
        this.limits = limits;
    }

    /**
     * Returns the parsed arguments: {@code given}, which was passed to {@link #parse}, or a separate object if the
     * command was gathered. The caller must {@linkplain Args#release release} the latter.
     * Slices are valid while the input array is unchanged.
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

    /** Returns the error reply, without the leading minus, after {@link Found#BROKEN} or {@link Found#REFUSED}. */
    public String error() {
        return error;
    }

    /** Returns whether the parser holds part of a command. */
    public boolean holdsPart() {
        return partial != null;
    }

    /** Returns the bytes received so far of a large argument. */
    public long heldBytes() {
        return partial == null ? 0 : partial.receivedBytes();
    }

    /** Returns the memory that is used or reserved for the part of a command that the parser holds. */
    public long memoryBytes() {
        return partial == null ? 0 : partial.memoryBytes();
    }

    /** Returns the part of {@link #memoryBytes} that is for long arguments. */
    public long pagedBytes() {
        return partial == null ? 0 : partial.pagedBytes();
    }

    /** Returns whether the next input belongs to a long argument, so that it can be passed to {@link #fill}. */
    public boolean awaitsLongArgument() {
        return partial != null && partial.missingBytes() > 0;
    }

    /** Consumes the bytes up to the end of the awaited argument, and returns their number. They need not be in an array. */
    public int fill(MemorySegment bytes) {
        return Objects.requireNonNull(partial).fill(bytes);
    }

    /** Returns the parsed length of an incomplete command in the caller's input, which Redis omits from the query buffer. */
    public int scannedBytes() {
        return unscanned == 0 ? 0 : scanned + largeHeader;
    }

    /**
     * Returns the capacity to provide for the incomplete command in the caller's input, of which {@code received} bytes have
     * arrived.
     */
    public int capacityWanted(int received) {
        return unscanned == 0 ? received : Math.max(received, needed);
    }

    /** Discards any incomplete command. */
    public void reset() {
        if (partial != null) {
            partial.release();
        }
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
            return array(in, from, end, into, true);
        }
        return limits.isFile() ? annotation(in, from, end) : inline(in, from, end, into);
    }

    /** Like {@link #parse}, directly after a command. Returns false and keeps no state unless a complete command follows. */
    boolean parseAhead(byte[] in, int from, int end, Args into) {
        into.clear();
        return (in[from] == '*' ? array(in, from, end, into, false) : parse(in, from, end, into)) == Found.COMMAND;
    }

    private Found broken(String text) {
        error = "ERR Protocol error: " + text;
        return Found.BROKEN;
    }

    // ------------------------------------------------------------------ arrays of bulk strings

    private Found array(byte[] in, int from, int end, Args args, boolean keepsIncomplete) {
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
                return keepsIncomplete ? incomplete(header, in, from, at, end, args, count) : Found.MORE;
            }
            args.add(in, lineEnd, (int) length);
            at = lineEnd + (int) length;
            canonical &= in[at] == '\r' && in[at + 1] == '\n';
            at += 2;
        }
        next = at;
        return canonical || !limits.isFile() ? Found.COMMAND : broken(NO_CRLF);
    }

    /** Handles a command of {@code count} arguments, of which the one at {@code at} is incomplete. */
    private Found incomplete(Found header, byte[] in, int from, int at, int end, Args head, int count) {
        if (!canonical && limits.isFile() && end - from > LINE_BYTES_MAX) {
            return broken(NO_CRLF);
        }
        pagedBytesMin = limits.pagedBytesMin(head);
        if (awaits(header, from, at, end, count - head.count())) {
            return Found.MORE;
        }
        partial = new GatheredCommand(limits, count);
        line(in, from + 1, end); // back to the first argument
        return resume(partial, in, lineEnd, end);
    }

    /** Scans only the new part of an incomplete command, so that many reads take linear time. */
    private boolean isStillIncomplete(byte[] in, int from, int end) {
        int at = from + scanned;
        int missing = unscanned;
        unscanned = 0;
        for (; missing > 0; missing--) {
            Found header = bulkHeader(in, at, end);
            if (header != Found.COMMAND || end - lineEnd < number + 2) {
                return header != Found.BROKEN && awaits(header, from, at, end, missing);
            }
            at = lineEnd + (int) number + 2;
            if (!isEnded(in, at - 2)) {
                return false;
            }
        }
        return false;
    }

    /** Leaves a command whose argument at {@code at} is incomplete in the input. Returns false if it is too long for that. */
    private boolean awaits(Found header, int from, int at, int end, int missing) {
        long bytes = (header == Found.COMMAND ? lineEnd + number + 2 : end) - from;
        boolean large = header == Found.COMMAND && number >= LARGE_BYTES;
        if (bytes > (large ? pagedBytesMin : limits.contiguousBytesMax())) {
            return false;
        }
        unscanned = missing;
        scanned = at - from;
        needed = (int) bytes;
        largeHeader = large ? lineEnd - at : 0;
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

    private Found resume(GatheredCommand command, byte[] in, int from, int end) {
        next = from;
        while (!command.isComplete()) {
            Found found = command.isInLongArgument() ? longArgument(command, in, end) : argument(command, in, end);
            if (found != Found.COMMAND) {
                return found;
            }
        }
        partial = null;
        String refusal = command.refusal();
        if (refusal != null) {
            error = refusal;
            return Found.REFUSED;
        }
        gathered = command.args();
        canonical = false;
        return Found.COMMAND;
    }

    /** Consumes a short argument, or the header of a long one. Returns COMMAND if it has. */
    private Found argument(GatheredCommand command, byte[] in, int end) {
        Found header = bulkHeader(in, next, end);
        if (header != Found.COMMAND) {
            return header;
        }
        int length = (int) number;
        if (length >= LARGE_BYTES) {
            next = lineEnd;
            command.beginLong(length);
            return Found.COMMAND;
        }
        if (end - lineEnd < length + 2) {
            return Found.MORE;
        }
        if (!isEnded(in, lineEnd + length)) {
            return broken(NO_CRLF);
        }
        next = lineEnd + length + 2;
        command.add(in, lineEnd, length);
        return Found.COMMAND;
    }

    /** Consumes the available part of a long argument. Returns COMMAND if that completes it. */
    private Found longArgument(GatheredCommand command, byte[] in, int end) {
        next += command.fill(MemorySegment.ofArray(in).asSlice(next, end - next));
        if (end - next < 2) {
            return Found.MORE;
        }
        if (!isEnded(in, next)) {
            return broken(NO_CRLF);
        }
        next += 2;
        command.endLong();
        return Found.COMMAND;
    }

    /**
     * Checks for the CRLF after an argument in an AOF, where a torn write can leave garbage. As in Redis, client input
     * is not checked.
     */
    private boolean isEnded(byte[] in, int at) {
        return !limits.isFile() || in[at] == '\r' && in[at + 1] == '\n';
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
