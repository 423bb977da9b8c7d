package dev.vedette.bus.local;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * An immutable range of the change stream, which its readers share without copying. Each owner calls {@link #release}
 * once. Readers may be on different threads, and must not change the indexes of the parts.
 *
 * @param length the total number of readable bytes in the parts
 */
public record StreamBytes(List<ByteBuf> parts, long length) {

    /** The size of the off-heap parts into which a long range is divided. */
    public static final int CHUNK_BYTES = 64 * 1024;

    public static final StreamBytes EMPTY = new StreamBytes(List.of(), 0);

    /**
     * Netty's default allocator keeps large buffers, so the peak of a full sync would stay resident. This one has a single
     * arena without thread caches, which takes and returns memory by the megabyte.
     */
    private static final class Pool {
        static final int PAGE_BYTES = 8192;
        static final int PAGES_LOG2 = 7;
        static final PooledByteBufAllocator ALLOCATOR =
                new PooledByteBufAllocator(true, 0, 1, PAGE_BYTES, PAGES_LOG2, 0, 0, false);

        private Pool() {}
    }

    /** Returns an empty off-heap buffer of a fixed capacity, which the caller must release. */
    public static ByteBuf allocate(int capacity) {
        return Pool.ALLOCATOR.directBuffer(capacity, capacity);
    }

    /** Wraps an array that is never modified again. */
    public static StreamBytes of(byte[] bytes) {
        return new StreamBytes(List.of(Unpooled.wrappedBuffer(bytes)), bytes.length);
    }

    /** Adds an owner, and returns this object. */
    public StreamBytes retain() {
        parts.forEach(ByteBuf::retain);
        return this;
    }

    public void release() {
        parts.forEach(ByteBuf::release);
    }

    /** Returns new views of the parts, which are valid until the release. */
    public List<ByteBuffer> views() {
        return parts.stream().map(ByteBuf::nioBuffer).toList();
    }

    /** Returns a copy on the heap. */
    public byte[] toArray() {
        ByteBuffer copy = ByteBuffer.allocate(Math.toIntExact(length));
        views().forEach(copy::put);
        return copy.array();
    }
}
