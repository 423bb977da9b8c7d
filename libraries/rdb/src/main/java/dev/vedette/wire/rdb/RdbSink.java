package dev.vedette.wire.rdb;

import java.io.IOException;

/** The destination of an {@link RdbWriter}'s output, such as a file, a socket queue or an array. */
@FunctionalInterface
public interface RdbSink {

    /**
     * Writes {@code length} bytes. The caller may reuse the array, so the sink must consume or copy the bytes before it
     * returns.
     */
    void write(byte[] array, int offset, int length) throws IOException;
}
