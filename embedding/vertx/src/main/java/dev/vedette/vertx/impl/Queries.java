package dev.vedette.vertx.impl;

import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.Future;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends commands to active nodes and blocks for the replies. A timeout or an error reply is an IOException. */
final class Queries {

    static final int TIMEOUT_MILLIS = 2000;

    private Queries() {}

    /** Runs commands in one session of a server, whatever its passwords and ACL rules, and returns the last reply. */
    static Reply server(DeployedNode server, List<List<String>> commands) throws IOException {
        try {
            EmbeddedServer verticle = (EmbeddedServer) server.running().verticle();
            RespDecoder decoder = new RespDecoder();
            decoder.feed(new Deadline(2 * TIMEOUT_MILLIS).await(verticle.administer(commands)));
            return checked(Objects.requireNonNull(decoder.next()));
        } catch (IOException | RespFormatException | RejectedExecutionException e) {
            throw failed(server, e);
        }
    }

    /** Returns the fields of a server's INFO replication. */
    static InfoFields replication(DeployedNode server) throws IOException {
        return info(server, "replication");
    }

    static InfoFields info(DeployedNode server, String section) throws IOException {
        return InfoFields.parse(
                String.valueOf(server(server, List.of(List.of("INFO", section))).text()));
    }

    /** Returns a sentinel's replies to {@code SENTINEL <subcommand> <masterName>}. A subcommand may have two words. */
    static List<Reply> sentinel(DeployedNode sentinel, String masterName, String... subcommands) throws IOException {
        try {
            EmbeddedSentinel verticle = (EmbeddedSentinel) sentinel.running().verticle();
            Future<List<Response>> replies =
                    verticle.query(sentinel.port(), api -> pipeline(api, masterName, subcommands), TIMEOUT_MILLIS);
            return new Deadline(2 * TIMEOUT_MILLIS)
                    .await(replies).stream().map(Queries::toReply).toList();
        } catch (IOException | RejectedExecutionException e) {
            throw failed(sentinel, e);
        }
    }

    private static Future<List<Response>> pipeline(RedisAPI api, String masterName, String... subcommands) {
        List<Future<Response>> replies = Stream.of(subcommands)
                .map(subcommand -> api.send(Command.create("sentinel"), (subcommand + " " + masterName).split(" ", -1)))
                .toList();
        return Future.all(replies).map(all -> all.list());
    }

    private static Reply toReply(@Nullable Response response) {
        if (response == null || response.type() != ResponseType.MULTI) {
            return Reply.Bulk.of(Objects.toString(response, ""));
        }
        return new Reply.Array(
                response.isArray()
                        ? response.stream().map(Queries::toReply).toList()
                        : response.getKeys().stream()
                                .flatMap(key -> Stream.of(Reply.Bulk.of(key), toReply(response.get(key))))
                                .toList());
    }

    private static Reply checked(Reply reply) throws IOException {
        if (reply instanceof Reply.Error(String error)) {
            throw new IOException(error);
        }
        return reply;
    }

    private static IOException failed(DeployedNode node, Exception cause) {
        return new IOException("a query to the " + node + " failed: " + cause.getMessage(), cause);
    }
}
