package dev.vedette.store;

import dev.vedette.acl.Acl;
import dev.vedette.acl.User;
import dev.vedette.bus.local.ClusterNode;
import dev.vedette.commands.Args;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.sharding.ShardedMode;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.connection.CurrentEncryption;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Gives the voter of a cluster-mode server access to its store. Runs on the store's event loop. */
final class VoterView implements ClusterNode {

    private static final int CLUSTER_PORT_OFFSET = 10_000;
    private static final String REMEDY =
            "; on the other nodes, set masteruser and masterauth to a user with +control, or set the same requirepass";

    private final Context context;
    private final StoreServer server;
    private final ServerConfig config;

    private final CurrentEncryption encryption;

    VoterView(Context context, StoreServer server, CurrentEncryption encryption) {
        this.context = context;
        this.server = server;
        this.config = server.instance.config;

        this.encryption = encryption;
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public Settings settings() {
        int port = config.getInt("port");
        int base = config.getBool("tls-cluster") || port == 0 ? config.getInt("tls-port") : port;
        return new Settings(
                config.bindAddresses(),
                config.getInt("cluster-port") != 0 ? config.getInt("cluster-port") : base + CLUSTER_PORT_OFFSET,
                config.getString("bind-source-addr"),
                new ShardedMode.Settings(
                        config.getLong("cluster-node-timeout"),
                        config.getString("cluster-announce-ip"),
                        config.getBool("cluster-auto-rejoin")),
                config.getLong("voter-election-timeout"),
                config.peerLogin());
    }

    @Override
    public Path raftDirectory() {
        return config.resolve(config.getString("cluster-config-file") + ".raft");
    }

    @Override
    public @Nullable Encryption encryption() {
        return encryption.ofCluster();
    }

    @Override
    public @Nullable String refusal(List<String> credentials, boolean loopback) {
        if (!loopback && config.getBool("protected-mode") && server.users.isDefaultOpen()) {
            return "DENIED The node is in protected mode and has no password; set a password, or protected-mode no";
        }
        User user = server.users.acl().find(userName(credentials));
        if (credentials.isEmpty() && (user == null || user.requiresLogin())) {
            return "NOAUTH The node requires authentication" + REMEDY;
        }
        if (user == null
                || credentials.size() > 2
                || (!credentials.isEmpty() && !user.acceptsPassword(ByteText.bytes(credentials.getLast())))) {
            return "WRONGPASS The node rejects the user name or password" + REMEDY;
        }
        return mayControl(user) ? null : "NOPERM User " + user.name() + " may not run CONTROL" + REMEDY;
    }

    private static String userName(List<String> credentials) {
        return credentials.size() == 2 ? credentials.getFirst() : Acl.DEFAULT;
    }

    private boolean mayControl(User user) {
        Args put = Args.of("CONTROL", "PUT", "");
        return user.check(Objects.requireNonNull(server.commands.declared("control|put")), put, 0) == null;
    }

    @Override
    public BooleanSupplier permission(List<String> credentials) {
        Acl acl = server.users.acl();
        User user = acl.find(userName(credentials));
        return () -> user != null && user.equals(acl.find(user.name())) && user.isEnabled() && mayControl(user);
    }

    @Override
    public void loginRefused(List<String> credentials, String peer) {
        server.users.acl().recordFailedLogin(userName(credentials), peer);
    }

    @Override
    public ControlAgent agent() {
        return server.control;
    }

    @Override
    public void votersReached() {
        Objects.requireNonNull(server.cluster).state.voterHeard();
    }
}
