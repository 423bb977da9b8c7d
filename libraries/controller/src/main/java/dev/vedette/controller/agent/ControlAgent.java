package dev.vedette.controller.agent;

import dev.vedette.controller.Platform;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.Zones;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A data node's identity and newest map, and its exchange with the voters: maps come in, reports and proposals go out.
 *
 * <p>Outside quorum mode and cluster mode it is idle and has no file. A cluster-mode node that has met no other node has no voters, and applies
 * its own proposals. A callback receives null, or an error that is worded as Redis's are, without the {@code ERR} prefix.
 */
public final class ControlAgent {
    /** The period of the checks with a write quorum, which times replicas out. Other checks are not urgent. */
    private static final long QUORUM_TICK_MS = 50;

    private static final long TICK_MS = 500;
    private static final long PAUSE_MS = 250;

    /** The period while nothing waits for a replica, and the report has been healthy and unchanged for a while. */
    private static final long STEADY_TICK_MS = PAUSE_MS;

    /** The period instead while the polls are so long that the group must be resting. The next write or short poll ends it. */
    private static final long REST_TICK_MS = 2000;

    private final Platform platform;
    private final Store store;
    private final QuorumDriver driver;
    private final PromotionGate promotionGate;
    private final Promises promises;
    private final Proposer proposer;
    private final Reporter reporter;
    private final LineageKeeper lineage;
    private final List<Consumer<ClusterMap>> mapListeners = new ArrayList<>();
    private Zones zones = Zones.NONE;
    private String host;
    private boolean hostLearned;
    private long registeredVersion;
    private boolean ticking;
    private boolean resting;
    private Runnable cancelTick = () -> {};

    /** Reads the state file, if there is one. The exception's message is a complete log line. */
    public ControlAgent(Platform process, Store store) throws IOException {
        this.platform = process.withoutPauses(PAUSE_MS);
        this.store = store;
        StateFile stored = StateFile.read(platform, store.stateFile(), store.isSharded());
        Node listed = stored.map() == null ? null : stored.map().nodes().get(stored.nodeId());
        host = listed == null ? "" : listed.endpoint().host();
        Leader self = new Leader(stored.nodeId(), platform.newId(), platform.newId());
        QuorumState initial = QuorumState.start(self, store.endpoint(host), stored.map(), stored.fence());
        driver = new QuorumDriver(platform, store, initial, this::mapAccepted, this::reportChanged);
        lineage = new LineageKeeper(store, initial, stored.lineage());
        promotionGate = new PromotionGate(platform, store, driver);
        promises = new Promises(platform, store, driver, lineage, stored.founding());
        proposer = new Proposer(store, driver, promises);
        reporter = new Reporter(platform.clock(), store, driver, promises, proposer, lineage);
    }

    public Store store() {
        return store;
    }

    public String nodeId() {
        return state().self().nodeId();
    }

    /** Returns the map that the node obeys, or null. It may be from before this start: see {@link QuorumState#role}. */
    public @Nullable ClusterMap map() {
        return driver.map();
    }

    public QuorumState state() {
        return driver.state();
    }

    public QuorumInfo info() {
        return new QuorumInfo(driver, store);
    }

    /** Returns whether this is a cluster-mode node without voters. */
    public boolean isLone() {
        return promises.isLone();
    }

    // ------------------------------------------------------------------ maps

    /** Adds a listener that runs after the node has taken its role in a new map. No script is running then. */
    public void onMap(Consumer<ClusterMap> listener) {
        mapListeners.add(listener);
    }

