package dev.vedette.store.replication.control;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.controller.Clock;
import dev.vedette.controller.Platform;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.Siblings;
import dev.vedette.controller.agent.Store;
import dev.vedette.file.Disk;
import dev.vedette.file.LocalDisk;
import dev.vedette.net.FailureClock;
import dev.vedette.net.HostNames;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.replication.role.Applications;
import dev.vedette.store.replication.role.PlannedFailover;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.replication.role.ReplicationReports;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.Settings.Switch;
import dev.vedette.store.state.memory.MemoryUse;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.ReplicaLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** The store as its {@link ControlAgent} sees it. */
public final class ControlledStore implements Store {
    private static final SecureRandom RANDOM = new SecureRandom();

    public final ControlAgent agent;

    private final Instance instance;
    private final ServerConfig config;
    private final Dataset dataset;
    private final ClientState clients;
    private final Dispatcher dispatcher;
    private final ReplicationOutbox outbox;
    private final QuorumDirective directive;
    private final ControlledRole role;
    private final Commits commits;
    private final SiteRole site;
    private final ServerResources resources;
    private ReplicaLimits replicaLimits;
    private boolean leaving;

    private record LoopClock(Instance instance, FailureClock time) implements Clock {
        @Override
        public long nowMs() {
            return time.nowMs();
        }

        @Override
        public Runnable after(long delayMs, Runnable task) {
            return instance.clock.after(Math.max(1, delayMs), task)::cancel;
        }
    }

    /** Creates the agent. Throws FatalConfigException if its state file cannot be used. */
    public ControlledStore(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            Dispatcher dispatcher,
            Roles roles,
            Siblings siblings,
            ReplicationOutbox outbox,
            MemoryUse memory,
            ServerStats stats,
            SnapshotEnvironment environment,
            FailureClock time)
            throws FatalConfigException {
        this.instance = instance;
        this.config = instance.config;
        this.dataset = dataset;
        this.clients = clients;
        this.dispatcher = dispatcher;
        this.outbox = outbox;
        directive = new QuorumDirective(instance, roles);
        role = new ControlledRole(
                instance, dataset, clients, dispatcher, roles, siblings, directive::rewriteConfigSoon);
        commits = new Commits(instance, dataset, clients.commits, roles, outbox);
        site = new SiteRole(instance, dataset, new Applications(clients.registry, dispatcher), outbox);
        resources = new ServerResources(instance, dataset, dispatcher, memory, stats, environment);
        replicaLimits = readReplicaLimits(config);
        Clock clock = new LoopClock(instance, time);
        Disk disk = new LocalDisk(environment.workers(), environment.loop());
        try {
            agent = new ControlAgent(new Platform(clock, disk, RANDOM, instance.log::log), this);
        } catch (IOException unusable) {
            throw FatalConfigException.logged(String.valueOf(unusable.getMessage()));
        }
        directive.restore(agent);
    }

    /**
     * Passes the server's events to the agent from now on.
     *
     * @param rewrite persists the configuration, as Sentinel has a server do after changing its role
     */
    public void connect(ReplicationReports reports, PlannedFailover failover, Runnable rewrite) {
        CountedReplicas replicas = new CountedReplicas(agent, clients.registry);
        directive.rewriteWith(rewrite);
        reports.listen(replicas);
        failover.delegate(replicas);
        outbox.onRejected(agent::streamRejected);
        agent.onMap(map -> failover.mapChanged());
        agent.onMap(map -> map.nodes()
                .values()
                .forEach(node -> HostNames.SHARED.prefetch(node.endpoint().host())));
        dataset.appendOnly.progress.onProgress(agent::diskAdvanced);
        dataset.control.attachAgent(
                () -> agent.info().fields(commits.areHeld() ? dataset.gate.heldClients() : 0),
                agent.links()::mayGetAhead);
        config.onChange(changed -> directive.changed(agent, dataset.control), "write-quorum");
        config.afterChange(
                () -> replicaLimits = readReplicaLimits(config),
                "write-quorum-replica-timeout",
                "write-quorum-slow-replica-lag");
        config.afterChange(this::announcePriority, "replica-priority", "cluster-replica-no-failover");
        config.onChange(changed -> reconfigured(false), OwnEndpoint.DIRECTIVES.toArray(String[]::new));
        config.onChange(changed -> reconfigured(agent.map() != null), "dir", "port", "tls-port");
    }

    private void announcePriority() {
        outbox.tell(new ToReplication.Promotable(priority() != 0));
    }

    private int priority() {
        return isSharded() && config.getBool("cluster-replica-no-failover") ? 0 : config.getInt("replica-priority");
    }

    private static ReplicaLimits readReplicaLimits(ServerConfig config) {
        return new ReplicaLimits(
                config.getLong("write-quorum-replica-timeout"), config.getLong("write-quorum-slow-replica-lag"));
    }

    private @Nullable String reconfigured(boolean fileMoved) {
        agent.refresh();
        if (fileMoved) {
            agent.save(error -> {});
        }
        return null;
    }

