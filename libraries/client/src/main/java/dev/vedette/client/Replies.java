package dev.vedette.client;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.net.ProtocolException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts vertx-redis-client's responses to {@link Reply} values. */
final class Replies {

    private Replies() {}

    /** Carries a reply through vertx-redis-client's connection, which would report an error reply as a failure. */
    record Converted(Reply reply) implements Response {
        @Override
        public ResponseType type() {
            return ResponseType.SIMPLE;
        }
    }

    /**
     * Decodes a complete reply that has RESP3 types, as after HELLO 3 in the console's shell. vertx-redis-client's
     * responses would turn sets into arrays and map keys into strings.
     */
    static Reply ofResp3(Buffer reply) throws ProtocolException {
        RespDecoder decoder = new RespDecoder(reply.length(), reply.length(), reply.length());
        decoder.feed(reply);
        try {
            return Objects.requireNonNull(decoder.next());
        } catch (RespFormatException invalid) {
            throw new ProtocolException(invalid.getMessage());
        }
    }

    /** A null array becomes a null bulk string, because vertx-redis-client does not distinguish them. */
    static Reply of(@Nullable Response response) {
        if (response == null) {
            return new Reply.Null(false);
        }
        if (response instanceof Converted(Reply reply)) {
            return reply;
        }
        return switch (response.type()) {
            case SIMPLE -> new Reply.Simple(ByteText.decode(response.toString()));
            case ERROR -> new Reply.Error(ByteText.decode(response.toString()));
            case NUMBER -> new Reply.Int(response.toLong());
            case BULK -> new Reply.Bulk(response.toBytes());
            case MULTI -> new Reply.Array(response.stream().map(Replies::of).toList());
            default -> throw new IllegalArgumentException("not a RESP2 type: " + response.type());
        };
    }
}
