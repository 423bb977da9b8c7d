package dev.vedette.node;

import dev.vedette.console.settings.HealthSource;
import dev.vedette.controller.Platform;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.forward.Forwarder;
import dev.vedette.process.NotifySocket;
import dev.vedette.process.log.ServerLog;
import dev.vedette.server.MonitoringPort;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.topology.Group;
import dev.vedette.topology.WriteQuorum;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts that every node has, for its {@link NodeServers}.
 *
 * @param loop the sentinel's event loop
 * @param assessment holds null until the console, or its stand-in, has started
 * @param serverEnded ends the node with the exit status of a server that has stopped on its own
 */
record NodeBase(
        ServerConfig config,
        NodeOptions options,
        ServerLog log,
        Context loop,
        Platform platform,
        NodeFiles files,
        NodeAccess access,
        Durability durability,
        NodeParts parts,
        GroupFollower follower,
        PeerExchange exchange,
        Forwarder forwarder,
        AtomicReference<@Nullable HealthSource> assessment,
        IntConsumer serverEnded) {
    /** Returns false if the command line sets {@code down-after-milliseconds}. */
    boolean hasEarlyVerdicts() {
        return Objects.requireNonNullElse(options.downAfterMillis(), NodeOptions.AUTO) == NodeOptions.AUTO;
    }

    /** Lays the group's directives over a configuration that no server owns yet. */
    static void configure(ServerConfig unowned, Map<String, String> directives, System.Logger log) {
        unowned.group()
                .derive(directives, false)
                .forEach(error -> log.log(Level.WARNING, "Cannot apply the group's settings: " + error));
    }

    /** Completes the node's configuration for its group, and logs what that guarantees. */
    void enterGroup(Map<String, String> directives, WriteQuorum quorum) {
        configure(config, directives, log);
        config.group().join(follower.group().id());
        config.assign(Group.WRITE_QUORUM, quorum.toString());
        durability.ignored(config).forEach(line -> log.log(Level.WARNING, line));
        log.log(Level.WARNING, Durability.guarantee(config));
    }

    /** Reports readiness and opens the metrics port, for a node whose process has no single server to do that. */
    Future<Void> announce(Supplier<Future<String>> unready, MonitoringPort.Extras extras) {
        NotifySocket.of(config.getString("supervised"), System.getenv(), log).ready();
        return MonitoringPort.open(loop.owner(), config, log, () -> Future.succeededFuture(""), unready, extras)
                .mapEmpty();
    }

    <T> Future<T> onLoop(Supplier<Future<T>> action) {
        return Future.future(result -> loop.runOnContext(
                _ -> Future.succeededFuture().compose(_ -> action.get()).onComplete(result)));
    }
}
