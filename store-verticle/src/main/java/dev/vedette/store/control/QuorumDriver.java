package dev.vedette.store.control;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.store.client.ClientState;
import dev.vedette.store.client.Pauses;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.role.ReplicationOutbox;
import dev.vedette.store.role.ReplicationReports;
import dev.vedette.store.role.Roles;
import dev.vedette.store.snapshot.ReplicationPoint;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.Blocker;
import dev.vedette.topology.quorum.QuorumEffect;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumRules;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Feeds events to {@link QuorumRules}, and keeps the role, the reply gate and the command checks in line with them. */
final class QuorumDriver implements ReplicationReports.ReplicaListener {

    /** Receives the changes that concern the voters or the state file. */
    interface Listener {
        /** The node has a new map, and has taken its role. */
        void mapAccepted(ClusterMap map);

        /** The node has a new master or has become one. */
        void roleTaken();

        /** The node's proposals or its blocked state have changed. */
        void reportChanged();
    }

    /** A longer step of the wall clock is a jump or a pause of this process. Neither counts against the replicas. */
    private static final long CLOCK_STEP_MILLIS_MAX = 250;

    final CopyKeeper copies;
    final CountedLinks links;

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final Dispatcher dispatcher;
    private final Roles roles;
    private final RoleSwitch roleSwitch;
    private final Commits commits;
    private final Listener listener;
    private QuorumState state;
    private boolean started;
    private boolean keepsLink;

    /** Whether the server was started with a write quorum, and so serves no keys as a master without a map. */
    private boolean awaitsMap;

    private long wallMillis;
    private long elapsedMillis;

