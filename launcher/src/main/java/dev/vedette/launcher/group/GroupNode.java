package dev.vedette.launcher.group;

import dev.vedette.client.Endpoint;
import dev.vedette.client.forward.Forwarder;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.membership.ClusterMember;
import dev.vedette.launcher.node.Installation;
import dev.vedette.launcher.node.MonitoringPort;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.launcher.node.NotifySocket;
import dev.vedette.launcher.node.PidFile;
import dev.vedette.launcher.node.ServerNode;
import dev.vedette.launcher.node.Version;
import dev.vedette.launcher.node.WarmUpSwitch;
import dev.vedette.net.LocalPorts;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.sentinel.SentinelVerticle;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.MasterAddress;
import dev.vedette.store.config.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A server, a sentinel and a forwarder in one process. Each has its own event loop, so that a busy store silences no other. */
public final class GroupNode {

    private final ServerConfig config;
    private final NodeOptions options;
    private final NodeLog log;
    private final NodeLog sentinelLog;
    private final IntConsumer exit;
    private final @Nullable Path pidFile;
    private final NodeAccess access;
    private final NodeFiles files;
    private final Forwarder forwarder;
    private final Vertx sentinelVertx;
    private volatile @Nullable String sentinelDeployment;
    private volatile Function<String, Future<Void>> stopServer = _ -> Future.succeededFuture();

    /**
     * Validates the configuration, and opens the master port. The exceptions' messages are for the operator.
     *
     * @param exit ends the process with a status
     */
    public GroupNode(ServerConfig config, NodeOptions options, NodeLog log, NodeLog sentinelLog, IntConsumer exit)
            throws IOException {
        this.config = config;
        this.options = options;
        this.log = log;
        this.sentinelLog = sentinelLog;
        this.exit = exit;
        pidFile = PidFile.of(config);
        ServerDefaults.apply(config, options.peers());
        access = new NodeAccess(config);
        files = new NodeFiles(config, options, access);
        files.open();
        if (options.witness()) {
            log.log(
                    Level.WARNING,
                    "This witness votes, but stores no data. Two servers replicate asynchronously, so a failover can lose acknowledged writes.");
        } else {
            checkServerPort();
        }
        forwarder = MasterPort.open(config, options, access, sentinelLog);
        sentinelVertx = NodeVertx.start(1, sentinelLog);
        PidFile.create(pidFile, log);
    }

    /** The server starts last. Until then, another one at its address would pass for it, and may be writing to the same files. */
    private void checkServerPort() throws IOException {
        try {
            LocalPorts.probe(new InetSocketAddress(options.peers().ownAddress(), access.serverPort()));
        } catch (BindException taken) {
            throw new IOException(
                    "Failed listening on port " + access.serverPort() + " of "
                            + options.peers().self() + ": " + taken.getMessage(),
                    taken);
        }
    }

    /** Returns the Hazelcast member attribute that identifies this node's server. */
    public String memberAttribute() {
        return options.witness() ? "" : options.peers().self() + ":" + access.serverPort();
    }

    /**
     * Blocks until the node is in its group and knows its role.
     *
     * @param member completes when the process has joined the Hazelcast cluster
     * @return a future that completes when the server has loaded its data
     */
    public Future<Void> start(Future<ClusterMember> member)
            throws IOException, InterruptedException, FatalConfigException {
        PeerExchange exchange = new PeerExchange(sentinelVertx, options, access, readData());
        GroupStart steps = new GroupStart(exchange, options.peers().self(), access.serverPort(), log);
        if (!files.hasJoined()) {
            join(steps, exchange);
        }
        exchange.groupHasWriteQuorum = files.groupHasWriteQuorum();
        ServerDefaults.setWriteQuorum(config, exchange.groupHasWriteQuorum);
        log.log(Level.WARNING, ServerDefaults.guarantee(config));
        SentinelVerticle sentinel = startSentinel(exchange);
        member.compose(joined -> sentinel.join(joined.vertx(), joined.hazelcast()))
                .onFailure(failure -> sentinelLog.log(Level.WARNING, "Cannot use the cluster", failure));
        if (!(steps.await(ServerDefaults.hasWriteQuorum(config)) instanceof StartRules.Serve serve)) {
            throw new IOException("SENTINEL REMOVE was sent to a starting node. Start the node again.");
        }
        exchange.serving = true;
        if (options.witness()) {
            NotifySocket.of(config.getString("supervised"), System.getenv(), log)
                    .ready();
            return MonitoringPort.open(
                            sentinelVertx,
                            config.getString("metrics-bind"),
                            config.getInt("metrics-port"),
                            () -> Future.succeededFuture(forwarder.info()),
                            () -> Future.succeededFuture(""))
                    .mapEmpty();
        }
        return startServer(serve.master(), exchange, member);
    }

