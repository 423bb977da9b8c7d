package dev.vedette.store.persistence.snapshot;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToReplication.SnapshotChunk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot in chunks, with credit-based flow control. Chunks are direct buffers, which sockets can send without
 * a copy and which create no GC work.
 */
final class StreamSink implements SnapshotSink {

    private static final int CHUNK_BYTES_MAX = 128 * 1024;

    private final long id;
    private final Executor loop;
    private final Consumer<ToReplication> out;
    /**
     * Lock-free, because the writer could be descheduled while holding a lock that the event loop needs.
     */
    private final AtomicLong creditBytes;

    private volatile @Nullable Thread writer;

    StreamSink(long id, long creditBytes, Executor loop, Consumer<ToReplication> out) {
        this.id = id;
        this.creditBytes = new AtomicLong(creditBytes);
        this.loop = loop;
        this.out = out;
    }

    /** Grants {@code bytes} of flow-control credit. Thread-safe. */
    void grant(long bytes) {
        creditBytes.addAndGet(bytes);
        LockSupport.unpark(writer);
    }

    /** Clients' commands take priority over a replica's full sync. */
    @Override
    public boolean canWait() {
        return true;
    }

    @Override
    public void write(byte[] array, int offset, int length) throws IOException {
        int at = offset;
        int left = length;
        while (left > 0) {
            int size = spend(Math.min(left, CHUNK_BYTES_MAX));
            ByteBuf bytes = ByteBufAllocator.DEFAULT.directBuffer(size, size).writeBytes(array, at, size);
            loop.execute(() -> out.accept(new SnapshotChunk(id, bytes)));
            at += size;
            left -= size;
        }
    }

    private int spend(int wanted) throws IOException {
        writer = Thread.currentThread();
        while (creditBytes.get() <= 0) {
            if (Thread.interrupted()) {
                throw new InterruptedIOException("cancelled");
            }
            LockSupport.park(this);
        }
        int size = (int) Math.min(wanted, creditBytes.get());
        creditBytes.addAndGet(-size);
        return size;
    }
}
