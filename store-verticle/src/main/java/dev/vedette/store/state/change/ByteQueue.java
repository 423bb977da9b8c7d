package dev.vedette.store.state.change;

import static dev.vedette.bus.local.StreamBytes.CHUNK_BYTES;

import dev.vedette.bus.local.StreamBytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;

/**
 * A FIFO queue of change stream bytes. The newest bytes, less than one chunk, are in a reused array. All others are in
 * immutable off-heap buffers, which pass to other queues and to readers by reference. The owner must empty the queue to
 * free them. Not thread-safe.
 */
public final class ByteQueue {

    /** Up to this size, a short-lived array is cheaper than a pooled buffer. */
    private static final int HEAP_BYTES_MAX = 4096;

    private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>();
    private byte[] tail = new byte[0];
    private int tailStart;
    private int tailEnd;
    private long size;

    public long size() {
        return size;
    }

    public void add(byte[] bytes, int from, int length) {
        int chunked = length > tail.length - tailEnd ? makeRoom(bytes, from, length) : 0;
        System.arraycopy(bytes, from + chunked, tail, tailEnd, length - chunked);
        tailEnd += length - chunked;
        size += length;
    }

    /** Fills whole chunks with the tail and the new bytes, and grows the tail for the rest. Returns the bytes consumed. */
    private int makeRoom(byte[] bytes, int from, int length) {
        int consumed = 0;
        while (length - consumed >= CHUNK_BYTES - tailLength()) {
            int count = CHUNK_BYTES - tailLength();
            chunks.add(takeTail(CHUNK_BYTES).writeBytes(bytes, from + consumed, count));
            consumed += count;
        }
        int needed = tailLength() + length - consumed;
        byte[] roomy = needed <= tail.length ? tail : new byte[Math.min(CHUNK_BYTES, 2 * needed)];
        System.arraycopy(tail, tailStart, roomy, 0, tailLength());
        tail = roomy;
        tailEnd -= tailStart;
        tailStart = 0;
        return consumed;
    }

    private int tailLength() {
        return tailEnd - tailStart;
    }

    /** Moves the tail's bytes into a new buffer of the given capacity. */
    private ByteBuf takeTail(int capacity) {
        ByteBuf buffer = capacity <= HEAP_BYTES_MAX
                ? Unpooled.wrappedBuffer(Arrays.copyOfRange(tail, tailStart, tailEnd))
                : StreamBytes.allocate(capacity).writeBytes(tail, tailStart, tailLength());
        skipTail(tailLength());
        return buffer;
    }

    private void skipTail(int count) {
        tailStart += count;
        if (tailStart == tailEnd) {
            tailStart = 0;
            tailEnd = 0;
        }
    }

    private void sealTail() {
        if (tailLength() > 0) {
            chunks.add(takeTail(tailLength()));
        }
    }

    /** Takes over a buffer, but copies a short one: a long transaction would otherwise leave one slice per command. */
    private void adopt(ByteBuf buffer) {
        int length = buffer.readableBytes();
        if (length > HEAP_BYTES_MAX) {
            sealTail();
            chunks.add(buffer);
        } else {
            if (length > tail.length - tailEnd) {
                sealTail();
                tail = tail.length < CHUNK_BYTES ? new byte[CHUNK_BYTES] : tail;
            }
            buffer.readBytes(tail, tailEnd, length).release();
            tailEnd += length;
        }
        size += length;
    }

    private ByteBuf removeFromChunks(long bytesMax) {
        ByteBuf first = chunks.element();
        return first.readableBytes() <= bytesMax ? chunks.remove() : first.readRetainedSlice((int) bytesMax);
    }

    /** Moves the oldest {@code count} bytes to the end of another queue. */
    void moveTo(ByteQueue target, long count) {
        long left = count;
        while (left > 0 && !chunks.isEmpty()) {
            ByteBuf part = removeFromChunks(left);
            left -= part.readableBytes();
            target.adopt(part);
        }
        target.add(tail, tailStart, (int) left);
        skipTail((int) left);
        size -= count;
    }

    /** Appends the oldest {@code count} bytes to another queue, without removing them. */
    void copyTo(ByteQueue target, long count) {
        long left = count;
        for (var parts = chunks.iterator(); left > 0 && parts.hasNext(); ) {
            ByteBuf chunk = parts.next();
            int length = (int) Math.min(left, chunk.readableBytes());
            target.adopt(chunk.retainedSlice(chunk.readerIndex(), length));
            left -= length;
        }
        target.add(tail, tailStart, (int) left);
    }

    /** Copies the oldest {@code count} bytes to the start of the array, without removing them. */
    void copyTo(byte[] target, int count) {
        int at = 0;
        for (var parts = chunks.iterator(); at < count && parts.hasNext(); ) {
            ByteBuf chunk = parts.next();
            int length = Math.min(count - at, chunk.readableBytes());
            chunk.getBytes(chunk.readerIndex(), target, at, length);
            at += length;
        }
        System.arraycopy(tail, tailStart, target, at, count - at);
    }

    /** Discards the oldest {@code count} bytes. */
    void skip(long count) {
        long left = count;
        while (left > 0 && !chunks.isEmpty()) {
            ByteBuf part = removeFromChunks(left);
            left -= part.readableBytes();
            part.release();
        }
        skipTail((int) left);
        size -= count;
    }

    public void clear() {
        skip(size);
    }

    /** Removes and returns the oldest bytes, at most {@code bytesMax} of them. */
    public byte[] take(int bytesMax) {
        byte[] bytes = new byte[(int) Math.min(size, bytesMax)];
        copyTo(bytes, bytes.length);
        skip(bytes.length);
        return bytes;
    }

    /** Removes and returns all bytes. The caller must release them. */
    public StreamBytes takeAll() {
        sealTail();
        StreamBytes all = new StreamBytes(new ArrayList<>(chunks), size);
        chunks.clear();
        size = 0;
        return all;
    }
}
