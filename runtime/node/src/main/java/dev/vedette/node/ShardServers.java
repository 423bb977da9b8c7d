package dev.vedette.node;

import dev.vedette.controller.hosts.Host;
import dev.vedette.controller.hosts.ShardedGroupMode;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.StartRules;
import dev.vedette.info.InfoFields;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.net.LocalPorts;
import dev.vedette.process.ProcessVertx;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.sentinel.quorum.ExpectedPause;
import dev.vedette.server.HostedServer;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.ShardingProgress;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.training.jit.WarmUpSwitch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The servers of a sharded node. Its voter starts and stops them as the map says. The sentinel's event loop owns this object. */
final class ShardServers implements NodeServers, Host {
    private static final long POLL_MILLIS = 10;

    private final NodeBase node;
    private final SentinelControl sentinel;
    private final Settings settings;
    private final ServerDirectories directories;
    private final ExpectedPause expectedPause = new ExpectedPause();
    private final Map<String, ShardServer> running = new LinkedHashMap<>();
    /** The servers that the host had when it started. A later one replaces no copy before it is in sync, so the group does not rely on it. */
    private final Set<String> inherited = new HashSet<>();

    private @Nullable ShardedGroupMode voter;
    private Future<HazelcastMember> member = Promise.<HazelcastMember>promise().future();
    private boolean warmedUp;

    ShardServers(NodeBase node, SentinelControl sentinel) {
        this.node = node;
        this.sentinel = sentinel;
        NodeOptions options = node.options();
        ServerConfig config = node.config();
        int first = node.access().serverPort();
        directories = new ServerDirectories(config.directory(), node.platform());
        settings = new Settings(
                options.masterName(),
                node.files().memberId(),
                options.peers().hosts().stream()
                        .map(host -> host + ":" + options.sentinelPort())
                        .toList(),
                !Objects.requireNonNull(node.files().owner()).founded(),
                ServerPorts.of(
                        first,
                        config.getInt("port") + config.getInt("tls-port") - first,
                        Set.copyOf(
                                List.of(options.masterPort(), options.sentinelPort(), config.getInt("metrics-port")))),
                node.hasEarlyVerdicts() ? null : options.downAfterMillis());
    }

    private ShardedGroupMode voter() {
        return Objects.requireNonNull(voter);
    }

    @Override
    public NodeCommands subscribe() {
        ShardedGroupMode mode =
                node.follower().follow(follower -> sentinel.host(this, follower, node.access()::serverAuth));
        voter = mode;
        node.forwarder().divert(new MasterPortSign(node)::accept);
        return new NodeCommands(mode, new GroupChanges(node.platform(), mode), node, new ShardedCommands(mode, this));
    }

    @Override
    public Future<Void> start(StartRules.Serve serve, boolean joinsNow, Future<HazelcastMember> joined) {
        return node.onLoop(() -> {
            member = joined;
            Group group = node.follower().group();
            node.enterGroup(node.parts().directives(group, group.settings()), WriteQuorum.MAJORITY);
            ClusterMap map = Objects.requireNonNull(voter().map());
            map.nodesOn(node.options().peers().self()).forEach(server -> inherited.add(server.id()));
            int shards = ShardingProgress.of(map).wanted().shards();
            String given = node.options().shards();
            node.log().log(
                    Level.WARNING,
                    "The group is a Redis Cluster with " + shards + (shards == 1 ? " shard." : " shards.")
                            + (given == null || given.equals(Integer.toString(shards))
                                    ? ""
                                    : " Ignoring --shards " + given
                                            + ". Change the number with 'vedette group set shards'."));
            voter().keepServers(true);
            NodeHealth health = new NodeHealth(
                    node,
                    sentinel,
                    this::inheritedStores,
                    this::storesByPort,
                    () -> Future.succeededFuture(voter().awaitsVote()),
                    this::obstacle);
            return node.announce(() -> node.onLoop(this::obstacle), health.extras());
        });
    }

    private List<StoreVerticle> inheritedStores() {
        return running.values().stream()
                .filter(server -> inherited.contains(server.id))
                .map(server -> server.hosted.store())
                .toList();
    }

    private Map<Integer, StoreVerticle> storesByPort() {
        return running.values().stream()
                .collect(Collectors.toMap(server -> server.port, server -> server.hosted.store()));
    }

    /** Returns why cluster clients cannot use this host, or an empty string. */
    private Future<String> obstacle() {
        boolean complete = Objects.requireNonNull(voter().map()).nodes().keySet().stream()
                .filter(inherited::contains)
                .allMatch(running::containsKey);
        String problem = voter().serverProblem();
        return !problem.isEmpty() || !complete
                ? Future.succeededFuture(problem.isEmpty() ? "The servers are starting." : problem)
                : NodeHealth.first(inheritedStores(), StoreVerticle::unready);
    }

