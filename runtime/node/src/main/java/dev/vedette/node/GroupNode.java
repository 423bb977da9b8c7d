package dev.vedette.node;

import dev.vedette.assembly.SentinelAssembly;
import dev.vedette.console.settings.HealthSource;
import dev.vedette.console.settings.HostNode;
import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.node.DataSummary;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.controller.node.GroupStart;
import dev.vedette.controller.node.Hello;
import dev.vedette.controller.node.StartRules;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.forward.Forwarder;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.net.HostPort;
import dev.vedette.net.LocalPorts;
import dev.vedette.net.VertxInternals;
import dev.vedette.process.Installation;
import dev.vedette.process.NotifySocket;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.Version;
import dev.vedette.process.log.ServerLog;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.sentinel.control.EventLoop;
import dev.vedette.server.HostedServer;
import dev.vedette.server.MonitoringPort;
import dev.vedette.server.PidFile;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.MasterAddress;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.topology.Group;
import dev.vedette.training.jit.WarmUpSwitch;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A server, a sentinel and a forwarder in one process. Each has its own event loop, so that a busy store silences no other. */
public final class GroupNode {
    /** The node stays reachable after a conflict, so that the other founders report it too. */
    private static final long CONFLICT_SECONDS = 5;

    private static final long LEAVE_RETRY_MILLIS = 2000;

    private final ServerConfig config;
    private final NodeOptions options;
    private final ServerLog log;
    private final ServerLog sentinelLog;
    private final IntConsumer exit;
    private final @Nullable Path pidFile;
    private final NodeAccess access;
    private final NodeFiles files;
    private final Durability durability;
    private final Hello.Configuration self;
    private final NodeParts parts;
    private final GroupFollower follower;
    private final PeerExchange exchange;
    private final Consumer<List<String>> onHosts;
    private final Forwarder forwarder;
    private final Vertx sentinelVertx;

    /** On the sentinel's event loop, which owns all of the node's decisions. */
    private final Context loop;

