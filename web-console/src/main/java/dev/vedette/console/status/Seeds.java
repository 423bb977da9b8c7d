package dev.vedette.console.status;

import dev.vedette.client.Connection;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.console.observe.NodeConnector;
import dev.vedette.console.observe.NodePoller;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.console.settings.NodeLogins;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes from which a deployment can be discovered. A server does not know its sentinels, but relays their hellos. */
record Seeds(Vertx vertx, NodeConnector connector, NodeLogins logins) {

    private static final String HELLO = "__sentinel__:hello";
    private static final int TIMEOUT_MILLIS = 3000;

    /** A sentinel publishes a hello every two seconds. */
    private static final long HELLO_MILLIS = 2500;

    /** Returns the sentinels among or behind these addresses, or else the servers. Fails with the causes if none replies. */
    Future<Set<String>> find(List<String> addresses) {
        List<Future<Member>> members = addresses.stream().map(this::identify).toList();
        return Future.join(members).transform(_ -> {
            List<Member> found = members.stream()
                    .filter(Future::succeeded)
                    .map(Future::result)
                    .toList();
            List<Member> sentinels = found.stream().filter(Member::isSentinel).toList();
            if (found.isEmpty()) {
                return Future.failedFuture(members.stream()
                        .map(member -> member.cause().getMessage())
                        .collect(Collectors.joining("; ")));
            }
            List<Future<String>> seeds = sentinels.isEmpty()
                    ? found.stream().map(this::behind).toList()
                    : sentinels.stream()
                            .map(sentinel -> Future.succeededFuture(sentinel.address()))
                            .toList();
            return Future.all(seeds).map(all -> Set.copyOf(all.<String>list()));
        });
    }

    private record Member(String address, NodeLogin login, InfoFields info) {

        boolean isSentinel() {
            return Stream.of("redis_mode", "server_mode")
                    .anyMatch(field -> info.text(field).equals("sentinel"));
        }
    }

    private Future<Member> identify(String address) {
        Future<Member> member = Future.failedFuture("no credentials");
        for (NodeLogin login : logins.at(address)) {
            member = member.recover(_ -> connected(address, login, connection -> connection.send(List.of("INFO")))
                    .compose(reply -> reply instanceof Reply.Error(String error)
                            ? Future.failedFuture(error)
                            : Future.succeededFuture(
                                    new Member(address, login, InfoFields.parse(String.valueOf(reply.text()))))));
        }
        return member.recover(
                cause -> Future.failedFuture(address + ": " + NodePoller.describe(String.valueOf(cause.getMessage()))));
    }

    /** Returns a reachable sentinel of the server, or else the server. */
    private Future<String> behind(Member server) {
        return connected(server.address(), server.login(), this::awaitHello)
                .compose(sentinel -> identify(sentinel).map(sentinel))
                .otherwise(server.address());
    }

    private Future<String> awaitHello(Connection connection) {
        return connection.send(List.of("PUBSUB", "NUMSUB", HELLO)).compose(count -> {
            if (count.elements().size() == 2
                    && ReplyFields.number(count.elements().getLast()) == 0) {
                return Future.failedFuture("no sentinel monitors it");
            }
            Promise<String> sender = Promise.promise();
            connection.onMessage(message -> {
                String[] fields = ReplyFields.bytes(ReplyFields.at(message, 2)).split(",", -1);
                if (fields.length > 2) {
                    sender.tryComplete(fields[0] + ":" + fields[1]);
                }
            });
            connection.send(List.of("SUBSCRIBE", HELLO));
            vertx.setTimer(HELLO_MILLIS, _ -> sender.tryFail("no hello"));
            return sender.future();
        });
    }

    private <T> Future<T> connected(String address, NodeLogin login, Function<Connection, Future<T>> work) {
        return connector
                .open(address, login, TIMEOUT_MILLIS)
                .compose(connection -> connection
                        .within(TIMEOUT_MILLIS, work.apply(connection))
                        .andThen(_ -> connection.close()));
    }
}