    /** Returns the part of the host's maxmemory that this server has. */
    double memoryShareOf(StoreVerticle store) {
        return running.values().stream()
                .filter(server -> server.hosted.store().equals(store))
                .mapToDouble(ShardServer::memoryShare)
                .findAny()
                .orElse(1);
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public Future<Server> start(Node entry, ClusterMap map) {
        return node.loop()
                .executeBlocking(() -> {
                    LocalPorts.probe(new InetSocketAddress(
                            node.options().peers().ownAddress(),
                            entry.endpoint().clusterPort()));
                    return directories.create(entry, map);
                })
                .compose(isNew -> newEventLoop()
                        .compose(vertx -> launch(new ShardServer(
                                node,
                                vertx,
                                entry,
                                map,
                                directories.of(entry),
                                isNew,
                                () -> running.remove(entry.id())))));
    }

    /** Vert.x warns if a thread of another instance creates one. */
    private Future<Vertx> newEventLoop() {
        return Future.fromCompletionStage(
                CompletableFuture.supplyAsync(
                        () -> ProcessVertx.start(1, node.log()),
                        task -> Thread.ofPlatform().start(task)),
                node.loop());
    }

    private Future<Server> launch(ShardServer server) {
        HostedServer hosted = server.hosted;
        hosted.askVotersThrough(command -> node.onLoop(() -> voter().commands.execute(server.id, command)));
        boolean first = !warmedUp;
        Future<Void> loaded = hosted.start().onSuccess(_ -> {
            if (first) {
                WarmUpSwitch.install(server.config, hosted, node.log());
            }
        });
        return node.parts()
                .onLoop(hosted.listening())
                .recover(failure -> server.ended(Future.succeededFuture()).transform(_ -> Future.failedFuture(failure)))
                .map(_ -> {
                    warmedUp = true;
                    running.put(server.id, server);
                    node.parts().onLoop(loaded).onComplete(_ -> serve(server), failure -> notLoaded(server, failure));
                    return server;
                });
    }

    private void serve(ShardServer server) {
        node.follower().reapply();
        member.onSuccess(joined -> joined.vertx().runOnContext(_ -> server.hosted.joined(joined, voter()::isCalm)));
    }

    /** As with one server, a node does not run with files that it cannot load. */
    private void notLoaded(ShardServer server, Throwable failure) {
        if (running.containsKey(server.id)) {
            node.log().log(
                    Level.WARNING,
                    "The server on port " + server.port + " cannot load its data: " + failure.getMessage()
                            + ". If its shard has other copies, move " + server.config.directory()
                            + " away, and start the node again.");
            node.serverEnded().accept(1);
        }
    }

    @Override
    public Future<?> deleteRemoved(ClusterMap map) {
        return node.loop().executeBlocking(() -> {
            directories.deleteRemoved(map);
            return null;
        });
    }

    @Override
    public Future<Usage> usage() {
        List<Future<InfoFields>> infos = running.values().stream()
                .map(server -> server.hosted
                        .store()
                        .administer(List.of(List.of("INFO", "memory")))
                        .map(reply -> InfoFields.parse(reply.toString())))
                .toList();
        Group group = node.follower().group();
        long configured = ShardServer.hostLimitBytes(node.config(), node.parts().directives(group, group.settings()));
        return node.parts()
                .onLoop(Future.all(infos))
                .map(_ -> new Usage(
                        infos.stream()
                                .mapToLong(info -> info.result().number("used_memory_dataset", 0))
                                .sum(),
                        configured > 0 ? configured : MemoryBounds.ofProcess().leftBytes(0, 0)));
    }

    @Override
    public long expectedPauseMs() {
        return expectedPause.millis(node.platform().nowMs());
    }

    @Override
    public Future<Void> stop(String signal) {
        voter().keepServers(false);
        List<ShardServer> servers = List.copyOf(running.values());
        List<StoreVerticle> stores =
                servers.stream().map(server -> server.hosted.store()).toList();
        return new PlannedStop(node.loop().owner(), sentinel, node.log())
                .run(
                        stores,
                        startNanos -> node.parts()
                                .onLoop(Future.all(stores.stream()
                                        .map(store -> store.setLeaving(true))
                                        .toList()))
                                .compose(_ -> awaitHandovers(startNanos)))
                .compose(_ -> Future.join(servers.stream()
                        .map(server -> node.parts()
                                .onLoop(server.hosted.shutdown(signal))
                                .onSuccess(_ -> running.remove(server.id)))
                        .toList()))
                .<Void>mapEmpty()
                .onFailure(
                        _ -> node.log().log(
                                Level.WARNING,
                                "A server could not save, and keeps running. The others have stopped. Mend the cause, and stop the node again."));
    }

    /** The voters move the masters of servers that are leaving. A shard without a spare copy would stop anyway. */
    private Future<Void> awaitHandovers(long startNanos) {
        boolean leads = running.keySet().stream().anyMatch(id -> {
            Shard shard = Objects.requireNonNull(voter().map()).shardOf(id);
            return shard != null && shard.ledBy(id) && shard.inSync().size() > shard.minInSync();
        });
        return leads && System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(PlannedStop.LIMIT_MILLIS)
                ? node.parts().onLoop(node.loop().owner().timer(POLL_MILLIS)).compose(_ -> awaitHandovers(startNanos))
                : Future.succeededFuture();
    }
}