    /** Delivers a committed map. An outdated one is ignored without an error. */
    public void put(ClusterMap map, Consumer<@Nullable String> done) {
        keepTicking();
        ClusterMap own = map();
        if (map.sharded() != store.isSharded()) {
            done.accept("The map is for a server with cluster-enabled " + (map.sharded() ? "yes" : "no"));
        } else if (own == null && map.sharded() && !map.nodes().containsKey(nodeId())) {
            // A new server is still loading, and the map was sent to its predecessor at this address.
            done.accept("This node is not a member of cluster " + map.clusterId());
        } else if (own == null && !map.mayBelongTo(store.groupId())) {
            done.accept("This node belongs to group " + store.groupId());
        } else if (own == null && state().accepts(map)) {
            promises.putFirst(map, done);
        } else if (own == null || !state().isForeign(map)) {
            promotionGate.deliver(map, () -> done.accept(null));
        } else if (isAdmittedBy(map)) {
            store.betweenScripts(() -> join(map));
            done.accept(null);
        } else {
            done.accept("This node belongs to cluster " + own.clusterId());
        }
    }

    /** A reset draws a new shard id, so the cluster that a node has left cannot take it back. */
    private boolean isAdmittedBy(ClusterMap map) {
        Shard own = state().shard();
        Shard listed = map.shardOf(nodeId());
        return isLone() && own != null && listed != null && listed.id().equals(own.id());
    }

    /** Takes the cluster's map, and claims the unowned slots that were added here during the admission. */
    private void join(ClusterMap map) {
        Shard own = state().shard();
        if (own == null || !isAdmittedBy(map)) {
            return;
        }
        SlotSet unowned = map.shards().values().stream().map(Shard::slots).reduce(own.slots(), SlotSet::minus);
        adopt(map);
        if (!unowned.isEmpty()) {
            submit(new MapChange.AddSlots(own.id(), unowned), error -> {
                if (error != null) {
                    platform.warn("Could not bring this node's slots into the cluster: " + error);
                }
            });
        }
    }

    /** Replaces the map without any check, when a lone node joins a cluster or is reset. Call between scripts. */
    public void adopt(ClusterMap map) {
        proposer.fail("The node has joined another cluster");
        registeredVersion = 0;
        driver.step(new QuorumEvent.MapAdopted(map));
    }

    /**
     * Makes this cluster-mode node a master that knows no other node. Call between scripts, and before removing any data.
     *
     * @param newNodeId whether to change the id and restart the epochs, as CLUSTER RESET HARD does
     */
    public void becomeLone(boolean newNodeId) {
        if (newNodeId) {
            driver.rename();
        } else {
            driver.copies.replace(true); // the former shard may still list the copy
        }
        ClusterMap former = map();
        long epoch = newNodeId || former == null ? 1 : former.currentEpoch();
        adopt(ClusterMap.ofLoneNode(
                platform.newId(), platform.newId(), store.wantedQuorum(), state().self(), state().endpoint(), epoch));
    }

    private void mapAccepted(ClusterMap map) {

        lineage.mapAccepted(state());
        observeEpoch(store.condition().linked());
        promises.mapAccepted(map);
        List.copyOf(mapListeners).forEach(listener -> listener.accept(map));
        proposer.mapAccepted();
        store.mapSettled(map);
        checkNodeId(map);
        proposer.applyLocally();
    }

    /** Gives up the node id if another process has registered under it, which happens when a directory is cloned. */
    private void checkNodeId(ClusterMap map) {
        Node listed = state().entry();
        if (state().registered()) {
            registeredVersion = map.version();
        } else if (listed != null
                && registeredVersion > 0
                && listed.registeredAt() > registeredVersion
                && !map.sharded()) {
            platform.warn("The server at " + listed.endpoint()
                    + " has registered with this node's id, probably from a copy of " + store.stateFile()
                    + ". This server rejoins as a new node.");
            registeredVersion = 0;
            driver.rename();
            promises.file.save();
        }
    }

    /** Writes and fsyncs the state file. */
    public void save(Consumer<@Nullable String> done) {
        promises.file.save(done);
    }

    // ------------------------------------------------------------------ the voters

    /**
     * Proposes a change until a map shows its outcome. It is applied at most once. {@code done} may run before this method has returned, and
     * does not run while the voters have no majority.
     */
    public void submit(MapChange change, Consumer<@Nullable String> done) {
        // A master that has just given away its last slot may still hold replies.
        Future<?> ready =
                change instanceof MapChange.Replicate ? drain(store.replies().timeoutMs()) : Future.succeededFuture();
        ready.onSuccess(_ -> {
            proposer.submit(change, done);
            reportChanged();
        });
    }

