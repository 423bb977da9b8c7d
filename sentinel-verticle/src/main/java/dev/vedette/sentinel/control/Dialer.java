package dev.vedette.sentinel.control;

import dev.vedette.controller.HostPort;
import dev.vedette.net.HostNames;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens the sockets of control connections, with TLS if it is configured. */
public final class Dialer {

    /** Short, so that a link recovers soon after a network partition and does not wait for TCP's back-off. */
    private static final int CONNECT_TIMEOUT_MS = 1000;

    private final Vertx vertx;
    private final NetClient client;
    private final Supplier<@Nullable Encryption> encryption;

    /** Opens no connection yet. The TLS setup, or null for plain TCP, is looked up for each connection. */
    public Dialer(Vertx vertx, Optional<String> bindSourceAddress, Supplier<@Nullable Encryption> encryption) {
        NetClientOptions options = new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(CONNECT_TIMEOUT_MS);
        bindSourceAddress.ifPresent(options::setLocalAddress);
        this.vertx = vertx;
        this.client = vertx.createNetClient(options);
        this.encryption = encryption;
    }

    Vertx vertx() {
        return vertx;
    }

    Future<NetSocket> connect(HostPort to) {
        return HostNames.connect(client, to.host(), to.port())
                .compose(opened -> Encryption.secure(encryption.get(), opened, to.host()));
    }

    /** Closes the client and all its connections. */
    void close() {
        client.close();
    }
}
