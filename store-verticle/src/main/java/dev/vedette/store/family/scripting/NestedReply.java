package dev.vedette.store.family.scripting;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaMemory;
import dev.vedette.store.state.reply.OutputBuffer;
import dev.vedette.store.state.reply.OutputParts;
import dev.vedette.store.state.reply.Replies;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Reads the bytes of the reply to a script's command. A long reply consists of parts that reference the stored values, so
 * it is never one array, and its long strings reach Lua without passing through the heap.
 */
final class NestedReply {

    private static final int CHUNK_BYTES = 32 * 1024;

    private final Replies replies;
    private final OutputBuffer output;
    private final Deque<ByteBuf> parts = new ArrayDeque<>();
    private final byte[] partWindow = new byte[CHUNK_BYTES];
    /** The next bytes are those from {@link #at} to {@link #end} of this array, followed by the parts. */
    private byte[] window = partWindow;

    private int at;
    private int end;
    private long drainedHeapBytes;

    NestedReply(Replies replies) {
        this.replies = replies;
        this.output = replies.output();
        output.useParts(new OutputParts(() -> Unpooled.buffer(CHUNK_BYTES, CHUNK_BYTES), OutputParts.SHARED_BYTES_MIN));
    }

    /** Returns the heap memory of the reply that is being written or read. */
    long heapBytes() {
        return parts.isEmpty() ? output.size() - output.sharedBytes() + output.overheadBytes() : drainedHeapBytes;
    }

    /** Starts reading a complete reply, and returns whether it is an error. */
    boolean open() {
        if (output.isContiguous()) {
            window = replies.buffer();
            at = 0;
            end = replies.length();
        } else {
            drainedHeapBytes = heapBytes();
            output.drainTo(parts::add);
            refill();
        }
        return window[0] == '-';
    }

    /** Releases the reply, whether or not it has been read. */
    void close() {
        while (!parts.isEmpty()) {
            parts.remove().release();
        }
        replies.clear();
        output.releaseChunk();
    }

    byte next() {
        if (at == end) {
            refill();
        }
        return window[at++];
    }

    /** Pushes the next bytes as a Lua string. */
    void pushString(LuaMemory memory, long thread, int length) throws LuaError {
        if (length <= end - at) {
            memory.reserve(length);
            Lua.push(thread, window, at, length);
            at += length;
        } else {
            memory.reserve(2L * length);
            Lua.pushGathered(thread, length, this::read);
        }
    }

    private void read(MemorySegment target) {
        ByteBuffer to = target.asByteBuffer().put(window, at, end - at);
        at = end;
        while (to.position() < to.capacity()) {
            ByteBuf part = nextPart();
            part.readBytes(to.limit(Math.min(to.capacity(), to.position() + part.readableBytes())));
        }
    }

    private void refill() {
        ByteBuf part = nextPart();
        window = partWindow;
        at = 0;
        end = Math.min(window.length, part.readableBytes());
        part.readBytes(window, 0, end);
    }

    private ByteBuf nextPart() {
        while (!parts.element().isReadable()) {
            parts.remove().release();
        }
        return parts.element();
    }
}
