package dev.vedette.node;

import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.StartRules;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.net.HostPort;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ServerLog;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.server.HostedServer;
import dev.vedette.server.MonitoringPort;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.config.MasterAddress;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.topology.Group;
import dev.vedette.training.jit.WarmUpSwitch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The server of a node whose group has one shard, or none on a witness. */
final class SingleServer implements NodeServers {
    private final NodeBase node;
    private final SentinelControl sentinel;
    private volatile @Nullable HostedServer server;

    SingleServer(NodeBase node, SentinelControl sentinel) {
        this.node = node;
        this.sentinel = sentinel;
    }

    @Override
    public NodeCommands subscribe() {
        GroupMap map = node.follower()
                .follow(follower -> sentinel.subscribe(node.options().masterName(), follower, node.hasEarlyVerdicts()));
        return new NodeCommands(map, new GroupChanges(node.platform(), map), node, null);
    }

    @Override
    public Future<Void> start(StartRules.Serve serve, boolean joinsNow, Future<HazelcastMember> member) {
        Future<Void> started = node.options().witness()
                ? node.announce(() -> Future.succeededFuture(""), health(List.of()))
                : startServer(serve, joinsNow, member);
        node.parts().attach(node.forwarder());
        return started;
    }

    private MonitoringPort.Extras health(List<StoreVerticle> stores) {
        return new NodeHealth(
                        node,
                        sentinel,
                        () -> stores,
                        Map::of,
                        () -> sentinel.awaitsVote(node.options().masterName()),
                        () -> Future.succeededFuture(node.forwarder().notReadyReason()))
                .extras();
    }

    private Future<Void> startServer(StartRules.Serve serve, boolean joinsNow, Future<HazelcastMember> member) {
        ServerConfig config = node.config();
        ServerLog log = node.log();
        Group group = node.follower().group();
        Map<String, String> directives = node.parts().startDirectives(group, !joinsNow);
        node.enterGroup(directives, serve.writeQuorum());
        HostPort master = serve.master() == null ? null : HostPort.parse(serve.master());
        config.setMaster(master == null ? null : new MasterAddress(master.host(), master.port()));
        try {
            ConfigRewriter.deleteWithheld(config);
        } catch (IOException failure) {
            log.log(
                    Level.WARNING,
                    "Cannot delete the password that an earlier release has copied to " + config.file() + ": "
                            + ConfigurationFile.reason(failure));
        }
        HostedServer hosted = HostedServer.of(ProcessVertx.start(1, log), config, log, node.serverEnded());
        node.parts().attach(hosted.store(), group, directives, UnaryOperator.identity());
        server = hosted;
        return hosted.start(health(List.of(hosted.store()))).onSuccess(_ -> {
            node.loop().runOnContext(_ -> node.follower().reapply());
            WarmUpSwitch.install(config, hosted, log);
            member.onSuccess(joined -> joined.vertx().runOnContext(_ -> hosted.joined(joined, sentinel::isResting)));
        });
    }

    @Override
    public Future<Void> stop(String signal) {
        Vertx vertx = node.loop().owner();
        PlannedStop stop = new PlannedStop(vertx, sentinel, node.log());
        HostedServer hosted = server;
        if (hosted == null) {
            return stop.run(List.of(), _ -> Future.succeededFuture());
        }
        ShutdownHandover handover = new ShutdownHandover(
                vertx,
                node.options().peers().self(),
                node.follower().hosts(),
                node.options().masterName(),
                node.exchange(),
                node.forwarder());
        return stop.run(List.of(hosted.store()), startNanos -> handover.request(hosted.store(), startNanos))
                .compose(_ -> hosted.shutdown(signal))
                .onFailure(_ -> hosted.store().setLeaving(false));
    }
}
