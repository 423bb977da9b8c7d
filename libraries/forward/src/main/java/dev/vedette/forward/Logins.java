package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * The forwarder's credentials for one kind of node. Each connection gets their current values.
 *
 * @param fallback tried after a rejection, if it names a user
 */
record Logins(Supplier<Login> first, Supplier<Login> fallback) {

    static Logins ofServers(ForwarderOptions options) {
        return new Logins(options.serverLogin(), () -> Login.NONE);
    }

    /** A sentinel's default user may have the servers' password. The sentinels of nodes also know the servers' other users. */
    static Logins ofSentinels(ForwarderOptions options) {
        return new Logins(options.sentinelLogin(), options.serverLogin());
    }

    Future<Connection> connect(Client client, Endpoint endpoint) {
        Login login = first.get();
        return client.connect(endpoint, login, QueryLink.TIMEOUT_MILLIS).recover(failure -> {
            Login other = fallback.get();
            boolean guessed = login.optional() && login.user() == null;
            return failure instanceof Login.RejectedException && guessed && other.user() != null
                    ? client.connect(endpoint, other, QueryLink.TIMEOUT_MILLIS)
                    : Future.failedFuture(failure);
        });
    }
}
