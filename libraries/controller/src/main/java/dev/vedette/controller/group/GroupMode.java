package dev.vedette.controller.group;

import dev.vedette.controller.FileSaver;
import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.Mode;
import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Controller} for one master in a sentinel: follows the group's maps, founds the group and leaves it. */
public final class GroupMode implements Mode {
    private static final long POLL_MS_MIN = 500;
    private static final long POLL_MS_MAX = 1500;

    /** A frozen node's report then expires well before Sentinel finds that node down. */
    private static final long POLLS_PER_DOWN_AFTER = 4;

    private static final long RETRY_MS = 300;

    /** How long the group keeps polling after a node's INFO has shown quorum mode; longer than two INFO periods. */
    private static final long ACTIVE_MS = 25_000;

    /** How long founding may be impossible before the reason is logged. */
    private static final long QUIET_MS = 5000;

    public final Controller controller;
    public final GroupCommands commands;
    public final LostHosts hosts;

    final String name;
    final Monitor monitor;
    final FileSaver file;

    private final Platform platform;
    private final Log log;
    private final GroupPeers peers;
    private final RaftLeadership leadership;
    private final Rest rest;
    private final GroupMembers members = new GroupMembers(this);

    /** The steps that are in progress or waiting for their retry. */
    private final Set<String> steps = new HashSet<>();

    private KnownMaps maps;
    private String address;
    private GroupFile saved;
    private boolean saving;
    private boolean masterInDoubt;
    private long activeUntilMs;

    /** The cluster whose Raft files were there when the log was opened, or empty; null until then. */
    private @Nullable String inherited;

    private @Nullable String obstacle;
    private long obstacleDueMs;

    /**
     * Reads the stored maps.
     *
     * @param wallMs the time of day, which only lets a restarted sentinel's statuses count sooner
     */
    public GroupMode(
            Platform process, Log log, Transport transport, Monitor monitor, String name, Path path, long wallMs) {
        this.log = log;
        this.monitor = monitor;
        this.name = name;
        saved = GroupFile.read(process, path);
        maps = saved.maps();
        address = saved.address();
        controller = new Controller(process, log, transport, this);
        platform = controller.platform;
        commands = new GroupCommands(this, controller);
        peers = new GroupPeers(platform, transport, name, wallMs, this::statusReceived, controller::schedule);
        hosts = new LostHosts(this, transport, peers);
        leadership = new RaftLeadership(this);
        rest = new Rest(this);
        file = new FileSaver(platform, path::toString, () -> {
            GroupFile contents = new GroupFile(address, maps);
            return () -> contents.write(platform.disk(), path);
        });
    }

    /** Records that a node's INFO shows quorum mode. */
    public void activate() {
        activeUntilMs = platform.nowMs() + ACTIVE_MS;
        controller.schedule();
    }

    /** Makes this sentinel part of a node, whose group has a map with or without a write quorum. */
    public GroupMap subscribe(GroupMap.Subscriber node) {
        members.subscribe(node);
        controller.schedule();
        return members;
    }

    /** Returns the group of nodes, which has no members outside one. */
    public Group group() {
        return members.group();
    }

    /** Returns the address of the voter on a server's host, or null outside a group of nodes. */
    @Nullable
    String hostOf(ClusterMap map, String nodeId) {
        for (Group.Member member : group().members().values()) {
            Node server = member.serverIn(map);
            if (server != null && server.id().equals(nodeId)) {
                return member.address();
            }
        }
        return null;
    }

    /** Returns the stored map of a sentinel that is not running, or null. Blocks. */
    public static @Nullable ClusterMap storedMap(Platform platform, Path path) {
        return GroupFile.read(platform, path).maps().last();
    }

    public boolean isActive() {
        return members.status() != null
                || maps.live() != null
                || maps.accepted() != null
                || platform.nowMs() < activeUntilMs;
    }

    /** Durably forgets the group, because the name now stands for other nodes. The Raft files stay, in case these nodes return. */
    public Future<Void> forgetGroup() {
        maps = maps.withoutGroup();
        return Future.future(done -> file.save(_ -> done.complete()));
    }

    public KnownMaps maps() {
        return maps;
    }

    public List<PeerStatus> peers() {
        return peers.statuses();
    }

    public PromotionRules rules(ClusterMap map) {
        return new PromotionRules(map, map.onlyShard(), controller.nodes.reports());
    }

