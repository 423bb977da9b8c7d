package dev.vedette.node;

import dev.vedette.assembly.SentinelAssembly;
import dev.vedette.client.Endpoint;
import dev.vedette.console.settings.HostNode;
import dev.vedette.forward.Forwarder;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.net.LocalPorts;
import dev.vedette.process.Installation;
import dev.vedette.process.NotifySocket;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.Version;
import dev.vedette.process.log.ServerLog;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.server.HostedServer;
import dev.vedette.server.MonitoringPort;
import dev.vedette.server.PidFile;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.training.jit.WarmUpSwitch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server, a sentinel and a forwarder in one process. Each has its own event loop, so that a busy store silences no other. */
public final class GroupNode {

    private final ServerConfig config;
    private final NodeOptions options;
    private final ServerLog log;
    private final ServerLog sentinelLog;
    private final IntConsumer exit;
    private final @Nullable Path pidFile;
    private final NodeAccess access;
    private final NodeFiles files;
    private final SettingsKeeper settings;
    private final GroupHosts hosts;
    private final Consumer<List<String>> onHosts;
    private final Forwarder forwarder;
    private final Vertx sentinelVertx;
    private volatile @Nullable SentinelAssembly currentSentinel;
    private volatile Function<String, Future<Void>> stopServer = _ -> Future.succeededFuture();
    private final AtomicBoolean leaving = new AtomicBoolean();

    /**
     * Validates the configuration, and opens the master port. The exceptions' messages are for the operator.
     *
     * @param memberPasswords the nodes' own passwords, one for each cluster secret
     * @param protectedBus whether a secret or TLS protects the event bus. A member of an existing group starts without that
     * @param onHosts receives the group's hosts, now and after each change
     * @param exit ends the process with a status
     */
    public GroupNode(
            ServerConfig config,
            NodeOptions options,
            List<String> memberPasswords,
            boolean protectedBus,
            Consumer<List<String>> onHosts,
            ServerLog log,
            ServerLog sentinelLog,
            IntConsumer exit)
            throws IOException {
        this.config = config;
        this.options = options;
        this.log = log;
        this.sentinelLog = sentinelLog;
        this.exit = exit;
        this.onHosts = onHosts;
        pidFile = PidFile.of(config);
        ServerDefaults.apply(config, options.peers(), memberPasswords);
        access = new NodeAccess(config, memberPasswords);
        files = new NodeFiles(config, options, access);
        files.open();
        if (!protectedBus && !files.hasJoined()) {
            ServerDefaults.requireProtectedBus(config, options.peers());
        }
        RemovedFiles removed = new RemovedFiles(files, options.instanceId());
        Path former = removed.setAside();
        removed.deletePasswords();
        if (former != null) {
            log.log(Level.WARNING, "Joining as a new node. The files of the removed one are now in " + former);
        }
        sentinelVertx = ProcessVertx.start(1, sentinelLog);
        settings = new SettingsKeeper(sentinelVertx, files, access, options.masterName(), log);
        refuseIfRemoved();
        settings.configure(config);
        hosts = new GroupHosts(options, settings::settings);
        if (files.hasJoined()) {
            hosts.update(files.knownSentinels());
        }
        onHosts.accept(hosts.all());
        if (options.witness()) {
            log.log(
                    Level.WARNING,
                    "This witness votes, but stores no data. Two servers replicate asynchronously, so a failover can lose acknowledged writes.");
        } else {
            checkServerPort();
        }
        forwarder = MasterPort.open(config, options, access, hosts, sentinelLog);
        PidFile.create(pidFile, log);
    }

    private void refuseIfRemoved() throws IOException {
        if (settings.settings().removals().containsKey(files.sentinelId())) {
            throw new IOException(
                    "This node has been removed from its group. To join again, start it with an empty directory.");
        }
    }

