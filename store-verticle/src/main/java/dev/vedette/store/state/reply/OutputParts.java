package dev.vedette.store.state.reply;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.BlobLease;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the immutable buffers in which one client's output waits for its socket: copies in pooled off-heap chunks, and
 * zero-copy references to stored values. Thread: the event loop. Any thread may release a part.
 */
public final class OutputParts {

    /** The heap memory of one zero-copy part. */
    private static final int REFERENCE_BYTES = 400;

    /** Between zero-copy parts, further short ones share a chunk, which the socket can read without another copy. */
    private static final int HEAP_PARTS_MAX = 8;

    /** Strings of at least this length are sent from the value's own memory. */
    public static final int SHARED_BYTES_MIN = 16 * 1024;

    final int sharedBytesMin;
    /** The amount of output that may wait on the heap. */
    final int heapBytesMax;

    private final Supplier<ByteBuf> chunks;
    private final AtomicLong sharedBytes = new AtomicLong();
    private final AtomicLong references = new AtomicLong();
    private ByteBuf chunk = Unpooled.EMPTY_BUFFER;
    private long copiedBytes;
    private int heapParts;

    /** @param sharedBytesMin the threshold from which all others derive; {@link #SHARED_BYTES_MIN} except in tests */
    public OutputParts(Supplier<ByteBuf> chunks, int sharedBytesMin) {
        this.chunks = chunks;
        this.sharedBytesMin = sharedBytesMin;
        this.heapBytesMax = 2 * sharedBytesMin;
    }

    /** Returns a copy of the range, or of a prefix of it. */
    ByteBuf copyPrefix(byte[] array, int from, int count) {
        if (copiedBytes + count <= heapBytesMax && heapParts < HEAP_PARTS_MAX) {
            heapParts += references.get() > 0 ? 1 : 0;
            copiedBytes += count;
            return Unpooled.copiedBuffer(array, from, count);
        }
        if (!chunk.isWritable()) {
            ByteBuf next = chunks.get();
            chunk.release();
            chunk = next;
        }
        int copied = Math.min(count, chunk.writableBytes());
        copiedBytes += copied;
        return chunk.writeBytes(array, from, copied).readRetainedSlice(copied);
    }

    /** Returns a reference to the range, or null if the blob must be copied. */
    @Nullable
    ByteBuf share(Blob blob, int at, int count) {
        ByteBuf view = Unpooled.wrappedBuffer(blob.view(at, count).asByteBuffer());
        BlobLease lease = blob.lease();
        return lease == null ? null : new Shared(view, lease);
    }

    /** Returns the bytes of unreleased parts that take no memory of their own. */
    long sharedBytes() {
        return sharedBytes.get();
    }

    /** Returns the heap memory of the unreleased zero-copy parts. */
    long referenceBytes() {
        return REFERENCE_BYTES * references.get();
    }

    /** Gives up the rest of the current chunk. */
    void reset() {
        chunk.release();
        chunk = Unpooled.EMPTY_BUFFER;
        copiedBytes = 0;
        heapParts = 0;
    }

    private final class Shared extends CompositeByteBuf {
        private final BlobLease lease;
        private final int length;

        Shared(ByteBuf view, BlobLease lease) {
            super(UnpooledByteBufAllocator.DEFAULT, true, 1, view);
            this.lease = lease;
            this.length = view.readableBytes();
            sharedBytes.addAndGet(length);
            references.incrementAndGet();
        }

        @Override
        protected void deallocate() {
            super.deallocate();
            sharedBytes.addAndGet(-length);
            references.decrementAndGet();
            lease.release();
        }
    }
}