    private void statusReceived(PeerStatus peer) {
        ClusterMap live = maps.live();
        if (live != null && peer.follows().equals(live.clusterId())) {
            monitor.opinionReceived(
                    peer.runId(), peer.downEpoch() == live.onlyShard().epoch());
        }
    }

    /** Proposes the promotion that Sentinel has decided on, unless the map has reached that epoch. */
    public void promote(String node, long epoch, boolean masterDown) {
        ClusterMap live = maps.live();
        NodeReport chosen = controller.nodes.report(node);
        if (live != null && chosen != null && live.onlyShard().epoch() < epoch) {
            log.propose(rules(live).promotion(chosen, masterDown, false)).onSuccess(verdict -> {
                if (verdict.refusal() != null) {
                    platform.info("Not promoting " + node + ": " + verdict.refusal());
                }
            });
        }
    }

    @Override
    public @Nullable ClusterMap map() {
        return maps.live();
    }

    @Override
    public @Nullable ClusterMap mapFor(NodeReport report) {
        return maps.mapFor(report);
    }

    @Override
    public String topicName(String kind) {
        return kind + ":" + name;
    }

    @Override
    public long pollMs() {
        return Math.clamp(monitor.downAfterMs() / POLLS_PER_DOWN_AFTER, POLL_MS_MIN, POLL_MS_MAX);
    }

    @Override
    public boolean isIdle() {
        return steps.isEmpty() && !masterInDoubt && hosts.lostTerm() == 0;
    }

    @Override
    public boolean isResting() {
        return rest.isResting();
    }

    @Override
    public List<MapChange> verdicts(ClusterMap map, List<PromotionRules> shards) {
        return Stream.concat(
                        Stream.ofNullable(
                                controller.isLeading() ? shards.getFirst().resumption() : null),
                        members.verdicts(map).stream())
                .toList();
    }

    @Override
    public @Nullable VoterChange nextVoters(ClusterMap map, Set<String> skipped) {
        PeerStatus self = self(monitor.view());
        VoterChange departure = members.departure(log.status().voters(), self);
        List<PeerStatus> staying = peers().stream()
                .filter(peer -> !peer.votesIn().isEmpty() || !group().removed().containsKey(peer.runId()))
                .toList();
        return departure != null
                ? departure
                : MembershipRules.next(map.clusterId(), log.status().voters(), self, staying, skipped);
    }

    @Override
    public Set<String> discover() {
        Monitor.View view = monitor.view();
        address = view.address().isEmpty() ? address : view.address();
        masterInDoubt = view.downEpoch() != 0 || view.agreedMaster().isEmpty();
        log.setAddress(address);
        if (inherited == null && isActive() && !address.isEmpty()) {
            step(
                    "open",
                    () -> log.open(controller::schedule)
                            .map(_ -> inherited =
                                    Objects.requireNonNullElse(log.identity().clusterId(), "")));
        }
        learnMaps();
        if (inherited != null && mustLeave(view)) {
            step("leave", log::leave);
        } else if (inherited != null && (maps.live() == null || log.identity().clusterId() == null)) {
            found(view);
        }
        save();
        hosts.update(address);
        rest.update(view, members.isInUse());
        if (inherited != null && isActive()) {
            PeerStatus self = self(view);
            peers.publish(self, view.sentinels(), log.status().voters());
            ClusterMap live = maps.live();
            if (live != null && controller.hasMajority()) {
                leadership.review(live, self, hosts.masterHost());
            }
        }
        monitor.groupChanged();
        members.publish();
        return isActive() ? view.nodes() : Set.of();
    }

    private void learnMaps() {
        ClusterMap committed = log.map();
        if (committed != null && inherited != null && !isForeign(committed.clusterId())) {
            maps = maps.learn(committed);
        }
        controller.nodes.forEachResponsive((link, report) -> {
            ClusterMap live = maps.live();
            if (maps.isBehind(report) && (live == null || report.featureLevel() >= live.featureLevel())) {
                step(
                        link.address + " " + report.mapVersion(),
                        () -> link.channel
                                .fetchMap()
                                .onSuccess(stored -> maps = stored.filter(map -> map.mayBelongTo(members.groupId()))
                                        .map(maps::learn)
                                        .orElse(maps)));
            }
        });
    }

    private void save() {
        GroupFile contents = new GroupFile(address, maps);
        if (!saving && file.error() == null && !contents.equals(saved)) {
            saving = true;
            file.save(error -> {
                saving = false;
                saved = error == null ? contents : saved;
            });
        }
    }

