package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Identity;
import dev.vedette.sentinel.control.Dialer;
import dev.vedette.sentinel.control.HostPort;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs quorum mode for one master. Every input schedules {@link #update}, which compares the current facts with the
 * rules and starts whatever is missing, so a lost message or a failed step is simply repeated.
 */
final class QuorumGroup {

    private static final long TICK_MS = 50;

    /** How long the group keeps polling after a node's INFO has shown quorum mode; longer than two INFO periods. */
    private static final long ACTIVE_MS = 25_000;

    /** The INFO period for the master, through which new replicas are discovered. */
    private static final long DISCOVERY_MS = 500;

    private final Environment environment;
    private final String name;
    private final GroupFile file;
    private final GroupNodes nodes;
    private final GroupPeers peers;
    private final GroupSteps steps;
    private final GroupVoter voter;
    private final GroupFounder founder;
    private final GroupViews views;
    private KnownMaps maps = KnownMaps.NONE;
    private String address = "";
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
        this.file = new GroupFile(environment, disk, directory);
        this.nodes = new GroupNodes(environment, dialer, this::schedule);
        this.peers = new GroupPeers(environment, channel, name, this::statusReceived);
        this.steps = new GroupSteps(environment, name, this::schedule);
        this.voter = new GroupVoter(
                environment, directory.resolve("raft"), nodes, peers, steps, this::maps, this::learn, this::schedule);
        this.founder = new GroupFounder(environment, nodes, peers, steps);
        this.views = new GroupViews(environment, name, nodes, voter);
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
        views.hint(maps, clusterId);
        schedule();
    }

    Future<Buffer> receiveStatus(Buffer body) {
        return peers.receive(body);
    }

    Future<Buffer> receiveRaft(Buffer body) {
        ConsensusMember member = voter.member();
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
        ConsensusMember member = voter.member();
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
        views.publish(maps, isActive());
    }

    boolean isActive() {
        return maps.live() != null || maps.accepted() != null || environment.nowMs() < activeUntilMs;
    }

    private void run(Master master) {
        if (timer < 0) {
            timer = environment.context().owner().setPeriodic(TICK_MS, id -> update());
        }
        address = announcedAddress(master);
        pollNodes(master);
        file.update(new GroupFile.Contents(address, maps), this::schedule);
        ConsensusMember member = voter.member();
        if (member == null) {
            if (!address.isEmpty()) {
                voter.open(address);
            }
            return;
        }
        member.setAddress(address);
        ClusterMap live = maps.live();
        if (live != null) {
            voter.vote(member, live, self(master));
        }
        if (voter.mustLeave(member.identity(), master, file.saved().maps())) {
            steps.start("leave", member::leave);
        } else if (live == null || member.identity().clusterId() == null) {
            maps = founder.advance(maps, self(master), master, member);
        }
        peers.publish(self(master), master, member.status().voters());
    }

    private void pollNodes(Master master) {
        nodes.watch(master);
        nodes.forEachReachable((link, report) -> {
            link.deliver(maps.mapFor(report));
            if (maps.isBehind(report)) {
                steps.start(
                        "fetch " + report.nodeId() + " " + report.mapVersion(),
                        () -> link.fetchMap().onSuccess(stored -> stored.ifPresent(this::learn)));
            }
        });
        if (environment.nowMs() >= discoveryDueMs) {
            discoveryDueMs = environment.nowMs() + DISCOVERY_MS;
            LinkId.ToNode link = master.linkTo(master.node().address());
            if (environment.links().pendingCommands(link) <= 1) {
                environment.links().info(link, Info.Role.MASTER);
            }
        }
    }

    // ------------------------------------------------------------------ own status

    PeerStatus self(Master master) {
        ConsensusMember member = voter.member();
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
                voter.isLeading(),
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

    GroupVoter voter() {
        return voter;
    }

    FoundingRules foundingRules(Master master) {
        return founder.rules(maps, self(master), master);
    }

    void log(String text) {
        steps.log(text);
    }

    /** Returns why this sentinel cannot use its files, or null. */
    @Nullable
    String error() {
        ConsensusMember member = voter.member();
        String raft = member == null ? null : member.status().error();
        return raft != null ? raft : file.error();
    }

    // ------------------------------------------------------------------ stopping

    private Future<Void> suspend() {
        environment.context().owner().cancelTimer(timer);
        timer = -1;
        nodes.close();
        return voter.close();
    }

    /** Stops voting. All files stay. */
    Future<Void> close() {
        closed = true;
        steps.close();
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
