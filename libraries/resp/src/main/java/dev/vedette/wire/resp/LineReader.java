package dev.vedette.wire.resp;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Assembles lines from arbitrarily split chunks. A line ends with LF or CRLF. */
@ApiStatus.Internal
public final class LineReader {

    /** The maximum line length; longer than any valid handshake line. */
    static final int LINE_BYTES_MAX = 1024;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream(64);
    private boolean overflown;

    /** The index of the first byte that the last {@link #next} call did not consume. */
    private int consumed;

    /** Reads from index {@code from} and returns the next complete line, or null if more bytes are needed. */
    public @Nullable String next(Buffer bytes, int from) {
        int length = bytes.length();
        for (int i = from; i < length; i++) {
            byte b = bytes.getByte(i);
            if (b == '\n') {
                consumed = i + 1;
                String text = line.toString(StandardCharsets.ISO_8859_1);
                line.reset();
                return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
            }
            if (line.size() >= LINE_BYTES_MAX) {
                overflown = true;
                break;
            }
            line.write(b);
        }
        consumed = length;
        return null;
    }

    public int consumed() {
        return consumed;
    }

    /** Returns true if a line exceeded the limit, which suggests that the peer is not a Redis server. */
    public boolean overflown() {
        return overflown;
    }
}
