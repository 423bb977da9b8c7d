package dev.vedette.membership;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import dev.vedette.bus.remote.MemberBus;
import dev.vedette.net.LocalPorts;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.transport.Transport;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** This process's membership in the Hazelcast cluster: the clustered Vert.x instance and its Hazelcast instance. */
public final class HazelcastMember {

    /** The Hazelcast member attribute that holds the Vert.x node ID. */
    static final String BUS_NODE = "__vertx.nodeId";

    private static final String ANY_ADDRESS = "0.0.0.0";

    /**
     * An event bus connection left half-open by a partition is closed within PING_MILLIS + PONG_MILLIS, and a
     * connection attempt fails within CONNECT_MILLIS. Messages sent over it until then are lost.
     */
    private static final int PING_MILLIS = 1500;

    private static final int PONG_MILLIS = 3000;
    private static final int CONNECT_MILLIS = 1500;

    private static final String UNPROTECTED =
            "The Hazelcast cluster has no secret: anyone who can reach its ports can read every server's INFO and vote."
                    + " Give all members the same --cluster-secret-file, and keep the ports on a private network.";

    private final Vertx vertx;
    private final HazelcastInstance hazelcast;
    private final @Nullable HostWatch watch;

    private HazelcastMember(Vertx vertx, HazelcastInstance hazelcast, @Nullable HostWatch watch) {
        this.vertx = vertx;
        this.hazelcast = hazelcast;
        this.watch = watch;
    }

    /**
     * Joins the cluster in the background.
     *
     * @param options the options of the clustered Vert.x instance
     * @param node this member's {@link NodeStatus#MEMBER_ATTRIBUTE}, or empty for none
     * @param log receives a line when the process has joined and when a host is unreachable
     * @return a future that completes on an event loop of the clustered instance
     */
    public static Future<HazelcastMember> join(
            HazelcastFile file, VertxOptions options, String node, System.Logger log) {
        Promise<HazelcastMember> joined = Promise.promise();
        // Starting Hazelcast takes most of a second, so keep it off the event loop.
        inBackground("vedette-join", () -> {
            try {
                start(file, options, node, log).onComplete(joined);
            } catch (Throwable failure) {
                joined.fail(failure);
            }
        });
        return joined.future();
    }

    private static void inBackground(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    private static Future<HazelcastMember> start(
            HazelcastFile file, VertxOptions options, String node, System.Logger log) throws IOException {
        Config config = file.config();
        MemberKeys keys = file.keys();
        if (!node.isEmpty()) {
            config.getMemberAttributeConfig().setAttribute(NodeStatus.MEMBER_ATTRIBUTE, node);
        }
        config.getMemberAttributeConfig()
                .setAttribute(BUS_NODE, UUID.randomUUID().toString());
        MemberSearch.Context context = new MemberSearch.Context(keys, log);
        HazelcastInstance hazelcast = context.start(config);
        try {
            if (!file.switchedOff().isEmpty()) {
                log.log(
                        Level.WARNING,
                        "Disabled Hazelcast features that " + file + " enables: "
                                + String.join(", ", file.switchedOff()));
            }
            Address self = hazelcast.getCluster().getLocalMember().getAddress();
            String bindHost = LocalPorts.isOfThisHost(self.getInetAddress()) ? self.getHost() : ANY_ADDRESS;
            int busPort = freeBusPort(file, bindHost, hazelcast, log);
            options.getEventBusOptions()
                    .setHost(bindHost)
                    .setPort(busPort)
                    .setClusterPublicHost(self.getHost())
                    .setClusterPingInterval(PING_MILLIS)
                    .setClusterPingReplyInterval(PONG_MILLIS)
                    .setConnectTimeout(CONNECT_MILLIS);
            keys.protect(options.getEventBusOptions());
            BusMembership cluster = new BusMembership(hazelcast);
            return Vertx.builder()
                    .with(options)
                    .withTransport(Transport.NIO)
                    .withClusterManager(cluster)
                    .buildClustered()
                    .compose(keys::activate)
                    .onFailure(failure -> inBackground("vedette-leave", hazelcast::shutdown))
                    .map(vertx -> {
                        vertx.eventBus().serializableChecker(name -> false); // Reject Java serialization.
                        String name = self.getHost() + ":" + self.getPort();
                        MemberBus.begin(vertx, keys.seal(name), name, log);
                        keys.watch(vertx, log);
                        log.log(
                                Level.INFO,
                                "Joined the cluster '" + config.getClusterName() + "' as " + self
                                        + ", event bus at port " + busPort + ", members: "
                                        + hazelcast.getCluster().getMembers().size() + keys.describe());
                        if (!keys.haveSecret() && (bindHost.equals(ANY_ADDRESS) || !isLoopback(self))) {
                            log.log(Level.WARNING, UNPROTECTED);
                        }
                        MemberSearch search = context.search();
                        return new HazelcastMember(
                                vertx,
                                hazelcast,
                                search == null ? null : HostWatch.begin(hazelcast, search, cluster, log));
                    });
        } catch (IOException | RuntimeException e) {
            hazelcast.shutdown();
            throw e;
        }
    }

    private static boolean isLoopback(Address address) {
        try {
            return address.getInetAddress().isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns this process's configured event bus port or, if that is in use, the highest free port in the range. */
    private static int freeBusPort(HazelcastFile file, String host, HazelcastInstance hazelcast, System.Logger log)
            throws IOException {
        int memberPort =
                hazelcast.getCluster().getLocalMember().getSocketAddress().getPort();
        int own = file.busPort(memberPort);
        if (LocalPorts.isFree(host, own)) {
            return own;
        }
        int first = file.busPort(file.config().getNetworkConfig().getPort());
        for (int port = first + HazelcastFile.BUS_PORTS - 1; port >= first; port--) {
            if (LocalPorts.isFree(host, port)) {
                log.log(Level.WARNING, "Event bus port " + own + " is in use; using " + port);
                return port;
            }
        }
        throw new IOException("no free event bus port from " + first + " to "
                + (first + HazelcastFile.BUS_PORTS - 1) + "; set the property " + HazelcastFile.BUS_PORT + " in " + file
                + " to use another range");
    }

    /** Returns the clustered Vert.x instance. */
    public Vertx vertx() {
        return vertx;
    }

    public HazelcastInstance hazelcast() {
        return hazelcast;
    }

    /** Returns the address at which other members reach this one. */
    public String host() {
        return hazelcast.getCluster().getLocalMember().getAddress().getHost();
    }

    /** Returns the {@code host:port} of each member that runs a server, sorted. Reads local state only. */
    public List<String> servers() {
        List<String> servers = new ArrayList<>();
        for (Member member : hazelcast().getCluster().getMembers()) {
            String node = member.getAttribute(NodeStatus.MEMBER_ATTRIBUTE);
            if (node != null) {
                servers.add(node.lastIndexOf(':') == 0 ? member.getAddress().getHost() + node : node);
            }
        }
        Collections.sort(servers);
        return servers;
    }

    /** Leaves the cluster gracefully, so that the other members notice immediately. */
    public Future<Void> leave() {
        if (watch != null) {
            watch.end();
        }
        Promise<Void> left = Promise.promise();
        vertx.close()
                .onComplete(closed -> inBackground("vedette-leave", () -> {
                    hazelcast.shutdown();
                    left.complete();
                }));
        return left.future();
    }
}
