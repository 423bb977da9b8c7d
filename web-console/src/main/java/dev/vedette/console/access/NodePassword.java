package dev.vedette.console.access;

import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Caller;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.api.UserId;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.HostedSettings;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.console.settings.NodeLogins;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a console without logins from lending its credentials for the nodes to every local account. Any account can see the state. Keys and
 * operations need the servers' password, except for the console's own account and root, which can read its credentials anyway.
 */
final class NodePassword {

    static final Caller USER = new Caller("default", Role.ADMINISTRATOR);

    private final Vertx vertx;
    private final ConsoleSettings settings;
    private final boolean hasCertificate;
    private final AuditLog audit;
    private final Throttle throttle;
    private final Map<HttpConnection, Future<Boolean>> trusted = new WeakHashMap<>();

    NodePassword(Vertx vertx, ConsoleSettings settings, boolean hasCertificate, AuditLog audit, LongSupplier clock) {
        this.vertx = vertx;
        this.settings = settings;
        this.hasCertificate = hasCertificate;
        this.audit = audit;
        this.throttle = new Throttle(clock);
    }

    /** Returns false while the console has no credentials that it could lend. */
    boolean isRequired() {
        return hasCertificate || !heldPasswords().isEmpty();
    }

    /** Returns the distinct passwords for the servers, or for the sentinels if the servers have none. */
    private List<String> heldPasswords() {
        NodeLogins logins = settings.logins();
        List<String> ofServers =
                passwords(Stream.concat(Stream.of(logins.servers()), logins.nodes().values().stream()));
        return ofServers.isEmpty() ? passwords(Stream.of(logins.sentinels())) : ofServers;
    }

    private static List<String> passwords(Stream<NodeLogin> logins) {
        return logins.map(NodeLogin::password)
                .filter(password -> !password.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the role of a request without a login. A proxy's account is not that of its clients. */
    Future<Role> anonymousRole(RoutingContext context) {
        if (AccessSetup.isProxied(context)) {
            return Future.succeededFuture(Role.VIEWER);
        }
        HttpConnection connection = context.request().connection();
        InetSocketAddress client = address(connection.remoteAddress());
        InetSocketAddress server = address(connection.localAddress());
        return trusted.computeIfAbsent(
                        connection, _ -> vertx.executeBlocking(() -> SocketOwners.isOwnOrRoot(client, server), false))
                .otherwise(false)
                .map(own -> own ? Role.ADMINISTRATOR : Role.VIEWER);
    }

    private static InetSocketAddress address(SocketAddress address) {
        return new InetSocketAddress(InetAddress.ofLiteral(address.hostAddress()), address.port());
    }

    /** Returns a lookup of the caller, which is empty once the password has been retired. Fails with a {@link Refusal}. */
    Future<Supplier<Optional<Caller>>> check(RoutingContext context, String password) {
        String address = AccessSetup.address(context);
        String bytes = ByteText.encode(password);
        if (!throttle.allows(address)) {
            return Future.failedFuture(new Refusal(429, Message.of("login.throttled")));
        } else if (!accepts(bytes)) {
            throttle.failed(address);
            audit.record(context, UserId.local(""), "", Message.of("audit.log-in"), "refused");
            return Future.failedFuture(new Refusal(401, Message.of("login.wrong")));
        }
        return Future.succeededFuture(() -> Optional.of(USER).filter(_ -> accepts(bytes)));
    }

    /** The console's own password grants the same permissions at the servers. If it holds several, none of them does. */
    private boolean accepts(String password) {
        List<String> held = heldPasswords();
        return (settings instanceof HostedSettings hosted && hosted.node().acceptsPassword(password))
                || (held.size() == 1
                        && MessageDigest.isEqual(ByteText.bytes(held.getFirst()), ByteText.bytes(password)));
    }
}
