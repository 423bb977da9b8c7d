package dev.vedette.wire.resp;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the snapshot from the bytes that the master sends after +FULLRESYNC:
 *
 * <pre>
 *   \n ...            keepalives while the master prepares the snapshot
 *   $123\r\n          the length, followed by that many bytes; or
 *   $EOF:mark\r\n     bytes until the 40-character EOF mark appears again
 * </pre>
 *
 * <p>The input may be split anywhere, even inside the mark. A possible prefix of the mark is held back until it is
 * resolved, so the mark never becomes part of the snapshot.
 */
@ApiStatus.Internal
public final class TransferDecoder {

    static final int MARK_LENGTH = 40;

    /** Receives the snapshot. */
    public interface Sink {
        /** Starts the snapshot. {@code sizeBytes} is its length, or -1 if an EOF mark ends it. */
        void begin(long sizeBytes);

        /** Receives the next bytes of the snapshot. */
        void data(Buffer bytes);
    }

    private final LineReader lines = new LineReader();

    private boolean begun;
    private boolean complete;
    private @Nullable String error;
    private long sizeBytes;
    private long readBytes;

    private byte[] mark = new byte[0];
    /** The Knuth-Morris-Pratt failure table for the mark. */
    private int[] fallback = new int[0];

    private int matched;
    /** The Horspool shift table for the mark, indexed by the last byte of the search window. */
    private final byte[] skips = new byte[256];

    /**
     * Decodes the next chunk.
     *
     * @param sink receives the snapshot bytes in the chunk
     * @return the index of the first byte after the transfer, or the chunk's length if the transfer continues
     */
    public int feed(Buffer bytes, Sink sink) {
        int at = 0;
        int length = bytes.length();
        while (!begun && error == null) {
            String line = lines.next(bytes, at);
            at = lines.consumed();
            if (line == null) {
                if (lines.overflown()) {
                    error = "Bad protocol from MASTER: the bulk length line is too long";
                }
                return length;
            }
            header(line, sink);
        }
        if (error != null || complete) {
            return at;
        }
        return mark.length > 0 ? untilMark(bytes, at, sink) : counted(bytes, at, sink);
    }

    private void header(String line, Sink sink) {
        if (line.isEmpty()) {
            return;
        }
        if (line.startsWith("-")) {
            error = "MASTER aborted replication with an error: " + line.substring(1);
        } else if (!line.startsWith("$")) {
            error = "Bad protocol from MASTER, the first byte is not '$' (we received '" + line
                    + "'), are you sure the host and port are right?";
        } else if (line.startsWith("$EOF:") && line.length() >= 5 + MARK_LENGTH) {
            mark = line.substring(5, 5 + MARK_LENGTH).getBytes(StandardCharsets.ISO_8859_1);
            fallback = fallbacks(mark);
            Arrays.fill(skips, (byte) MARK_LENGTH);
            for (int i = 0; i < MARK_LENGTH - 1; i++) {
                skips[mark[i] & 0xff] = (byte) (MARK_LENGTH - 1 - i);
            }
            begun = true;
            sink.begin(-1);
        } else {
            try {
                sizeBytes = Long.parseLong(line.substring(1));
            } catch (NumberFormatException e) {
                sizeBytes = -1;
            }
            if (sizeBytes < 0) {
                error = "Bad protocol from MASTER, '" + line + "' is not a valid bulk length";
                return;
            }
            begun = true;
            sink.begin(sizeBytes);
            complete = sizeBytes == 0;
        }
    }

    private static int[] fallbacks(byte[] mark) {
        int[] next = new int[mark.length];
        int k = 0;
        for (int i = 1; i < mark.length; i++) {
            while (k > 0 && mark[i] != mark[k]) {
                k = next[k - 1];
            }
            if (mark[i] == mark[k]) {
                k++;
            }
            next[i] = k;
        }
        return next;
    }

    private int counted(Buffer bytes, int from, Sink sink) {
        int count = (int) Math.min(sizeBytes - readBytes, bytes.length() - from);
        if (count > 0) {
            readBytes += count;
            sink.data(bytes.slice(from, from + count));
        }
        complete = readBytes == sizeBytes;
        return from + count;
    }

    private int untilMark(Buffer bytes, int from, Sink sink) {
        int heldBefore = matched;
        int length = bytes.length();
        int i = matched > 0 ? from : skipUnmarked(bytes, from);
        while (i < length && matched < mark.length) {
            byte b = bytes.getByte(i++);
            while (matched > 0 && b != mark[matched]) {
                matched = fallback[matched - 1];
            }
            if (b == mark[matched]) {
                matched++;
            } else {
                i = skipUnmarked(bytes, i);
            }
        }
        complete = matched == mark.length;
        // Of the held-back and new bytes, all but the last `matched` belong to the snapshot.
        int given = heldBefore + (i - from) - matched;
        int ofHeld = Math.min(given, heldBefore);
        if (ofHeld > 0) {
            give(Buffer.buffer(ofHeld).appendBytes(mark, 0, ofHeld), sink);
        }
        if (given > ofHeld) {
            give(bytes.slice(from, from + given - ofHeld), sink);
        }
        return i;
    }

    /** Returns the first index at or after {@code from} at which the mark could start. */
    private int skipUnmarked(Buffer bytes, int from) {
        byte last = mark[MARK_LENGTH - 1];
        int end = from + MARK_LENGTH - 1;
        int length = bytes.length();
        while (end < length) {
            byte b = bytes.getByte(end);
            if (b == last) {
                break; // a possible match; the caller compares byte by byte
            }
            end += skips[b & 0xff];
        }
        return Math.min(end - MARK_LENGTH + 1, length);
    }

    private void give(Buffer bytes, Sink sink) {
        readBytes += bytes.length();
        sink.data(bytes);
    }

    /** Returns true once the whole snapshot has been received. */
    public boolean complete() {
        return complete;
    }

    /** Returns the protocol error, or null. */
    public @Nullable String error() {
        return error;
    }

    /** Returns the snapshot's size in bytes, or 0 if it is unknown. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** Returns the number of snapshot bytes received. */
    public long readBytes() {
        return readBytes;
    }
}
