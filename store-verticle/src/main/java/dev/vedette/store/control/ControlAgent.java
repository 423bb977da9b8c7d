package dev.vedette.store.control;

import dev.vedette.bus.local.CopyIdentity;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.client.ClientState;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.role.Failover;
import dev.vedette.store.role.ReplicationOutbox;
import dev.vedette.store.role.ReplicationReports;
import dev.vedette.store.role.Roles;
import dev.vedette.store.session.Session;
import dev.vedette.store.snapshot.ReplicationPoint;
import dev.vedette.store.snapshot.SnapshotEnvironment;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's identity and newest map, and its exchange with the voters: maps come in, reports and proposals go out.
 *
 * <p>Outside quorum mode and cluster mode it is idle and has no file. A cluster-mode node that has met no other node has
 * no voters, and applies its own proposals. Errors are worded as Redis errors without the {@code ERR} prefix.
 */
public final class ControlAgent {

    /** The period of the checks with a write quorum, which times replicas out. Other checks are not urgent. */
    private static final long QUORUM_TICK_MILLIS = 50;

    private static final long TICK_MILLIS = 500;

    private final Instance instance;
    private final ServerConfig config;
    private final Dataset dataset;
    private final ClientState clients;
    private final Dispatcher dispatcher;
    private final StateFile file;
    private final OwnEndpoint endpoint;
    private final QuorumDriver driver;
    private final Promises promises;
    private final Proposer proposer;
    private final Reporter reporter;
    private final QuorumDirective directive;
    private final List<Consumer<ClusterMap>> mapListeners = new ArrayList<>();

    /** A first map that is being stored. The node obeys it only once a restart would remember it. */
    private @Nullable ClusterMap firstMap;

    private long registeredVersion;
    private boolean ticking;

    /**
     * Reads the state file, if there is one.
     *
     * @throws FatalConfigException if the file cannot be used
     */
    public ControlAgent(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            Dispatcher dispatcher,
            Roles roles,
            ReplicationOutbox outbox,
            SnapshotEnvironment environment)
            throws FatalConfigException {
        this.instance = instance;
        this.config = instance.config;
        this.dataset = dataset;
        this.clients = clients;
        this.dispatcher = dispatcher;
        StateFile.Contents stored = StateFile.read(config);
        String nodeId = stored == null ? ReplicationState.newReplid() : stored.nodeId();
        ClusterMap map = stored == null ? null : stored.map();
        Node listed = map == null ? null : map.nodes().get(nodeId);
        file = new StateFile(config, environment, this::contents);
        endpoint = new OwnEndpoint(
                config, dataset, listed == null ? "" : listed.endpoint().host());
        QuorumState initial =
                QuorumState.start(new Leader(nodeId, ReplicationState.newReplid(), ""), endpoint.current(), map);
        driver = new QuorumDriver(instance, dataset, clients, dispatcher, roles, outbox, initial, new Changes());
        promises = new Promises(instance, dataset, driver, file);
        proposer = new Proposer(dataset, dispatcher, driver, file, promises);
        reporter = new Reporter(instance, dataset, driver, promises, proposer);
        directive = new QuorumDirective(instance, dataset, roles, driver, proposer);
        if (stored != null) {
            promises.reset(stored.founding());
            driver.step(new QuorumEvent.Fenced(stored.fence()));
        }
        if (map != null && !map.released()) {
            directive.restore(map);
        }
    }

    /**
     * Connects the agent to the rest of the server.
     *
     * @param rewrite persists the configuration, as Sentinel has a server do after changing its role
     */
    public void connect(ReplicationReports reports, ReplicationOutbox outbox, Failover failover, Runnable rewrite) {
        directive.rewriteWith(rewrite);
        reports.listen(driver);
        outbox.onRejected(driver::streamRejected);
        onMap(map -> failover.mapChanged());
        failover.delegate(new MapFailover(this, driver, dataset));
        dataset.appendOnly.progress.onProgress(driver::advance);
        dataset.control.info = () -> driver.info().fields(clients.commits.isEnabled() ? dataset.gate.heldClients() : 0);
        config.onChange(
                changed -> {
                    String refusal = directive.changed();
                    keepTicking();
                    reporter.changed();
                    return refusal;
                },
                "write-quorum");
        config.onChange(
                changed -> {
                    updateEndpoint();
                    return null;
                },
                "cluster-announce-ip",
                "cluster-announce-hostname",
                "cluster-announce-port",
                "cluster-announce-tls-port",
                "cluster-announce-bus-port",
                "cluster-replica-no-failover");
        config.onChange(
                changed -> {
                    if (map() != null) {
                        file.save();
                    }
                    return null;
                },
                "dir",
                "port",
                "tls-port");
    }

    private StateFile.Contents contents() {
        QuorumState state = state();
        return new StateFile.Contents(
                StateFile.FORMAT,
                nodeId(),
                firstMap != null ? firstMap : state.map(),
                promises.accepted(),
                state.fence());
    }

    // ------------------------------------------------------------------ the map

    public String nodeId() {
        return state().self().nodeId();
    }

