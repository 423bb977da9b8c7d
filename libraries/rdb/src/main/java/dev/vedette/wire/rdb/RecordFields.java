package dev.vedette.wire.rdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the fields of a module's auxiliary record. After a {@link LayoutException}, the rest can still be skipped. */
final class RecordFields {

    /** The fields are well-formed, but not the expected ones. */
    static final class LayoutException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** Limits the heap that the results of a damaged record can take. */
    private static final long HEAP_BYTES_MAX = 128L << 20;

    private static final int FIELD_OVERHEAD_BYTES = 64;

    private final RdbInput in;
    private long nextOpcode;
    private long heapBytes;

    RecordFields(RdbInput in) throws IOException {
        this.in = in;
        nextOpcode = in.count64();
    }

    static void require(boolean condition) throws LayoutException {
        if (!condition) {
            throw new LayoutException();
        }
    }

    long integer() throws IOException {
        require(nextOpcode == RdbFormat.MODULE_UINT || nextOpcode == RdbFormat.MODULE_SINT);
        return advance(in.count64());
    }

    void skipIntegers(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            integer();
        }
    }

    long count() throws IOException {
        long count = integer();
        require(count >= 0);
        return count;
    }

    /** Reads an integer, and returns the choice at that position. */
    <T> T oneOf(List<T> choices) throws IOException {
        long position = count();
        require(position < choices.size());
        return choices.get((int) position);
    }

    boolean flag() throws IOException {
        return oneOf(List.of(false, true));
    }

    double decimal() throws IOException {
        require(nextOpcode == RdbFormat.MODULE_DOUBLE);
        return advance(Double.longBitsToDouble(in.longLittleEndian()));
    }

    /** Reads a string without any terminating NUL, one byte per char. */
    String text() throws IOException {
        require(nextOpcode == RdbFormat.MODULE_STRING);
        RdbString string = in.openString();
        reserve(string.length());
        String text = new String(string.toArray(), StandardCharsets.ISO_8859_1);
        in.closeString();
        return advance(text.endsWith("\0") ? text.substring(0, text.length() - 1) : text);
    }

    boolean isAtEnd() {
        return nextOpcode == RdbFormat.MODULE_EOF;
    }

    void skipRest() throws IOException {
        OpaqueData.skipModuleParts(in, nextOpcode);
    }

    private <T> T advance(T value) throws IOException {
        reserve(FIELD_OVERHEAD_BYTES);
        nextOpcode = in.count64();
        return value;
    }

    /** Accounts for memory that the caller keeps. */
    void reserve(long bytes) throws RdbFormatException {
        heapBytes += bytes;
        if (heapBytes > HEAP_BYTES_MAX) {
            throw in.corrupt("a module record needs more than " + (HEAP_BYTES_MAX >> 20) + " MB");
        }
    }
}
