package dev.vedette.node;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.ConnectFailures;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.controller.Transport;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.node.Hello;
import dev.vedette.topology.MapJson;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Queries the sentinels of other nodes: for their {@link Hello} during the start, and for a handover during the stop. Thread-safe. */
final class PeerExchange {
    private static final int TIMEOUT_MILLIS = 2000;

    private final Context loop;
    private final Client client;
    private final NodeOptions options;
    private final NodeAccess access;

    PeerExchange(Context loop, NodeOptions options, NodeAccess access) {
        this.loop = loop;
        this.options = options;
        this.access = access;
        client = new Client(
                loop.owner(), ClientOptions.connectingWithin(TIMEOUT_MILLIS).withEncryption(access::encryption));
    }

    /** The group may have changed its password while this node was down, or before it was started. */
    Future<Hello> hello(String host) {
        Login login = access.sentinelLogin();
        Login member = access.memberLogin();
        return hello(host, login)
                .recover(failure -> (failure instanceof Login.RejectedException || failure instanceof Transport.Refused)
                                && member != null
                                && !member.equals(login)
                        // A node with a wrong password could otherwise join, and would then be unable to replicate.
                        ? hello(host, member)
                                .transform(second -> second.succeeded() && managesPassword(second.result())
                                        ? Future.succeededFuture(second.result())
                                        : Future.failedFuture(failure))
                        : Future.failedFuture(failure))
                .recover(failure -> Future.failedFuture(
                        failure instanceof SocketException || failure instanceof TimeoutException
                                ? "unreachable"
                                : ConnectFailures.describe(failure)));
    }

    private static boolean managesPassword(Hello peer) {
        GroupView view = peer.view();
        return view != null && view.group().settings().sentinelsUser() != null;
    }

    private Future<Hello> hello(String host, Login login) {
        FormerPeers former = new FormerPeers(options, access.serverPort());
        return query(host, login, List.of(List.of("SENTINEL", "NODE", "HELLO")), TIMEOUT_MILLIS)
                .compose(replies -> {
                    if (!(replies.getFirst() instanceof Reply.Error(String error))) {
                        return Future.succeededFuture(
                                MapJson.read(String.valueOf(replies.getFirst().byteText()), Hello.class));
                    }
                    return switch (error.split(" ", 2)[0]) {
                        case "NOAUTH" -> Future.failedFuture(new Transport.Refused(error));
                        case "ERR", "REFUSED" ->
                            query(host, login, former.query(), TIMEOUT_MILLIS)
                                    .map(answers -> former.read(host, answers));
                        default -> Future.failedFuture(error);
                    };
                });
    }

    Future<List<Reply>> querySentinel(String host, List<List<String>> commands, int timeoutMillis) {
        return query(host, access.sentinelLogin(), commands, timeoutMillis);
    }

    private Future<List<Reply>> query(String host, Login login, List<List<String>> commands, int timeoutMillis) {
        Endpoint sentinel = Endpoint.of(host, options.sentinelPort());
        return Future.future(result -> loop.runOnContext(
                _ -> client.query(sentinel, login, commands, timeoutMillis).onComplete(result)));
    }
}
