package dev.vedette.client;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.tracing.TracingPolicy;
import io.vertx.redis.client.PoolOptions;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import io.vertx.redis.client.impl.CommandImpl;
import io.vertx.redis.client.impl.RedisStandaloneConnection;

/**
 * Runs vertx-redis-client's connection on a socket that {@link Client} has opened. This needs the library's {@code impl}
 * package: {@code Redis.connect} hides its socket, so it cannot limit a reply's total size or report the local address, and it
 * waits for a reply to HELLO or PING. {@code ClientIT} fails if an upgrade breaks this class, and {@code StockClientIT} if an
 * upgrade closes one of the gaps that it lists.
 */
final class RedisBinding {

    /** Required by the constructor, although the connection is in no pool. */
    private static final PoolOptions NO_POOL = new PoolOptions();

    /** Carries a reply through the library's connection, which would report an error reply as a failure. */
    private record Decoded(Reply reply) implements Response {
        @Override
        public ResponseType type() {
            return ResponseType.SIMPLE;
        }
    }

    private final RedisStandaloneConnection connection;

    RedisBinding(Vertx vertx, NetSocket socket) {
        ContextInternal context = (ContextInternal) vertx.getOrCreateContext();
        connection = new RedisStandaloneConnection(
                context.owner(),
                context,
                null,
                socket,
                NO_POOL,
                Connection.IN_FLIGHT_MAX,
                null,
                null,
                TracingPolicy.IGNORE);
    }

    /**
     * Creates a request that only the server validates. For a command from {@code Command.create}, the library checks the
     * arity itself and quotes all arguments, including passwords, in its error. It also ignores the reply to SUBSCRIBE.
     */
    static Request request(byte[][] command) {
        Request request = Request.cmd(new CommandImpl(ByteText.of(command[0]), -1, null, false, false));
        for (int i = 1; i < command.length; i++) {
            request.arg(command[i]);
        }
        return request;
    }

    RedisConnection connection() {
        return connection;
    }

    /** Returns the reply that was passed to {@link #deliver}. */
    static Reply reply(Response response) {
        return ((Decoded) response).reply();
    }

    /** Completes the oldest pending command, or calls the message handler if there is none. */
    void deliver(Reply reply) {
        connection.handle(new Decoded(reply));
    }

    /** Fails the pending commands and starts to close the socket. */
    void fail(Throwable cause) {
        connection.fail(cause);
    }
}
