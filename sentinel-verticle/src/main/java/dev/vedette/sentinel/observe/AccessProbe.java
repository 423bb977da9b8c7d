package dev.vedette.sentinel.observe;

import dev.vedette.client.Connection;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Tests the permissions and logins that a failover needs. Each test has its own connection and changes nothing. */
public final class AccessProbe {

    /** A node's masteruser and masterauth could not be read. */
    static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;
    }

    private static final long TIMEOUT_SECONDS = 5;
    private static final Pattern NOT_OFFERED = Pattern.compile("NOPERM|^ERR unknown command");
    private static final Pattern LOGIN_REFUSED = Pattern.compile("^WRONGPASS|^NOAUTH|^ERR .*password");

    /** These are queued in a transaction that is never executed. Their arguments are invalid as well. */
    private static final List<List<String>> NEEDED = List.of(
            List.of("SLAVEOF", "NO", "PORT"),
            List.of("CLIENT", "KILL", "TYPE", "none"),
            List.of("FAILOVER", "TIMEOUT", "0"));

    private final Links links;
    private final Credentials credentials;

    public AccessProbe(Links links, Credentials credentials) {
        this.links = links;
        this.credentials = credentials;
    }

    /** Returns the commands of a failover that the node does not offer to this sentinel. */
    Future<List<String>> deniedCommands(LinkId.ToNode node) {
        List<String> denied = new ArrayList<>();
        return loggedIn(node, connection -> {
            Function<List<String>, Future<Reply>> test =
                    command -> send(connection, node, command).map(reply -> {
                        if (matches(NOT_OFFERED, reply) && !denied.contains(command.getFirst())) {
                            denied.add(command.getFirst());
                        }
                        return reply;
                    });
            return test.apply(List.of("MULTI"))
                    .compose(_ -> test.apply(List.of("EXEC")))
                    .compose(_ -> test.apply(List.of("MULTI")))
                    .compose(opened -> opened.isError()
                            ? Future.succeededFuture(denied)
                            : Future.all(NEEDED.stream().map(test).toList()).map(denied));
        });
    }

    /** Returns whether {@code target} refuses the masteruser and masterauth of {@code node}. May fail with {@link Unreadable}. */
    Future<Boolean> refusesLogin(LinkId.ToNode node, LinkId.ToNode target) {
        return loggedIn(
                        node,
                        connection -> setting(connection, node, "masterauth")
                                .compose(password ->
                                        setting(connection, node, "masteruser").map(user -> login(user, password))))
                .compose(login -> connected(target, connection -> send(connection, target, login)))
                .map(reply -> matches(LOGIN_REFUSED, reply));
    }

    private static List<String> login(String user, String password) {
        if (password.isEmpty()) {
            return List.of("PING");
        }
        return user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password);
    }

    private Future<String> setting(Connection connection, LinkId node, String name) {
        return send(connection, node, List.of("CONFIG", "GET", name))
                .compose(reply -> reply.elements().size() == 2
                        ? Future.succeededFuture(Objects.requireNonNullElse(
                                reply.elements().get(1).byteText(), ""))
                        : Future.failedFuture(new Unreadable()));
    }

    private <T> Future<T> loggedIn(LinkId.ToNode node, Function<Connection, Future<T>> test) {
        return connected(node, connection -> {
            credentials.handshake(node, "cmd").forEach(connection::send);
            return test.apply(connection);
        });
    }

    private <T> Future<T> connected(LinkId.ToNode node, Function<Connection, Future<T>> test) {
        return links.open(node.address())
                .compose(connection -> test.apply(connection)
                        .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .andThen(_ -> connection.close()));
    }

    private Future<Reply> send(Connection connection, LinkId node, List<String> command) {
        List<String> renamed = new ArrayList<>(command);
        renamed.set(0, credentials.name(node, command.getFirst()));
        return connection.send(renamed);
    }

    private static boolean matches(Pattern pattern, Reply reply) {
        return reply instanceof Reply.Error error
                && pattern.matcher(error.value()).find();
    }
}
