package dev.vedette.sentinel.cluster;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.VoterStatus;
import dev.vedette.sentinel.control.HostPort;
import dev.vedette.sentinel.control.NodeLink;
import dev.vedette.sentinel.control.ProposalRelay;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A voter's work for one group: polls every node, relays their proposals and delivers maps. On the leader it also
 * detects failures, promotes replicas and chooses the voters.
 */
final class Supervisor {

    private static final long TICK_MS = 50;
    private static final long PAUSE_MS = 500;

    /** A follower delivers a map only to the nodes that still lack it after this time. */
    private static final long FOLLOWER_DELAY_MS = 300;

    private final ClusterNode local;
    private final ConsensusMember member;
    private final Peers peers;
    private final AddressBook addresses;
    private final Logger log;
    private final Map<String, NodeWatch> watches = new HashMap<>();
    private final Map<Long, Long> epochSinceMs = new HashMap<>();
    private final MapHistory history = new MapHistory();
    private final ProposalRelay relay = new ProposalRelay();
    private final Suspicions suspicions;
    private final VoterKeeper voters;
    private final long timer;
    private ClusterMap map;
    private ClusterMap delivered;
    private ClusterMap nextDelivery;
    private long nextDeliveryMs;
    private Timing timing;
    private long tickedMs = Timing.nowMs();
    private boolean decisionQueued;
    private boolean closed;

    Supervisor(
            ClusterNode local,
            ConsensusMember member,
            Peers peers,
            AddressBook addresses,
            ClusterMap first,
            Logger log) {
        this.local = local;
        this.member = member;
        this.peers = peers;
        this.addresses = addresses;
        this.log = log;
        this.suspicions = new Suspicions(peers, this::decideSoon);
        this.voters = new VoterKeeper(member, log);
        this.timing = new Timing(local.settings().nodeTimeoutMs());
        this.map = first;
        this.delivered = first;
        this.nextDelivery = first;
        this.timer = local.context().owner().setPeriodic(TICK_MS, id -> tick());
    }

    /** Returns true if the map continues the sequence that this supervisor has seen. */
    boolean follows(ClusterMap next) {
        return next.clusterId().equals(map.clusterId()) && next.generation() == map.generation();
    }

    void onMap(ClusterMap next) {
        if (leads()) {
            MapEvents.between(map, next).forEach(line -> log.log(Level.INFO, line));
        }
        map = next;
        history.add(next);
        watches.values().removeIf(watch -> {
            boolean forgotten = !next.nodes().containsKey(watch.node().id());
            if (forgotten) {
                watch.close();
            }
            return forgotten;
        });
        for (Node node : next.nodes().values()) {
            watches.computeIfAbsent(node.id(), _ -> new NodeWatch(next.clusterId(), node, this::link, this::polled))
                    .update(node);
        }
        Map<Long, Long> known = Map.copyOf(epochSinceMs);
        epochSinceMs.clear();
        long nowMs = Timing.nowMs();
        next.shards().values().forEach(s -> epochSinceMs.put(s.epoch(), known.getOrDefault(s.epoch(), nowMs)));
        if (leads()) {
            deliver(next);
        }
        decideSoon();
    }

    private boolean leads() {
        return member.status().role() == VoterStatus.Role.LEADER;
    }

    private NodeLink link(String address, Runnable changed) {
        NodeLink link = new NodeLink(
                peers.dialer,
                HostPort.parse(address),
                peers::login,
                () -> member.status().leader() == null ? ControlRelay.OBSERVE : ControlRelay.CONTROL,
                changed);
        link.pollEvery(() -> timing.pollMs());
        link.encodeMapsWith(history::request);
        return link;
    }

    private void deliver(ClusterMap newest) {
        delivered = newest;
        watches.values().forEach(watch -> watch.deliver(newest));
    }

    private void polled(NodeWatch watch) {
        if (leads() || delivered.nodes().containsKey(watch.node().id())) {
            watch.deliver(delivered);
        }
        NodeReport report = watch.report();
        if (report != null && !report.proposals().isEmpty()) {
            decideSoon();
        }
        String refusal = watch.refusal();
        if (refusal != null && !refusal.equals(watch.loggedRefusal)) {
            watch.loggedRefusal = refusal;
            log.log(Level.WARNING, "Node " + MapEvents.name(watch.node()) + " refuses this voter: " + refusal);
        }
    }

    private void tick() {
        long nowMs = discountPause();
        timing = new Timing(local.settings().nodeTimeoutMs(), map.nodes().size());
        if (leads() || nowMs >= nextDeliveryMs) {
            ClusterMap due = leads() ? map : nextDelivery;
            if (due.version() > delivered.version()) {
                deliver(due);
            }
            nextDelivery = map;
            nextDeliveryMs = nowMs + FOLLOWER_DELAY_MS;
        }
        watches.forEach((id, watch) -> watch.tryAddress(addresses.hint(id), nowMs));
        decide();
    }

    /** Returns the time, after excluding a pause of this event loop from the nodes' unresponsiveness. */
    private long discountPause() {
        long nowMs = Timing.nowMs();
        long gapMs = nowMs - tickedMs;
        tickedMs = nowMs;
        if (gapMs > PAUSE_MS) {
            watches.values().forEach(watch -> watch.paused(gapMs));
        }
        return nowMs;
    }

    /** Returns the nodes that this voter considers failed. */
    Suspicions.View view() {
        long nowMs = discountPause();
        Map<String, Health> suspects = new HashMap<>();
        watches.forEach((id, watch) -> {
            if (watch.health(timing, nowMs) != Health.UP) {
                suspects.put(id, watch.health(timing, nowMs));
            }
        });
        return new Suspicions.View(suspects);
    }

    void decideSoon() {
        if (!decisionQueued) {
            decisionQueued = true;
            local.context().runOnContext(v -> {
                decisionQueued = false;
                decide();
            });
        }
    }

    private void decide() {
        VoterStatus status = member.status();
        if (closed || status.leader() == null) {
            return;
        }
        long nowMs = discountPause();
        Map<String, NodeReport> reports = new HashMap<>();
        List<MapChange> wanted = new ArrayList<>();
        watches.forEach((id, watch) -> {
            NodeReport report = watch.currentReport(timing, nowMs);
            if (report != null) {
                reports.put(id, report);
                wanted.addAll(report.proposals());
            }
        });
        if (leads()) {
            Map<String, Health> suspects = new HashMap<>(view().nodes());
            suspects.keySet()
                    .removeIf(id -> Objects.requireNonNull(map.nodes().get(id)).failed());
            Map<String, Health> agreed = suspicions.confirm(suspects, status, nowMs);
            wanted.addAll(0, new FailureRules(map, reports, agreed, this::epochAgeMs, timing).changes());
            voters.review(map, reports.keySet(), timing, nowMs);
        }
        for (MapChange change : relay.due(wanted, map, leads(), nowMs)) {
            // The change is proposed again for as long as it is wanted.
            var _ = member.propose(change);
        }
    }

    private long epochAgeMs(Shard shard) {
        return Timing.nowMs() - epochSinceMs.getOrDefault(shard.epoch(), Timing.nowMs());
    }

    void close() {
        closed = true;
        local.context().owner().cancelTimer(timer);
        watches.values().forEach(NodeWatch::close);
    }
}
