package dev.vedette.store.persistence.snapshot;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.RdbPieces;
import dev.vedette.wire.rdb.RdbSink;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/** Encodes RESP arguments of any length through a buffer of fixed size. */
final class CommandBuffer implements RdbPieces.Sink {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int HEADER_BYTES_MAX = Decimals.LENGTH_MAX + 3;
    private static final byte[] LINE_END = {'\r', '\n'};

    private final RdbSink out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int length;

    CommandBuffer(RdbSink out) {
        this.out = out;
    }

    /** Returns whether an argument of this length can be added without a flush. */
    boolean fits(long count) {
        return HEADER_BYTES_MAX + count + LINE_END.length <= buffer.length - length;
    }

    void header(char type, long number) throws IOException {
        if (buffer.length - length < HEADER_BYTES_MAX) {
            flush();
        }
        buffer[length++] = (byte) type;
        length = Decimals.write(number, buffer, length);
        endLine();
    }

    void argument(byte[] array, int offset, int count) throws IOException {
        header('$', count);
        write(array, offset, count);
        endLine();
    }

    void argument(long count, RdbPieces pieces) throws IOException {
        header('$', count);
        pieces.writeTo(this);
        endLine();
    }

    private void endLine() throws IOException {
        write(LINE_END, 0, LINE_END.length);
    }

    @Override
    public void write(byte[] array, int offset, int count) throws IOException {
        for (int at = 0; at < count; ) {
            int step = reserve(count - at);
            System.arraycopy(array, offset + at, buffer, length, step);
            length += step;
            at += step;
        }
    }

    @Override
    public void write(MemorySegment piece) throws IOException {
        for (long at = 0; at < piece.byteSize(); ) {
            int step = reserve(piece.byteSize() - at);
            MemorySegment.copy(piece, JAVA_BYTE, at, buffer, length, step);
            length += step;
            at += step;
        }
    }

    /** Returns the free space, from 1 to {@code wanted} bytes. */
    private int reserve(long wanted) throws IOException {
        if (length == buffer.length) {
            flush();
        }
        return (int) Math.min(wanted, buffer.length - length);
    }

    void flush() throws IOException {
        if (length > 0) {
            out.write(buffer, 0, length);
            length = 0;
        }
    }
}
