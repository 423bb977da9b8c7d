package dev.vedette.controller.agent;

import dev.vedette.controller.Platform;
import dev.vedette.controller.QuorumAdvice;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Leader;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.Blocker;
import dev.vedette.topology.quorum.Mark;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumRules;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Feeds events to {@link QuorumRules}, and keeps the role, the held replies and the command checks in line with them. */
final class QuorumDriver {
    final CopyKeeper copies;
    final CountedLinks links;
    final FitnessMonitor fitness;

    private final Platform platform;
    private final Store store;
    private final Store.Replication replication;
    private final Store.Replies replies;
    private final RoleSwitch roleSwitch;
    private final Consumer<ClusterMap> mapAccepted;
    private final Runnable reportChanged;
    private final String storedStartId;
    private QuorumState state;
    private boolean started;

    /** Whether the server was started with a write quorum or in a group of nodes, and so serves no keys as a master without a map. */
    private boolean awaitsMap;

    /** Whether the server has no link that predates the map. */
    private boolean obeyed;

    /** True from a move to another shard until the node has that shard's data. */
    private boolean newcomer;
    /** The value of {@code write-quorum-member} that the master link has announced. */
    private boolean member;

    QuorumDriver(
            Platform platform,
            Store store,
            QuorumState initial,
            Consumer<ClusterMap> mapAccepted,
            Runnable reportChanged) {
        this.platform = platform;
        this.store = store;
        this.mapAccepted = mapAccepted;
        this.reportChanged = reportChanged;
        state = initial;
        replication = store.replication();
        replies = store.replies();
        links = new CountedLinks(this, store);
        fitness = new FitnessMonitor(store);
        member = store.isQuorumMember();
        roleSwitch = new RoleSwitch(replication);
        copies = new CopyKeeper(platform, store, initial.self(), this::copyReplaced);
        Node listed = initial.entry();
        storedStartId = listed == null ? "" : listed.startId();
        awaitsMap = needsMap();
        copies.check(initial);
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

    boolean hasWriteQuorum() {
        ClusterMap map = state.map();
        return map != null && map.writeQuorum().enabled();
    }

    /** Returns true if a replica's link names its copy and its epoch. A cluster without a write quorum uses plain links. */
    boolean identifiesLinks() {
        ClusterMap map = map();
        return map != null && RoleSwitch.identifiesLinks(map);
    }

    private boolean needsMap() {
        return store.wantedQuorum().enabled() || !store.groupId().isEmpty();
    }

    boolean isStarted() {
        return started;
    }

    /** Returns true if the node's data is not from its shard. */
    boolean isNewcomer() {
        return newcomer;
    }

    /** @param synced true for a replica that has its master's replication history, even if the link has closed since */
    void observeData(boolean synced) {
        if (state.role() instanceof Role.Leading || (synced && state.role() instanceof Role.Following)) {
            newcomer = false;
        }
    }

    /** Takes the first role after the data has been loaded. */
    void start(Store.@Nullable Loaded loaded) {
        ClusterMap map = map();
        if (hasWriteQuorum()) {
            copies.restore(newcomer || state.registered() ? null : loaded, storedStartId, state);
        }
        replication.begin(map == null);
        started = true;
        obeyed = map != null;
        if ((state.map() != null || awaitsMap) && !store.isSharded() && replication.isReplica()) {
            replication.closeClients(); // ROLE said master during the load
        }
        if (map != null && !map.sharded()) {
            platform.info("This server " + (hasWriteQuorum() ? "is in quorum mode (" : "obeys its group's map (")
                    + store.stateFile() + "). It serves no keys until the sentinels have confirmed its role.");
        }
        takeRole(map);
    }

    /** Applies an event. One that can change the role must not be applied while a script runs. */
    void step(QuorumEvent event) {
        if (event instanceof QuorumEvent.MapReceived(ClusterMap next) && state.accepts(next)) {
            links.forgetRemoved(next);
        }
        QuorumState before = state;
        Mark end = new Mark(store.offset(), replies.requestedConfirmation());
        QuorumRules.Step step = QuorumRules.step(before, event, platform.nowMs(), end, store.replicaLimits());
        state = step.state();
        ClusterMap map = state.map();
        if (map != null && (step.newMap() || (step.newRole() && !map.released()))) {
            reconfigure(before, map, step.newRole());
        }
        advance();
        if (step.newMap() && map != null) {
            checkCopy(before, event instanceof QuorumEvent.MapReceived && map.sharded());
            mapAccepted.accept(map);
        }
        if (step.newMap()
                || step.newRole()
                || before.blocker() != state.blocker()
                || !Objects.equals(
                        before.leadership().proposal(), state.leadership().proposal())) {
            updateRefusal();
            reportChanged.run();
        }
    }

    /** A copy belongs to one shard, whose in-sync set may list it after the node has left. */
    private void checkCopy(QuorumState before, boolean sameCluster) {
        Node was = before.entry();
        Node now = state.entry();
        copies.check(state);
        if (sameCluster && was != null && now != null && !was.shardId().equals(now.shardId())) {
            newcomer = true;
            copies.replace(true);
        }
    }

    private void reconfigure(QuorumState before, ClusterMap map, boolean newRole) {
        Shard was = before.shard();
        Shard shard = state.shard();
        boolean sameEpoch = was != null && shard != null && was.epoch() == shard.epoch();
        // When the mode is turned off, the held replies are as good as any other reply of this master.
        boolean deposed = newRole && !(map.released() && sameEpoch && before.role() instanceof Role.Leading);
        if (newRole || !hasWriteQuorum()) {
            replies.stop(deposed);
        }
        ClusterMap former = before.map();
        boolean otherMode =
                map.group() != null && former != null && former.writeQuorum().enabled() != hasWriteQuorum();
        if (newRole ? deposed : !identifiesLinks() || otherMode) {
            links.closeAll();
        }
        followMode();
        if (shard != null
                && hasWriteQuorum()
                && (was == null || !sameEpoch || !was.inSync().equals(shard.inSync()))) {
            platform.info("Epoch " + shard.epoch() + ": the master is "
                    + map.masterOf(shard).endpoint() + ", and the in-sync set is "
                    + new QuorumAdvice(map, shard).addresses(shard.inSync()));
            List<Copy> slow = state.leadership().slowReplicas();
            if (!slow.isEmpty()) {
                platform.warn(new QuorumAdvice(map, shard).slow(slow));
            }
        }
        if (!started && map.released()) {
            roleSwitch.configure(map, state.self().nodeId());
        }
        takeRole(map);
    }

    private void followMode() {
        ClusterMap map = map();
        store.obey(map, state.shard());
        awaitsMap &= map == null;
        obeyed = map != null && (obeyed || state.registered());
        roleSwitch.observe(state.shard(), state.self().nodeId());
        if (map != null && !started) {
            roleSwitch.configure(map, state.self().nodeId());
        }
    }

    private void takeRole(@Nullable ClusterMap map) {
        if (map != null && started) {
            roleSwitch.take(state.role(), map);
            if (state.role() instanceof Role.Leading && hasWriteQuorum() && !replies.areHeld()) {
                replies.hold();
            }
            // A master that may have been replaced keeps its data unchanged, so that it can resume as a replica.
            replication.freeze(isWaitingMaster());
        }
        updateRefusal();
    }

    /** Stops replicating, because a map that promotes this node is about to be applied. */
    void preparePromotion() {
        roleSwitch.preparePromotion(store.isSharded());
    }

    /** Resumes replicating if that map was not applied after all. */
    void endPromotion() {
        roleSwitch.endPromotion();
        takeRole(map());
    }

    boolean isWaitingMaster() {
        return map() != null && state.role() instanceof Role.Waiting && !replication.isReplica();
    }

    /** Takes a new node id, which also starts a new copy. */
    void rename() {
        Leader self = new Leader(
                platform.newId(), state.self().startId(), state.self().copyId());
        state = new QuorumState(self, state.endpoint(), state.map(), state.fence(), state.role(), state.leadership());
        copies.replace(true);
    }

    private void copyReplaced(boolean relink) {
        if (relink && identifiesLinks()) {
            roleSwitch.detach();
        }
        step(new QuorumEvent.CopyReplaced(copies.copyId()));
        takeRole(map());
        reportChanged.run();
    }

    /** Checks the deadlines, the disk and the configuration. Call at least every 100 ms while a reply waits. */
    void tick() {
        awaitsMap &= needsMap();
        if (started) {
            store.betweenScripts(() -> {
                copies.update(hasWriteQuorum());
                announceMembership();
            });
            fitness.sample(platform.nowMs(), copies.heldOffset());
            if (replies.areHeld()) {
                step(new QuorumEvent.Tick());
                replies.expire(platform.nowMs());
            }
            updateRefusal();
        }
    }

    private void announceMembership() {
        if (hasWriteQuorum() && member != store.isQuorumMember()) {
            member = !member;
            roleSwitch.detach();
            takeRole(map());
        }
    }

    /** Releases the replies that the replicas, and this node's own disk if it counts, have confirmed. */
    void advance() {
        if (replies.areHeld()) {
            replies.release(committed(), state.leadership().confirmed());
            updateRefusal();
        }
    }

    long committed() {
        return Math.min(state.committed(), copies.heldOffset());
    }

    /** Returns for how long this master has been unable to commit, or 0 if it can or its replicas are still synchronizing. */
    long blockedMs() {
        long nowMs = platform.nowMs();
        return state.blocker() == Blocker.TOO_FEW_COPIES
                ? 0
                : Math.max(state.blockedMs(nowMs), replies.overdueMs(nowMs));
    }

    boolean isServing() {
        if (map() == null) {
            return !awaitsMap || replication.isReplica();
        }
        if (state.role() instanceof Role.Leading) {
            long blockedMs = blockedMs();
            return state.blocker() != Blocker.TOO_FEW_COPIES && (blockedMs == 0 || blockedMs < replies.timeoutMs());
        }
        return state.role() instanceof Role.Following || (replication.isReplica() && !obeyed);
    }

    private void updateRefusal() {
        store.refuse(isServing() ? null : new QuorumInfo(this, store).refusal());
    }
}