    private void join(GroupStart steps, PeerExchange exchange) throws IOException, InterruptedException {
        // Lettuce and Redisson fail at a sentinel without a master, so the node first tries to join without one.
        StartRules.Step step = steps.pollWithoutSentinel();
        if (!(step instanceof StartRules.Join)) {
            startSentinel(exchange);
            step = steps.await(false);
            stopSentinel().await();
        }
        if (!(step instanceof StartRules.Join(GroupView group))) {
            throw new IOException(
                    "SENTINEL MONITOR was sent to a node that had not joined its group. Start the node again.");
        }
        files.join(group);
        log.log(Level.INFO, "Joined the group '" + options.masterName() + "', whose master is " + group.master());
    }

    private DataSummary readData() throws IOException, FatalConfigException {
        if (!DataProbe.hasFiles(config)) {
            return DataSummary.EMPTY;
        } else if (options.witness()) {
            throw new IOException(config.directory()
                    + " has a dump or an AOF, which a witness would ignore. Omit --witness, or move them away.");
        } else if (files.hasJoined()) {
            return DataSummary.UNREAD;
        }
        log.log(Level.INFO, "Reading the data in " + config.directory() + " to compare it with the other nodes'");
        return DataProbe.read(config);
    }

    private SentinelVerticle startSentinel(PeerExchange exchange) throws IOException {
        SentinelOptions settings = new SentinelOptions(
                files.configureSentinel(),
                files.sentinelFile(),
                Installation.program("vedette").toString(),
                Version.VEDETTE,
                () -> {},
                status -> (status == 0 ? shutdown("") : Future.succeededFuture()).onSuccess(_ -> exit.accept(status)));
        SentinelVerticle sentinel =
                new SentinelVerticle(settings, sentinelLog, () -> exchange.info() + forwarder.info());
        Future<String> deployment = sentinelVertx.deployVerticle(sentinel);
        sentinelDeployment = deployment.otherwiseEmpty().await();
        if (deployment.failed()) {
            throw new IOException(deployment.cause().getMessage(), deployment.cause());
        }
        return sentinel;
    }

    private Future<Void> stopSentinel() {
        String deployment = sentinelDeployment;
        return deployment == null
                ? Future.succeededFuture()
                : sentinelVertx.undeploy(deployment).otherwiseEmpty();
    }

    private Future<Void> startServer(
            Endpoint.@Nullable Tcp master, PeerExchange exchange, Future<ClusterMember> member) {
        config.setMaster(master == null ? null : new MasterAddress(master.host(), master.port()));
        ServerNode node = ServerNode.of(
                NodeVertx.start(1, log),
                config,
                log,
                status -> (status == 0 ? stopOthers() : Future.succeededFuture()).onComplete(_ -> exit.accept(status)));
        ShutdownHandover handover =
                new ShutdownHandover(sentinelVertx, options.peers(), options.masterName(), exchange, forwarder);
        stopServer = signal -> handover.run(node.store())
                .onFailure(cause -> log.log(Level.WARNING, "Stopping without a handover: " + cause.getMessage()))
                .transform(_ -> node.shutdown(signal));
        return node.start(forwarder::info).onSuccess(_ -> {
            WarmUpSwitch.install(config, node, log);
            member.onSuccess(joined -> joined.vertx().runOnContext(_ -> node.joined(joined)));
        });
    }

    /** Hands the master's role to a replica if possible, and shuts down as {@link ServerNode#shutdown} does. Thread-safe. */
    public Future<Void> shutdown(String signal) {
        return Future.<Void>future(stopped ->
                        sentinelVertx.runOnContext(_ -> stopServer.apply(signal).onComplete(stopped)))
                .compose(_ -> stopOthers());
    }

    private Future<Void> stopOthers() {
        PidFile.remove(pidFile, log);
        return forwarder.close().transform(_ -> stopSentinel());
    }
}
