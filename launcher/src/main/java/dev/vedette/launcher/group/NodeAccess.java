package dev.vedette.launcher.group;

import dev.vedette.client.Login;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import org.jspecify.annotations.Nullable;

/** The port, TLS and logins with which a node reaches its group. They derive from its server's configuration. Thread-safe. */
final class NodeAccess {

    private final int serverPort;
    private final @Nullable Encryption encryption;
    private volatile Login login;

    /** Call before the server owns the configuration. */
    NodeAccess(ServerConfig config) throws TlsException {
        boolean tls = config.getBool("tls-replication");
        serverPort = config.getInt(tls ? "tls-port" : "port");
        encryption = tls ? Encryption.of(config.tls()) : null;
        login = loginOf(config);
        config.afterChange(() -> login = loginOf(config), "masteruser", "masterauth", "requirepass");
    }

    /** A replication user may lack the sentinels' permissions, so the default user's password comes first. */
    private static Login loginOf(ServerConfig config) {
        String user = config.getStringOrNull("masteruser");
        String password = config.getStringOrNull("requirepass");
        return user != null && password != null
                ? new Login(null, password, false)
                : new Login(user, config.getStringOrNull("masterauth"), false);
    }

    int serverPort() {
        return serverPort;
    }

    @Nullable
    Encryption encryption() {
        return encryption;
    }

    Login serverLogin() {
        return login;
    }

    Login sentinelLogin() {
        return new Login(null, login.password(), false);
    }
}
