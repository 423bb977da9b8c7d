package dev.vedette.store.state.session;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.lang.foreign.MemorySegment;
import java.util.List;

/** A value's own memory as a buffer for a socket. The value stays pinned until the buffer is released, on any thread. */
public final class PinnedBytes extends CompositeByteBuf {

    private final ValueMemory.Pin pin;

    PinnedBytes(Value owner, List<MemorySegment> views) {
        super(UnpooledByteBufAllocator.DEFAULT, true, views.size());
        for (MemorySegment view : views) {
            addComponent(true, Unpooled.wrappedBuffer(view.asByteBuffer()));
        }
        pin = owner.pin();
    }

    /** Returns the readable bytes of those pieces that are slices of a pinned value. */
    public static long in(Iterable<ByteBuf> pieces) {
        long bytes = 0;
        for (ByteBuf piece : pieces) {
            bytes += piece.unwrap() instanceof PinnedBytes ? piece.readableBytes() : 0;
        }
        return bytes;
    }

    @Override
    protected void deallocate() {
        super.deallocate();
        pin.close();
    }
}
