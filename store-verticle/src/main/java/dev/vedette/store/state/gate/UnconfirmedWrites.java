package dev.vedette.store.state.gate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Remembers where a batch of output holds replies to writes, so that they can be replaced with errors if the writes fail.
 * Positions count all bytes ever written to the client.
 */
final class UnconfirmedWrites {

    private static final int FIELDS = 3;

    /** For each write: its change-stream sequence number, and the start and end positions of its reply. */
    private long[] writes = new long[FIELDS];

    private int length;

    void add(long sequence, long replyStart, long replyEnd) {
        if (length == writes.length) {
            writes = Arrays.copyOf(writes, 2 * length);
        }
        writes[length++] = sequence;
        writes[length++] = replyStart;
        writes[length++] = replyEnd;
    }

    /**
     * Replaces the reply of each failed write with the gate's error.
     *
     * @param output the unsent output, which must contain all recorded replies
     * @param start the position of its first byte
     */
    void replaceFailed(Deque<ByteBuf> output, long start, ReplyGate gate) {
        if (gate.failure(writes[length - FIELDS]) == null) {
            return; // writes fail from some point onwards, so the last one decides
        }
        Deque<ByteBuf> result = new ArrayDeque<>();
        long position = start;
        for (int i = 0; i < length; i += FIELDS) {
            String error = gate.failure(writes[i]);
            if (error != null) {
                move(output, writes[i + 1] - position, result::add);
                move(output, writes[i + 2] - writes[i + 1], ByteBuf::release);
                result.add(Unpooled.wrappedBuffer(("-" + error + "\r\n").getBytes(StandardCharsets.UTF_8)));
                position = writes[i + 2];
            }
        }
        result.reversed().forEach(output::addFirst);
    }

    private static void move(Deque<ByteBuf> from, long bytes, Consumer<ByteBuf> to) {
        for (long left = bytes; left > 0; ) {
            ByteBuf first = from.getFirst();
            int count = (int) Math.min(left, first.readableBytes());
            to.accept(first.readRetainedSlice(count));
            left -= count;
            if (!first.isReadable()) {
                from.removeFirst().release();
            }
        }
    }
}
