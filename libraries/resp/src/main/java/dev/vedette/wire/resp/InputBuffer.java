package dev.vedette.wire.resp;

import dev.vedette.syntax.Decimals;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;

/**
 * Buffers received bytes until they are decoded. Grows only as bytes arrive, and frees a large array once it is empty.
 */
final class InputBuffer {

    private static final byte[] EMPTY = {};
    private static final int KEPT_BYTES = 64 * 1024;

    byte[] data = EMPTY;
    int from;
    int to;

    void add(Buffer chunk) {
        int length = chunk.length();
        if (length > data.length - to) {
            if (from > 0) {
                System.arraycopy(data, from, data, 0, to - from);
                to -= from;
                from = 0;
            }
            if (length > data.length - to) {
                long wanted = Math.max(Math.addExact(to, length), Math.min(2L * data.length, Integer.MAX_VALUE - 64));
                data = Arrays.copyOf(data, (int) wanted);
            }
        }
        chunk.getBytes(0, length, data, to);
        to += length;
    }

    int available() {
        return to - from;
    }

    /** Returns the index of the first {@code wanted} byte at or after {@code start}, or -1. */
    int indexOf(byte wanted, int start) {
        for (int i = start; i < to; i++) {
            if (data[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    /** Removes and returns all remaining bytes. */
    Buffer take() {
        Buffer rest = Buffer.buffer(Arrays.copyOfRange(data, from, to));
        from = to;
        release();
        return rest;
    }

    /** Resets the buffer if it is empty. Call after each decoded command or reply. */
    void release() {
        if (from == to) {
            from = 0;
            to = 0;
            if (data.length > KEPT_BYTES) {
                data = EMPTY;
            }
        }
    }

    /** Parses a canonical decimal integer of up to 18 digits. Returns {@link Long#MIN_VALUE} for any other input. */
    static long integer(byte[] data, int from, int to) {
        int length = to - from;
        boolean valid = Decimals.isInteger(data, from, length) && length <= (data[from] == '-' ? 19 : 18);
        return valid ? Decimals.parse(data, from, length) : Long.MIN_VALUE;
    }
}
