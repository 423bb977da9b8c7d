package dev.vedette.json;

import dev.vedette.keyspace.Blob;
import java.util.Arrays;

/** A growable array of JSON text. */
final class TextBuffer implements TextSink {

    /** Applies even to data that is exempt from the limits for clients. */
    private static final int BYTES_MAX = 1 << 30;

    byte[] bytes;
    int length;

    TextBuffer(long capacity) {
        bytes = new byte[checked(capacity)];
    }

    private static int checked(long capacity) {
        if (capacity > BYTES_MAX) {
            throw new Refusal("ERR JSON text exceeds 1 GiB");
        }
        return (int) capacity;
    }

    /** Ensures capacity for {@code more} bytes. */
    void ensure(long more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.clamp(2L * bytes.length, checked(length + more), BYTES_MAX));
        }
    }

    @Override
    public void add(char ascii) {
        ensure(1);
        bytes[length++] = (byte) ascii;
    }

    @Override
    public void add(byte[] source, int from, int to) {
        ensure(to - from);
        System.arraycopy(source, from, bytes, length, to - from);
        length += to - from;
    }

    @Override
    public void add(Blob source, int from, int to) {
        ensure(to - from);
        source.read(from, bytes, length, to - from);
        length += to - from;
    }

    /** Replaces the trailing comma, if any, with a closing bracket. */
    void close(boolean object) {
        if (bytes[length - 1] == ',') {
            length--;
        }
        add(object ? '}' : ']');
    }

    /** Returns the text without copying it. The buffer must not be modified afterwards. */
    Packed toPacked() {
        return new Packed(bytes, 0, length);
    }
}
