package dev.vedette.bus.local;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.sharding.ShardedMode;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster-mode store, as the voter of the same server sees it. The voter relays the cluster port's requests to it, so
 * control traffic uses no client connection. Call it only on its {@link #context}. A failed future carries a message for
 * the operator.
 */
public interface ClusterNode {

    /**
     * The current configuration.
     *
     * @param bind the {@code bind} addresses, with Redis's {@code -} and {@code *} notation
     * @param port the cluster port to listen on
     * @param bindSource the source address of outgoing connections, or empty
     * @param login the AUTH command for other nodes, or empty
     */
    record Settings(
            List<String> bind,
            int port,
            String bindSource,
            ShardedMode.Settings mode,
            long electionTimeoutMs,
            List<String> login) {}

    Context context();

    Settings settings();

    /** Returns the directory for the Raft files. */
    Path raftDirectory();

    /** Returns the TLS setup of the cluster port and of connections to it, or null unless {@code tls-cluster} is on. */
    @Nullable
    Encryption encryption();

    /**
     * Returns why a peer may not use the cluster port, or null if it may. The rules are those for running CONTROL on the
     * client port, including protected mode.
     *
     * @param credentials the arguments of the peer's AUTH, or empty if it sent none
     */
    @Nullable
    String refusal(List<String> credentials, boolean loopback);

    /** Returns a check that the user who has just logged in still exists and may run CONTROL. A new password ends no connection. */
    BooleanSupplier permission(List<String> credentials);

    /** Records refused credentials in the ACL LOG. {@code peer} describes the connection as CLIENT LIST would. */
    void loginRefused(List<String> credentials, String peer);

    ControlAgent agent();

    /** Notes a poll by a voter that is in contact with a majority. */
    void votersReached();
}
