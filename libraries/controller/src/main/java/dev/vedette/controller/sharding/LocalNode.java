package dev.vedette.controller.sharding;

import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of this server that cluster mode's classes share. */
record LocalNode(
        Platform platform, ControlAgent agent, Log log, Transport transport, Supplier<ShardedMode.Settings> settings) {
    @Nullable
    ClusterMap map() {
        return agent.map();
    }

    NodeReport report() {
        return agent.report();
    }

    boolean isLone() {
        return agent.isLone();
    }

    String address() {
        return agent.state().endpoint().clusterAddress();
    }

    long nowMs() {
        return platform.nowMs();
    }

    /** Runs the action now, or after the store's running script. */
    <T> Future<T> betweenScripts(Supplier<Future<T>> action) {
        return Future.future(
                result -> agent.store().betweenScripts(() -> action.get().onComplete(result)));
    }
}
