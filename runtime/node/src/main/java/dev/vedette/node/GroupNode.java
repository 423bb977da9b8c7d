package dev.vedette.node;

import dev.vedette.assembly.SentinelAssembly;
import dev.vedette.console.settings.HealthSource;
import dev.vedette.console.settings.HostNode;
import dev.vedette.controller.Platform;
import dev.vedette.controller.node.DataSummary;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.controller.node.GroupStart;
import dev.vedette.controller.node.Hello;
import dev.vedette.controller.node.StartRules;
import dev.vedette.forward.Forwarder;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.net.LocalPorts;
import dev.vedette.net.VertxInternals;
import dev.vedette.node.standby.SiteCommands;
import dev.vedette.process.Installation;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.Version;
import dev.vedette.process.log.ServerLog;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.sentinel.SentinelOptions;
import dev.vedette.sentinel.control.EventLoop;
import dev.vedette.server.HostedServer;
import dev.vedette.server.PidFile;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.topology.Group;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.Site;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link NodeServers}, a sentinel and a forwarder in one process. Each has its own event loop, so that a busy store silences no other. */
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
    private final NodeBase base;
    private List<String> knownHosts = List.of();
    private volatile boolean serving;
    private volatile @Nullable SentinelAssembly currentSentinel;
    private volatile @Nullable NodeServers servers;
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
        durability = Durability.of(config, options.flagged())
                .with(Sharding.SHARDS, options.shards())
                .with(Site.STANDBY_OF, options.standbyOf());
        ServerDefaults.apply(config, options.peers(), memberPasswords);
        access = new NodeAccess(config, memberPasswords);
        Group.Member addresses = options.member(options.peers().self(), options.witness(), access.serverPort());
        self = new Hello.Configuration(
                new Group.Member(addresses.address(), addresses.server(), config.getStringOrNull("availability-zone")),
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
        NodeBase.configure(
                config, parts.directives(files.stored(), files.stored().settings()), log);
        groupChanged(files.stored());
        if (options.witness()) {
            log.log(
                    Level.WARNING,
                    "This witness votes, but stores no data. Two servers replicate asynchronously, so a failover can lose acknowledged writes.");
        } else {
            checkServerPort();
        }
        forwarder = MasterPort.open(config, options, access, sentinelLog);
        base = new NodeBase(
                config,
                options,
                log,
                loop,
                platform,
                files,
                access,
                durability,
                parts,
                follower,
                exchange,
                forwarder,
                assessment,
                this::serverEnded);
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

    /** SHUTDOWN at one server stops the whole node. */
    private void serverEnded(int status) {
        Future<Void> rest = status != 0 ? Future.succeededFuture() : files.isSharded() ? shutdown("") : stopOthers();
        rest.onComplete(_ -> exit.accept(status));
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
        NodeServers own = files.isSharded() ? new ShardServers(base, control) : new SingleServer(base, control);
        NodeCommands commands = onLoop(() -> Future.succeededFuture(own.subscribe()));
        servers = own;
        StreamReaders readers = new StreamReaders(base, commands);
        parts.onView(() -> loop.runOnContext(_ -> readers.refresh()));
        member.onSuccess(joined -> sentinel.join(joined.vertx(), joined.hazelcast()))
                .onFailure(failure -> sentinelLog.log(Level.WARNING, "Cannot use the Hazelcast cluster", failure));
        StartRules.Serve serve = (StartRules.Serve) await(host.start);
        new RemovedFiles(files, options.instanceId()).recordInstance();
        onLoop(() -> readers.start().mapEmpty()); // a group that has been superseded must accept no write
        if (options.standbyOf() != null && !follower.group().site().hasPeer()) {
            log.log(
                    Level.WARNING,
                    "Ignoring --standby-of, because the group was not founded as a standby, or is no longer paired.");
        }
        Future<Void> started = own.start(serve, joinsNow, member);
        host.serve(commands, new SiteCommands(readers.site));
        serving = true;
        loop.runOnContext(_ -> follower.reapply());
        return started;
    }

    private <T> T onLoop(Supplier<Future<T>> action) {
        return base.onLoop(action).await();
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
                "Joined the group '" + options.masterName()
                        + (files.isSharded()
                                ? "'"
                                : "', whose master is " + join.view().master()));
    }

    private DataSummary readData() throws IOException, FatalConfigException {
        if (files.isSharded() || !DataProbe.hasFiles(config)) {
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
                files.sentinel.configure(
                        files.memberId(), follower.group(), files.owner() != null && !files.isSharded()),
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

    /** Gives up the node's roles if possible, and shuts down as {@link HostedServer#shutdown} does. Thread-safe. */
    public Future<Void> shutdown(String signal) {
        NodeServers own = servers;
        return base.<Void>onLoop(() -> own == null ? Future.succeededFuture() : own.stop(signal))
                .compose(_ -> stopOthers());
    }

    private Future<Void> stopOthers() {
        PidFile.remove(pidFile, log);
        return forwarder.close().transform(_ -> stopSentinel());
    }
}
