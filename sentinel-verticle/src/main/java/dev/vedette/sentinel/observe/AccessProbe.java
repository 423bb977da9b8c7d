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

    /** The outcome of testing one node's masteruser and masterauth on another. */
    enum Login {
        WORKS,
        REFUSED,
        /** The user may not run PSYNC. */
        NO_PSYNC,
        /** This sentinel cannot run CONFIG GET on the first node. */
        UNKNOWN,
        /** The login works, but this sentinel cannot run ACL DRYRUN on the second node. */
        PSYNC_UNKNOWN
    }

    private static final long TIMEOUT_SECONDS = 5;
    private static final Pattern NOT_OFFERED = Pattern.compile("NOPERM|^ERR unknown command");
    private static final Pattern TEMPORARY = Pattern.compile("^BUSY|^LOADING|^ERR max number");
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

    /** Tests the masteruser and masterauth of {@code node} on {@code target}. */
    Future<Login> testLogin(LinkId.ToNode node, LinkId.ToNode target, boolean withPsync) {
        return loggedIn(node, connection -> send(connection, node, List.of("CONFIG", "GET", "master*")))
                .compose(settings -> {
                    if (settings.isError()) {
                        return Future.succeededFuture(Login.UNKNOWN);
                    }
                    String password = setting(settings, "masterauth");
                    String user = password.isEmpty() ? "" : setting(settings, "masteruser");
                    return connected(target, connection -> send(connection, target, login(user, password)))
                            .compose(reply -> {
                                if (matches(LOGIN_REFUSED, reply)) {
                                    return Future.succeededFuture(Login.REFUSED);
                                }
                                return withPsync
                                        ? testPsync(target, user)
                                        : Future.succeededFuture(Login.PSYNC_UNKNOWN);
                            });
                });
    }

    /** A real PSYNC would start a sync, and an invalid one would be logged each time. */
    private Future<Login> testPsync(LinkId.ToNode target, String user) {
        List<String> dryRun = List.of("ACL", "DRYRUN", user.isEmpty() ? "default" : user, "PSYNC", "?", "-1");
        return loggedIn(target, connection -> send(connection, target, dryRun)).map(reply -> switch (reply) {
            case Reply.Error _ -> Login.PSYNC_UNKNOWN;
            case Reply.Bulk _ -> Login.NO_PSYNC;
            default -> Login.WORKS;
        });
    }

    private static List<String> login(String user, String password) {
        if (password.isEmpty()) {
            return List.of("PING");
        }
        return user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password);
    }

    private static String setting(Reply settings, String name) {
        List<Reply> pairs = settings.elements();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            if (name.equals(pairs.get(i).text())) {
                return Objects.requireNonNullElse(pairs.get(i + 1).byteText(), "");
            }
        }
        return "";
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
        return connection.send(renamed).expecting(reply -> !matches(TEMPORARY, reply));
    }

    private static boolean matches(Pattern pattern, Reply reply) {
        return reply instanceof Reply.Error error
                && pattern.matcher(error.value()).find();
    }
}
