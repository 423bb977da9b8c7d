package dev.vedette.console.status;

import dev.vedette.client.Connection;
import dev.vedette.client.ShardedGroups;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.console.observe.NodeConnector;
import dev.vedette.console.observe.NodePoller;
import dev.vedette.console.settings.Credentials;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.console.settings.NodeLogins;
import dev.vedette.info.InfoFields;
import dev.vedette.net.TrustedHosts;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes from which a deployment can be discovered. A server does not know its sentinels, but relays their hellos. */
record Seeds(Vertx vertx, NodeConnector connector, NodeLogins logins, TrustedHosts trusted) {

    private static final String HELLO = "__sentinel__:hello";
    private static final int TIMEOUT_MILLIS = 3000;

    /** A sentinel publishes a hello every two seconds. */
    private static final long HELLO_MILLIS = 2500;

    /** Returns the sentinels among or behind these addresses, or else the servers. Fails with the causes if none replies. */
    Future<Set<String>> find(List<String> addresses) {
        addresses.forEach(trusted::add);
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
            return Future.join(found.stream().map(this::trustGroup).toList())
                    .transform(_ -> Future.all(
                            sentinels.isEmpty()
                                    ? found.stream().map(this::behind).toList()
                                    : sentinels.stream()
                                            .map(sentinel -> Future.succeededFuture(List.of(sentinel.address())))
                                            .toList()))
                    .map(all -> all.<List<String>>list().stream()
                            .flatMap(List::stream)
                            .collect(Collectors.toSet()));
        });
    }

    private record Member(String address, NodeLogin login, InfoFields info) {

        boolean isSentinel() {
            return Stream.of("redis_mode", "server_mode")
                    .anyMatch(field -> info.text(field).equals("sentinel"));
        }
    }

    private Future<Member> identify(String address) {
        return identify(address, true);
    }

    /** @param followsSign whether to go on to the server that the master port of a sharded group names */
    private Future<Member> identify(String address, boolean followsSign) {
        Future<Member> member = Future.failedFuture("no credentials");
        for (NodeLogin login : trusted.includes(address) ? logins.at(address) : List.of(Credentials.NONE)) {
            member = member.recover(_ -> connected(address, login, connection -> connection.send(List.of("INFO")))
                    .compose(reply -> reply instanceof Reply.Error(String error)
                            ? Future.failedFuture(error)
                            : Future.succeededFuture(
                                    new Member(address, login, InfoFields.parse(String.valueOf(reply.text()))))));
        }
        return member.recover(cause -> {
            String seed = followsSign ? ShardedGroups.seedIn(cause.getMessage()) : null;
            if (seed == null) {
                return Future.failedFuture(address + ": " + NodePoller.describe(String.valueOf(cause.getMessage())));
            }
            // The port could as well have forwarded the password to that server.
            Optional.of(seed).filter(_ -> trusted.includes(address)).ifPresent(trusted::add);
            return identify(seed, false);
        });
    }

    /** Trusts the hosts of a group of nodes. Unlike a hello or a replica's announcement, no client can forge its membership. */
    private Future<Void> trustGroup(Member member) {
        List<String> query = member.isSentinel() ? List.of("SENTINEL", "NODE", "SHOW") : List.of("CONTROL", "MAP");
        return member.info().text("vedette_version").isEmpty()
                ? Future.succeededFuture()
                : connected(member.address(), member.login(), connection -> connection.send(query))
                        .map(Seeds::hostsIn)
                        .onSuccess(hosts -> hosts.forEach(host -> trusted.add(host + ":0")))
                        .mapEmpty();
    }

    private static List<String> hostsIn(Reply reply) {
        if (reply instanceof Reply.Bulk map) {
            Group group =
                    MapJson.read(String.valueOf(map.text()), ClusterMap.class).group();
            return group == null ? List.of() : group.hosts();
        }
        return ReplyFields.strings(reply).stream()
                .filter(line -> line.matches("host \\S+"))
                .map(line -> line.substring("host ".length()))
                .toList();
    }

    /** Returns a reachable sentinel of the server, or else the server. A sentinel that cannot be queried for lack of trust comes with it. */
    private Future<List<String>> behind(Member server) {
        return connected(server.address(), server.login(), this::awaitHello)
                .compose(sentinel -> identify(sentinel)
                        .map(List.of(sentinel))
                        .recover(failure -> isWithheldFrom(sentinel)
                                ? Future.succeededFuture(List.of(server.address(), sentinel))
                                : Future.failedFuture(failure)))
                .otherwise(List.of(server.address()));
    }

    private boolean isWithheldFrom(String sentinel) {
        return !logins.sentinels().password().isEmpty() && !trusted.includes(sentinel);
    }

    /** Returns the first sender of a hello that may get the password, or else any sender. */
    private Future<String> awaitHello(Connection connection) {
        return connection.send(List.of("PUBSUB", "NUMSUB", HELLO)).compose(count -> {
            if (count.elements().size() == 2
                    && ReplyFields.number(count.elements().getLast()) == 0) {
                return Future.failedFuture("no sentinel monitors it");
            }
            Promise<String> sender = Promise.promise();
            Promise<String> untrusted = Promise.promise();
            connection.onMessage(message -> {
                String[] fields = ReplyFields.bytes(ReplyFields.at(message, 2)).split(",", -1);
                if (fields.length > 2) {
                    String address = fields[0] + ":" + fields[1];
                    (isWithheldFrom(address) ? untrusted : sender).tryComplete(address);
                }
            });
            connection.send(List.of("SUBSCRIBE", HELLO));
            vertx.setTimer(HELLO_MILLIS, _ -> {
                untrusted.tryFail("no hello");
                untrusted.future().onComplete(sender::tryComplete, sender::tryFail);
            });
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
