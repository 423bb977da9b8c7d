package dev.vedette.sentinel.clusterport;

import static java.util.Objects.requireNonNull;

import dev.vedette.bus.local.LocalCodec;
import dev.vedette.testkit.Ports;
import dev.vedette.topology.local.ToVoter;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Real control planes, with real sockets and Raft groups, around {@link SimulatedNode}s. */
final class SimulatedCluster implements AutoCloseable {

    static final System.Logger LOG = System.getLogger("simulated-cluster");

    /** A strong reference keeps the level, which hides the routine log lines. */
    private static final Logger QUIET = Logger.getLogger(LOG.getName());

    static {
        QUIET.setLevel(Level.WARNING);
    }

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final Path home;
    private final long timeoutMs;
    private final Map<SimulatedNode, ClusterVoter> running = new HashMap<>();

    SimulatedCluster(Path home, long timeoutMs) {
        this.home = home;
        this.timeoutMs = timeoutMs;
        LocalCodec.register(vertx.eventBus());
    }

    SimulatedNode newNode() {
        int port = Ports.reserve();
        return await(() -> Future.succeededFuture(new SimulatedNode(context, home, port, timeoutMs)));
    }

    List<SimulatedNode> start(int count) {
        List<SimulatedNode> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(newNode());
            start(nodes.getLast());
        }
        return nodes;
    }

    void start(SimulatedNode node) {
        running.put(node, ClusterVoter.start(node, addresses(node), LOG).await());
    }

    void stop(SimulatedNode node) {
        requireNonNull(running.remove(node)).stop().await();
    }

    private static NodeAddresses addresses(SimulatedNode node) {
        return new NodeAddresses(node.self.nodeId());
    }

    Future<String> ask(SimulatedNode node, ToVoter request) {
        DeliveryOptions options = new DeliveryOptions(LocalCodec.OPTIONS).setSendTimeout(ToVoter.TIMEOUT_MS);
        return vertx.eventBus()
                .<String>request(addresses(node).voter(), request, options)
                .map(Message::body);
    }

    Future<String> meet(SimulatedNode node, SimulatedNode other) {
        return ask(node, new ToVoter.Meet(other.endpoint.host(), other.endpoint.clusterPort()));
    }

    /** Runs the action on the nodes' event loop, and waits for its result. */
    <T> T await(Supplier<Future<T>> action) {
        Promise<T> result = Promise.promise();
        context.runOnContext(
                v -> Future.succeededFuture().compose(_ -> action.get()).onComplete(result));
        return result.future().await();
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
        vertx.close().await();
    }
}
