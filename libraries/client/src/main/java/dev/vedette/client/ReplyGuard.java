package dev.vedette.client;

import dev.vedette.wire.resp.RespDecoder;
import io.vertx.core.buffer.Buffer;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/**
 * Enforces {@link ReplyLimits} as bytes arrive, and withholds each reply from the parser until it is complete.
 * vertx-redis-client's parser allocates an array as soon as it reads the header, has no limit over nested arrays, and
 * takes quadratic time for a long string that arrives in chunks.
 */
final class ReplyGuard {

    private static final int REPLY_BYTES_MAX = Integer.MAX_VALUE - 16;
    private static final int NUMBER_CHARS_MAX = 20;
    private static final int CRLF_BYTES = 2;
    private static final String RESP2_TYPES = "+-:$*";
    private static final String LINE_TYPES = "+-:_#,(";
    private static final String BULK_TYPES = "$!=";
    private static final String AGGREGATE_TYPES = "*%~>|";

    private final ReplyLimits limits;

    /** The bytes of the current reply that arrived before {@link #chunk}. */
    private final List<Buffer> withheld = new ArrayList<>();

    private long withheldBytes;
    private Buffer chunk = Buffer.buffer(0);
    private int replyStart;
    private int position;

    /** The number of missing elements of each open array, outermost first. */
    private final int[] missing = new int[RespDecoder.NESTING_MAX];

    private int depth;
    private long elements;
    private boolean resp3;

    /** The missing bytes of the current bulk string, including its CRLF. */
    private long bulkBytesLeft;

    private final StringBuilder number = new StringBuilder();
    private char lineType;
    private boolean header;
    private int lineBytes;
    private char previous;

    ReplyGuard(ReplyLimits limits) {
        this.limits = limits;
    }

    /** Accepts the next chunk. {@link #hasReply} must have returned false for the previous one. */
    void feed(Buffer next) throws ProtocolException {
        if (replyStart < chunk.length()) {
            withheld.add(chunk.slice(replyStart, chunk.length()));
            withheldBytes += chunk.length() - replyStart;
        }
        require(withheldBytes + next.length() <= REPLY_BYTES_MAX, "reply is larger than 2 GB");
        chunk = next;
        replyStart = 0;
        position = 0;
    }

    /** Scans to the end of the next reply. After it returns true, call {@link #takeReply}. */
    boolean hasReply() throws ProtocolException {
        while (position < chunk.length()) {
            boolean valueEnded = bulkBytesLeft > 0 ? scanBulk() : scanLine();
            if (valueEnded && closeArrays()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the current reply has a type that RESP2 lacks. */
    boolean isResp3() {
        return resp3;
    }

    Buffer takeReply() {
        Buffer reply = Buffer.buffer((int) withheldBytes + position - replyStart);
        withheld.forEach(reply::appendBuffer);
        reply.appendBuffer(chunk, replyStart, position - replyStart);
        withheld.clear();
        withheldBytes = 0;
        elements = 0;
        resp3 = false;
        replyStart = position;
        return reply;
    }

    /** Counts a finished value in its enclosing arrays. Returns true if that completes the reply. */
    private boolean closeArrays() {
        while (depth > 0 && --missing[depth - 1] == 0) {
            depth--;
        }
        return depth == 0;
    }

    private boolean scanBulk() throws ProtocolException {
        if (bulkBytesLeft > CRLF_BYTES) {
            int skipped = (int) Math.min(bulkBytesLeft - CRLF_BYTES, chunk.length() - position);
            position += skipped;
            bulkBytesLeft -= skipped;
            return false;
        }
        char expected = bulkBytesLeft == CRLF_BYTES ? '\r' : '\n';
        require(chunk.getByte(position++) == expected, "bulk string does not end in CRLF");
        return --bulkBytesLeft == 0;
    }

    private boolean scanLine() throws ProtocolException {
        char next = (char) chunk.getUnsignedByte(position++);
        if (lineBytes == 0) {
            header = BULK_TYPES.indexOf(next) >= 0 || AGGREGATE_TYPES.indexOf(next) >= 0;
            require(header || LINE_TYPES.indexOf(next) >= 0, "unknown reply type");
            resp3 |= RESP2_TYPES.indexOf(next) < 0;
            lineType = next;
            number.setLength(0);
        } else if (next == '\n') {
            require(previous == '\r', "line does not end in CRLF");
            lineBytes = 0;
            return !header || endHeader();
        } else if (header) {
            require(number.length() <= NUMBER_CHARS_MAX, "invalid length");
            number.append(next);
        }
        previous = next;
        requireAtMost(++lineBytes, limits.lineBytes(), "bytes in a line");
        return false;
    }

    /** Returns true if no content follows the header. */
    private boolean endHeader() throws ProtocolException {
        long length = announcedLength();
        if (length == -1) {
            return true;
        }
        if (BULK_TYPES.indexOf(lineType) >= 0) {
            requireAtMost(length, limits.bulkBytes(), "bytes in a bulk string");
            bulkBytesLeft = length + CRLF_BYTES;
            return false;
        }
        requireAtMost(length, limits.elements(), "elements");
        long count = switch (lineType) {
            case '%' -> 2 * length;
            case '|' -> 2 * length + 1; // Attributes precede the value that they describe.
            default -> length;
        };
        if (count > 0) {
            elements += count;
            requireAtMost(elements, limits.elements(), "elements");
            requireAtMost(depth + 1L, missing.length, "nested arrays");
            missing[depth++] = (int) count;
        }
        return count == 0;
    }

    /** Returns the length in the header, or -1 for a null. */
    private long announcedLength() throws ProtocolException {
        try {
            long length = Long.parseLong(number, 0, number.length() - 1, 10);
            require(length >= -1 && number.charAt(0) != '+', "invalid length");
            return length;
        } catch (NumberFormatException invalid) {
            throw new ProtocolException("Protocol error: invalid length");
        }
    }

    private static void requireAtMost(long count, int limit, String unit) throws ProtocolException {
        if (count > limit) {
            throw new ProtocolException("Protocol error: expected at most " + limit + " " + unit);
        }
    }

    private static void require(boolean valid, String problem) throws ProtocolException {
        if (!valid) {
            throw new ProtocolException("Protocol error: " + problem);
        }
    }
}