    /** Requests acknowledgements at the end of an event-loop iteration. {@code again} schedules another such end. */
    public void endIteration(Runnable again) {
        if (!commits.areHeld()) {
            return;
        }
        if (dispatcher.scripts().mustDefer()) {
            if (clients.commits.isCloseDue()) {
                dispatcher.scripts().afterwards(again); // the script's changes are not in the stream yet
            }
            return;
        }
        boolean due = clients.commits.isCloseDue();
        commits.closeRounds(agent.nowMs());
        // No reply waits for a PING or an expiry, but a replica's periodic ACK would come too late to stay in sync.
        dataset.ackRequests.ask();
        if (due) {
            agent.streamAdvanced();
        }
    }

    /** Call when a clean shutdown has saved the data. Blocks. */
    public void shutDown() {
        agent.stop(
                dataset.replication.isStreamKept() && !dataset.persistence.isLoading()
                        ? dataset.replication.replid()
                        : null);
    }

    @Override
    public Store.Replication replication() {
        return role;
    }

    @Override
    public Store.Replies replies() {
        return commits;
    }

    @Override
    public Store.Resources resources() {
        return resources;
    }

    /** Keeps this replica out of the in-sync set, as {@code write-quorum-member no} does, but without a trace in the configuration. */
    public void setLeaving(boolean value) {
        leaving = value;
        agent.refresh();
    }

    @Override
    public boolean isQuorumMember() {
        return !leaving && config.getBool("write-quorum-member");
    }

    @Override
    public ReplicaLimits replicaLimits() {
        return replicaLimits;
    }

    @Override
    public boolean isSharded() {
        return config.getBool("cluster-enabled");
    }

    @Override
    public String groupId() {
        return config.group().id();
    }

    @Override
    public WriteQuorum wantedQuorum() {
        return WriteQuorum.parse(config.getString("write-quorum"));
    }

    /** Outside cluster mode the name includes the port, because servers may share a directory. */
    @Override
    public Path stateFile() {
        int port = config.getInt("port") != 0 ? config.getInt("port") : config.getInt("tls-port");
        return isSharded() ? config.getPath("cluster-config-file") : config.resolve("quorum-" + port + ".json");
    }

    @Override
    public Path aofDirectory() {
        return config.getPath("appenddirname");
    }

    @Override
    public Endpoint endpoint(String host) {
        return new OwnEndpoint(config, dataset, host).current();
    }

    @Override
    public Condition condition() {
        ReplicationState replication = dataset.replication;
        boolean rejected = replication.rejectedCommand() != null;
        boolean linked = replication.isReplica() && replication.isLinkUp();
        boolean cannotSave =
                dataset.persistence.isSavingBroken(instance.config) && config.getBool("stop-writes-on-bgsave-error");
        return new Condition(
                rejected || replication.isEmptied() ? 0 : offset(),
                dataset.keyspace.size(),
                rejected ? 0 : priority(),
                dataset.persistence.isLoading(),
                linked,
                replication.isReplica() && !linked && isStale(replication.linkDownSinceMillis()),
                cannotSave || dataset.appendOnly.writeError() != null || dataset.appendOnly.progress.isLate(),
                config.getBool("write-quorum-auto-recover"),
                config.getString("availability-zone"));
    }

    /** In a cluster, applies Redis's limit on the age of a replica's data. In an asynchronous group, a replica must have synchronized since it started. */
    private boolean isStale(long downSinceMillis) {
        if (!isSharded()) {
            return downSinceMillis == 0 && dataset.control.isManaged() && !dataset.control.hasWriteQuorum();
        }
        int factor = config.getInt("cluster-replica-validity-factor");
        if (factor == 0) {
            // Without a limit on its age, the data must still be known to contain the shard's imported slots.
            Shard shard = agent.state().shard();
            return downSinceMillis == 0 && shard != null && shard.minOffset() > 0;
        }
        double limitMillis = (factor + 1.0) * config.getLong("cluster-node-timeout")
                + 1000.0 * config.getInt("repl-ping-replica-period");
        return downSinceMillis == 0 || instance.clock.nowMillis() - downSinceMillis > limitMillis;
    }

    @Override
    public String replid() {
        return dataset.replication.replid();
    }

    @Override
    public long offset() {
        return dataset.changes.offset();
    }

    @Override
    public long fsyncedOffset() {
        return dataset.appendOnly.progress.syncedOffset();
    }

    @Override
    public boolean wantsFsync() {
        return config.getBool("appendonly")
                && config.getString("appendfsync").equals("always")
                && !config.getBool("no-appendfsync-on-rewrite");
    }

    @Override
    public boolean fsyncsEveryWrite() {
        return dataset.appendOnly.progress.isOn() && dataset.appendOnly.writeError() == null && wantsFsync();
    }

    @Override
    public void acknowledgeFsynced(boolean required) {
        clients.commits.setAwaitsFsync(required);
        announcePriority();
        outbox.tell(new ToReplication.AckFsynced(required));
    }

    @Override
    public void obey(@Nullable ClusterMap map, @Nullable Shard own) {
        site.obey(map, own);
        dataset.control.obey(map);
        instance.setSwitch(Switch.EXACT_REPLICA, dataset.control.hasWriteQuorum());
    }

    @Override
    public void refuse(@Nullable String error) {
        dataset.control.refuse(error, isSharded() && !commits.areHeld());
    }

    @Override
    public void mapSettled(ClusterMap map) {
        directive.follow(agent, map);
        site.settle(map);
    }

    @Override
    public void betweenScripts(Runnable task) {
        dispatcher.scripts().afterwards(() -> {
            instance.clock.tick();
            task.run();
        });
    }
}
