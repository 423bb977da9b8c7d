package dev.vedette.client;

import dev.vedette.net.VertxInternals;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A pipelined connection. Replies complete in the order of their commands, and an error reply completes its
 * future normally. Use it only on the event loop that opened it.
 */
public final class Connection {

    /** The capacity of vertx-redis-client's queue, which it allocates up front. Further commands wait in the backlog. */
    static final int IN_FLIGHT_MAX = 4096;

    private static final int REPLY_BYTES_MAX = Integer.MAX_VALUE;

    private record Unsent(Request request, Promise<Response> response) {}

    private final Vertx vertx;
    private final NetSocket socket;
    private final String earlyEndHint;
    private final SocketAddress localAddress;
    private final RedisBinding binding;
    private final RedisConnection redis;
    private final Deque<Unsent> backlog = new ArrayDeque<>();
    private final Promise<Throwable> end = Promise.promise();
    private Consumer<Reply> messageHandler = message -> {};
    private Consumer<Throwable> lossHandler = cause -> {};
    private @Nullable RespDecoder decoder;
    private int pending;
    private boolean sending;
    private long receivedBytes;
    private long receivedBytesAtLastReply;
    private long receivedBytesMax = Long.MAX_VALUE;
    private volatile long lastReceivedNanos = System.nanoTime();

    private Connection(Vertx vertx, NetSocket socket, ReplyLimits limits, String earlyEndHint) {
        this.earlyEndHint = earlyEndHint;
        this.vertx = vertx;
        this.socket = socket;
        this.localAddress = socket.localAddress();
        this.binding = new RedisBinding(vertx, socket);
        this.redis = binding.connection();
        this.decoder = new RespDecoder(limits.bulkBytes(), limits.elements(), limits.lineBytes());
    }

    /** @param earlyEndHint is appended to the cause if the server ends the connection before its first reply */
    static Connection over(Vertx vertx, NetSocket socket, ReplyLimits limits, String earlyEndHint) {
        Connection connection = new Connection(vertx, socket, limits, earlyEndHint);
        connection.redis.handler(message -> connection.messageHandler.accept(RedisBinding.reply(message)));
        connection.redis.exceptionHandler(connection::fail);
        socket.handler(connection::receive);
        socket.exceptionHandler(connection::lose);
        socket.endHandler(ended -> connection.lose(new EOFException("the server closed the connection")));
        return connection;
    }

    /** Sends a command whose arguments have one byte per char. */
    public Future<Reply> send(List<String> command) {
        return send(ByteText.bytes(command));
    }

    /** Sends a command exactly as given. The future fails if the connection ends before the reply. */
    public Future<Reply> send(byte[][] command) {
        if (isClosed()) {
            return Future.failedFuture(end.future().result());
        }
        Promise<Response> response = Promise.promise();
        backlog.add(new Unsent(RedisBinding.request(command), response));
        pending++;
        sending = true;
        sendBacklog();
        sending = false;
        return response.future().andThen(done -> pending--).map(RedisBinding::reply);
    }

    /** Sends commands with as few system calls as possible, and returns a future for each. */
    public List<Future<Reply>> sendAll(List<byte[][]> commands) {
        if (commands.size() == 1 || !VertxInternals.channel(socket).isActive()) {
            return commands.stream().map(this::send).toList();
        }
        // RedisConnection.batch would discard the replies that arrived before the connection was lost.
        ChannelPipeline handlers = VertxInternals.channel(socket).pipeline();
        ChannelHandler singleFlush = new FlushConsolidationHandler(Integer.MAX_VALUE, true);
        handlers.addBefore(handlers.lastContext().name(), null, singleFlush);
        try {
            return commands.stream().map(this::send).toList();
        } finally {
            handlers.remove(singleFlush);
        }
    }

    /**
     * Writes a part of commands that are already encoded, so that a long one is never in the heap as a whole. Their replies go
     * to {@link #onMessage}, and no other command may be sent before the last one. Completes when the socket has accepted the bytes.
     */
    public Future<Void> writeEncoded(Buffer bytes) {
        return socket.write(bytes);
    }

    /** Like {@link #sendAll} with less work per command, but the replies arrive together or not at all. */
    Future<List<Reply>> sendBatch(List<byte[][]> commands) {
        if (isClosed() || pending + commands.size() > IN_FLIGHT_MAX) {
            return Future.all(sendAll(commands)).map(all -> all.list());
        }
        int count = commands.size();
        pending += count;
        return redis.batch(commands.stream().map(RedisBinding::request).toList())
                .andThen(done -> pending -= count)
                .map(responses -> responses.stream().map(RedisBinding::reply).toList());
    }

    /** Sends commands whose arguments have one byte per char, and returns all replies. */
    public Future<List<Reply>> pipeline(List<List<String>> commands) {
        return Future.all(sendAll(commands.stream().map(ByteText::bytes).toList()))
                .map(all -> all.list());
    }

