package dev.vedette.controller.sharding;

import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.Mode;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.local.ToVoter;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Controller} in a cluster-mode server, and executes the CLUSTER commands that involve other nodes. */
public final class ShardedMode implements Mode {
    private static final long SEARCH_MS = 1_000;

    /** A node that no voter has polled for this long searches for them. */
    private static final long UNPOLLED_MS = 2_000;

    /** A voter whose node has been reset keeps voting for this long, so that its former cluster can replace it first. */
    private static final long LINGER_MS = 10_000;

    /** A follower delivers a map only to the nodes that still lack it after this time. */
    private static final long FOLLOWER_DELAY_MS = 300;

    /** @param announcedHost {@code cluster-announce-ip}, or empty */
    public record Settings(long nodeTimeoutMs, String announcedHost, boolean autoRejoin) {}

    public final Controller controller;

    private final LocalNode node;
    private final Log log;
    private final AddressBook addresses;
    private final ClusterMembers members;
    private final Admission admission;
    private final ManualFailover failover;
    private final FailureDetector detector;
    private final Suspicions suspicions;
    private final ZoneDirectory zones;
    private final Rejoin rejoin;
    private Supplier<List<String>> discovered = List::of;
    private Timing timing;
    private @Nullable ClusterMap delivered;
    private @Nullable ClusterMap nextDelivery;
    private long nextDeliveryMs;
    private long polledMs;
    private long searchedMs;
    private long memberSeenMs;

    /** Serves the other nodes' requests. Open the log before passing any in. */
    public ShardedMode(
            Platform process, Log log, Transport transport, ControlAgent agent, Supplier<Settings> settings) {
        this.log = log;
        timing = new Timing(settings.get().nodeTimeoutMs());
        controller = new Controller(process, log, transport, this);
        node = new LocalNode(controller.platform, agent, log, transport, settings);
        addresses = new AddressBook(node);
        members = new ClusterMembers(
                node,
                addresses,
                controller.nodes,
                map -> nextVoters(map, Set.of()) != null,
                () -> node.nowMs() - polledMs);
        admission = new Admission(node, members);
        failover = new ManualFailover(node, members);
        detector = new FailureDetector(controller.nodes, addresses::hint);
        suspicions = new Suspicions(controller, transport, detector::suspects);
        zones = new ZoneDirectory(node, controller.nodes);
        rejoin = new Rejoin(node, this::meet);
        log.setAddress(node.address());
        Introduction.serve(node);

        agent.onMap(_ -> process.after(0, () -> agent.store().betweenScripts(failover::onMap)));
    }

    /** Notes a poll by a voter that has a leader. */
    public void votersReached() {
        polledMs = node.nowMs();
    }

    /** Executes a command, and returns the text of its reply. */
    public Future<String> execute(ToVoter command) {
        ClusterMap map = node.isLone() ? null : node.map();
        Shard shard = node.agent().state().shard();
        return switch (command) {
            case ToVoter.Meet meet -> meet(meet.host() + ":" + meet.clusterPort());
            case ToVoter.Failover request -> failover.start(request.mode());
            case ToVoter.Status _ -> members.status();
            case ToVoter.Discover _ ->
                Future.succeededFuture(
                        discovered.get().stream().map(server -> server + "\n").collect(Collectors.joining()));
            case ToVoter.RecoverVoters recover when map != null -> members.commands.recoverVoters(map, recover.force());
            case ToVoter.RaiseFeatureLevel _ when map != null -> members.commands.raiseFeatureLevel(map);
            case ToVoter.RecoverShard recover ->
                map != null && shard != null
                        ? members.commands.recoverShard(map, shard, recover)
                        : Future.failedFuture(
                                "This shard has no write quorum. To change its master, use CLUSTER FAILOVER FORCE");
            case ToVoter.RecoverVoters _, ToVoter.RaiseFeatureLevel _ ->
                Future.failedFuture("This node has met no other node, so it needs no voters");
        };
    }

    private Future<String> meet(String address) {
        return new Meeting(node, admission, addresses, address).start();
    }

