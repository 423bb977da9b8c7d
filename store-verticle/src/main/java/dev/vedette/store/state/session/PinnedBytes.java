package dev.vedette.store.state.session;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.lang.foreign.MemorySegment;
import java.util.List;

/** A value's own memory as a buffer for a socket. The value stays pinned until the buffer is released, on any thread. */
final class PinnedBytes extends CompositeByteBuf {

    private final ValueMemory.Pin pin;

    PinnedBytes(Value owner, List<MemorySegment> views) {
        super(UnpooledByteBufAllocator.DEFAULT, true, views.size());
        for (MemorySegment view : views) {
            addComponent(true, Unpooled.wrappedBuffer(view.asByteBuffer()));
        }
        pin = owner.pin();
    }

    @Override
    protected void deallocate() {
        super.deallocate();
        pin.close();
    }
}
