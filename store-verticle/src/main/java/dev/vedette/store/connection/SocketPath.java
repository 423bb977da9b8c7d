package dev.vedette.store.connection;

import io.netty.buffer.ByteBuf;

/**
 * The route from a {@link ClientConnection} to its socket: direct, through an I/O loop, or buffered while the socket
 * moves between the two. Calls take effect in order. Thread: the store's event loop.
 */
sealed interface SocketPath permits DirectPath, RelayPath, HeldPath {

    /** Queues a copy of the first {@code length} bytes. Nothing is sent before {@link #flush}. */
    void write(byte[] bytes, int length);

    /** Queues an immutable buffer and takes ownership of it. A direct buffer is sent without a copy. */
    void write(ByteBuf piece);

    void flush();

    /** Returns the bytes that were written but not yet accepted by the kernel. */
    long unsentBytes();

    /** Like {@link #unsentBytes}, but may overestimate by a kilobyte if that is cheaper. */
    default long unsentBytesAtMost() {
        return unsentBytes();
    }

    /** Requests a call to {@link ClientConnection#writable} once most of the unsent bytes have been sent. */
    void awaitWritable();

    void setReading(boolean reading);

    /** Flushes, and closes when everything has been sent. */
    void closeAfterWrites();

    /** Flushes, and sends a FIN when everything has been sent. Later input is discarded. */
    void halfCloseAfterWrites();

    /** Closes immediately, discarding queued output. */
    void hangUp();
}
