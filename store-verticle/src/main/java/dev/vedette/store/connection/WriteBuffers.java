package dev.vedette.store.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import java.util.ArrayDeque;

/**
 * Buffers outside of the heap for long replies: used again while such replies keep coming, freed when they stop.
 *
 * <p>With io_uring the replies to all clients of a turn wait for its end together. Netty's allocator keeps four chunks of them,
 * and keeps those for ever; the others would go back to the system after each turn, and come again page by page.
 *
 * <p>Thread: any, as a socket may move to another loop with writes under way.
 */
final class WriteBuffers {

    static final int BUFFER_BYTES = 64 * 1024;
    /** Writes up to this length are Netty's, which has pools of their sizes. */
    static final int SHORT_BYTES_MAX = 16 * 1024;

    /** The one that came back last is first. */
    private final ArrayDeque<Buffer> spare = new ArrayDeque<>(0);
    /** So many have not been needed since the last {@link #freeUnused}. */
    private int unused;

    private boolean closed;

    /** An empty buffer of {@link #BUFFER_BYTES}; it comes back when it is released. */
    synchronized ByteBuf take() {
        Buffer buffer = spare.pollFirst();
        unused = Math.min(unused, spare.size());
        return buffer == null ? new Buffer() : buffer.renew();
    }

    private synchronized void giveBack(Buffer buffer) {
        if (closed) {
            buffer.free();
        } else {
            spare.addFirst(buffer);
        }
    }

    /** Frees those that nobody has taken since the last call. */
    synchronized void freeUnused() {
        for (; unused > 0; unused--) {
            spare.removeLast().free();
        }
        unused = spare.size();
    }

    /** Frees all; those in use when they are released. */
    synchronized void close() {
        closed = true;
        unused = spare.size();
        freeUnused();
    }

    synchronized int spareCount() {
        return spare.size();
    }

    private final class Buffer extends UnpooledDirectByteBuf {

        Buffer() {
            super(UnpooledByteBufAllocator.DEFAULT, BUFFER_BYTES, BUFFER_BYTES);
        }

        ByteBuf renew() {
            resetRefCnt();
            return clear();
        }

        @Override
        protected void deallocate() {
            giveBack(this);
        }

        void free() {
            super.deallocate();
        }
    }
}