    /**
     * Returns this node for its console.
     *
     * @param hasOwnLogin whether the operator has given the console credentials for the servers
     */
    public HostNode forConsole(boolean hasOwnLogin) {
        return new ConsoleLink(access, settings, hosts, hasOwnLogin);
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
    public Future<Void> start(Future<HazelcastMember> member)
            throws IOException, InterruptedException, FatalConfigException {
        PeerExchange exchange = new PeerExchange(sentinelVertx, options, access, hosts, settings::settings, readData());
        NodeCommands commands = new NodeCommands(options, access, settings, hosts, exchange, forwarder);
        GroupStart steps = new GroupStart(
                exchange,
                options.peers().self(),
                access.serverPort(),
                (rules, step) -> learn(rules, step, exchange),
                log);
        if (!files.hasJoined()) {
            join(steps, commands);
        }
        exchange.groupHasWriteQuorum = files.groupHasWriteQuorum();
        SentinelAssembly sentinel = startSentinel(commands);
        SentinelControl control = sentinel.control();
        settings.attach(control);
        stopServer = _ -> plannedStop(control, exchange).run(null);
        member.onSuccess(joined -> sentinel.join(joined.vertx(), joined.hazelcast()))
                .onFailure(failure -> sentinelLog.log(Level.WARNING, "Cannot use the Hazelcast cluster", failure));
        if (!(steps.await() instanceof StartRules.Serve serve)) {
            throw new IOException("SENTINEL REMOVE was sent to a starting node. Start the node again.");
        }
        ServerDefaults.setWriteQuorum(config, exchange.groupHasWriteQuorum);
        if (serve.master() == null
                && !options.witness()
                && !ServerDefaults.hasWriteQuorum(config)
                && control.group(options.masterName()).await().definitions() == null) {
            // The master's own write-quorum has chosen the mode. A host that joins without that directive must not
            // change it.
            new Follower(exchange).modeChanged(false);
        }
        settings.configure(config);
        log.log(Level.WARNING, ServerDefaults.guarantee(config));
        new RemovedFiles(files, options.instanceId()).recordInstance();
        exchange.serving = true;
        Future<Void> started =
                options.witness() ? startWitness(control) : startServer(serve.master(), control, exchange, member);
        GroupChanges changes = new GroupChanges(sentinelVertx, options.masterName(), control, exchange, settings);
        GroupUpkeep upkeep = new GroupUpkeep(
                sentinelVertx,
                options,
                access.serverPort(),
                control,
                exchange,
                settings,
                hosts,
                new Follower(exchange));
        commands.serve(new NodeCommands.Running(
                changes, new HostRemoval(sentinelVertx, options, exchange, changes, upkeep), upkeep));
        upkeep.start();
        return started;
    }

    /** Takes the settings and the mode from the group, because this node's files may be outdated. */
    private void learn(StartRules rules, StartRules.Step step, PeerExchange exchange) throws IOException {
        if (rules.self().group() == null && !(step instanceof StartRules.Join)) {
            return;
        }
        GroupSettings newest = rules.members().stream()
                .flatMap(peer -> Stream.ofNullable(peer.shared()))
                .map(PeerReport.Shared::settings)
                .reduce(GroupSettings.NONE, GroupSettings::merge);
        settings.merge(newest).otherwiseEmpty().await();
        refuseIfRemoved();
        // A witness does not wait for a majority, so it may know too little.
        if (step instanceof StartRules.Serve
                && !options.witness()
                && rules.writeQuorum() != exchange.groupHasWriteQuorum) {
            exchange.groupHasWriteQuorum = rules.writeQuorum();
            files.writeMode(rules.writeQuorum());
        }
    }

    /** Passes the changes of a running group to the parts of this node. */
    private final class Follower implements GroupUpkeep.Listener {

        private final PeerExchange exchange;

        Follower(PeerExchange exchange) {
            this.exchange = exchange;
        }

        @Override
        public void hostsChanged(List<String> current) {
            onHosts.accept(current);
            forwarder.useSentinels(options.sentinels(current));
        }

        @Override
        public void modeChanged(boolean writeQuorum) {
            if (exchange.groupHasWriteQuorum != writeQuorum) {
                exchange.groupHasWriteQuorum = writeQuorum;
                Callable<Boolean> write = () -> {
                    files.writeMode(writeQuorum);
                    return writeQuorum;
                };
                sentinelVertx
                        .executeBlocking(write, false)
                        .onFailure(failure ->
                                log.log(Level.WARNING, "Cannot record the group's mode: " + failure.getMessage()));
            }
        }

        @Override
        public void removed() {
            if (leaving.compareAndSet(false, true)) {
                log.log(Level.WARNING, "This node has been removed from its group, and stops. Its files stay.");
                shutdown("TERM").onComplete(_ -> exit.accept(0), _ -> leaving.set(false));
            }
        }
    }

    private Future<Void> startWitness(SentinelControl control) {
        NotifySocket.of(config.getString("supervised"), System.getenv(), log).ready();
        return MonitoringPort.open(
                        sentinelVertx,
                        config.getString("metrics-bind"),
                        config.getInt("metrics-port"),
                        () -> Future.succeededFuture(forwarder.info()),
                        () -> Future.succeededFuture(""),
                        new NodeHealth(options.masterName(), control, forwarder, null).checks())
                .mapEmpty();
    }

    private PlannedStop plannedStop(SentinelControl control, PeerExchange exchange) {
        ShutdownHandover handover = new ShutdownHandover(
                sentinelVertx, options.peers().self(), hosts.all(), options.masterName(), exchange, forwarder);
        return new PlannedStop(sentinelVertx, control, handover, log);
    }

    private void join(GroupStart steps, NodeCommands commands) throws IOException, InterruptedException {
        // Lettuce and Redisson fail at a sentinel without a master, so the node first tries to join without one.
        StartRules.Step step = steps.pollWithoutSentinel();
        if (!(step instanceof StartRules.Join)) {
            startSentinel(commands);
            step = steps.await();
            stopSentinel().await();
        }
        if (!(step instanceof StartRules.Join(GroupView group))) {
            throw new IOException(
                    "SENTINEL MONITOR was sent to a node that had not joined its group. Start the node again.");
        }
        files.join(group);
        hosts.update(files.knownSentinels());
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

    private SentinelAssembly startSentinel(NodeCommands commands) throws IOException {
        SentinelOptions sentinelOptions = new SentinelOptions(
                files.configureSentinel(),
                files.sentinelFile(),
                Installation.program("vedette").toString(),
                Version.VEDETTE,
                () -> {},
                status -> (status == 0 ? shutdown("") : Future.succeededFuture()).onSuccess(_ -> exit.accept(status)));
        SentinelAssembly sentinel = new SentinelAssembly(sentinelOptions, sentinelLog, commands);
        currentSentinel = sentinel;
        Future<Void> deployment = sentinel.start(sentinelVertx);
        deployment.otherwiseEmpty().await();
        if (deployment.failed()) {
            throw new IOException(deployment.cause().getMessage(), deployment.cause());
        }
        return sentinel;
    }

    private Future<Void> stopSentinel() {
        SentinelAssembly sentinel = currentSentinel;
        return sentinel == null ? Future.succeededFuture() : sentinel.stop().otherwiseEmpty();
    }

    private Future<Void> startServer(
            Endpoint.@Nullable Tcp master,
            SentinelControl control,
            PeerExchange exchange,
            Future<HazelcastMember> member)
            throws IOException {
        boolean hasStoredPassword = ConfigRewriter.hasStoredWithheld(config);
        config.setMaster(master == null ? null : master.address());
        HostedServer node = settings.attach(
                config,
                () -> HostedServer.of(
                        ProcessVertx.start(1, log),
                        config,
                        log,
                        status -> (status == 0 ? stopOthers() : Future.succeededFuture())
                                .onComplete(_ -> exit.accept(status))));
        stopServer = signal -> plannedStop(control, exchange)
                .run(node.store())
                .compose(_ -> node.shutdown(signal))
                .onFailure(_ -> node.store().setLeaving(false));
        NodeHealth health = new NodeHealth(options.masterName(), control, forwarder, node.store());
        return node.start(forwarder::info, health.checks()).onSuccess(_ -> {
            if (hasStoredPassword) {
                // The server logs a failure.
                var _ = node.store().administer(List.of(List.of("CONFIG", "REWRITE")));
            }
            WarmUpSwitch.install(config, node, log);
            member.onSuccess(joined -> joined.vertx().runOnContext(_ -> node.joined(joined)));
        });
    }

    /** Gives up the node's roles if possible, and shuts down as {@link HostedServer#shutdown} does. Thread-safe. */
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
