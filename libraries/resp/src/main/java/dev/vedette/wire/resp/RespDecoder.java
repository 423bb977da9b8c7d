package dev.vedette.wire.resp;

import io.vertx.core.buffer.Buffer;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An incremental decoder for RESP2 and RESP3 replies. Call {@link #feed} with each chunk, then {@link #next()} until it
 * returns null. Bare newlines between replies are skipped, because a master sends them as keepalives. The decoder never
 * parses past the returned reply, so a replica can call {@link #takeRest()} when an RDB transfer follows.
 */
public final class RespDecoder {

    /** The default maximum length of a bulk string; equal to Redis's default proto-max-bulk-len. */
    public static final int DEFAULT_BULK_BYTES_MAX = 512 * 1024 * 1024;

    /** The default maximum number of elements in one reply, over all nested aggregates. */
    public static final int DEFAULT_PARTS_MAX = 64 * 1024 * 1024;

    /** The maximum nesting depth of aggregates. */
    public static final int NESTING_MAX = 64;

    /** The default maximum length of a simple string, error or number line. */
    public static final int LINE_BYTES_MAX = 64 * 1024;

    /** The type byte, the longest {@code long}, and CR. */
    private static final int HEADER_BYTES_MAX = 22;

    private static final int PRESIZED_PARTS_MAX = 256;
    private static final int CHUNK_BYTES = 32 * 1024;

    /** An aggregate whose elements have not all arrived. */
    private static final class Open {
        final char sign;
        final List<Reply> parts;
        long missing;

        Open(char sign, long missing) {
            this.sign = sign;
            this.missing = missing;
            this.parts = new ArrayList<>((int) Math.min(missing, PRESIZED_PARTS_MAX));
        }
    }

    private final int bulkBytesMax;
    private final int partsMax;
    private final int lineBytesMax;
    private final InputBuffer input = new InputBuffer();
    private final Deque<Open> open = new ArrayDeque<>();
    private long partsAnnounced;
    // The length of the bulk string whose header has been read, or -1.
    private int bulkBytes = -1;
    private char bulkSign;
    // How many bytes of an incomplete line have already been searched for the line ending.
    private int searched;
    // True if the last step ran out of input; false if it only read an aggregate or bulk header.
    private boolean needsBytes;
    /** The read buffer of {@link #next(InputStream)}; allocated on first use. */
    private byte @Nullable [] chunk;

    /** Creates a decoder with the default limits. */
    public RespDecoder() {
        this(DEFAULT_BULK_BYTES_MAX, DEFAULT_PARTS_MAX);
    }

    /**
     * Creates a decoder with custom limits.
     *
     * @param bulkBytesMax the maximum length of a bulk string
     * @param partsMax the maximum number of elements in one reply, over all nested aggregates
     */
    public RespDecoder(int bulkBytesMax, int partsMax) {
        this(bulkBytesMax, partsMax, LINE_BYTES_MAX);
    }

    /** Creates a decoder with a custom line limit. MONITOR needs this, because it sends each command as one line. */
    public RespDecoder(int bulkBytesMax, int partsMax, int lineBytesMax) {
        this.lineBytesMax = lineBytesMax;
        this.bulkBytesMax = bulkBytesMax;
        this.partsMax = partsMax;
    }

    /** Appends a copy of the received bytes to the input. */
    public void feed(Buffer chunk) {
        input.add(chunk);
    }

    /**
     * Returns the next complete reply, reading from the stream as needed. Blocks, so never call it on an event loop.
     *
     * @throws EOFException if the stream ends before the reply is complete
     */
    public Reply next(InputStream in) throws IOException, RespFormatException {
        Reply reply = next();
        while (reply == null) {
            if (chunk == null) {
                chunk = new byte[CHUNK_BYTES];
            }
            int length = in.read(chunk);
            if (length < 0) {
                throw new EOFException("the server closed the connection");
            }
            feed(Buffer.buffer(Arrays.copyOf(chunk, length)));
            reply = next();
        }
        return reply;
    }

    /** Returns the buffered bytes that have not been parsed, and resets the decoder. */
    public Buffer takeRest() {
        open.clear();
        partsAnnounced = 0;
        bulkBytes = -1;
        searched = 0;
        return input.take();
    }

    /** Returns the next complete reply, or null if more bytes are needed. */
    public @Nullable Reply next() throws RespFormatException {
        while (true) {
            Reply part = bulkBytes >= 0 ? bulk() : line();
            if (part == null) {
                if (needsBytes) {
                    return null;
                }
                continue;
            }
            Reply whole = place(part);
            if (whole != null) {
                partsAnnounced = 0;
                input.release();
                return whole;
            }
        }
    }

    /**
     * Adds an element to the innermost open aggregate and closes completed ones. Returns the reply once it is complete.
     */
    private @Nullable Reply place(Reply part) {
        Reply whole = part;
        while (!open.isEmpty()) {
            Open innermost = open.getLast();
            innermost.parts.add(whole);
            if (--innermost.missing > 0) {
                return null;
            }
            open.removeLast();
            if (innermost.sign == '|') {
                // Discard the attribute. The value that it describes follows.
                return null;
            }
            whole = closed(innermost.sign, innermost.parts);
        }
        return whole;
    }

    private static Reply closed(char sign, List<Reply> parts) {
        return switch (sign) {
            case '%' -> new Reply.Map(parts);
            case '~' -> new Reply.Set(parts);
            case '>' -> new Reply.Push(parts);
            default -> new Reply.Array(parts);
        };
    }

    private @Nullable Reply bulk() throws RespFormatException {
        needsBytes = input.available() < bulkBytes + 2L;
        if (needsBytes) {
            return null;
        }
        int start = input.from;
        int end = start + bulkBytes;
        if (input.data[end] != '\r' || input.data[end + 1] != '\n') {
            throw new RespFormatException(
                    "Protocol error: a bulk string of " + bulkBytes + " bytes does not end in CRLF");
        }
        byte[] bytes = Arrays.copyOfRange(input.data, start, end);
        input.from = end + 2;
        bulkBytes = -1;
        if (bulkSign == '!') {
            return new Reply.Error(new String(bytes, StandardCharsets.UTF_8));
        } else if (bulkSign == '=') {
            if (bytes.length < 4 || bytes[3] != ':') {
                throw new RespFormatException("Protocol error: verbatim string has no format prefix");
            }
            return new Reply.Verbatim(
                    new String(bytes, 0, 3, StandardCharsets.UTF_8),
                    new String(bytes, 4, bytes.length - 4, StandardCharsets.UTF_8));
        }
        return new Reply.Bulk(bytes);
    }

    private @Nullable Reply line() throws RespFormatException {
        if (open.isEmpty() && searched == 0) {
            while (input.available() > 0 && input.data[input.from] == '\n') {
                input.from++;
            }
        }
        int end = input.indexOf((byte) '\n', input.from + searched);
        int length = end < 0 ? input.available() : end - input.from;
        if (length > 0) {
            checkLine(input.data[input.from] & 0xff, length);
        }
        needsBytes = end < 0;
        if (needsBytes) {
            searched = length;
            return null;
        }
        if (length < 2 || input.data[end - 1] != '\r') {
            throw new RespFormatException("Protocol error: line does not end in CRLF");
        }
        int start = input.from + 1;
        char sign = (char) (input.data[input.from] & 0xff);
        input.from = end + 1;
        searched = 0;
        return headed(sign, start, end - 1);
    }

    /** Also checks an incomplete line, because a peer with another protocol may never end it. */
    private void checkLine(int sign, int length) throws RespFormatException {
        int limit = switch (sign) {
            case '+', '-', ':', '_', '#', ',', '(' -> lineBytesMax;
            case '$', '!', '=', '*', '%', '~', '>', '|' -> Math.min(lineBytesMax, HEADER_BYTES_MAX);
            default -> throw new RespFormatException("Protocol error: unknown reply type byte " + sign);
        };
        if (length > limit) {
            throw new RespFormatException("Protocol error: line is longer than " + limit + " bytes");
        }
    }

    private @Nullable Reply headed(char sign, int start, int end) throws RespFormatException {
        String text = new String(input.data, start, end - start, StandardCharsets.UTF_8);
        return switch (sign) {
            case '+' -> new Reply.Simple(text);
            case '-' -> new Reply.Error(text);
            case ':' -> new Reply.Int(integer(text));
            case '_' -> new Reply.Null(false);
            case '#' -> bool(text);
            case ',' -> new Reply.Double(number(text));
            case '(' -> bigNumber(text);
            case '$', '!', '=' -> bulkHead(sign, text);
            default -> aggregateHead(sign, text);
        };
    }

    private static Reply bool(String text) throws RespFormatException {
        if (!text.equals("t") && !text.equals("f")) {
            throw unexpected("a boolean", text);
        }
        return new Reply.Bool(text.equals("t"));
    }

    private static Reply bigNumber(String text) throws RespFormatException {
        if (!text.matches("[+-]?[0-9]+")) {
            throw unexpected("a big number", text);
        }
        return new Reply.BigNumber(text);
    }

    private @Nullable Reply bulkHead(char sign, String text) throws RespFormatException {
        long length = length(text);
        if (length == -1 && sign == '$') {
            return new Reply.Null(false);
        }
        if (length < 0 || length > bulkBytesMax) {
            throw unexpected("a bulk string of at most " + bulkBytesMax + " bytes", text);
        }
        bulkBytes = (int) length;
        bulkSign = sign;
        return null;
    }

    private @Nullable Reply aggregateHead(char sign, String text) throws RespFormatException {
        long count = length(text);
        if (count == -1 && sign == '*') {
            return new Reply.Null(true);
        }
        if (count < 0 || count > partsMax) {
            throw unexpected("at most " + partsMax + " elements", text);
        }
        long parts = sign == '%' || sign == '|' ? 2 * count : count;
        partsAnnounced += parts;
        if (partsAnnounced > partsMax) {
            throw unexpected("at most " + partsMax + " elements", text);
        }
        if (parts == 0) {
            return sign == '|' ? null : closed(sign, List.of());
        }
        if (open.size() == NESTING_MAX) {
            throw new RespFormatException("Protocol error: replies nested deeper than " + NESTING_MAX);
        }
        open.addLast(new Open(sign, parts));
        return null;
    }

    private static long length(String text) throws RespFormatException {
        if (text.startsWith("+")) {
            throw unexpected("a length", text);
        }
        return integer(text);
    }

    private static long integer(String text) throws RespFormatException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            throw unexpected("an integer", text);
        }
    }

    private static double number(String text) throws RespFormatException {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "inf", "+inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            case "nan", "-nan" -> Double.NaN;
            default -> {
                if (!text.matches("[0-9+.eE-]+")) {
                    throw unexpected("a double", text);
                }
                try {
                    yield Double.parseDouble(text);
                } catch (NumberFormatException notANumber) {
                    throw unexpected("a double", text);
                }
            }
        };
    }

    private static RespFormatException unexpected(String wanted, String got) {
        String shown = got.length() > 64 ? got.substring(0, 64) + "..." : got;
        return new RespFormatException("Protocol error: expected " + wanted + ", got '" + shown + "'");
    }
}
