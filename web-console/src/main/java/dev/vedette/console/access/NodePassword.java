package dev.vedette.console.access;

import dev.vedette.console.api.AuditLog;
import dev.vedette.console.api.Caller;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.api.UserId;
import dev.vedette.console.settings.HostedSettings;
import dev.vedette.console.settings.NodeLogins;
import dev.vedette.console.text.Message;
import dev.vedette.syntax.ByteText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a node's console on loopback from bypassing the password that it holds. Any local account can see the state. Keys and operations
 * need the node's password, except for the node's own account and root, which can read its files anyway.
 */
final class NodePassword {

    static final Caller USER = new Caller("default", Role.ADMINISTRATOR);

    private final Vertx vertx;
    private final HostedSettings settings;
    private final AuditLog audit;
    private final Throttle throttle;
    private final Map<HttpConnection, Future<Boolean>> trusted = new WeakHashMap<>();

    NodePassword(Vertx vertx, HostedSettings settings, AuditLog audit, LongSupplier clock) {
        this.vertx = vertx;
        this.settings = settings;
        this.audit = audit;
        this.throttle = new Throttle(clock);
    }

    /** Returns false while the console has no password that it could lend. */
    boolean isRequired() {
        NodeLogins logins = settings.logins();
        return Stream.concat(Stream.of(logins.servers(), logins.sentinels()), logins.nodes().values().stream())
                .anyMatch(login -> !login.password().isEmpty());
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

    /** The console's own password for the servers grants the same permissions there. */
    private boolean accepts(String password) {
        byte[] own = ByteText.bytes(settings.logins().servers().password());
        return settings.node().acceptsPassword(password)
                || (own.length > 0 && MessageDigest.isEqual(own, ByteText.bytes(password)));
    }
}
