package dev.vedette.embedded;

import dev.vedette.embedded.impl.HostedDeployment;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A running master with its replicas and sentinels, or a cluster, on the loopback interface.
 *
 * <pre>{@code
 * try (VedetteDeployment redis = VedetteDeployment.start(new VedetteOptions().setReplicas(2).setSentinels(3))) {
 *     // Connect to redis.sentinelAddresses() and redis.masterName().
 *     redis.master().kill();
 *     VedetteNode promoted = redis.awaitFailover();
 * }
 * }</pre>
 *
 * <p>Methods are thread-safe. They block, so do not call them on an event loop. After {@link #close}, those that need
 * the nodes throw {@link IllegalStateException}.
 */
public interface VedetteDeployment extends AutoCloseable {

    /**
     * Starts one server on a free port.
     *
     * @throws VedetteException if it cannot start
     */
    static VedetteDeployment start() {
        return start(new VedetteOptions());
    }

    /**
     * Starts a deployment and waits until it is {@linkplain #awaitStable stable}. Later changes to the options have no
     * effect.
     *
     * @throws IllegalArgumentException if the options contradict each other
     * @throws VedetteException if a node cannot start; nothing is left running
     */
    static VedetteDeployment start(VedetteOptions options) {
        return HostedDeployment.start(new VedetteOptions(options));
    }

    /**
     * Returns the current master: the one that the sentinels announce or, without sentinels, the server that has the
     * role. That is still the failed master until a failover has replaced it. In a cluster, it is the first shard's.
     */
    VedetteNode master();

    /** Returns the current master of each shard, in the order of their slots. Without shards, there is one. */
    List<VedetteNode> masters();

    /** Returns the current master of the shard that holds the key. Without shards, that is {@link #master}. */
    VedetteNode masterOf(String key);

    /** Returns all servers except the current {@link #masters}, whether or not they are running. */
    List<VedetteNode> replicas();

    /** Returns all servers in a fixed order, starting with the initial masters. */
    List<VedetteNode> servers();

    /** Returns all sentinels in a fixed order. */
    List<VedetteNode> sentinels();

    /** Returns the name under which the sentinels monitor the master. */
    String masterName();

    /** Returns the {@linkplain VedetteNode#uri URI} of the current master. */
    URI uri();

    /**
     * Returns a {@code redis://} URI that leads to the current master until the deployment is closed. The first call starts a
     * forwarder. In a failover, it closes the open connections, and new ones wait up to the {@linkplain VedetteOptions#setTimeout timeout}.
     *
     * @throws IllegalStateException if there are no sentinels
     */
    default URI forwardedUri() {
        throw new UnsupportedOperationException("This deployment has no forwarder");
    }

    /** Returns each sentinel's {@code host:port}. */
    Set<String> sentinelAddresses();

    /**
     * Returns {@code redis-sentinel://[:password@]host:port,host:port/0#masterName}, the form that Lettuce accepts.
     *
     * @throws IllegalStateException if there are no sentinels
     */
    URI sentinelUri();

    /**
     * Returns the {@code spring.data.redis.*} properties for Spring Boot. They use the sentinels or shards, if there are any.
     * A URL, sentinels or cluster nodes that the application configures take precedence over them, so use {@code
     * VedetteTest} for an application that has Redis settings.
     */
    Map<String, String> springProperties();

    /**
     * Returns the {@code quarkus.redis.*} properties for Quarkus. They use the sentinels or shards, if there are any. In a
     * Quarkus test resource, they also replace the application's named clients, client types, credentials and TLS,
     * and every other property whose value is a Redis URL.
     */
    Map<String, String> quarkusProperties();

    /**
     * Partitions the given nodes from all other nodes, in addition to existing partitions. As with dropped packets,
     * connections across the partition stay open but deliver nothing until it heals, and new ones hang. Clients can
     * still reach every node.
     *
     * @throws IllegalArgumentException if one side is empty, or a node belongs to another deployment
     */
    void partition(VedetteNode... side);

    /** Ends all partitions. */
    void heal();

    /**
     * Waits until the sentinels have replaced the master, and every running node that can reach the new master follows
     * it. The master to be replaced is the one at the start, or at the last {@code awaitFailover}, {@link #awaitStable}
     * or {@link #reset}, so the failover may already be over. In a cluster, waits for a failover of any shard.
     *
     * @return the new master
     * @throws IllegalStateException if there are no replicas, or neither sentinels nor shards
     * @throws VedetteException after the {@linkplain VedetteOptions#setTimeout timeout}, naming the unmet condition
     */
    VedetteNode awaitFailover();

    /**
     * Waits until the master is running, and every running node that can reach it follows it: replicas have received
     * its writes, and sentinels could start another failover. Paused nodes do not count as running here.
     *
     * @throws VedetteException after the {@linkplain VedetteOptions#setTimeout timeout}, naming the unmet condition
     */
    void awaitStable();

    /**
     * Waits until the replicas have applied every write that their masters acknowledged before this call. Replication is
     * asynchronous, so call it between a write and a fault that the write must survive. Replicas that are killed, paused
     * or partitioned from their master are not waited for.
     *
     * @throws VedetteException after the {@linkplain VedetteOptions#setTimeout timeout}, naming the unmet condition
     */
    default void awaitReplication() {
        awaitStable();
    }

    /**
     * Advances the clock that every server uses for its data: expiry of keys and hash fields, idle times, stream IDs
     * and TIME. Timeouts, replication and sentinels stay on real time.
     *
     * @throws IllegalArgumentException if the duration is negative, or the total exceeds 1,000 years
     */
    void advanceClock(Duration duration);

    /**
     * Deletes all keys and functions and returns the clock to real time. Heals, resumes and restarts nodes as needed,
     * and waits until the deployment is stable. A master that the sentinels have promoted stays master. Running nodes
     * keep their clients and settings, unless the group does not recover and must be recreated on the same ports.
     */
    void reset();

    /** Stops all nodes and frees their ports, threads, memory and temporary files. Does nothing the second time. */
    @Override
    void close();
}
