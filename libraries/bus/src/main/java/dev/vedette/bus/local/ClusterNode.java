package dev.vedette.bus.local;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.NodeReport;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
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
     * @param announcedHost {@code cluster-announce-ip}, or empty
     * @param login the AUTH command for other nodes, or empty
     */
    record Settings(
            List<String> bind,
            int port,
            String bindSource,
            String announcedHost,
            long nodeTimeoutMs,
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

    /** Returns the newest map, or null until a new node has loaded its data. */
    @Nullable
    ClusterMap map();

    /** Runs the listener after each new map. */
    void onMap(Runnable listener);

    /** Returns true if the node has met no other node, and so changes its map without voters. */
    boolean isLone();

    NodeReport report();

    /** Returns the report as soon as its sequence differs from this one, or at the timeout. */
    Future<NodeReport> poll(long sequence, long timeoutMs);

    /** Notes that another node has reached this one at this address. */
    void reachedAt(String host);

    /** Notes a poll by a voter that is in contact with a majority. */
    void votersReached();

    /** Delivers a committed map. */
    Future<Void> put(ClusterMap map);

    /** Makes a lone node wait for a voter at this address. Returns the map from which that voter must start. */
    Future<ClusterMap> handOver(String voterAddress, int featureLevel);

    /** Durably promises to ignore the maps of earlier generations. */
    Future<Void> fence(long generation);

    /** Pauses writes for a planned failover, and returns the final replication offset. */
    Future<Long> pauseWrites(long durationMs);

    void resumeWrites();

    /** Returns true for a replica that is synchronized with its master and connected to it. */
    boolean isLinked();

    long keyCount();
}
