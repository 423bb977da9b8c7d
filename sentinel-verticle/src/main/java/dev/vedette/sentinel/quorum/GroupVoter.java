package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Identity;
import dev.vedette.consensus.Voter;
import dev.vedette.consensus.VoterStatus;
import dev.vedette.sentinel.control.ProposalRelay;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** This sentinel's seat in one master's Raft group: its member, and the work that a voter and a leader do. */
final class GroupVoter implements ConsensusMember.Listener {

    private final Environment environment;
    private final Path directory;
    private final GroupNodes nodes;
    private final GroupPeers peers;
    private final GroupSteps steps;
    private final Supplier<KnownMaps> maps;
    private final Consumer<ClusterMap> learn;
    private final Runnable changed;
    private final ProposalRelay relay = new ProposalRelay();
    private @Nullable ConsensusMember member;
    private boolean wanted;

    /** The cluster whose Raft files were in the directory when it was opened, or empty. */
    private String inherited = "";

    private VoterStatus.@Nullable Role loggedRole;
    private @Nullable String loggedError;
    private MembershipRules.@Nullable Change loggedChange;

    /**
     * Creates a voter whose directory is not open yet.
     *
     * @param learn receives each committed map
     * @param changed called when the member's status has changed
     */
    GroupVoter(
            Environment environment,
            Path directory,
            GroupNodes nodes,
            GroupPeers peers,
            GroupSteps steps,
            Supplier<KnownMaps> maps,
            Consumer<ClusterMap> learn,
            Runnable changed) {
        this.environment = environment;
        this.directory = directory;
        this.nodes = nodes;
        this.peers = peers;
        this.steps = steps;
        this.maps = maps;
        this.learn = learn;
        this.changed = changed;
    }

    /** Returns the member, or null while the directory is not open. */
    @Nullable
    ConsensusMember member() {
        return member;
    }

    /** Starts opening the directory. */
    void open(String address) {
        wanted = true;
        steps.start(
                "open",
                () -> ConsensusMember.open(environment.context(), directory, address, peers::carry, this)
                        .compose(opened -> {
                            if (!wanted) {
                                return opened.close();
                            }
                            member = opened;
                            inherited =
                                    Objects.requireNonNullElse(opened.identity().clusterId(), "");
                            return Future.succeededFuture();
                        }));
    }

    Future<Void> close() {
        wanted = false;
        ConsensusMember stopping = member;
        member = null;
        return stopping == null ? Future.succeededFuture() : stopping.close();
    }

    @Override
    public void onMap(ClusterMap map) {
        if (!isForeign(map.clusterId())) {
            learn.accept(map);
        }
    }

    @Override
    public void onStatus(VoterStatus status) {
        if (status.error() != null && !status.error().equals(loggedError)) {
            steps.log(status.error());
        }
        if (status.role() == VoterStatus.Role.LEADER && loggedRole != status.role()) {
            steps.log("This sentinel is the Raft leader in term " + status.term());
        }
        loggedError = status.error();
        loggedRole = status.role();
        changed.run();
    }

    // ------------------------------------------------------------------ voting

    /** Relays the nodes' proposals and, on the leader, resumes a restarted master and maintains the voters. */
    void vote(ConsensusMember voter, ClusterMap live, PeerStatus self) {
        ClusterMap own = voter.map();
        if (own != null && own.clusterId().equals(live.clusterId()) && own.version() > live.version()) {
            // The member delivered this map before a node had confirmed its group.
            learn.accept(own);
            return;
        }
        if (!hasMajority()) {
            return;
        }
        List<NodeReport> reports = nodes.reports();
        if (isLeading()) {
            MapChange resumption = new PromotionRules(live, reports).resumption();
            if (resumption != null) {
                steps.start("resume", () -> voter.propose(resumption));
            }
            MembershipRules.Change change =
                    MembershipRules.next(live.clusterId(), voter.status().voters(), self, peers.statuses());
            if (change != null) {
                steps.start("voters", () -> changeVoters(voter, change));
            }
        }
        List<MapChange> open = reports.stream()
                .filter(report -> report.clusterId().equals(live.clusterId()))
                .flatMap(report -> report.proposals().stream())
                .toList();
        relay.due(open, live, isLeading(), environment.nowMs()).forEach(voter::propose);
    }

    private Future<?> changeVoters(ConsensusMember voter, MembershipRules.Change change) {
        return voter.changeVoters(change.added(), change.removedId())
                .onSuccess(done -> steps.log((change.removedId() == null ? "Added" : "Replaced") + " the voter at "
                        + change.added().address()))
                .onFailure(failure -> {
                    if (!change.equals(loggedChange)) {
                        loggedChange = change;
                        steps.log("Cannot add the voter at " + change.added().address() + " yet: "
                                + failure.getMessage());
                    }
                });
    }

    /** Returns true for Raft files that are left from before SENTINEL REMOVE, until a node confirms their group. */
    private boolean isForeign(String clusterId) {
        return clusterId.equals(inherited) && !maps.get().isFollowed(clusterId);
    }

    /**
     * Returns true if the member's group has ended or has been replaced.
     *
     * @param saved the maps that are on disk
     */
    boolean mustLeave(Identity identity, Master master, KnownMaps saved) {
        String own = identity.clusterId();
        ClusterMap live = maps.get().live();
        if (own == null) {
            return false;
        }
        if (live != null && live.clusterId().equals(own)) {
            return identity.generation() < live.generation();
        }
        if (!maps.get().isCurrent(own)) {
            // The last map must be on disk before the Raft log is deleted.
            return !saved.isCurrent(own);
        }
        return isForeign(own)
                && nodes.report(master.node().address()) != null
                && nodes.reports().stream().noneMatch(report -> own.equals(report.clusterId()));
    }

    // ------------------------------------------------------------------ leadership

    private boolean votesInLiveGroup() {
        ClusterMap live = maps.get().live();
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

    /** Returns the run ID of the Raft leader, or null. */
    @Nullable
    String leaderId(ClusterMap live) {
        PeerStatus peer = leadingPeer(live);
        return isLeading() ? environment.state().get().myId() : peer == null ? null : peer.runId();
    }
}
