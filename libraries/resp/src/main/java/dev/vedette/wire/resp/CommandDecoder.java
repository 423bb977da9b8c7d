package dev.vedette.wire.resp;

import dev.vedette.syntax.Words;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An incremental decoder for client commands. Call {@link #feed} with each chunk, then {@link #next()} until it returns
 * null. Accepts multibulk and inline commands, with Redis's limits and error texts. Like Redis, it skips empty
 * commands.
 */
public final class CommandDecoder {

    /** The maximum length of an inline command, or of an array or bulk header. */
    public static final int LINE_BYTES_MAX = 64 * 1024;

    /** The default maximum argument length (proto-max-bulk-len). */
    public static final long DEFAULT_BULK_BYTES_MAX = 512L * 1024 * 1024;

    private static final int UNAUTHENTICATED_ARGUMENTS_MAX = 10;
    private static final int UNAUTHENTICATED_BULK_BYTES_MAX = 16384;

    private final long bulkBytesMax;
    private final InputBuffer input = new InputBuffer();
    private final List<byte[]> arguments = new ArrayList<>();
    private boolean authenticationMissing;
    // The number of arguments of the current command still to be read; 0 between commands.
    private int missing;
    // The length of the argument whose header has been read, or -1.
    private int bulkBytes = -1;

    /** Creates a decoder with the default limits. */
    public CommandDecoder() {
        this(DEFAULT_BULK_BYTES_MAX);
    }

    /** Creates a decoder with this proto-max-bulk-len, capped at {@link Integer#MAX_VALUE} - 128. */
    public CommandDecoder(long bulkBytesMax) {
        this.bulkBytesMax = Math.min(bulkBytesMax, Integer.MAX_VALUE - 128);
    }

    /** Turns Redis's limits for unauthenticated clients on or off: at most ten arguments of 16 KiB each. */
    public void authenticationMissing(boolean isMissing) {
        authenticationMissing = isMissing;
    }

    /** Appends a copy of the received bytes to the input. */
    public void feed(Buffer chunk) {
        input.add(chunk);
    }

    /**
     * Returns the name and arguments of the next complete command, or null if more bytes are needed.
     *
     * @throws RespFormatException on a protocol error; send its message as the error reply, then close the connection
     */
    public byte @Nullable [][] next() throws RespFormatException {
        while (input.available() > 0) {
            boolean array = missing > 0 || input.data[input.from] == '*';
            if (!(array ? array() : inline())) {
                return null;
            }
            input.release();
            if (!arguments.isEmpty()) {
                byte[][] command = arguments.toArray(new byte[0][]);
                arguments.clear();
                return command;
            }
        }
        return null;
    }

    /** Returns the number of bytes after the command that {@link #next} has just returned. */
    @ApiStatus.Internal
    public int unreadBytes() {
        return input.available();
    }

    /** Continues reading a multibulk command. Returns true when the command, which may be empty, is complete. */
    private boolean array() throws RespFormatException {
        if (missing == 0) {
            int end = headEnd("too big mbulk count string");
            if (end < 0) {
                return false;
            }
            long count = InputBuffer.integer(input.data, input.from + 1, end);
            if (count == Long.MIN_VALUE || count > Integer.MAX_VALUE) {
                throw error("invalid multibulk length");
            }
            if (authenticationMissing && count > UNAUTHENTICATED_ARGUMENTS_MAX) {
                throw error("unauthenticated multibulk length");
            }
            input.from = end + 2;
            missing = (int) Math.max(count, 0);
        }
        while (missing > 0) {
            if (bulkBytes < 0 && !bulkHead()) {
                return false;
            }
            if (input.available() < bulkBytes + 2L) {
                return false;
            }
            arguments.add(Arrays.copyOfRange(input.data, input.from, input.from + bulkBytes));
            // Like Redis, skip the CRLF after an argument without checking it.
            input.from += bulkBytes + 2;
            bulkBytes = -1;
            missing--;
        }
        return true;
    }

    private boolean bulkHead() throws RespFormatException {
        int end = headEnd("too big bulk count string");
        if (end < 0) {
            return false;
        }
        byte sign = input.data[input.from];
        if (sign != '$') {
            char shown = sign == '\r' || sign == '\n' ? ' ' : (char) (sign & 0xff);
            throw error("expected '$', got '" + shown + "'");
        }
        long length = InputBuffer.integer(input.data, input.from + 1, end);
        if (length < 0 || length > bulkBytesMax) {
            throw error("invalid bulk length");
        }
        if (authenticationMissing && length > UNAUTHENTICATED_BULK_BYTES_MAX) {
            throw error("unauthenticated bulk length");
        }
        input.from = end + 2;
        bulkBytes = (int) length;
        return true;
    }

    /** Returns the index of the CR that ends the header, or -1 if the CR or the byte after it has not arrived. */
    private int headEnd(String tooLong) throws RespFormatException {
        int end = input.indexOf((byte) '\r', input.from);
        if (end < 0) {
            if (input.available() > LINE_BYTES_MAX) {
                throw error(tooLong);
            }
            return -1;
        }
        return end + 1 < input.to ? end : -1;
    }

    private boolean inline() throws RespFormatException {
        int lineFeed = input.indexOf((byte) '\n', input.from);
        if (lineFeed < 0) {
            if (input.available() > LINE_BYTES_MAX) {
                throw error("too big inline request");
            }
            return false;
        }
        int end = lineFeed > input.from && input.data[lineFeed - 1] == '\r' ? lineFeed - 1 : lineFeed;
        List<byte[]> words = Words.split(input.data, input.from, end);
        if (words == null) {
            throw error("unbalanced quotes in request");
        }
        arguments.addAll(words);
        input.from = lineFeed + 1;
        return true;
    }

    private static RespFormatException error(String what) {
        return new RespFormatException("ERR Protocol error: " + what);
    }
}
