package dev.vedette.store.connection;

import dev.vedette.machine.NativeHeap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import java.util.ArrayDeque;

/**
 * A pool of direct buffers of one size, for long requests or replies. They are reused while these continue, and freed afterwards.
 *
 * <p>With io_uring, all reads and writes of one event-loop iteration are in flight together. Netty's allocator keeps four chunks
 * permanently, and would return the rest to the OS after each iteration only to page-fault them in again.
 *
 * <p>Thread-safe, because a socket may move to another loop while writes are in flight.
 */
final class DirectBuffers {

    /** Spare buffers count towards no limit, so one huge reply must not leave all of its buffers here. */
    private static final long SPARE_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    private final int bufferBytes;

    /** The free buffers, most recently returned first. */
    private final ArrayDeque<Buffer> spare = new ArrayDeque<>(0);
    /** The number of buffers that have not been needed since the last {@link #freeUnused}. */
    private int unused;

    private int taken;
    private boolean closed;

    DirectBuffers(int bufferBytes) {
        this.bufferBytes = bufferBytes;
    }

    /** Returns an empty buffer of the fixed size. Releasing it returns it to the pool. */
    synchronized ByteBuf take() {
        taken++;
        Buffer buffer = spare.pollFirst();
        unused = Math.min(unused, spare.size());
        return buffer == null ? new Buffer() : buffer.renew();
    }

    private synchronized void giveBack(Buffer buffer) {
        taken--;
        if (closed || (long) spare.size() * bufferBytes >= SPARE_BYTES_MAX) {
            buffer.free();
        } else {
            spare.addFirst(buffer);
        }
    }

    /** Frees the buffers that have not been used since the previous call. */
    synchronized void freeUnused() {
        for (; unused > 0; unused--) {
            spare.removeLast().free();
        }
        unused = spare.size();
    }

    /** Frees all pooled buffers. Buffers in use are freed when they are released. */
    synchronized void close() {
        closed = true;
        unused = spare.size();
        freeUnused();
    }

    synchronized int takenCount() {
        return taken;
    }

    synchronized int spareCount() {
        return spare.size();
    }

    private final class Buffer extends UnpooledDirectByteBuf {

        Buffer() {
            super(UnpooledByteBufAllocator.DEFAULT, bufferBytes, bufferBytes);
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
            NativeHeap.freed(bufferBytes);
        }
    }
}
