package dev.vedette.store.connection;

import dev.vedette.store.platform.thread.Mailbox;
import io.netty.buffer.ByteBuf;

/** The path to a socket on an I/O loop: each call becomes an order in that loop's mailbox. */
final class RelayPath implements SocketPath {

    /** Up to this many bytes are assumed to be unsent, because reading the I/O thread's counter costs cache misses. */
    private static final int PRESUMED_BYTES_MAX = 1024;
    /** A subscriber that may have more unsent bytes gets messages through the normal path, which has flow control. */
    private static final int SHARED_BYTES_MAX = 256 * 1024;

    private final LoopLink link;
    private final int slot;
    private final LoopSocket remote;
    private long writtenBytes;
    private long knownSentBytes;
    private boolean awaitingWritable;

    RelayPath(LoopLink link, int slot, LoopSocket remote) {
        this.link = link;
        this.slot = slot;
        this.remote = remote;
    }

    @Override
    public void write(byte[] bytes, int length) {
        Mailbox.Writer orders = link.orders();
        int from = 0;
        while (from < length) {
            int at = orders.reserve(1);
            int count = Math.min(length - from, orders.limit() - at);
            System.arraycopy(bytes, from, orders.array(), at, count);
            orders.commit(Mail.WRITE, slot, count);
            from += count;
        }
        writtenBytes += length;
    }

    @Override
    public void write(ByteBuf piece) {
        writtenBytes += piece.readableBytes();
        link.orders().attach(Mail.WRITE_PIECE, slot, piece);
    }

    /**
     * Queues a pub/sub message that is passed to the I/O loop once for all its sockets. Returns false if too much
     * output is pending.
     */
    boolean share(byte[] message, boolean asPush) {
        if (writtenBytes - knownSentBytes + message.length > SHARED_BYTES_MAX) {
            return false;
        }
        link.setMessage(message);
        order(asPush ? Mail.WRITE_PUSH : Mail.WRITE_MESSAGE);
        writtenBytes += message.length;
        return true;
    }

    @Override
    public void flush() {
        order(Mail.FLUSH);
    }

    @Override
    public long unsentBytes() {
        if (knownSentBytes != writtenBytes) {
            knownSentBytes = remote.sentBytes();
        }
        return writtenBytes - knownSentBytes;
    }

    @Override
    public long unsentBytesAtMost() {
        long presumed = writtenBytes - knownSentBytes;
        return presumed <= PRESUMED_BYTES_MAX ? presumed : unsentBytes();
    }

    @Override
    public void awaitWritable() {
        if (!awaitingWritable) {
            awaitingWritable = true;
            order(Mail.AWAIT_WRITABLE);
        }
    }

    /** Called when the I/O loop responds to {@link #awaitWritable}. */
    void writable() {
        awaitingWritable = false;
    }

    @Override
    public void setReading(boolean reading) {
        order(reading ? Mail.START_READING : Mail.STOP_READING);
    }

    @Override
    public void closeAfterWrites() {
        order(Mail.CLOSE_AFTER_WRITES);
    }

    @Override
    public void halfCloseAfterWrites() {
        order(Mail.HALF_CLOSE_AFTER_WRITES);
    }

    @Override
    public void hangUp() {
        order(Mail.HANG_UP);
    }

    /** Requests the socket back. No other method may be called until the I/O loop has responded. */
    void release() {
        order(Mail.RELEASE);
    }

    private void order(int kind) {
        link.orders().add(kind, slot);
    }
}
