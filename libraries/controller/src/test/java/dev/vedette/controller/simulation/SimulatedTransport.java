package dev.vedette.controller.simulation;

import dev.vedette.controller.Transport;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/** Passes records to other processes through the {@link World}'s network. */
@NullUnmarked
final class SimulatedTransport implements Transport {
    private final SimulatedProcess process;
    private final Map<String, BiFunction<Object, String, Future<?>>> handlers = new HashMap<>();

    SimulatedTransport(SimulatedProcess process) {
        this.process = process;
    }

    @Override
    public <Q, R> Future<R> request(String address, Topic<Q, R> topic, Q request) {
        return process.world.request(
                process,
                address,
                peer -> peer.transport
                        .handlers
                        .getOrDefault(topic.name(), (_, _) -> Future.failedFuture("No such master or topic"))
                        .apply(request, process.machine.host)
                        .map(topic.reply()::cast));
    }

    @Override
    public Future<Void> probePort(String address) {
        Machine to = process.world.at(address);
        return to.isUp() && process.machine.talksWith(to)
                ? Future.succeededFuture()
                : Future.failedFuture("no connection");
    }

    @Override
    public <Q, R> void serve(Topic<Q, R> topic, BiFunction<Q, String, Future<R>> handler) {
        handlers.put(
                topic.name(), (request, host) -> handler.apply(topic.request().cast(request), host));
    }

    @Override
    public NodeChannel connect(String address) {
        return new NodeChannel() {
            private <T> Future<T> call(Function<ControlAgent, Future<T>> command) {
                return process.world.request(process, address, node -> command.apply(node.store.agent));
            }

            @Override
            public Future<NodeReport> poll(long sequence, long timeoutMs, boolean hasLeader) {
                return process.world.request(process, address, timeoutMs, node -> {
                    if (hasLeader && node.cluster != null) {
                        node.cluster.votersReached();
                    }
                    return node.store.agent.poll(sequence, timeoutMs);
                });
            }

            @Override
            public Future<NodeReport> put(ClusterMap map, ClusterMap base) {
                return call(agent -> agent.outcome(done -> agent.put(map, done)));
            }

            @Override
            public Future<Optional<ClusterMap>> fetchMap() {
                return call(agent ->
                        Future.succeededFuture(Optional.ofNullable(agent.state().map())));
            }

            @Override
            public Future<Optional<ClusterMap>> fence(long generation) {
                return call(agent -> agent.outcome(done -> agent.fence(generation, done))
                        .map(_ -> Optional.ofNullable(agent.map())));
            }

            @Override
            public Future<Founding> found(Founding founding) {
                return call(agent ->
                        agent.outcome(done -> agent.found(founding, done)).map(NodeReport::founding));
            }

            @Override
            public void close() {}
        };
    }
}
