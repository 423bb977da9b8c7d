package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Identity;
import dev.vedette.consensus.Voter;
import dev.vedette.consensus.VoterStatus;
import dev.vedette.sentinel.control.Dialer;
import dev.vedette.sentinel.control.HostPort;
import dev.vedette.sentinel.control.NodeLink;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.control.ProposalRelay;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs quorum mode for one master. Every input schedules {@link #update}, which compares the current facts with the
 * rules and starts whatever is missing, so a lost message or a failed step is simply repeated.
 */
final class QuorumGroup implements ConsensusMember.Listener {

    private static final long TICK_MS = 50;
    private static final long RETRY_MS = 300;

    /** How long the group keeps polling after a node's INFO has shown quorum mode; longer than two INFO periods. */
    private static final long ACTIVE_MS = 25_000;

    /** The INFO period for the master, through which new replicas are discovered. */
    private static final long DISCOVERY_MS = 500;

    /** How long founding may be impossible before the reason is logged. */
    private static final long QUIET_FOUNDING_MS = 5000;

    private static final int CLUSTER_ID_BYTES = 20;

    private final Environment environment;
    private final String name;
    private final Path directory;
    private final GroupFile file;
    private final GroupNodes nodes;
    private final GroupPeers peers;
    private final GroupViews views;
    private final ProposalRelay relay = new ProposalRelay();

    /** The names of the asynchronous steps that are in progress or waiting for their retry. */
    private final Set<String> running = new HashSet<>();

    private KnownMaps maps = KnownMaps.NONE;
    private String address = "";
    private @Nullable ConsensusMember member;

    /** The cluster whose Raft files were in the directory when it was opened, or empty. */
    private String inherited = "";

    /** The cluster id last seen in a node's INFO, or empty. */
    private String hinted = "";

    /** True if the master was started with a write quorum, and so has never been a classic master. */
    private boolean masterAwaitsGroup;

    private @Nullable ClusterMap viewed;
    private VoterStatus.@Nullable Role loggedRole;
    private @Nullable String loggedError;
    private @Nullable String loggedObstacle;
    private long activeSinceMs;
    private long activeUntilMs = -1;
    private long discoveryDueMs;
    private long timer = -1;
    private boolean loaded;
    private boolean scheduled;
    private boolean closed;

    QuorumGroup(
            Environment environment,
            String name,
            Path directory,
            WorkerExecutor disk,
            Dialer dialer,
            PeerChannel channel) {
        this.environment = environment;
        this.name = name;
        this.directory = directory;
        this.file = new GroupFile(environment, disk, directory);
        this.nodes = new GroupNodes(environment, dialer, this::schedule);
        this.peers = new GroupPeers(environment, channel, name, this::statusReceived);
        this.views = new GroupViews(environment, nodes);
    }

    /** Reads the stored maps. A map without any monitored node belongs to a deployment that had this name before. */
    Future<Void> load() {
        return file.load().map(contents -> {
            address = contents.address();
            maps = contents.maps();
            ClusterMap live = maps.live();
            Master master = master();
            if (live != null
                    && master != null
                    && live.nodes().values().stream()
                            .map(node -> nodes.locate(node.endpoint(), master))
                            .noneMatch(found -> found == null || master.nodeAt(found) != null)) {
                maps = maps.withoutGroup();
            }
            loaded = true;
            return null;
        });
    }

    // ------------------------------------------------------------------ inputs

    /** Records that a node's INFO shows quorum mode, and suspends classic failover at once if it names a group. */
    void hint(String clusterId) {
        activeUntilMs = environment.nowMs() + ACTIVE_MS;
        hinted = maps.isCurrent(clusterId) ? clusterId : hinted;
        Master master = master();
        if (master != null && master.quorum() == null && maps.isCurrent(hinted)) {
            submit(QuorumView.NO_MAP);
        }
        schedule();
    }

    Future<Buffer> receiveStatus(Buffer body) {
        return peers.receive(body);
    }

    Future<Buffer> receiveRaft(Buffer body) {
        return member == null ? Future.failedFuture("this sentinel is not ready") : member.receive(body);
    }

    private void statusReceived(PeerStatus peer) {
        Master master = master();
        ClusterMap live = maps.live();
        if (!closed && master != null && live != null && peer.follows().equals(live.clusterId())) {
            boolean down = peer.downEpoch() == live.onlyShard().epoch();
            Address judged = master.currentAddress();
            environment.events().accept(at -> new Event.OpinionReceived(at, name, peer.runId(), judged, down));
        }
        schedule();
    }

    @Override
    public void onMap(ClusterMap map) {
        if (!isForeign(map.clusterId())) {
            learn(map);
        }
    }

    @Override
    public void onStatus(VoterStatus status) {
        if (status.error() != null && !status.error().equals(loggedError)) {
            log(status.error());
        }
        if (status.role() == VoterStatus.Role.LEADER && loggedRole != status.role()) {
            log("This sentinel is the Raft leader in term " + status.term());
        }
        loggedError = status.error();
        loggedRole = status.role();
        schedule();
    }

    /** Adopts a committed map. The nodes get it first, because writes may be waiting for it. */
    void learn(ClusterMap map) {
        maps = maps.learn(map);
        nodes.forEachReachable((link, report) -> link.deliver(maps.mapFor(report)));
        schedule();
    }

    /** Proposes the promotion that the state machine has selected, unless the map has moved to another epoch. */
    void promote(Effect.Promote order) {
        ClusterMap live = maps.live();
        Master master = master();
        NodeReport chosen = nodes.report(order.replica());
        if (live != null
                && master != null
                && member != null
                && chosen != null
                && live.onlyShard().epoch() < order.epoch()) {
            boolean masterDown = master.node().health().down();
            var _ = member.propose(new PromotionRules(live, nodes.reports()).promotion(chosen, masterDown, false));
        }
    }

    void schedule() {
        if (!scheduled) {
            scheduled = true;
            environment.context().runOnContext(v -> {
                scheduled = false;
                update();
            });
        }
    }

    // ------------------------------------------------------------------ the update

    void update() {
        Master master = master();
        if (closed || !loaded || master == null) {
            return;
        }
        if (isActive()) {
            run(master);
        } else if (timer >= 0) {
            var _ = suspend();
        }
        publishView();
    }

    boolean isActive() {
        return maps.live() != null || maps.accepted() != null || environment.nowMs() < activeUntilMs;
    }

    private void run(Master master) {
        if (timer < 0) {
            timer = environment.context().owner().setPeriodic(TICK_MS, id -> update());
            activeSinceMs = environment.nowMs();
        }
        address = announcedAddress(master);
        pollNodes(master);
        file.update(new GroupFile.Contents(address, maps), this::schedule);
        ConsensusMember voter = member;
        if (voter == null) {
            if (!address.isEmpty()) {
                step("open", this::open);
            }
            return;
        }
        voter.setAddress(address);
        ClusterMap live = maps.live();
        if (live != null) {
            ClusterMap own = voter.map();
            if (own != null && own.clusterId().equals(live.clusterId()) && own.version() > live.version()) {
                // The voter delivered this map while its group was not confirmed yet.
                learn(own);
            }
            vote(voter, live);
        }
        if (mustLeave(voter.identity(), master)) {
            step("leave", voter::leave);
        } else if (live == null || voter.identity().clusterId() == null) {
            found(voter, master);
        }
        peers.publish(self(master), master, voter.status().voters());
    }

    private Future<?> open() {
        return ConsensusMember.open(environment.context(), directory.resolve("raft"), address, peers::carry, this)
                .compose(opened -> {
                    if (closed || timer < 0) {
                        return opened.close();
                    }
                    member = opened;
                    inherited = Objects.requireNonNullElse(opened.identity().clusterId(), "");
                    return Future.succeededFuture();
                });
    }

    private void pollNodes(Master master) {
        nodes.watch(master);
        nodes.forEachReachable((link, report) -> {
            link.deliver(maps.mapFor(report));
            if (maps.isBehind(report)) {
                step(
                        "fetch " + report.nodeId() + " " + report.mapVersion(),
                        () -> link.fetchMap().onSuccess(stored -> stored.ifPresent(this::learn)));
            }
        });
        NodeReport report = nodes.report(master.node().address());
        if (report != null) {
            masterAwaitsGroup = report.wantedQuorum().enabled()
                    && !report.serving()
                    && master.node().role() == Info.Role.MASTER
                    && report.clusterId().isEmpty();
        }
        if (environment.nowMs() >= discoveryDueMs) {
            discoveryDueMs = environment.nowMs() + DISCOVERY_MS;
            if (!master.node().health().down()) {
                environment.links().info(master.linkTo(master.node().address()), Info.Role.MASTER);
            }
        }
    }

    /** Relays the nodes' proposals and, on the leader, resumes a restarted master and maintains the voters. */
    private void vote(ConsensusMember voter, ClusterMap live) {
        if (!hasMajority()) {
            return;
        }
        List<NodeReport> reports = nodes.reports();
        List<MapChange> open = new ArrayList<>();
        reports.stream()
                .filter(report -> report.clusterId().equals(live.clusterId()))
                .forEach(report -> open.addAll(report.proposals()));
        Master master = master();
        if (isLeading() && master != null) {
            MapChange resumption = new PromotionRules(live, reports).resumption();
            if (resumption != null) {
                step("resume", () -> voter.propose(resumption));
            }
            MembershipRules.Change change =
                    MembershipRules.next(live.clusterId(), voter.status().voters(), self(master), peers.statuses());
            if (change != null) {
                step("voters", () -> changeVoters(voter, change));
            }
        }
        relay.due(open, live, isLeading(), environment.nowMs()).forEach(voter::propose);
    }

    private Future<?> changeVoters(ConsensusMember voter, MembershipRules.Change change) {
        return voter.changeVoters(change.added(), change.removedId())
                .onSuccess(done -> log((change.removedId() == null ? "Added" : "Replaced") + " the voter at "
                        + change.added().address()));
    }

    /** Returns true for Raft files that are left from before SENTINEL REMOVE, until a node confirms their group. */
    private boolean isForeign(String clusterId) {
        return clusterId.equals(inherited) && !maps.isFollowed(clusterId);
    }

    private boolean mustLeave(Identity identity, Master master) {
        String own = identity.clusterId();
        ClusterMap live = maps.live();
        if (own == null) {
            return false;
        }
        if (live != null && live.clusterId().equals(own)) {
            return identity.generation() < live.generation();
        }
        if (!maps.isCurrent(own)) {
            // The last map must be on disk before the Raft log is deleted.
            return !file.saved().maps().isCurrent(own);
        }
        return isForeign(own)
                && nodes.report(master.node().address()) != null
                && nodes.reports().stream().noneMatch(report -> own.equals(report.clusterId()));
    }

    // ------------------------------------------------------------------ founding

    private void found(ConsensusMember voter, Master master) {
        FoundingRules rules = foundingRules(master);
        Founding offered = rules.toAccept();
        Founding accepted = maps.accepted();
        NodeLink arbiter = nodes.link(master.node().address());
        if (offered != null) {
            maps = maps.accept(offered);
            schedule();
        } else if (accepted != null) {
            if (voter.identity().clusterId() == null && rules.mayStart()) {
                step(
                        "start",
                        () -> voter.found(accepted)
                                .onSuccess(done -> log("Founded cluster " + accepted.clusterId() + " with the voters "
                                        + String.join(" ", accepted.voters().values()))));
            }
        } else if (maps.live() == null && arbiter != null) {
            String obstacle = rules.obstacle();
            if (obstacle == null) {
                step("propose", () -> arbiter.found(rules.proposal(newClusterId())));
            } else if (rules.isWanted()
                    && !obstacle.equals(loggedObstacle)
                    && environment.nowMs() - activeSinceMs > QUIET_FOUNDING_MS) {
                loggedObstacle = obstacle;
                log("Cannot start quorum mode yet: " + obstacle);
            }
        }
    }

    FoundingRules foundingRules(Master master) {
        NodeReport own = master.node().role() == Info.Role.MASTER
                ? nodes.report(master.node().address())
                : null;
        Map<String, NodeReport> replicas = new LinkedHashMap<>();
        for (Replica replica : master.replicas()) {
            NodeReport report = nodes.report(replica.address());
            if (report != null && replica.node().role() == Info.Role.REPLICA) {
                replicas.put(report.nodeId(), report);
            }
        }
        return new FoundingRules(
                maps,
                self(master),
                peers.statuses(),
                master.sentinels().size() + 1,
                own,
                List.copyOf(replicas.values()));
    }

    private static String newClusterId() {
        byte[] id = new byte[CLUSTER_ID_BYTES];
        new SecureRandom().nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    // ------------------------------------------------------------------ outputs

    private void publishView() {
        Master master = master();
        ClusterMap live = maps.live();
        ClusterMap last = viewed == null ? null : maps.retired(viewed.clusterId());
        viewed = live;
        if (master != null && last != null && last.released()) {
            submit(views.of(last, master, false, false, null));
            master = master();
        }
        if (master != null) {
            submit(
                    live != null
                            ? views.of(live, master, isLeading(), hasMajority(), leaderId(live))
                            : expectsGroup() ? QuorumView.NO_MAP : null);
        }
    }

    /** Returns true if a group exists or is being founded, so that a classic failover could conflict with it. */
    private boolean expectsGroup() {
        return isActive()
                && (maps.accepted() != null
                        || masterAwaitsGroup
                        || maps.isCurrent(hinted)
                        || nodes.reports().stream().anyMatch(report -> maps.isCurrent(report.clusterId())));
    }

    private void submit(@Nullable QuorumView view) {
        Master master = master();
        if (master != null && !Objects.equals(master.quorum(), view)) {
            environment.events().accept(at -> new Event.QuorumChanged(at, name, view));
        }
    }

    PeerStatus self(Master master) {
        Identity identity = member == null ? null : member.identity();
        ClusterMap live = maps.live();
        QuorumView view = master.quorum();
        boolean down = view != null
                && master.node().address().equals(view.master())
                && master.node().health().down()
                && !environment.state().get().tilt();
        return new PeerStatus(
                environment.state().get().myId(),
                address,
                identity == null ? "" : identity.voter().id(),
                identity == null || identity.failed() ? "" : Objects.requireNonNullElse(identity.clusterId(), ""),
                live == null ? "" : live.clusterId(),
                // Only a promise that is on disk counts towards a majority.
                live == null ? file.saved().maps().accepted() : null,
                isLeading(),
                master.failover().inProgress() ? "" : master.node().address().toString(),
                environment.state().get().currentEpoch(),
                view != null && down ? view.epoch() : 0);
    }

    /** Returns the address in this sentinel's hellos, or the former one while it has no connection to a node. */
    private String announcedAddress(Master master) {
        Rules rules = environment.rules().get();
        String host = rules.announceIp();
        if (host == null) {
            host = GroupNodes.monitored(master).stream()
                    .flatMap(node -> environment.links().localHost(master.linkTo(node)).stream())
                    .findFirst()
                    .orElse(null);
        }
        return host == null ? address : new HostPort(host, rules.announcePort()).toString();
    }

    // ------------------------------------------------------------------ state

    private boolean votesInLiveGroup() {
        ClusterMap live = maps.live();
        Identity identity = member == null ? null : member.identity();
        return live != null
                && identity != null
                && live.clusterId().equals(identity.clusterId())
                && identity.generation() >= live.generation();
    }

    boolean isLeading() {
        return member != null && member.status().role() == VoterStatus.Role.LEADER && votesInLiveGroup();
    }

    boolean hasMajority() {
        return member != null && member.status().leader() != null && votesInLiveGroup();
    }

    /** Returns the status of another sentinel that is the Raft leader, or null. */
    @Nullable
    PeerStatus leadingPeer(ClusterMap live) {
        Voter leader = member != null && votesInLiveGroup() ? member.status().leader() : null;
        return peers.statuses().stream()
                .filter(peer -> votesInLiveGroup() && leader != null
                        ? peer.voterId().equals(leader.id())
                        : peer.leading() && peer.follows().equals(live.clusterId()))
                .findAny()
                .orElse(null);
    }

    private @Nullable String leaderId(ClusterMap live) {
        PeerStatus peer = leadingPeer(live);
        return isLeading() ? environment.state().get().myId() : peer == null ? null : peer.runId();
    }

    @Nullable
    Master master() {
        return environment.state().get().masters().get(name);
    }

    KnownMaps maps() {
        return maps;
    }

    GroupNodes nodes() {
        return nodes;
    }

    GroupPeers peers() {
        return peers;
    }

    @Nullable
    ConsensusMember member() {
        return member;
    }

    /** Returns why this sentinel cannot use its files, or null. */
    @Nullable
    String error() {
        String raft = member == null ? null : member.status().error();
        return raft != null ? raft : file.error();
    }

    void log(String text) {
        environment.log().log(Level.WARNING, "Quorum mode of '" + name + "': " + text);
    }

    /** Starts an asynchronous step, unless the same step is in progress or has just ended. */
    private void step(String key, Supplier<Future<?>> action) {
        if (running.add(key)) {
            action.get().onComplete(result -> {
                schedule();
                if (result.failed()) {
                    environment.log().log(
                            Level.DEBUG,
                            "Quorum mode of '" + name + "': step '" + key + "' failed: "
                                    + result.cause().getMessage());
                }
                if (!closed) {
                    environment.context().owner().setTimer(RETRY_MS, id -> running.remove(key));
                }
            });
        }
    }

    // ------------------------------------------------------------------ stopping

    private Future<Void> suspend() {
        environment.context().owner().cancelTimer(timer);
        timer = -1;
        hinted = "";
        masterAwaitsGroup = false;
        nodes.close();
        ConsensusMember stopping = member;
        member = null;
        return stopping == null ? Future.succeededFuture() : stopping.close();
    }

    /** Stops voting. All files stay. */
    Future<Void> close() {
        closed = true;
        return suspend();
    }

    /** Stops after SENTINEL REMOVE. The Raft files stay, so that monitoring the same nodes again resumes voting. */
    Future<Void> remove() {
        Future<Void> stopped = close();
        return loaded
                ? Future.join(stopped, file.save(new GroupFile.Contents(address, maps.withoutGroup())))
                        .mapEmpty()
                : stopped;
    }
}
