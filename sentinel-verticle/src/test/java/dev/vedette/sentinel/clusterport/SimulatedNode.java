package dev.vedette.sentinel.clusterport;

import static java.util.Objects.requireNonNull;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.controller.Platform;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.Store;
import dev.vedette.controller.sharding.ShardedMode;
import dev.vedette.file.Disk;
import dev.vedette.sentinel.control.EventLoop;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A real agent on a store without data, for running the control plane with many nodes in one JVM. Create it on its context. */
final class SimulatedNode implements ClusterNode {
    final Leader self;
    final Endpoint endpoint;
    volatile ClusterMap map;

    private final Context context;
    private final Path home;
    private final long timeoutMs;
    private final ControlAgent agent;

    SimulatedNode(Context context, Path home, int port, long timeoutMs) {
        this.context = context;
        this.home = home;
        this.timeoutMs = timeoutMs;
        endpoint = new Endpoint("127.0.0.1", port, 0, port, "");
        Store store = stub(
                Store.class,
                Map.of(
                        "replication",
                        stub(Store.Replication.class, Map.of("portOf", port)),
                        "replies",
                        stub(Store.Replies.class, Map.of()),
                        "resources",
                        stub(Store.Resources.class, Map.of("shortages", Set.of())),
                        "isQuorumMember",
                        true,
                        "replid",
                        "f".repeat(40),
                        "isSharded",
                        true,
                        "wantedQuorum",
                        WriteQuorum.OFF,
                        "stateFile",
                        home,
                        "endpoint",
                        endpoint,
                        "condition",
                        new Store.Condition(0, 0, 100, false, true, false, false, false, "")));
        Platform platform =
                new Platform(new EventLoop(context), stub(Disk.class, Map.of()), new Random(), (_, _) -> {});
        try {
            agent = new ControlAgent(platform, store);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        agent.start(null);
        agent.onMap(next -> map = next);
        map = requireNonNull(agent.map());
        self = agent.state().self();
    }

    /** Returns an object that gives these results by method name, runs callbacks at once, and does nothing else. */
    private static <T> T stub(Class<T> type, Map<String, Object> results) {
        Map<Class<?>, Object> zeros = Map.of(boolean.class, false, long.class, 0L, String.class, "");
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    Object last = arguments == null ? null : arguments[arguments.length - 1];
                    if (last instanceof Runnable task) {
                        task.run();
                    } else if (last instanceof Consumer<?> done) {
                        done.accept(null);
                    }
                    return results.getOrDefault(method.getName(), zeros.get(method.getReturnType()));
                }));
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public ClusterNode.Settings settings() {
        return new ClusterNode.Settings(
                List.of(endpoint.host()),
                endpoint.clusterPort(),
                "",
                new ShardedMode.Settings(timeoutMs, "", false),
                500,
                List.of());
    }

    @Override
    public Path raftDirectory() {
        return home.resolve(self.nodeId());
    }

    @Override
    public @Nullable Encryption encryption() {
        return null;
    }

    @Override
    public @Nullable String refusal(List<String> credentials, boolean loopback) {
        return null;
    }

    @Override
    public BooleanSupplier permission(List<String> credentials) {
        return () -> true;
    }

    @Override
    public void loginRefused(List<String> credentials, String peer) {}

    @Override
    public ControlAgent agent() {
        return agent;
    }

    @Override
    public void votersReached() {}
}
