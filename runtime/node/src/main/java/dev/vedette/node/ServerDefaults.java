package dev.vedette.node;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.util.List;

/** Adapts a server's configuration to its place in a node. */
final class ServerDefaults {

    private ServerDefaults() {}

    /**
     * Throws if the nodes could not work together with this configuration.
     *
     * @param memberPasswords one for each cluster secret, the current one first
     */
    static void apply(ServerConfig config, Peers peers, List<String> memberPasswords) throws IOException {
        config.changeDefault("replica-refuse-empty-master", "yes");
        config.changeDefault("flush-undo-seconds", "3600");
        config.enforceRequirepass();
        config.runInNode(peers.self());
        // No failover is possible until a replica has synced, and an emptied master does not start.
        config.changeDefault("repl-diskless-sync-delay", "0");
        if (config.getInt("port") == 0 && config.getInt("tls-port") != 0 && !NodeTls.isAutomatic(config)) {
            config.changeDefault("tls-replication", "yes");
        }
        if (config.getInt("tls-port") != 0) {
            // The node's sentinel has no other way to load renewed certificates.
            config.changeDefault("tls-auto-reload-interval", "5");
        }
        // CONFIG REWRITE stores the derived values, so the file's may be outdated, or from another host.
        config.assign("replica-announce-ip", peers.self());
        config.assign("replica-announce-port", "0");
        deriveMasterauth(config, memberPasswords);
        if (config.getBool("cluster-enabled")) {
            throw new IOException("A node belongs to one replication group. For cluster-enabled, use vedette-server.");
        } else if (config.getInt(config.getBool("tls-replication") ? "tls-port" : "port") == 0) {
            throw new IOException(
                    "The peers need a port to replicate from: set port, or tls-port with tls-replication.");
        } else if (config.getString("masterauth").isEmpty()
                && config.getBool("protected-mode")
                && !peers.ownAddress().isLoopbackAddress()) {
            throw new IOException(
                    "Without a password, protected mode would refuse the other nodes. Set requirepass, or masterauth with ACL users, or protected-mode no.");
        }
    }

    /** CONFIG REWRITE stores neither a password that derives from the cluster secret, nor a copy of one from another file. */
    private static void deriveMasterauth(ServerConfig config, List<String> memberPasswords) {
        String user = config.getString("masteruser");
        String password = config.getString("requirepass");
        config.withhold("masterauth", memberPasswords::contains);
        if (user.equals(ManagedUsers.MEMBER) && !memberPasswords.isEmpty()) {
            config.assign("masterauth", memberPasswords.getFirst());
        } else if (!password.isEmpty()
                && (user.isEmpty() || config.getString("masterauth").isEmpty())) {
            config.assign("masterauth", password);
            if (config.isExternal("requirepass")) {
                config.withhold("masterauth", password::equals);
            }
        }
    }

    /** Throws if a password protects the server, but other hosts could bypass it over the event bus. */
    static void requireProtectedBus(ServerConfig config, Peers peers) throws IOException {
        if (!config.getString("masterauth").isEmpty() && !peers.ownAddress().isLoopbackAddress()) {
            throw new IOException(
                    "Without a cluster secret, anyone who can reach this node's event bus could read its messages and vote."
                            + " Create one with 'openssl rand -base64 32', and give it to all nodes with --cluster-secret-file.");
        }
    }
}
