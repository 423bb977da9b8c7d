package dev.vedette.node;

import dev.vedette.controller.hosts.Host;
import dev.vedette.controller.placement.MemoryShares;
import dev.vedette.process.log.ServerLog;
import dev.vedette.server.HostedServer;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Group;
import dev.vedette.topology.Node;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** One server of a sharded node, with its own event loop. The sentinel's event loop owns this object. */
final class ShardServer implements Host.Server {
    private static final long HANDOVER_MILLIS = 2000;

    final String id;
    final int port;
    final HostedServer hosted;
    final ServerConfig config;
    private final NodeBase node;
    private final Vertx vertx;
    private final Runnable stopped;
    /** This server's part of the host's maxmemory. */
    private double memoryShare;

    /** @param stopped runs when the server no longer belongs to the node */
    ShardServer(
            NodeBase node, Vertx vertx, Node entry, ClusterMap map, Path directory, boolean isNew, Runnable stopped) {
        this.node = node;
        this.vertx = vertx;
        this.stopped = stopped;
        id = entry.id();
        port = entry.endpoint().clusterPort();
        memoryShare = shareIn(map);
        ServerLog log = node.log().labelled(Integer.toString(port));
        Group group = node.follower().group();
        Map<String, String> directives = withMemoryShare(node.parts().startDirectives(group, !isNew));
        config = node.config().forShard(directory, port - node.access().serverPort());
        NodeBase.configure(config, directives, log);

        hosted = HostedServer.of(vertx, config, log, node.serverEnded());
        node.parts().attach(hosted.store(), group, directives, this::withMemoryShare);
    }

    private double shareIn(ClusterMap map) {
        return MemoryShares.of(map, Objects.requireNonNull(map.shardOf(id)));
    }

    double memoryShare() {
        return memoryShare;
    }

    /** Returns the host's maxmemory under these directives of the group. */
    static long hostLimitBytes(ServerConfig own, Map<String, String> directives) {
        return own.group().preview(directives).getLong("maxmemory");
    }

    private Map<String, String> withMemoryShare(Map<String, String> directives) {
        long limitBytes = hostLimitBytes(node.config(), directives);
        if (limitBytes > 0) {
            directives.put("maxmemory", Long.toString(Math.max(1, (long) (limitBytes * memoryShare))));
        }
        return directives;
    }

    @Override
    public Future<?> put(ClusterMap map) {
        double share = shareIn(map);
        if (share != memoryShare) {
            memoryShare = share;
            node.follower().reapply();
        }
        return node.parts().onLoop(hosted.store().putMap(map));
    }

    @Override
    public Future<?> handOver(Endpoint successor) {
        List<String> command = List.of(
                "FAILOVER",
                "TO",
                successor.host(),
                Integer.toString(successor.clusterPort()),
                "TIMEOUT",
                Long.toString(HANDOVER_MILLIS));
        return node.parts()
                .onLoop(hosted.store().administer(List.of(command)))
                .compose(reply -> reply.getByte(0) == '-'
                        ? Future.failedFuture(
                                reply.toString().replaceFirst("^-(ERR )?", "").strip())
                        : Future.succeededFuture());
    }

    @Override
    public Future<?> stop(boolean discard) {
        return ended(hosted.shutdown(
                discard
                        ? Set.of(Shutdown.Option.NOSAVE, Shutdown.Option.NOW, Shutdown.Option.FORCE)
                        : Set.of(Shutdown.Option.NOW)));
    }

    /** Releases the server's threads and memory once it has shut down. */
    Future<Void> ended(Future<Void> shutdown) {
        return node.parts().onLoop(shutdown).compose(_ -> {
            node.parts().detach(hosted.store());
            stopped.run();
            return node.parts()
                    .onLoop(vertx.close())
                    .onComplete(_ -> hosted.store().release());
        });
    }
}