    @Override
    public Set<String> discover() {
        long nowMs = node.nowMs();
        ClusterMap own = node.map();
        ClusterMap map = map();
        log.setAddress(node.address());
        polledMs = node.isLone() ? nowMs : polledMs;
        if (own != null && !admission.isFounding() && nowMs - searchedMs >= SEARCH_MS) {
            searchedMs = nowMs;
            leaveIfOutdated(own, nowMs);
            searchForVoters(own, nowMs - polledMs);
            rejoin.advance(own);
            if (map != null && controller.isLeading()) {
                rejoin.invite(map, controller.nodes);
            }
        }
        if (map != null && controller.isLeading()) {
            zones.distribute(map);
        }
        if (controller.isLeading() || nowMs >= nextDeliveryMs) {
            delivered = controller.isLeading() ? map : nextDelivery;
            nextDelivery = map;
            nextDeliveryMs = nowMs + FOLLOWER_DELAY_MS;
        }
        timing = new Timing(
                node.settings().get().nodeTimeoutMs(),
                map == null ? 1 : map.nodes().size());
        return detector.update(map, timing, nowMs);
    }

    /** Leaves a group that a recovery has replaced, or whose cluster this node has left. */
    private void leaveIfOutdated(ClusterMap own, long nowMs) {
        Identity identity = log.identity();
        boolean sameCluster = own.clusterId().equals(identity.clusterId());
        if (identity.clusterId() == null || (sameCluster && identity.generation() >= own.generation())) {
            memberSeenMs = nowMs;
        } else if (sameCluster || nowMs - memberSeenMs > LINGER_MS) {
            var _ = log.leave();
        }
    }

    private void searchForVoters(ClusterMap own, long unpolledMs) {
        if (unpolledMs < UNPOLLED_MS) {
            return;
        }
        addresses.search(own, discovered.get());
        // The last node of a cluster has the only map, so it needs no operator to replace its voters.
        boolean last = own.nodes().keySet().equals(Set.of(node.agent().nodeId()));
        // A group of one needs no majority. It is only starting, as after the first MEET.
        boolean starting = log.status().voters().equals(List.of(log.identity().voter()));
        if (last && !starting && unpolledMs > 2 * UNPOLLED_MS) {
            var _ = members.commands.recoverVoters(own, true);
        }
    }

    @Override
    public @Nullable ClusterMap map() {
        return log.map();
    }

    /** A lone node learns of its admission from the first map that lists it. */
    @Override
    public @Nullable ClusterMap mapFor(NodeReport report) {
        return delivered != null && delivered.nodes().containsKey(report.nodeId()) ? delivered : null;
    }

    @Override
    public long pollMs() {
        return timing.pollMs();
    }

    @Override
    public boolean isIdle() {
        return detector.suspects().isEmpty() && !admission.isFounding() && Objects.equals(delivered, map());
    }

    @Override
    public List<MapChange> verdicts(ClusterMap map, List<PromotionRules> shards) {
        if (!controller.isLeading()) {
            return new FailureRules(map, Map.of(), controller::ageMs, timing).forBlockedMasters(shards);
        }
        Map<String, Health> agreed = suspicions.confirm(map);
        return new FailureRules(map, agreed, controller::ageMs, timing).changes(shards);
    }

    @Override
    public @Nullable VoterChange nextVoters(ClusterMap map, Set<String> skipped) {
        for (NodeReport report : controller.nodes.reports()) {
            Node listed = report.belongsTo(map) ? map.nodes().get(report.nodeId()) : null;
            String announced = report.endpoint().clusterAddress();
            if (listed != null && !listed.endpoint().clusterAddress().equals(announced)) {
                return null; // a voter that has moved would count as lost until the map shows its address
            }
        }
        Set<String> eligible = new HashSet<>();
        controller.nodes.forEachResponsive((link, report) -> {
            if (report.belongsTo(map) && !skipped.contains(link.address)) {
                eligible.add(report.nodeId());
            }
        });
        return VoterRules.next(map, node.agent().zones(), log.status(), eligible, timing);
    }

    /** Adds Hazelcast as a source of addresses. {@code servers} returns the client addresses of its servers. */
    public void discoverWith(Supplier<List<String>> servers) {
        discovered = servers;
    }
}