    public boolean isPending(Class<? extends MapChange> type) {
        return proposer.isPending(type);
    }

    /** Durably accepts the founding unless the node has accepted another. The report then shows the accepted one. */
    public void found(Founding proposed, Consumer<@Nullable String> done) {
        keepTicking();
        promises.found(proposed, done.andThen(_ -> reportChanged()));
    }

    /** Durably promises to ignore maps of earlier generations. */
    public void fence(long generation, Consumer<@Nullable String> done) {
        promises.fence(generation, done);
        reportChanged();
    }

    /** Returns the outcome of a method with a callback as a future, which completes with the node's report. */
    public Future<NodeReport> outcome(Consumer<Consumer<@Nullable String>> action) {
        Promise<@Nullable String> error = Promise.promise();
        action.accept(error::complete);
        return error.future()
                .compose(text -> text == null ? Future.succeededFuture(report()) : Future.failedFuture(text));
    }

    /** Returns the zones of the cluster's nodes, as the Raft leader last sent them. */
    public Zones zones() {
        ClusterMap map = map();
        return map != null && map.isShardedGroup() ? Zones.ofHosts(map) : zones;
    }

    public void setZones(Zones next) {
        if (!next.equals(zones)) {
            zones = next;
            reporter.zonesReceived(next);
        }
    }

    public NodeReport report() {
        return reporter.report();
    }

    /** Returns the report as soon as its sequence differs from this one, or at the timeout. */
    public Future<NodeReport> poll(long sequence, long timeoutMs) {
        setResting(!store.isSharded() && timeoutMs > 2 * REST_TICK_MS);
        keepTicking();
        return reporter.poll(sequence, timeoutMs);
    }

    private void reportChanged() {
        reporter.changed();
    }

    /** Learns this node's address from a peer. The first one stays, unless it is a loopback address and this one is not. */
    public void reachedAt(String address) {
        if (!hostLearned || (isLoopback(host) && !isLoopback(address))) {
            hostLearned = true;
            host = address;
            refresh();
        }
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.equals("::1") || address.equals("0:0:0:0:0:0:0:1");
    }

    // ------------------------------------------------------------------ the store

    /** Gives the server its first role. {@code loaded} is null if its data has no replication position. */
    public void start(Store.@Nullable Loaded loaded) {
        if (loaded != null && map() != null) {
            lineage.loaded(loaded.replid());
            promises.file.save();
        }
        driver.start(loaded);
        if (store.isSharded() && map() == null) {
            becomeLone(false);
        }
        proposer.applyLocally();
        refresh();
    }

    /** Catches up with the time and the store. Call after a change of the configuration or of a plain server's role. */
    public void refresh() {
        driver.tick();
        recordEpoch(store.condition().linked());
        Endpoint endpoint = store.endpoint(host);
        if (!endpoint.equals(state().endpoint())) {
            driver.step(new QuorumEvent.EndpointChanged(endpoint));
            store.betweenScripts(proposer::applyLocally);
        }
        reportChanged();
        if (map() != null || store.wantedQuorum().enabled() || reporter.isPolled()) {
            keepTicking();
        }
    }

    /**
     * Call when the state of the master link has changed.
     *
     * @param cameUp whether the link to the map's master has just come up, which is reported without waiting for a tick
     */
    public void linkChanged(boolean cameUp) {
        if (cameUp) {
            refresh();
        } else {
            boolean linked = store.condition().linked();
            recordEpoch(linked);
            if (!linked) {
                reportChanged();
            }
        }
    }

    private void recordEpoch(boolean synced) {
        if (observeEpoch(synced)) {
            promises.file.save();
        }
    }

    private boolean observeEpoch(boolean synced) {
        driver.observeData(synced);
        return driver.isStarted() && !isLone() && lineage.observe(state(), synced);
    }