    /** Limits the wait for replies. After the timeout, the connection fails with a {@link TimeoutException}. */
    public <T> Future<T> within(long timeoutMillis, Future<T> replies) {
        long timer = vertx.setTimer(Math.max(1, timeoutMillis), late -> fail(new TimeoutException("timed out")));
        return replies.andThen(done -> vertx.cancelTimer(timer));
    }

    /**
     * Sets the handler for pushes, and for replies that arrive while no command is pending: Pub/Sub messages and MONITOR's lines. The
     * first confirmation of a SUBSCRIBE is that command's reply.
     */
    public void onMessage(Consumer<Reply> handler) {
        messageHandler = handler;
    }

    /**
     * Sets the handler that receives the cause if the connection ends other than by {@link #close}. It never runs
     * inside {@link #send}, even if the write fails.
     */
    public void onLost(Consumer<Throwable> handler) {
        lossHandler = handler;
    }

    /** Completes when the connection has ended, for any reason. */
    public Future<Void> ended() {
        return end.future().mapEmpty();
    }

    /** Makes the connection fail if the server sends more than this many further bytes. */
    public void limitInput(long bytes) {
        receivedBytesMax = receivedBytes + Math.min(bytes, Long.MAX_VALUE - receivedBytes);
    }

    /** Returns whether the connection failed because of {@link #limitInput}. */
    public boolean isOverLimit() {
        return receivedBytes > receivedBytesMax;
    }

    /** Returns the number of commands that await a reply. */
    public int pending() {
        return pending;
    }

    public SocketAddress localAddress() {
        return localAddress;
    }

    public boolean isClosed() {
        return end.future().isComplete();
    }

    /** Closes the connection at once and fails the pending commands. Bytes that the server has not accepted are discarded. */
    public void close() {
        closeGracefully();
        discardOutput();
    }

    /** Like {@link #close}, but the socket stays open until the commands in flight have been written. */
    public void closeGracefully() {
        lossHandler = cause -> {};
        finish(new IOException("the connection is closed"));
    }

    /** Like {@link #close}, but reports the connection as lost. */
    public void fail(Throwable cause) {
        if (!isClosed()) {
            finish(cause);
            discardOutput();
        }
    }

    private void lose(Throwable cause) {
        boolean early = receivedBytesAtLastReply == 0 && !earlyEndHint.isEmpty();
        fail(early ? new IOException(describe(cause) + earlyEndHint) : cause);
    }

    private static String describe(Throwable cause) {
        return cause instanceof ProtocolException ? BlockingConnection.NOT_RESP : "the server closed the connection";
    }

    /** Bypasses the handlers of Vert.x and TLS, which would wait forever for an unresponsive server. */
    private void discardOutput() {
        ChannelHandlerContext first = VertxInternals.channel(socket).pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }

    private void finish(Throwable cause) {
        if (!end.tryComplete(cause)) {
            return;
        }
        binding.fail(cause);
        while (!backlog.isEmpty()) {
            backlog.remove().response().fail(cause);
        }
        if (sending) {
            vertx.runOnContext(later -> lossHandler.accept(cause));
        } else {
            lossHandler.accept(cause);
        }
    }

    void pause() {
        redis.pause();
    }

    void resume() {
        redis.resume();
    }

    long receivedBytes() {
        return receivedBytes;
    }

    /** Returns the {@link System#nanoTime} of the last received bytes. Thread-safe. */
    public long lastReceivedNanos() {
        return lastReceivedNanos;
    }

    private void sendBacklog() {
        while (!backlog.isEmpty() && !redis.pendingQueueFull()) {
            Unsent next = backlog.remove();
            redis.send(next.request()).onComplete(next.response());
        }
    }

    private void receive(Buffer chunk) {
        if (isClosed()) {
            return;
        }
        lastReceivedNanos = System.nanoTime();
        receivedBytes += chunk.length();
        if (isOverLimit() || receivedBytes - receivedBytesAtLastReply > REPLY_BYTES_MAX) {
            fail(new IOException("the reply is too large"));
            return;
        }
        try {
            decode(Objects.requireNonNull(decoder), chunk);
            sendBacklog();
        } catch (RespFormatException invalid) {
            lose(new ProtocolException(invalid.getMessage()));
        } catch (OutOfMemoryError full) {
            decoder = null; // Frees the incomplete reply.
            // After a lost reply, each later one would be matched to the wrong command.
            fail(full);
        }
    }

    private void decode(RespDecoder input, Buffer chunk) throws RespFormatException {
        input.feed(chunk);
        for (Reply reply = input.next(); reply != null && !isClosed(); reply = input.next()) {
            receivedBytesAtLastReply = receivedBytes;
            if (reply instanceof Reply.Push) {
                // vertx-redis-client would drop the oldest pending command.
                messageHandler.accept(reply);
            } else {
                binding.deliver(reply);
            }
        }
    }
}
