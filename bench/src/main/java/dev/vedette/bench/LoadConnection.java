package dev.vedette.bench;

import dev.vedette.socket.RawConnection;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/**
 * One connection of the load generator. Remembers each request's scheduled time and matches replies to requests in
 * order.
 */
final class LoadConnection {

    /** Maximum value size, chosen so that a reply fits in the buffer. */
    static final int VALUE_BYTES_MAX = 16 * 1024;

    private static final int BUFFER_BYTES = 64 * 1024;
    /** Maximum number of requests in flight per connection. Must be a power of two. */
    private static final int UNANSWERED_MAX = 1 << 15;

    /** Receives a callback for each reply. */
    @FunctionalInterface
    interface ReplyListener {
        void reply(LoadConnection connection, long dueNanos, long nowNanos);
    }

    private final SocketChannel channel;
    private final SelectionKey key;
    private final ReplyListener answered;
    private final ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final long[] dueNanos = new long[UNANSWERED_MAX];
    private final boolean[] isGet = new boolean[UNANSWERED_MAX];
    private int sent;
    private int received;
    private boolean awaitsWritable;

    LoadConnection(int port, Selector selector, ReplyListener answered) throws IOException {
        this.answered = answered;
        channel = RawConnection.loopback(port, RawConnection.NO_TIMEOUT).channel();
        channel.configureBlocking(false);
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    void close() throws IOException {
        channel.close();
    }

    /** Returns the number of requests in flight. */
    int unanswered() {
        return sent - received;
    }

    /** Returns true if another request of this size can be queued. */
    boolean hasRoom(int bytes) {
        return unanswered() < UNANSWERED_MAX && out.remaining() >= bytes;
    }

    /** Queues a random GET or SET. {@link #flush} sends it. */
    void ask(Requests requests, long due) {
        asked(requests.putAny(out), due);
    }

    /** Queues the next SET of the initial fill. Returns false once all keys have been queued. */
    boolean fill(Requests requests) {
        if (!requests.putFill(out)) {
            return false;
        }
        asked(false, 0);
        return true;
    }

    private void asked(boolean get, long due) {
        int place = sent++ & UNANSWERED_MAX - 1;
        dueNanos[place] = due;
        isGet[place] = get;
    }

    /** Writes as much as the socket accepts. The rest is written when the socket becomes writable. */
    void flush() throws IOException {
        out.flip();
        channel.write(out);
        boolean rest = out.hasRemaining();
        out.compact();
        if (rest != awaitsWritable) {
            awaitsWritable = rest;
            key.interestOps(rest ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        }
    }

    /** Handles a readiness event from the selector. */
    void ready() throws IOException {
        if (awaitsWritable && key.isWritable()) {
            flush();
        }
        if (!key.isReadable()) {
            return;
        }
        if (channel.read(in) < 0) {
            throw new EOFException("the server has closed a connection");
        }
        long now = System.nanoTime();
        in.flip();
        int end = replyEnd();
        while (end >= 0) {
            in.position(end);
            int place = received++ & UNANSWERED_MAX - 1;
            answered.reply(this, dueNanos[place], now);
            end = replyEnd();
        }
        in.compact();
    }

    /**
     * Returns the end offset of the reply at the buffer's position, or -1 if it is incomplete. Throws if its type is
     * unexpected.
     */
    private int replyEnd() throws IOException {
        int start = in.position();
        int line = start;
        while (line < in.limit() && in.get(line) != '\n') {
            line++;
        }
        if (line == in.limit()) {
            return -1;
        }
        if (unanswered() == 0) {
            throw new IOException("unsolicited reply: " + text(start, line));
        }
        boolean get = isGet[received & UNANSWERED_MAX - 1];
        byte sign = in.get(start);
        if (!get && sign == '+') {
            return line + 1;
        }
        if (!get || sign != '$') {
            throw new IOException("unexpected reply to " + (get ? "GET" : "SET") + ": " + text(start, line));
        }
        if (in.get(start + 1) == '-') {
            return line + 1;
        }
        int length = 0;
        for (int i = start + 1; in.get(i) != '\r'; i++) {
            length = length * 10 + in.get(i) - '0';
        }
        if (length > VALUE_BYTES_MAX) {
            throw new IOException("a value of " + length + " bytes exceeds the maximum size");
        }
        int end = line + 1 + length + 2;
        return end <= in.limit() ? end : -1;
    }

    private String text(int from, int to) {
        byte[] bytes = new byte[to - from];
        in.get(from, bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1).strip();
    }
}