    /** Returns the map that the node obeys, or null. It may be from before this start: see {@link QuorumState#role}. */
    public @Nullable ClusterMap map() {
        return driver.map();
    }

    /** Returns the node's identity, role and newest map. */
    public QuorumState state() {
        return driver.state();
    }

    /** Adds a listener that runs after the node has taken its role in a new map. No script is running then. */
    public void onMap(Consumer<ClusterMap> listener) {
        mapListeners.add(listener);
    }

    /** Delivers a committed map. {@code done} receives null, also for an outdated map, or the reason for refusing it. */
    public void put(ClusterMap map, Consumer<@Nullable String> done) {
        keepTicking();
        if (map.sharded() != config.getBool("cluster-enabled")) {
            done.accept("The map is for a server with cluster-enabled " + (map.sharded() ? "yes" : "no"));
        } else if (map() == null && state().accepts(map)) {
            putFirst(map, done);
        } else if (state().isForeign(map) && isAdmittedBy(map)) {
            dispatcher.scripts().afterwards(() -> join(map));
            done.accept(null);
        } else if (state().isForeign(map)) {
            done.accept("This node belongs to cluster "
                    + Objects.requireNonNull(map()).clusterId());
        } else {
            dispatcher.scripts().afterwards(() -> driver.step(new QuorumEvent.MapReceived(map)));
            done.accept(null);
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
        SlotSet unowned = own.slots();
        for (Shard shard : map.shards().values()) {
            unowned = unowned.isEmpty() ? unowned : unowned.minus(shard.slots());
        }
        adopt(map);
        if (!unowned.isEmpty()) {
            submit(new MapChange.AddSlots(own.id(), unowned), error -> {
                if (error != null) {
                    instance.log.log(Level.WARNING, "Could not bring this node's slots into the cluster: " + error);
                }
            });
        }
    }

    private void putFirst(ClusterMap map, Consumer<@Nullable String> done) {
        firstMap = map;
        file.save(error -> dispatcher.scripts().afterwards(() -> {
            instance.clock.tick();
            if (error == null) {
                driver.step(new QuorumEvent.MapReceived(map));
            }
            firstMap = null;
            done.accept(error);
        }));
    }

    /** Replaces the map without any check, when a lone node joins a cluster or is reset. */
    public void adopt(ClusterMap map) {
        dispatcher.scripts().afterwards(() -> {
            proposer.fail("The node has joined another cluster");
            promises.reset(null);
            registeredVersion = 0;
            driver.step(new QuorumEvent.MapAdopted(map));
        });
    }

    /** Writes the state file. {@code done} receives null once it is fsynced, or else the error. */
    public void save(Consumer<@Nullable String> done) {
        file.save(done);
    }

    /**
     * Makes this cluster-mode node a master that knows no other node. Call between scripts.
     *
     * @param newNodeId whether to change the id and restart the epochs, as CLUSTER RESET HARD does
     */
    public void becomeLone(boolean newNodeId) {
        if (newNodeId) {
            driver.rename(ReplicationState.newReplid());
        } else {
            driver.copies.replace(); // the former shard may still list the copy that the reset empties
        }
        ClusterMap former = map();
        adopt(ClusterMap.ofLoneNode(
                ReplicationState.newReplid(),
                ReplicationState.newReplid(),
                driver.wantedQuorum(),
                state().self(),
                state().endpoint(),
                newNodeId || former == null ? 1 : former.currentEpoch()));
    }

    /** Returns whether this is a cluster-mode node without voters. */
    public boolean isLone() {
        return promises.isLone();
    }

    private final class Changes implements QuorumDriver.Listener {
        @Override
        public void mapAccepted(ClusterMap map) {
            promises.mapAccepted(map);
            file.save();
            List.copyOf(mapListeners).forEach(listener -> listener.accept(map));
            proposer.mapAccepted();
            directive.follow(map);
            checkNodeId(map);
            proposer.applyLocally();
        }

        @Override
        public void roleTaken() {
            directive.rewriteConfigSoon();
        }

        @Override
        public void reportChanged() {
            reporter.changed();
        }
    }

    /** Gives up the node id if another process has registered under it, which happens when a directory is cloned. */
    private void checkNodeId(ClusterMap map) {
        Node listed = map.nodes().get(nodeId());
        if (state().registered()) {
            registeredVersion = map.version();
        } else if (listed != null
                && registeredVersion > 0
                && listed.registeredAt() > registeredVersion
                && !map.sharded()) {
            instance.log.log(
                    Level.WARNING,
                    "The server at " + listed.endpoint()
                            + " has registered with this node's id, probably from a copy of " + StateFile.path(config)
                            + ". This server rejoins as a new node.");
            registeredVersion = 0;
            driver.rename(ReplicationState.newReplid());
            file.save();
        }
    }

    // ------------------------------------------------------------------ proposals

    /**
     * Proposes a change until a map shows its outcome. It is applied at most once.
     *
     * @param done receives null, or the reason for the refusal. It may run before this method has returned,
     *     and does not run while the voters have no majority
     */
    public void submit(MapChange change, Consumer<@Nullable String> done) {
        proposer.submit(change, done);
        reporter.changed();
    }

    // ------------------------------------------------------------------ founding and fencing

    /**
     * Accepts the founding unless the node has accepted another. {@code done} receives null once {@link #founding} is on
     * disk, or the reason why the node accepts none.
     */
    public void found(Founding proposed, Consumer<@Nullable String> done) {
        keepTicking();
        promises.found(proposed, firstMap != null ? firstMap : map(), done.andThen(error -> reporter.changed()));
    }

    /** Returns the founding that this node has durably accepted, or null. */
    public @Nullable Founding founding() {
        return promises.founding();
    }

    /** Durably promises to ignore maps of earlier generations. {@code done} receives null, or the reason for refusing. */
    public void fence(long generation, Consumer<@Nullable String> done) {
        promises.fence(generation, done);
        reporter.changed();
    }

    // ------------------------------------------------------------------ reports

    /** Notes that a voter has reached this node on this connection, which may reveal the node's own address. */
    public void reachedBy(Session voter) {
        voter.options.voter = true;
        endpoint.reachedBy(voter);
        updateEndpoint();
        keepTicking();
    }

    /** Notes that another node has reached this one at this address. */
    public void reachedAt(String host) {
        endpoint.reachedAt(host);
        updateEndpoint();
    }

    private void updateEndpoint() {
        if (!endpoint.current().equals(state().endpoint())) {
            driver.step(new QuorumEvent.EndpointChanged(endpoint.current()));
            dispatcher.scripts().afterwards(proposer::applyLocally);
            reporter.changed();
        }
    }

    /** Returns the node's current report for the voters. */
    public NodeReport report() {
        return reporter.report();
    }

    /** Runs the listener whenever the report may have changed, until {@link #unwatchReport}. */
    public void watchReport(Runnable listener) {
        reporter.watch(listener);
    }

    public void unwatchReport(Runnable listener) {
        reporter.unwatch(listener);
    }

    // ------------------------------------------------------------------ the server's life cycle

    /**
     * Gives the server its first role, after it has loaded its data.
     *
     * @param loaded the verified replication position of that data, or null
     */
    public void start(@Nullable ReplicationPoint loaded, boolean fromAof) {
        driver.start(loaded, fromAof);
        if (config.getBool("cluster-enabled") && map() == null) {
            becomeLone(false);
        }
        proposer.applyLocally();
        if (map() != null || driver.wantedQuorum().enabled()) {
            keepTicking();
        }
        reporter.changed();
    }

    private void keepTicking() {
        if (!ticking) {
            ticking = true;
            ClusterMap map = map();
            boolean relaxed = map != null
                    && map.sharded()
                    && !map.writeQuorum().enabled()
                    && !driver.wantedQuorum().enabled();
            instance.clock.after(relaxed ? TICK_MILLIS : QUORUM_TICK_MILLIS, this::tick);
        }
    }

    private void tick() {
        ticking = false;
        instance.clock.tick();
        driver.tick();
        updateEndpoint();
        file.retry();
        reporter.changed();
        if (map() != null || driver.wantedQuorum().enabled() || reporter.isWatched()) {
            keepTicking();
        }
    }

    /** Closes the round of replies at the end of an event-loop iteration. {@code again} schedules another such end. */
    public void endIteration(Runnable again) {
        if (!clients.commits.isCloseDue()) {
            return;
        }
        if (dispatcher.scripts().mustDefer()) {
            dispatcher.scripts().afterwards(again); // the script's changes are not in the stream yet
        } else {
            driver.closeRound();
        }
    }

    /** Call when a command has changed the role of a server that has no map. */
    public void roleChanged() {
        driver.updateRefusal();
    }

    /** Call once per full sync, before it removes or replaces any data. */
    public void fullSyncBegins() {
        driver.fullSyncBegins();
    }

    /** Call before an embedded server is stopped as if it had crashed. */
    public void halt() {
        driver.copies.halt();
    }

    /** Call when a clean shutdown has saved the data. Blocks. */
    public void shutDown() {
        if (driver.isStarted() && !dataset.persistence.isLoading()) {
            driver.copies.shutDown();
        }
    }

    // ------------------------------------------------------------------ the replication handshake

    /** Returns this replica's identity for its master, or null if it follows none in quorum mode. */
    public @Nullable CopyIdentity identity() {
        ClusterMap map = map();
        return map != null && state().role() instanceof Role.Following following
                ? new CopyIdentity(
                        map.clusterId(),
                        following.epoch(),
                        nodeId(),
                        driver.copies.copyId(),
                        driver.copies.nextCopyId())
                : null;
    }

    /** Returns why a replica with this identity, or with none, may not synchronize now, or null if it may. */
    public @Nullable String syncRefusal(@Nullable CopyIdentity replica) {
        if (replica == null) {
            return driver.isWaitingMaster() ? "Can't SYNC while this server waits for its role" : null;
        }
        return clients.commits.isEnabled() && state().acceptsReplica(replica.clusterId(), replica.epoch())
                ? null
                : "This server does not lead epoch " + replica.epoch() + " of cluster " + replica.clusterId();
    }
}