    private final Platform platform;
    private List<String> knownHosts = List.of();
    private volatile boolean serving;
    private volatile @Nullable SentinelAssembly currentSentinel;
    private volatile Function<String, Future<Void>> stopServer = _ -> Future.succeededFuture();
    private final AtomicBoolean leaving = new AtomicBoolean();
    private final AtomicReference<@Nullable HealthSource> assessment = new AtomicReference<>();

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
        durability = Durability.of(config, options.flagged());
        ServerDefaults.apply(config, options.peers(), memberPasswords);
        access = new NodeAccess(config, memberPasswords);
        self = new Hello.Configuration(
                options.member(options.peers().self(), options.witness(), access.serverPort()),
                options.peers().hosts(),
                "--master-name " + options.masterName() + " --port " + access.serverPort(),
                access.secretIds(),
                durability.founding());
        Scheduling.useMediumTimeSlice(); // the threads of all parts inherit it
        sentinelVertx = ProcessVertx.start(1, sentinelLog);
        loop = VertxInternals.eventLoopContext(sentinelVertx);
        platform = new EventLoop(loop).platform(log::log);
        files = new NodeFiles(config, options, access, platform);
        openDirectory(protectedBus);
        access.follow(files.stored());
        exchange = new PeerExchange(loop, options, access);
        parts = new NodeParts(loop, files, access, durability, options.masterName(), this::groupChanged);
        follower = new GroupFollower(platform, self, files.stored(), parts);
        configure(parts.directives(files.stored(), files.stored().settings()));
        groupChanged(files.stored());
        if (options.witness()) {
            log.log(
                    Level.WARNING,
                    "This witness votes, but stores no data. Two servers replicate asynchronously, so a failover can lose acknowledged writes.");
        } else {
            checkServerPort();
        }
        forwarder = MasterPort.open(config, options, access, sentinelLog);
        PidFile.create(pidFile, log);
    }

    private void openDirectory(boolean protectedBus) throws IOException {
        files.open();
        if (!protectedBus && files.owner() == null) {
            ServerDefaults.requireProtectedBus(config, options.peers());
        }
        RemovedFiles removed = new RemovedFiles(files, options.instanceId());
        Path former = removed.setAside();
        removed.deletePasswords();
        if (former != null) {
            log.log(Level.WARNING, "Joining as a new node. The files of the removed one are now in " + former);
        }
        files.claim(self);
    }

    /** Lays the group's directives over a configuration that no server owns yet. */
    private void configure(Map<String, String> directives) {
        config.group()
                .derive(directives, false)
                .forEach(error -> log.log(Level.WARNING, "Cannot apply the group's settings: " + error));
    }

    private void groupChanged(Group group) {
        List<String> hosts = follower.hosts();
        if (!hosts.equals(knownHosts)) {
            knownHosts = hosts;
            onHosts.accept(hosts);
        }
        if (serving && group.removed().containsKey(files.memberId()) && leaving.compareAndSet(false, true)) {
            log.log(Level.WARNING, "This node has been removed from its group, and stops. Its files stay.");
            leave();
        }
    }

    /** A stop fails while the server cannot save. */
    private void leave() {
        shutdown("TERM").onComplete(_ -> exit.accept(0), _ -> sentinelVertx.setTimer(LEAVE_RETRY_MILLIS, _ -> leave()));
    }

    /**
     * Returns this node for its console.
     *
     * @param hasOwnLogin whether the operator has given the console credentials for the servers
     */
    public HostNode forConsole(boolean hasOwnLogin) {
        return new ConsoleLink(access, follower, hasOwnLogin, assessment::set);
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
        SentinelHost host = new SentinelHost(
                platform,
                self,
                options.masterName(),
                files,
                access,
                durability,
                follower,
                parts,
                forwarder,
                exchange,
                readData());
        boolean joinsNow = files.owner() == null;
        if (joinsNow) {
            join(host);
        }
        SentinelAssembly sentinel = startSentinel(host);
        SentinelControl control = sentinel.control();
        parts.attach(control);
        boolean earlyVerdicts =
                Objects.requireNonNullElse(options.downAfterMillis(), NodeOptions.AUTO) == NodeOptions.AUTO;
        GroupMap map = onLoop(() -> Future.succeededFuture(
                follower.follow(node -> control.subscribe(options.masterName(), node, earlyVerdicts))));
        stopServer = _ -> plannedStop(control).run(null);
        member.onSuccess(joined -> sentinel.join(joined.vertx(), joined.hazelcast()))
                .onFailure(failure -> sentinelLog.log(Level.WARNING, "Cannot use the Hazelcast cluster", failure));
        StartRules.Serve serve = (StartRules.Serve) await(host.start);
        new RemovedFiles(files, options.instanceId()).recordInstance();
        Future<Void> started =
                options.witness() ? startWitness(control) : startServer(serve, joinsNow, control, member);
        parts.attach(forwarder);
        host.serve(new NodeCommands(map, new GroupChanges(platform, map), follower, parts, access));
        serving = true;
        loop.runOnContext(_ -> follower.reapply());
        return started;
    }

    private <T> T onLoop(Supplier<Future<T>> action) {
        return Future.<T>future(result -> loop.runOnContext(
                        _ -> Future.succeededFuture().compose(_ -> action.get()).onComplete(result)))
                .await();
    }

    /** Returns a {@code Join} or a {@code Serve}, and throws for a conflict. */
    private StartRules.Step await(GroupStart start) throws IOException, InterruptedException {
        StartRules.Step step = onLoop(start::await);
        if (step instanceof StartRules.Conflict(String message)) {
            if (files.owner() == null) {
                TimeUnit.SECONDS.sleep(CONFLICT_SECONDS);
            } else if (files.needsRecord(follower.group())) {
                files.record(follower.group());
            }
            throw new IOException(message);
        }
        return step;
    }

    private Future<Void> startWitness(SentinelControl control) {
        NotifySocket.of(config.getString("supervised"), System.getenv(), log).ready();
        return MonitoringPort.open(
                        sentinelVertx,
                        config,
                        log,
                        () -> Future.succeededFuture(""),
                        () -> Future.succeededFuture(""),
                        new NodeHealth(options.masterName(), control, forwarder, null, assessment).extras())
                .mapEmpty();
    }

    private PlannedStop plannedStop(SentinelControl control) {
        ShutdownHandover handover = new ShutdownHandover(
                sentinelVertx, options.peers().self(), follower.hosts(), options.masterName(), exchange, forwarder);
        return new PlannedStop(sentinelVertx, control, handover, log);
    }

    private void join(SentinelHost host) throws IOException, InterruptedException {
        // Lettuce and Redisson fail at a sentinel without a master, so the node first tries to join without one.
        StartRules.Step step = onLoop(host.start::poll);
        if (!(step instanceof StartRules.Join)) {
            startSentinel(host);
            step = await(host.start);
            stopSentinel().await();
        }
        StartRules.Join join = (StartRules.Join) step;
        files.join(join);
        log.log(
                Level.INFO,
                "Joined the group '" + options.masterName() + "', whose master is "
                        + join.view().master());
    }

    private DataSummary readData() throws IOException, FatalConfigException {
        if (!DataProbe.hasFiles(config)) {
            return DataSummary.EMPTY;
        } else if (options.witness()) {
            throw new IOException(config.directory()
                    + " has a dump or an AOF, which a witness would ignore. Omit --witness, or move them away.");
        } else if (files.owner() != null) {
            return DataSummary.UNREAD;
        }
        log.log(Level.INFO, "Reading the data in " + config.directory() + " to compare it with the other nodes'");
        return DataProbe.read(
                config,
                durability.given().contains("appendonly")
                        && "yes".equals(durability.own().get("appendonly")));
    }

    private SentinelAssembly startSentinel(SentinelHost host) throws IOException {
        SentinelOptions sentinelOptions = new SentinelOptions(
                files.sentinel.configure(files.memberId(), follower.group(), files.owner() != null),
                files.sentinel.path,
                Installation.program("vedette").toString(),
                Version.VEDETTE,
                () -> {},
                status -> (status == 0 ? shutdown("") : Future.succeededFuture()).onSuccess(_ -> exit.accept(status)));
        SentinelAssembly sentinel = new SentinelAssembly(sentinelOptions, sentinelLog, host);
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
            StartRules.Serve serve, boolean joinsNow, SentinelControl control, Future<HazelcastMember> member) {
        Group group = follower.group();
        Map<String, String> directives = parts.directives(group, group.settings());
        if (!joinsNow
                && !Objects.equals(
                        directives.get("appendonly"),
                        parts.directives(files.stored(), files.stored().settings())
                                .get("appendonly"))) {
            // The files to load are those that the last run has written. A later value applies after the load.
            directives.put("appendonly", String.valueOf(config.show("appendonly")));
        }
        configure(directives);
        config.group().join(group.id());
        config.assign(Group.WRITE_QUORUM, serve.writeQuorum().toString());
        HostPort master = serve.master() == null ? null : HostPort.parse(serve.master());
        config.setMaster(master == null ? null : new MasterAddress(master.host(), master.port()));
        durability.ignored(config).forEach(line -> log.log(Level.WARNING, line));
        log.log(Level.WARNING, Durability.guarantee(config));
        try {
            ConfigRewriter.deleteWithheld(config);
        } catch (IOException failure) {
            log.log(
                    Level.WARNING,
                    "Cannot delete the password that an earlier release has copied to " + config.file() + ": "
                            + ConfigurationFile.reason(failure));
        }
        HostedServer node = HostedServer.of(
                ProcessVertx.start(1, log),
                config,
                log,
                status -> (status == 0 ? stopOthers() : Future.succeededFuture()).onComplete(_ -> exit.accept(status)));
        parts.attach(node.store(), group, directives);
        stopServer = signal -> plannedStop(control)
                .run(node.store())
                .compose(_ -> node.shutdown(signal))
                .onFailure(_ -> node.store().setLeaving(false));
        NodeHealth health = new NodeHealth(options.masterName(), control, forwarder, node.store(), assessment);
        return node.start(health.extras()).onSuccess(_ -> {
            loop.runOnContext(_ -> follower.reapply());
            WarmUpSwitch.install(config, node, log);
            member.onSuccess(joined -> joined.vertx().runOnContext(_ -> node.joined(joined, control::isResting)));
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
