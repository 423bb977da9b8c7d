package dev.vedette.tools.backup;

import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A blocking connection to a server or sentinel. It applies backpressure, so a slow disk does not fill the heap. */
public final class ServerConnection implements AutoCloseable {

    private static final int CHUNKS_AHEAD = 16;
    private static final int REPLY_BYTES_MAX = RespDecoder.DEFAULT_BULK_BYTES_MAX;
    private static final int REPLY_PARTS_MAX = 4_000_000;

    private final NetSocket socket;
    private final String address;
    private final int timeoutSeconds;
    private final RespDecoder decoder = new RespDecoder(REPLY_BYTES_MAX, REPLY_PARTS_MAX);
    /** An empty element marks the end of the stream. */
    private final BlockingQueue<Optional<Buffer>> chunks = new LinkedBlockingQueue<>();

    private volatile boolean ended;
    private volatile String endReason = "the server closed the connection";

    private ServerConnection(NetSocket socket, String address, int timeoutSeconds) {
        this.socket = socket;
        this.address = address;
        this.timeoutSeconds = timeoutSeconds;
    }

    /** Takes over a connected socket. Must be called on the socket's event loop. */
    public static ServerConnection over(NetSocket socket, String address, int timeoutSeconds) {
        ServerConnection connection = new ServerConnection(socket, address, timeoutSeconds);
        socket.pause();
        socket.handler(chunk -> connection.chunks.add(Optional.of(chunk)));
        socket.exceptionHandler(failure -> connection.endReason = String.valueOf(failure.getMessage()));
        socket.endHandler(end -> {
            connection.ended = true;
            connection.chunks.add(Optional.empty());
        });
        socket.fetch(CHUNKS_AHEAD);
        return connection;
    }

    public String address() {
        return address;
    }

    /** Sends a command without waiting for its reply. Thread-safe. */
    public void send(String... command) {
        send(RespEncoder.command(command));
    }

    /** Sends encoded commands without waiting for their replies. */
    public void send(Buffer commands) {
        socket.write(commands);
    }

    /** Sends a command and returns its reply, which may be an error. */
    public Reply call(String... command) throws IOException {
        send(command);
        return reply();
    }

    /** Returns the next reply, which may be an error. */
    public Reply reply() throws IOException {
        try {
            Reply reply = decoder.next();
            while (reply == null) {
                decoder.feed(receive());
                reply = decoder.next();
            }
            return reply;
        } catch (RespFormatException foreign) {
            throw new IOException("the reply is not in the Redis protocol", foreign);
        }
    }

    /** Returns the next bytes after the last reply. Fails at the end of the stream and after the timeout. */
    public Buffer read() throws IOException {
        Buffer rest = decoder.takeRest();
        return rest.length() > 0 ? rest : receive();
    }

    /** Returns true once the connection is closed. Received bytes may still be unread. */
    public boolean hasEnded() {
        return ended;
    }

    private Buffer receive() throws IOException {
        Buffer chunk = poll(TimeUnit.SECONDS.toMillis(timeoutSeconds));
        if (chunk == null) {
            throw new IOException("no data received for " + timeoutSeconds + " s");
        }
        return chunk;
    }

    /** Returns the next bytes from the socket, or null after the time limit. For callers that never use {@link #reply}. */
    public @Nullable Buffer poll(long millis) throws IOException {
        Optional<Buffer> chunk;
        try {
            chunk = chunks.poll(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        if (chunk == null) {
            return null;
        }
        socket.fetch(1);
        return chunk.orElseThrow(() -> new IOException(endReason));
    }

    @Override
    public void close() {
        socket.close();
    }
}