    QuorumDriver(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            Dispatcher dispatcher,
            Roles roles,
            ReplicationOutbox outbox,
            QuorumState initial,
            Listener listener) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.dispatcher = dispatcher;
        this.roles = roles;
        this.listener = listener;
        state = initial;
        links = new CountedLinks(clients.registry);
        commits = new Commits(instance, dataset, clients.commits);
        roleSwitch = new RoleSwitch(instance, dataset, clients.registry, dispatcher, roles);
        copies = new CopyKeeper(instance, dataset, outbox, this::copyReplaced);
        awaitsMap = wantedQuorum().enabled();
        wallMillis = instance.clock.nowMillis();
        state = QuorumRules.step(state, new QuorumEvent.CopyReplaced(copies.copyId()), 0, 0)
                .state();
        followMode();
    }

    QuorumState state() {
        return state;
    }

    /** Returns the map that the node obeys, or null if it has none or has been released from it. */
    @Nullable
    ClusterMap map() {
        ClusterMap map = state.map();
        return map == null || map.released() ? null : map;
    }

    WriteQuorum wantedQuorum() {
        return WriteQuorum.parse(instance.config.getString("write-quorum"));
    }

    boolean isStarted() {
        return started;
    }

    /** Returns a monotonic time. */
    private long now() {
        long wall = instance.clock.nowMillis();
        elapsedMillis += Math.clamp(wall - wallMillis, 0, CLOCK_STEP_MILLIS_MAX);
        wallMillis = wall;
        return elapsedMillis;
    }

    // ------------------------------------------------------------------ events

    /** Takes the first role after the data has been loaded. */
    void start(@Nullable ReplicationPoint loaded, boolean fromAof) {
        ClusterMap map = map();
        if (map != null && dataset.control.writeQuorum) {
            copies.restore(loaded, fromAof);
        }
        roles.begin(map == null);
        started = true;
        boolean inGroup = (state.map() != null || awaitsMap) && !instance.config.getBool("cluster-enabled");
        if (inGroup && dataset.replication.isReplica()) {
            roleSwitch.closeClients(); // ROLE said master during the load
        }
        if (map != null) {
            if (!map.sharded()) {
                instance.log.log(
                        Level.INFO,
                        "This server is in quorum mode (" + StateFile.path(instance.config)
                                + "). It serves no keys until the sentinels have confirmed its role.");
            }
            roleSwitch.beginDetached();
            takeRole(map);
        }
        updateRefusal();
    }

    /** Applies an event. One that can change the role must not be applied while a script runs. */
    void step(QuorumEvent event) {
        QuorumState before = state;
        boolean managed = dataset.control.managed;
        QuorumRules.Step step = QuorumRules.step(before, event, now(), dataset.changes.offset());
        state = step.state();
        boolean newMap = false;
        boolean newRole = false;
        for (QuorumEffect effect : step.effects()) {
            newMap |= effect instanceof QuorumEffect.MapAccepted;
            newRole |= effect instanceof QuorumEffect.RoleChanged;
        }
        ClusterMap map = state.map();
        if (map != null && (newMap || newRole && managed)) {
            reconfigure(before, map, newRole);
        }
        advance();
        if (newMap && map != null) {
            listener.mapAccepted(map);
        }
        if (newMap
                || newRole
                || before.blocker() != state.blocker()
                || !Objects.equals(
                        before.leadership().proposal(), state.leadership().proposal())) {
            updateRefusal();
            listener.reportChanged();
        }
    }

    private void reconfigure(QuorumState before, ClusterMap map, boolean newRole) {
        Shard led = before.role() instanceof Role.Leading ? before.shard() : null;
        Shard shard = state.shard();
        // When the mode is turned off, the held replies are as good as any other reply of this master.
        boolean sameEpoch = led != null
                && shard != null
                && led.epoch() == shard.epoch()
                && led.leader().equals(state.self());
        boolean releasedAsMaster = map.released() && sameEpoch;
        if (newRole || !map.writeQuorum().enabled()) {
            commits.stop(newRole && !releasedAsMaster);
        }
        if (newRole ? !releasedAsMaster : !map.writeQuorum().enabled()) {
            links.closeAll();
        }
        followMode();
        logInSyncSet(before, map);
        if (started) {
            takeRole(map);
        } else if (map.released()) {
            roleSwitch.configure(map, state.self().nodeId());
        }
        updateRefusal();
    }

    private void followMode() {
        ClusterMap map = map();
        dataset.control.managed = map != null;
        dataset.control.writeQuorum = map != null && map.writeQuorum().enabled();
        instance.settings.forceReadOnlyReplica(dataset.control.writeQuorum);
        awaitsMap &= map == null;
        roleSwitch.observe(state);
        if (map != null && !started) {
            roleSwitch.configure(map, state.self().nodeId());
        }
    }

    private void takeRole(ClusterMap map) {
        boolean changed = roleSwitch.take(state.role(), map);
        if (state.role() instanceof Role.Leading && dataset.control.writeQuorum && !clients.commits.isEnabled()) {
            roles.keepStream();
            clients.commits.enable();
        }
        // A master that may have been replaced keeps its data unchanged, so that it can resume as a replica.
        if (isWaitingMaster()) {
            clients.pauses.begin(Pauses.Purpose.NO_ROLE, Long.MAX_VALUE, false);
        } else {
            clients.pauses.end(Pauses.Purpose.NO_ROLE);
        }
        if (changed) {
            listener.roleTaken();
        }
    }

    boolean isWaitingMaster() {
        return dataset.control.managed && state.role() instanceof Role.Waiting && !dataset.replication.isReplica();
    }

    private void logInSyncSet(QuorumState before, ClusterMap map) {
        Shard was = before.shard();
        Shard shard = state.shard();
        if (shard != null
                && map.writeQuorum().enabled()
                && (was == null || was.epoch() != shard.epoch() || !was.inSync().equals(shard.inSync()))) {
            instance.log.log(
                    Level.INFO,
                    "Epoch " + shard.epoch() + ": the master is "
                            + map.masterOf(shard).endpoint()
                            + ", and the in-sync set is "
                            + shard.inSync().stream()
                                    .map(copy -> QuorumInfo.address(map, copy))
                                    .collect(Collectors.joining(" ")));
        }
    }

    /** Takes a new node id, which also starts a new copy. */
    void rename(String nodeId) {
        Leader self = state.self();
        Endpoint endpoint = state.endpoint();
        state = new QuorumState(
                new Leader(nodeId, self.startId(), self.copyId()),
                endpoint,
                state.map(),
                state.fence(),
                state.role(),
                state.leadership());
        copies.replace();
    }

    /** Draws a new copy id, because a full sync is about to remove data. Its link has announced that id. */
    void fullSyncBegins() {
        keepingLink(copies::replaceByFullSync);
    }

    /** Draws a new copy id, because the master's stream was applied only in part. The link is being closed already. */
    void streamRejected() {
        keepingLink(copies::replace);
    }

    private void keepingLink(Runnable replacement) {
        keepsLink = true;
        replacement.run();
        keepsLink = false;
    }

    private void copyReplaced(String copyId) {
        if (!keepsLink && dataset.control.writeQuorum) {
            roleSwitch.invalidateLink();
        }
        step(new QuorumEvent.CopyReplaced(copyId));
        ClusterMap map = map();
        if (map != null && started) {
            takeRole(map);
            updateRefusal();
        }
        listener.reportChanged();
    }

    @Override
    public void progressed(ReplicaProgress progress) {
        QuorumEvent event = clients.commits.isEnabled() ? links.progressed(progress, state) : null;
        if (event != null) {
            step(event);
        }
    }

    @Override
    public void gone(long clientId) {
        QuorumEvent event = links.closed(clientId);
        if (event != null) {
            step(event);
        }
    }

    /** Called after CONFIG SET has changed {@code write-quorum} on a node without a map. */
    void directiveChanged() {
        awaitsMap &= wantedQuorum().enabled();
        updateRefusal();
    }

    /** Checks the deadlines and the disk. Call at least every 100 ms. */
    void tick() {
        if (!started) {
            return;
        }
        if (!dispatcher.scripts().mustDefer()) {
            copies.update();
        }
        if (clients.commits.isEnabled()) {
            step(new QuorumEvent.Tick());
            commits.expire(now());
        }
        updateRefusal();
    }

    // ------------------------------------------------------------------ commits

    /** Closes the open round at the end of an event-loop iteration. No script may be running. */
    void closeRound() {
        commits.closeRound(now());
        step(new QuorumEvent.Tick());
    }

    /** Releases the replies that the replicas, and this node's own disk if it counts, have confirmed. */
    void advance() {
        if (clients.commits.isEnabled()) {
            commits.advance(committed());
            if (dataset.control.refusal != null) {
                updateRefusal();
            }
        }
    }

    long committed() {
        return Math.min(state.committed(), copies.heldOffset());
    }

    /** Returns for how long this master has been unable to commit, or 0 if it can or a failover would not help. */
    long blockedMillis() {
        if (state.blocker() == Blocker.TOO_FEW_COPIES) {
            return 0; // the replicas are still synchronizing
        }
        return Math.max(state.blockedMs(now()), commits.overdueMillis(now()));
    }

    // ------------------------------------------------------------------ refusing commands

    private boolean isServing() {
        if (map() == null) {
            return !awaitsMap || dataset.replication.isReplica();
        }
        return switch (state.role()) {
            case Role.Waiting waiting -> dataset.replication.isReplica() && !roleSwitch.isDetached();
            case Role.Leading leading ->
                state.blocker() != Blocker.TOO_FEW_COPIES && blockedMillis() < commits.timeoutMillis();
            default -> true;
        };
    }

    /** Updates the error for commands that depend on data. Also call this when a command has changed the role. */
    void updateRefusal() {
        dataset.control.refusal = isServing() ? null : info().refusal();
    }

    QuorumInfo info() {
        ClusterMap map = map();
        return new QuorumInfo(
                state,
                map,
                map == null ? wantedQuorum() : map.writeQuorum(),
                dataset.replication.isReplica(),
                isServing(),
                committed());
    }
}
