package dev.vedette.launcher.cli;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.ProtocolVersion;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Serial;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A blocking connection to one server or sentinel. Commands have one byte per char. */
final class Connection implements AutoCloseable {

    static final long NO_TIMEOUT = Long.MAX_VALUE;

    /** The library has refused a command with the wrong number of arguments. The connection is still usable. */
    static final class WrongArityException extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        WrongArityException(String command) {
            super("ERR wrong number of arguments for '" + command + "' command");
        }
    }

    private static final Pattern PUB_SUB = Pattern.compile("(?i)[ps]?(un)?subscribe");

    private final Endpoint endpoint;
    private final Redis client;
    private final RedisConnection connection;
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private volatile Consumer<Response> receiver = message -> {};

    private Connection(Endpoint endpoint, Redis client, RedisConnection connection) {
        this.endpoint = endpoint;
        this.client = client;
        this.connection = connection;
        connection.handler(message -> receiver.accept(message));
        connection.exceptionHandler(failure -> ended.complete(Encryption.reason(failure)));
        connection.endHandler(end -> ended.complete("the server closed the connection"));
    }

    static Connection open(Vertx vertx, Endpoint endpoint, NetClientOptions socket, long timeoutSeconds)
            throws IOException {
        // Without negotiation the library starts with PING, which a loading or busy server rejects. HELLO is allowed.
        Redis client = Redis.createClient(
                vertx,
                new RedisOptions()
                        .setConnectionString(endpoint.uri(socket.isSsl()))
                        .setNetClientOptions(socket)
                        .setPreferredProtocolVersion(ProtocolVersion.RESP2));
        try {
            return new Connection(endpoint, client, await(client.connect(), timeoutSeconds));
        } catch (ExecutionException failure) {
            client.close();
            throw new IOException("cannot connect to " + endpoint + ": " + Encryption.reason(failure), failure);
        }
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** Sends a command and returns its reply, which may be an error. Null is nil, or a confirmed pub/sub command. */
    @Nullable
    Response call(List<String> command, long timeoutSeconds) throws IOException {
        return isPubSub(command.getFirst()) ? callPubSub(command, timeoutSeconds) : send(command, timeoutSeconds);
    }

    static boolean isPubSub(String name) {
        return PUB_SUB.matcher(name).matches();
    }

    /** The library delivers all replies to these commands as messages. Only the confirmations go to the receiver. */
    private @Nullable Response callPubSub(List<String> command, long timeoutSeconds) throws IOException {
        Consumer<Response> original = receiver;
        AtomicInteger unconfirmed = new AtomicInteger(Math.max(1, command.size() - 1));
        CompletableFuture<@Nullable Response> outcome = new CompletableFuture<>();
        receiver = message -> {
            if (!ReplyFormat.isAggregate(message)) {
                outcome.complete(message);
                return;
            }
            original.accept(message);
            if (unconfirmed.decrementAndGet() == 0) {
                outcome.complete(null);
            }
        };
        try {
            Response reply = send(command, timeoutSeconds);
            if (reply != null) {
                return reply;
            }
            CompletableFuture.anyOf(outcome, ended).join();
            if (!outcome.isDone()) {
                throw new IOException(endpoint + ": " + awaitEnd());
            }
            return outcome.join();
        } finally {
            receiver = original;
        }
    }

    private @Nullable Response send(List<String> command, long timeoutSeconds) throws IOException {
        Request request = Request.cmd(Command.create(command.getFirst()));
        command.stream().skip(1).forEach(argument -> request.arg(ByteText.bytes(argument)));
        try {
            return await(connection.send(request), timeoutSeconds);
        } catch (ExecutionException failure) {
            // The library reports a lost connection in the form of an error reply.
            if (failure.getCause() instanceof Response error
                    && !error.toString().equals("CONNECTION_CLOSED")) {
                return error;
            }
            if (String.valueOf(failure.getMessage()).contains("Command is not valid")) {
                // An open transaction must still fail, so the server gets an unknown command instead.
                send(List.of(command.getFirst() + "?"), timeoutSeconds);
                throw new WrongArityException(ByteText.lower(command.getFirst()));
            }
            String reason = failure.getCause() instanceof Response
                    ? "the server closed the connection"
                    : Encryption.reason(failure);
            throw new IOException(endpoint + ": " + reason, failure);
        }
    }

    static boolean isError(@Nullable Response reply) {
        return reply != null && reply.type() == ResponseType.ERROR;
    }

    /** Sets the receiver of replies that no command waits for, such as pub/sub messages. It runs on the event loop. */
    void onMessage(Consumer<Response> receiver) {
        this.receiver = receiver;
    }

    boolean isOpen() {
        return !ended.isDone();
    }

    /** Blocks until the connection has ended, and returns the reason. */
    String awaitEnd() {
        return ended.join();
    }

    private static <T> T await(Future<T> result, long seconds) throws ExecutionException, InterruptedIOException {
        try {
            return result.toCompletionStage().toCompletableFuture().get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new ExecutionException(new IOException("no reply within " + seconds + " s"));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
