package dev.vedette.node;

import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.util.List;

/** Turns TLS on for all ports of a node that has a certificate, unless its configuration has a {@code tls-port}. */
public final class NodeTls {

    private static final String DEFAULT_PORT = "6379";

    private NodeTls() {}

    /** Moves the server's port to TLS. The sentinel, the master port and the links follow {@code tls-replication}. */
    public static void apply(ServerConfig config) throws IOException {
        if (config.isGiven("tls-port") || (isUnset(config, "tls-cert-file") && isUnset(config, "tls-key-file"))) {
            return;
        }
        if (isUnset(config, "tls-cert-file")
                || isUnset(config, "tls-key-file")
                || (isUnset(config, "tls-ca-cert-file") && isUnset(config, "tls-ca-cert-dir"))) {
            throw new IOException(
                    "For TLS, a node needs tls-cert-file, tls-key-file and tls-ca-cert-file. To run without TLS, set tls-port 0.");
        }
        config.derive("tls-port", config.getInt("port") == 0 ? DEFAULT_PORT : Integer.toString(config.getInt("port")));
        config.derive("port", "0");
        for (String links : List.of("tls-replication", "tls-cluster")) {
            if (!config.isGiven(links)) {
                config.derive(links, "yes");
            }
        }
        // Without a password, the certificate is a client's only credential.
        if (!config.isGiven("tls-auth-clients") && !isUnset(config, "requirepass")) {
            config.derive("tls-auth-clients", config.isGiven("tls-auth-clients-user") ? "optional" : "no");
        }
    }

    /** Returns whether {@link #apply} has turned TLS on. */
    public static boolean isAutomatic(ServerConfig config) {
        return config.isDerived("tls-port");
    }

    private static boolean isUnset(ServerConfig config, String directive) {
        return config.getString(directive).isEmpty();
    }
}
