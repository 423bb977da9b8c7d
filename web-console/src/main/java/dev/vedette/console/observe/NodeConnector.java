package dev.vedette.console.observe;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.client.ReplyLimits;
import dev.vedette.client.TlsOption;
import dev.vedette.console.settings.Addresses;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.NodeLogin;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Applies the console's addresses, credentials, certificates and reply limits to a {@link Client}. */
public final class NodeConnector {

    static final ReplyLimits LIMITS = new ReplyLimits(64 << 20, 1_000_000, 64 << 20);

    private static final int CONNECT_MILLIS = 2000;

    private final Client client;

    public NodeConnector(Vertx vertx, ConsoleCertificates tls) {
        client = new Client(
                vertx,
                ClientOptions.connectingWithin(CONNECT_MILLIS)
                        .withEncryption(tls::nodes)
                        .withTlsOption(TlsOption.MAIN)
                        .withLimits(LIMITS));
    }

    /** Connects, and authenticates if the login has a password. Also succeeds if the node requires no password. */
    public Future<Connection> open(String address, NodeLogin login, long timeoutMillis) {
        Login credentials = login.password().isEmpty()
                ? Login.NONE
                : new Login(login.user().isEmpty() ? null : login.user(), login.password(), true);
        return Future.succeededFuture(address) // A malformed address fails the future instead of throwing.
                .map(target -> Endpoint.of(Addresses.hostOf(target), Addresses.portOf(target)))
                .compose(endpoint -> client.connect(endpoint, credentials, timeoutMillis));
    }

    public Future<Void> close() {
        return client.close();
    }
}
