package dev.vedette.socket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Buffers the bytes that a connection receives. A timeout and the end of the stream are exceptions. */
final class SocketInput extends InputStream {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final SocketChannel channel;
    private final @Nullable Socket tcp;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    private Duration timeout = Duration.ZERO;
    private long allowedBytes = Long.MAX_VALUE;

    /** @param tcp the channel's socket or its TLS layer; null for a Unix socket */
    SocketInput(SocketChannel channel, @Nullable Socket tcp) {
        this.channel = channel;
        this.tcp = tcp;
    }

    static int millis(Duration timeout) {
        return (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
    }

    void setTimeout(Duration timeout) {
        this.timeout = timeout;
    }

    /** Limits the number of bytes that the stream methods return from now on. */
    void allow(long bytes) {
        allowedBytes = bytes;
    }

    /** Returns whether a byte is available within the time limit. Zero means no limit. */
    boolean await(Duration limit) throws IOException {
        return buffer.hasRemaining() || readAhead(limit);
    }

    /** Appends to the unread bytes. Returns false if none arrive within the time limit, or if the buffer is full. */
    boolean readAhead(Duration limit) throws IOException {
        buffer.compact();
        try {
            int count = buffer.hasRemaining() ? receive(millis(limit)) : 0;
            if (count < 0) {
                throw new EOFException("the server closed the connection");
            }
            buffer.position(buffer.position() + count);
            return count > 0;
        } finally {
            buffer.flip();
        }
    }

    private int receive(int millis) throws IOException {
        try {
            if (tcp == null) {
                return millis == 0 || becomesReadable(millis) ? channel.read(buffer.duplicate()) : 0;
            }
            tcp.setSoTimeout(millis);
            return tcp.getInputStream().read(buffer.array(), buffer.position(), buffer.remaining());
        } catch (SocketTimeoutException late) {
            return 0;
        } catch (ClosedChannelException withoutMessage) {
            throw new IOException("the connection was closed", withoutMessage);
        }
    }

    /** The JDK has no read timeout for Unix sockets. */
    private boolean becomesReadable(int millis) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            return selector.select(millis) > 0;
        } finally {
            channel.configureBlocking(true);
        }
    }

    /** Returns the buffer once it has at least one unread byte. */
    ByteBuffer filled() throws IOException {
        if (!await(timeout)) {
            throw new SocketTimeoutException("no data received for " + timeout.toSeconds() + " s");
        }
        return buffer;
    }

    @Override
    public int read() throws IOException {
        count(1);
        return Byte.toUnsignedInt(filled().get());
    }

    @Override
    public int read(byte[] array, int offset, int length) throws IOException {
        int bytes = length == 0 ? 0 : Math.min(length, filled().remaining());
        count(bytes);
        buffer.get(array, offset, bytes);
        return bytes;
    }

    private void count(int bytes) throws IOException {
        allowedBytes -= bytes;
        if (allowedBytes < 0) {
            throw new IOException("the reply is too long");
        }
    }
}
