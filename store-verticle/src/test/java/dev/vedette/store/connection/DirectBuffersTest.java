package dev.vedette.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DirectBuffersTest {

    private final DirectBuffers buffers = new DirectBuffers(DirectPath.BUFFER_BYTES);

    @AfterEach
    void close() {
        buffers.close();
    }

    private void useAtOnce(int count) {
        List<ByteBuf> taken = Stream.generate(buffers::take).limit(count).toList();
        taken.forEach(ByteBuf::release);
    }

    @Test
    void aBufferComesAgainEmptyWhenItsLastUserHasReleasedIt() {
        ByteBuf first = buffers.take().writeLong(7);
        ByteBuf slice = first.readRetainedSlice(Long.BYTES);
        first.release();
        ByteBuf second = buffers.take();
        assertNotSame(first, second);
        assertEquals(7, slice.readLong());
        slice.release();

        ByteBuf again = buffers.take();
        assertSame(first, again);
        assertEquals(0, again.readerIndex());
        assertEquals(DirectPath.BUFFER_BYTES, again.writableBytes());
        assertEquals(1, again.refCnt());
        again.release();
        second.release();
    }

    @Test
    void asManyStayAsWereNeededAtOnceSinceTheLastLook() {
        useAtOnce(10);
        buffers.freeUnused();
        assertEquals(10, buffers.spareCount());
        useAtOnce(3);
        useAtOnce(2);
        buffers.freeUnused();
        assertEquals(3, buffers.spareCount());
        buffers.freeUnused();
        assertEquals(0, buffers.spareCount());
    }

    @Test
    void afterTheEndNoneStays() {
        ByteBuf underWay = buffers.take();
        useAtOnce(2);
        buffers.close();
        assertEquals(0, buffers.spareCount());
        underWay.writeLong(7).release();
        assertEquals(0, buffers.spareCount());
    }
}
