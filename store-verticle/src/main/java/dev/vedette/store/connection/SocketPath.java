package dev.vedette.store.connection;

import io.netty.buffer.ByteBuf;

/**
 * How a {@link ClientConnection} reaches its socket: directly, through an I/O loop, or not at all while the socket moves
 * between the two. Calls take effect in order. Thread: the store's event loop.
 */
sealed interface SocketPath permits DirectPath, RelayPath, HeldPath {

    /** Queues a copy of the array's first bytes. Nothing leaves before {@link #flush}. */
    void write(byte[] bytes, int length);

    /** Queues the next bytes of a heap buffer whose contents never change. */
    void write(ByteBuf piece, int length);

    void flush();

    /** Bytes that were written and that the kernel has not taken. */
    long unsentBytes();

    /** As {@link #unsentBytes}, but may be a kilobyte too high where that is cheaper to know. */
    default long unsentBytesAtMost() {
        return unsentBytes();
    }

    /** Makes sure that {@link ClientConnection#writable} is called when most of the unsent bytes have left. */
    void awaitWritable();

    void setReading(boolean reading);

    /** Flushes, and closes when everything has been sent. */
    void closeAfterWrites();

    /** Closes at once, whatever is queued. */
    void hangUp();
}