    /** Starts an asynchronous step, unless the same step is in progress or has just ended. */
    private void step(String key, Supplier<Future<?>> action) {
        if (steps.add(key)) {
            action.get().onComplete(result -> {
                if (result.failed()) {
                    platform.logger().accept(Level.DEBUG, "Step '" + key + "' failed: " + result.cause());
                }
                platform.after(RETRY_MS, () -> steps.remove(key));
                controller.schedule();
            });
        }
    }

    /** Returns true for Raft files that are left from before SENTINEL REMOVE, until a node confirms their group. */
    private boolean isForeign(String clusterId) {
        return clusterId.equals(inherited) && !maps.isFollowed(clusterId);
    }

    /** Returns true if the log's group has ended or has been replaced. */
    private boolean mustLeave(Monitor.View view) {
        Identity identity = log.identity();
        String own = identity.clusterId();
        ClusterMap live = maps.live();
        if (own == null) {
            return false;
        }
        if (live != null && live.clusterId().equals(own)) {
            return identity.generation() < live.generation();
        }
        if (!maps.isCurrent(own)) {
            return !saved.maps().isCurrent(own); // the last map must be on disk before the Raft log is deleted
        }
        return isForeign(own)
                && controller.nodes.report(view.master()) != null
                && controller.nodes.reports().stream().noneMatch(report -> own.equals(report.clusterId()));
    }

    /** Takes the next step of the {@link FoundingRules}. */
    private void found(Monitor.View view) {
        FoundingRules rules = foundingRules(view);
        Founding offered = rules.toAccept();
        Founding accepted = maps.accepted();
        NodeLinks.Link master = controller.nodes.link(view.master());
        if (offered != null) {
            maps = maps.accept(offered);
        } else if (accepted != null && log.identity().clusterId() == null && rules.mayStart()) {
            String line = "Founded cluster " + accepted.clusterId() + " with the voters "
                    + String.join(" ", accepted.voters().values());
            step("start", () -> log.found(accepted).onSuccess(_ -> platform.warn(line)));
        } else if (maps.live() == null && master != null) {
            String current = rules.obstacle();
            if (current == null) {
                step("propose", () -> master.channel.found(rules.proposal(platform.newId())));
            }
            if (!Objects.equals(current, obstacle) || !rules.isWanted()) {
                obstacle = current;
                obstacleDueMs = platform.nowMs() + QUIET_MS;
            } else if (current != null && platform.nowMs() >= obstacleDueMs) {
                obstacleDueMs = Long.MAX_VALUE;
                platform.warn("Cannot start quorum mode yet: " + current);
            }
        }
    }

    FoundingRules foundingRules(Monitor.View view) {
        Map<String, NodeReport> replicas = new LinkedHashMap<>();
        view.replicas().stream()
                .map(controller.nodes::report)
                .filter(Objects::nonNull)
                .forEach(report -> replicas.put(report.nodeId(), report));
        NodeReport master = controller.nodes.report(view.master());
        return new FoundingRules(
                maps,
                self(view),
                peers(),
                view.sentinels().size() + 1,
                master,
                List.copyOf(replicas.values()),
                members.toFound());
    }

    PeerStatus self(Monitor.View view) {
        Identity identity = log.identity();
        ClusterMap live = maps.live();
        return new PeerStatus(
                view.runId(),
                address,
                identity.voter().id(),
                log.status().error() != null ? "" : Objects.requireNonNullElse(identity.clusterId(), ""),
                live == null ? "" : live.clusterId(),
                // Only a promise that is on disk counts towards a majority.
                live == null ? saved.maps().accepted() : null,
                controller.isLeading(),
                view.agreedMaster(),
                view.currentEpoch(),
                view.downEpoch(),
                hosts.lostTerm(),
                rest.isCalm(),
                identity.featureLevel(),
                monitor.zone(),
                members.status());
    }

    /** Returns the status of another sentinel that is the Raft leader, or null. */
    public @Nullable PeerStatus leadingPeer(ClusterMap live) {
        Voter leader = controller.votes() ? log.status().leader() : null;
        return peers().stream()
                .filter(peer -> leader != null
                        ? peer.voterId().equals(leader.id())
                        : peer.leading() && peer.follows().equals(live.clusterId()))
                .findAny()
                .orElse(null);
    }
}
