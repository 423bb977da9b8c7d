package dev.vedette.wire.rdb;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

/** The input of an {@link RdbReader}. */
@FunctionalInterface
public interface RdbSource extends Closeable {

    /**
     * Reads between 1 and {@code length} bytes into {@code array}, blocking if necessary.
     *
     * @param length at least 1
     * @return the number of bytes read, or -1 at the end of the input
     */
    int fill(byte[] array, int offset, int length) throws IOException;

    /** Releases the source's resources. Does nothing by default. */
    @Override
    default void close() throws IOException {}

    /** Wraps a stream. The caller closes the stream. */
    static RdbSource of(InputStream stream) {
        return stream::read;
    }

    /** Wraps a blocking channel, starting at its current position. The caller closes the channel. */
    static RdbSource of(ReadableByteChannel channel) {
        return (array, offset, length) -> channel.read(ByteBuffer.wrap(array, offset, length));
    }

    /** Wraps an array. */
    static RdbSource of(byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    /** Wraps a range of an array. */
    static RdbSource of(byte[] bytes, int from, int count) {
        return of(new ByteArrayInputStream(bytes, from, count));
    }
}
