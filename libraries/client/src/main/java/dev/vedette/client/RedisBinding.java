package dev.vedette.client;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.RespDecoder;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.tracing.TracingPolicy;
import io.vertx.redis.client.PoolOptions;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.impl.CommandImpl;
import io.vertx.redis.client.impl.ParserHandler;
import io.vertx.redis.client.impl.RESPParser;
import io.vertx.redis.client.impl.RESPParserOptions;
import io.vertx.redis.client.impl.RedisStandaloneConnection;
import java.net.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * Runs vertx-redis-client's connection and parser on a socket that {@link Client} has opened. This is the only class that
 * uses the library's {@code impl} package. {@code Redis.connect} hides its socket, so it cannot limit a reply's total size
 * or report the local address, and it waits for a reply to HELLO or PING. {@code StockClientIT} shows these gaps.
 */
final class RedisBinding {

    /** Required by the constructor, although the connection is in no pool. */
    private static final PoolOptions NO_POOL = new PoolOptions();

    private final RedisStandaloneConnection connection;
    private final RESPParserOptions parserOptions;

    RedisBinding(Vertx vertx, NetSocket socket, ReplyLimits limits) {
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
        parserOptions = new RESPParserOptions()
                .setMaxNestingDepth(RespDecoder.NESTING_MAX)
                .setMaxMultiCount(limits.elements())
                .setMaxStringLength(limits.bulkBytes());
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

    /** Parses one complete reply. A parser retains its last input, which may be 512 MB, so none is reused. */
    @Nullable
    Response parse(Buffer reply) throws ProtocolException {
        Parsed parsed = new Parsed();
        try {
            new RESPParser(parsed, parserOptions).handle(reply);
        } catch (IllegalArgumentException invalid) {
            throw new ProtocolException("Protocol error: " + invalid.getMessage());
        }
        return parsed.response;
    }

    /** Completes the oldest pending command, or calls the message handler if there is none. */
    void deliver(Response response) {
        connection.handle(response);
    }

    /** Fails the pending commands and starts to close the socket. */
    void fail(Throwable cause) {
        connection.fail(cause);
    }

    private static final class Parsed implements ParserHandler {
        private @Nullable Response response;

        @Override
        public void handle(@Nullable Response response) {
            this.response = response;
        }

        @Override
        public void fail(Throwable cause) {
            throw new IllegalArgumentException(cause.getMessage(), cause);
        }
    }
}