    /**
     * Returns the end of this node's stream for a replica that catches up, or null if the data is not from its shard. The previous history
     * is left out unless a master of the shard wrote the current one: a node without a role may have run FLUSHALL under an ID of its own.
     */
    public Siblings.@Nullable Position position(String clusterId, String previousReplid, long forkOffset) {
        ClusterMap map = map();
        Shard shard = state().shard();
        var epochs = lineage.stored().epochs();
        if (map == null || shard == null || !map.clusterId().equals(clusterId) || epochs.isEmpty()) {
            return null;
        }
        boolean fromMaster = epochs.stream().anyMatch(epoch -> epoch.replid().equals(store.replid()));
        return new Siblings.Position(
                shard.epoch(), store.replid(), store.offset(), previousReplid, fromMaster ? forkOffset : -1);
    }

    public LineageKeeper lineage() {
        return lineage;
    }

    private void keepTicking() {
        if (!ticking) {
            ticking = true;
            boolean relaxed = store.isSharded()
                    && !driver.hasWriteQuorum()
                    && !store.wantedQuorum().enabled();
            cancelTick = platform.clock().after(relaxed ? TICK_MS : quorumTickMs(), () -> {
                ticking = false;
                refresh();
            });
        }
    }

    private long quorumTickMs() {
        if (!reporter.isSteady() || (store.replies().areHeld() && !isCommitted())) {
            return QUORUM_TICK_MS;
        }
        // The first tick after a write must come before its replicas time out.
        return resting && reporter.isPolled()
                ? REST_TICK_MS
                : Math.clamp(store.replicaLimits().timeoutMs() / 2, QUORUM_TICK_MS, STEADY_TICK_MS);
    }

    private void setResting(boolean now) {
        boolean ended = resting && !now;
        resting = now;
        if (ended) {
            cancelTick.run();
            ticking = false;
            keepTicking();
        }
    }

    /** Returns the time on which {@link Store.Replies} deadlines are based. */
    public long nowMs() {
        return platform.nowMs();
    }

    /** Call when a master has closed its {@linkplain ReplyRounds rounds}. */
    public void streamAdvanced() {
        setResting(false);
        driver.step(new QuorumEvent.Tick());
    }

    /** Call when the fsynced offset has grown. */
    public void diskAdvanced() {
        driver.advance();
    }

    /** Returns true if this master has no uncommitted change, and no read that waits for its confirmation. */
    public boolean isCommitted() {
        return (!driver.hasWriteQuorum() && driver.identifiesLinks())
                || (driver.committed() >= store.offset() && store.replies().awaitedConfirmation() == 0);
    }

    /** Completes between scripts: with true once the replies that are held now have been released, or with false at the timeout. */
    public Future<Boolean> drain(long timeoutMs) {
        return new Drain(platform, store, driver, platform.nowMs() + timeoutMs).start();
    }

    public CountedLinks links() {
        return driver.links;
    }

    /** Returns this replica's identity for its master, or null if it follows none. */
    public @Nullable CopyIdentity identity() {
        ClusterMap map = map();
        return map != null && state().role() instanceof Role.Following following
                ? driver.copies.identity(map.clusterId(), following.epoch(), nodeId())
                : null;
    }

    /** Call once per full sync, before it removes or replaces any data. */
    public void fullSyncBegins() {
        driver.copies.fullSyncBegins();
    }

    /** Call when the whole snapshot of a full sync is being served. */
    public void fullSyncEnded() {
        driver.copies.fullSyncEnded(driver.hasWriteQuorum() && identity() != null);
        recordEpoch(true);
    }

    /** Call when the master's stream was applied only in part, and the link is being closed. */
    public void streamRejected() {
        driver.copies.replace(false);
    }

    /** Call when the server stops, with the replication ID if a clean shutdown has saved the data. Blocks. */
    public void stop(@Nullable String savedReplid) {
        if (savedReplid != null) {
            promises.file.flush(); // only the lineage links that ID to the shard's history
        }
        driver.copies.stop(driver.isStarted() && driver.hasWriteQuorum() ? savedReplid : null);
    }
}
