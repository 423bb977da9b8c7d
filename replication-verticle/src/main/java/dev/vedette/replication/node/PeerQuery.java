package dev.vedette.replication.node;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.client.ReplyLimits;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Sends commands to a master or replica on a separate connection, because a replication link carries no replies. */
public final class PeerQuery {

    /** Limits how long a slow peer can delay a sync. */
    private static final int TIMEOUT_MILLIS = 2000;

    private static final ReplyLimits LIMITS = new ReplyLimits(1024 * 1024, 100);

    private PeerQuery() {}

    /** Returns the commands, preceded by a login with masteruser and masterauth if there is a password. */
    public static List<List<String>> afterLogin(ReplicationConfig config, List<List<String>> commands) {
        List<List<String>> all = new ArrayList<>(commands);
        String password = config.masterAuth();
        String user = config.masterUser();
        if (password != null) {
            all.addFirst(user == null ? List.of("AUTH", password) : List.of("AUTH", user, password));
        }
        return all;
    }

    /**
     * Returns the text of a reply to INFO.
     *
     * @throws IllegalArgumentException if it is an error, or has another type
     */
    public static String infoText(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(byte[] bytes) -> new String(bytes, StandardCharsets.UTF_8);
            case Reply.Error(String error) -> throw new IllegalArgumentException(error);
            case Reply other -> throw new IllegalArgumentException("unexpected reply to INFO: " + other);
        };
    }

    /**
     * Pipelines the commands on the caller's event loop and returns one reply for each. The future fails on a timeout, a
     * network error or a protocol error.
     *
     * @param commands arguments with one byte per char
     */
    public static Future<List<Reply>> send(
            Vertx vertx, ReplicationConfig config, String host, int port, List<List<String>> commands) {
        if (port < 1 || port > 65535) {
            return Future.failedFuture("invalid port");
        }
        Client client = new Client(
                vertx,
                ClientOptions.connectingWithin(TIMEOUT_MILLIS)
                        .withSourceAddress(config.bindSourceAddr())
                        .withEncryption(config::encryption)
                        .withLimits(LIMITS));
        return client.query(Endpoint.of(host, port), Login.NONE, commands, TIMEOUT_MILLIS)
                .onComplete(done -> client.close());
    }
}
