package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.Siblings;
import dev.vedette.net.HostPort;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/** REPLCONF POSITION and TAIL between simulated stores. */
@NullUnmarked
record SimulatedSiblings(SimulatedStore store) implements Siblings {

    @Override
    public long masterIdleMs() {
        return store.process.world.random.nextInt(800);
    }

    /** Simulated clients and replicas retry instead of waiting. */
    @Override
    public void postponeCommands(boolean postponed) {}

    @Override
    public void query(HostPort node, String clusterId, Consumer<Position> done) {
        History own = store.data;
        request(
                node,
                done,
                other -> other.agent.position(clusterId, store.replid(), continues(other, own) ? own.length : -1));
    }

    @Override
    public void fetch(HostPort node, Position position, Consumer<Runnable> done) {
        History own = store.data;
        request(node, done, other -> {
            History longer = other.data;
            Runnable apply = () -> {
                if (store.data.equals(own)) {
                    store.replid = position.replid();
                    store.apply(longer);
                }
            };
            return continues(other, own) && other.replication().isReplica() && !other.replication().backlogLost
                    ? apply
                    : null;
        });
    }

    private static boolean continues(SimulatedStore other, History own) {
        return !other.loading && !other.positionLost && other.data.startsWith(own);
    }

    private <T> void request(HostPort node, Consumer<T> done, Function<SimulatedStore, T> handler) {
        SimulatedProcess process = store.process;
        Machine target = process.world.at(node.toString());
        if (!target.isUp()) {
            process.after(process.world.latencyMs(), () -> done.accept(null));
            return;
        }
        new Pipe(process.machine, target.process).send(() -> {
            T reply = handler.apply(target.store());
            new Pipe(target, process).send(() -> done.accept(reply));
        });
    }
}
