package dev.vedette.wire.rdb;

import dev.vedette.syntax.Decimals;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * The string at a reader's position, decompressed while it is read. It is valid until the reader continues, which skips any
 * unread bytes. Truncated or invalid input causes an {@link RdbFormatException}.
 */
@ApiStatus.Internal
public final class RdbString extends InputStream {
    private static final int WINDOW_BYTES = 64 * 1024;
    private static final int PACKED_BYTES = 16 * 1024;
    private static final int GROWTH_FACTOR = 8;
    private static final byte[] EMPTY = {};

    private final RdbInput in;
    private int length;
    private int unread;
    private boolean compressed;
    /** The stored bytes that are still in the input. */
    private int stored;

    /** Decoded bytes, preceded by those that a back-reference can reach. */
    private byte[] window = EMPTY;

    private int windowAt;
    private int windowEnd;
    private byte[] packed = EMPTY;
    private int packedLength;

    RdbString(RdbInput in) {
        this.in = in;
    }

    RdbString openPlain(int plainLength) {
        length = plainLength;
        unread = plainLength;
        stored = plainLength;
        compressed = false;
        windowAt = 0;
        windowEnd = 0;
        packedLength = 0;
        return this;
    }

    RdbString openInteger(long value) {
        openPlain(Decimals.length(value));
        if (window.length < length) {
            window = new byte[Decimals.LENGTH_MAX];
        }
        windowEnd = Decimals.write(value, window, 0);
        stored = 0;
        return this;
    }

    RdbString openCompressed(int storedLength, int plainLength) throws RdbFormatException {
        if (plainLength > (long) storedLength * Lzf.EXPANSION_MAX || (plainLength == 0 && storedLength > 0)) {
            throw invalid();
        }
        openPlain(plainLength);
        stored = storedLength;
        compressed = true;
        return this;
    }

    /** Returns the declared length. It is untrusted, so allocate memory as the bytes arrive. */
    public int length() {
        return length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] array, int offset, int count) throws IOException {
        int taken = Math.min(count, unread);
        readFully(array, offset, taken);
        return taken == 0 && count > 0 ? -1 : taken;
    }

    /** Reads exactly {@code count} bytes, which must not exceed the unread length. */
    public void readFully(byte[] array, int offset, int count) throws IOException {
        Objects.checkFromIndexSize(0, count, unread);
        if (!compressed && windowEnd == 0) {
            in.readFully(array, offset, count);
            stored -= count;
            unread -= count;
        } else if (compressed && offset == 0 && count == length && in.decompressBuffered(stored, array, count)) {
            stored = 0;
            unread = 0;
        } else {
            readDecoded(array, offset, count);
        }
    }

    private void readDecoded(byte[] array, int offset, int count) throws IOException {
        for (int done = 0; done < count; ) {
            if (windowAt == windowEnd) {
                decompress();
            }
            int step = Math.min(count - done, windowEnd - windowAt);
            System.arraycopy(window, windowAt, array, offset + done, step);
            windowAt += step;
            unread -= step;
            done += step;
        }
    }

    /** Passes the unread bytes to the sink, straight from the reader's buffers. */
    public void copyTo(RdbSink sink) throws IOException {
        if (!compressed && windowEnd == 0) {
            in.copyTo(sink, stored);
            stored = 0;
            unread = 0;
        }
        while (unread > 0) {
            if (windowAt == windowEnd) {
                decompress();
            }
            sink.write(window, windowAt, windowEnd - windowAt);
            unread -= windowEnd - windowAt;
            windowAt = windowEnd;
        }
    }

    /** Returns the unread bytes in a new array. */
    public byte[] toArray() throws IOException {
        int total = unread;
        byte[] bytes = EMPTY;
        while (bytes.length < total) {
            int got = bytes.length;
            int capacity = total;
            while (capacity > Math.max(RdbReader.ALLOCATE_UNSEEN_BYTES_MAX, (long) GROWTH_FACTOR * got)) {
                capacity = Math.ceilDiv(capacity, GROWTH_FACTOR);
            }
            bytes = Arrays.copyOf(bytes, capacity);
            readFully(bytes, got, capacity - got);
        }
        return bytes;
    }

    /** Skips the unread bytes without decompressing them. */
    void skipRest() throws IOException {
        in.skip(stored);
        stored = 0;
        unread = 0;
    }

    private void decompress() throws IOException {
        if (window.length < WINDOW_BYTES) {
            window = new byte[WINDOW_BYTES];
            packed = new byte[PACKED_BYTES];
        }
        windowAt = Math.min(windowEnd, Lzf.DISTANCE_MAX);
        System.arraycopy(window, windowEnd - windowAt, window, 0, windowAt);
        int fresh = Math.min(stored, packed.length - packedLength);
        in.readFully(packed, packedLength, fresh);
        stored -= fresh;
        packedLength += fresh;
        int limit = windowAt + Math.min(unread, window.length - windowAt);
        long progress = Lzf.decompress(packed, 0, packedLength, window, windowAt, limit);
        windowEnd = Lzf.outputOffset(progress);
        packedLength -= Lzf.inputOffset(progress);
        System.arraycopy(packed, Lzf.inputOffset(progress), packed, 0, packedLength);
        boolean complete = windowEnd - windowAt == unread;
        if (windowEnd == windowAt || (complete && stored + packedLength > 0)) {
            throw invalid();
        }
    }

    private RdbFormatException invalid() {
        return in.corrupt("Invalid LZF compressed string");
    }
}
