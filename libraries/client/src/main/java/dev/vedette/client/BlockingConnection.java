package dev.vedette.client;

import dev.vedette.net.VertxInternals;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Connection} for a thread that may block. One thread at a time reads replies; any thread may send or close.
 * It applies backpressure, so a slow reader does not fill the heap.
 */
public final class BlockingConnection implements AutoCloseable {

    static final String NOT_RESP = "the reply is not in the Redis protocol";

    private static final long TIMER_MARGIN_MILLIS = 2000;
    private static final int READ_AHEAD_BYTES = 1 << 20;

    private final Context context;
    private final Connection connection;
    private final Endpoint endpoint;
    private final long timeoutMillis;

    /** An empty element marks the end of the connection. */
    private final BlockingQueue<Optional<Reply>> replies = new LinkedBlockingQueue<>();

    private volatile @Nullable Throwable endCause;
    private volatile boolean paused;

    /** The number of received bytes when the reader had last caught up. Used on the event loop. */
    private long caughtUpBytes;

    private BlockingConnection(Context context, Connection connection, Endpoint endpoint, long timeoutMillis) {
        this.context = context;
        this.connection = connection;
        this.endpoint = endpoint;
        this.timeoutMillis = timeoutMillis;
        connection.onMessage(this::enqueue);
        connection.onLost(this::end);
        context.exceptionHandler(connection::fail);
    }

    /**
     * Connects and logs in. The exception's message starts with the address.
     *
     * @param timeoutMillis the limit for this call, and afterwards for each wait in which no bytes arrive
     */
    public static BlockingConnection open(Client client, Endpoint endpoint, Login login, long timeoutMillis)
            throws IOException {
        Context context = VertxInternals.eventLoopContext(client.vertx());
        CompletableFuture<BlockingConnection> opened = new CompletableFuture<>();
        try {
            context.runOnContext(start -> client.connect(endpoint, login, timeoutMillis)
                    .map(connection -> new BlockingConnection(context, connection, endpoint, timeoutMillis))
                    .onComplete(opened::complete, opened::completeExceptionally));
            // The client's own timer, whose failure names the step, does not fire if Vert.x is closed meanwhile.
            return opened.get(timeoutMillis + Math.min(timeoutMillis, TIMER_MARGIN_MILLIS), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | RejectedExecutionException failure) {
            var _ = opened.thenAccept(BlockingConnection::close);
            throw new IOException(endpoint + ": " + describe(failure), failure);
        } catch (InterruptedException interrupted) {
            var _ = opened.thenAccept(BlockingConnection::close);
            throw interruption();
        }
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the server's address, for messages. */
    public String address() {
        return endpoint.toString();
    }

    /** Returns false once either end has closed the connection. */
    public boolean isOpen() {
        return endCause == null;
    }

    /** Sends a command as UTF-8 and returns the next reply. */
    public Reply call(String... command) throws IOException {
        send(command);
        return reply();
    }

    /** Sends a command and returns the next reply. */
    public Reply call(byte[]... command) throws IOException {
        send(List.<byte[][]>of(command));
        return reply();
    }

    /** Sends a command as UTF-8 without waiting for its reply. */
    public void send(String... command) {
        byte[][] arguments = Stream.of(command)
                .map(argument -> argument.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        send(List.<byte[][]>of(arguments));
    }

    /** Sends commands without waiting. Call {@link #reply} once for each. The arrays must not change afterwards. */
    public void send(List<byte[][]> commands) {
        List<byte[][]> copy = List.copyOf(commands);
        onEventLoop(() -> connection.sendAll(copy).forEach(reply -> reply.onSuccess(this::enqueue)));
    }

    /** Like {@link #send(List)}, but faster for many commands with short replies. No reply is available before the last one. */
    public void sendBatch(List<byte[][]> commands) {
        List<byte[][]> copy = List.copyOf(commands);
        onEventLoop(() -> connection.sendBatch(copy).onSuccess(all -> all.forEach(this::enqueue)));
    }

    /** Returns the next reply or Pub/Sub message. A timeout closes the connection. */
    public Reply reply() throws IOException {
        Optional<Reply> reply = take();
        if (reply.isEmpty()) {
            replies.add(reply);
            Throwable cause = Objects.requireNonNull(endCause);
            if (cause instanceof OutOfMemoryError full) {
                throw full;
            }
            throw new IOException(describe(cause), cause);
        }
        if (paused && replies.isEmpty()) {
            paused = false;
            onEventLoop(connection::resume);
        }
        return reply.get();
    }

    @Override
    public void close() {
        onEventLoop(connection::close);
        end(new IOException("the connection is closed"));
    }

    private Optional<Reply> take() throws IOException {
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        long waitNanos = timeoutNanos;
        try {
            while (waitNanos > 0) {
                Optional<Reply> reply = replies.poll(waitNanos, TimeUnit.NANOSECONDS);
                if (reply != null) {
                    return reply;
                }
                waitNanos = timeoutNanos - (System.nanoTime() - connection.lastReceivedNanos());
            }
        } catch (InterruptedException interrupted) {
            throw interruption();
        }
        close();
        String seconds =
                BigDecimal.valueOf(timeoutMillis, 3).stripTrailingZeros().toPlainString();
        throw new IOException("no data received for " + seconds + " s");
    }

    /** Pauses before it adds the reply, so the reader of that reply sees the pause and resumes. */
    private void enqueue(Reply reply) {
        if (endCause != null) {
            return;
        }
        if (replies.isEmpty()) {
            caughtUpBytes = connection.receivedBytes();
        } else if (connection.receivedBytes() - caughtUpBytes > READ_AHEAD_BYTES) {
            connection.pause();
            paused = true;
        }
        replies.add(Optional.of(reply));
    }

    private void end(Throwable cause) {
        endCause = cause;
        replies.add(Optional.empty());
    }

    private void onEventLoop(Runnable action) {
        try {
            context.runOnContext(start -> action.run());
        } catch (RejectedExecutionException vertxClosed) {
            end(vertxClosed);
        }
    }

    private static String describe(Throwable failure) {
        return switch (failure) {
            case ExecutionException wrapper -> describe(Objects.requireNonNull(wrapper.getCause()));
            case TimeoutException _ -> "timed out";
            case Login.RejectedException rejected -> "authentication failed: " + rejected.getMessage();
            case ProtocolException _ -> NOT_RESP;
            default -> Encryption.reason(failure);
        };
    }

    private static InterruptedIOException interruption() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }
}
