package dev.vedette.console.observe;

import dev.vedette.bus.remote.StatusPace;
import dev.vedette.client.topology.ShardMap;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The console's model of the deployment, built from node reports and sentinel events. {@link #view} returns an
 * immutable snapshot.
 *
 * <p>The numbers of nodes, events, failovers and samples are all bounded. Callers pass in the time from the console's
 * clock; timestamps from other machines are displayed but never used in calculations.
 *
 * <p>Not thread-safe; owned by the console's event loop.
 */
public final class DeploymentState {

    /** Maximum number of tracked nodes; further nodes are ignored. */
    public static final int NODES_MAX = 500;

    /** A node that is unreachable for this long is removed from the view. */
    public static final long FORGET_MILLIS = 6 * 3600_000L;

    /** The shorter removal timeout for a node that no sentinel lists and that is not a Hazelcast cluster member. */
    static final long FORGET_UNLISTED_MILLIS = 60_000;

    /** The timeout for a node that its sentinels or its cluster have stopped listing. It covers one query of each sentinel. */
    static final long FORGET_REMOVED_MILLIS = 6000;

    /**
     * A member that has not reported on the event bus for this long is polled over RESP. Polling starts before the
     * member is marked unreachable, so that losing only the event bus does not look like an outage.
     */
    static final long ASK_AFTER_MILLIS = 2000;

    /**
     * Extra time for the fallback poll to fail. After that, the node is marked unreachable even if the poll is still
     * pending.
     */
    static final long ANSWER_MILLIS = 6000;

    /**
     * Grace period after the console starts or recovers from a network partition, during which missing nodes are not
     * reported.
     */
    static final long SETTLE_MILLIS = 7000;

    /** Nodes that first report within this time after the console starts produce no "joined" event. */
    static final long WARM_UP_MILLIS = SETTLE_MILLIS;

    private final long silentAfterMillis;
    private final long startedMillis;
    private final Map<String, TrackedNode> nodes = new TreeMap<>(NodeId.BY_HOST_AND_PORT);
    private final FailoverLog failoverLog = new FailoverLog();
    private final RecentEvents events = new RecentEvents(failoverLog);
    private final SenderClocks clocks = new SenderClocks();
    private final ReplicationLinks topology = new ReplicationLinks(nodes);
    private final ShardFailovers shardFailovers = new ShardFailovers(nodes, failoverLog);
    private final Reachability reachability;
    private final Masters masters = new Masters();

    /** IDs of the configured nodes. */
    private final Set<String> expected = new HashSet<>();

    private final Map<String, MemberList> memberLists = new HashMap<>();

    /** Master names whose member list is outdated, because the latest query failed. */
    private final Set<String> outdatedLists = new HashSet<>();

    /**
     * Creates an empty model.
     *
     * @param silentAfterMillis a node that has not reported for this long is marked unreachable
     * @param nowMillis the console's clock
     * @param isOwnHost tests whether an address belongs to the console's host
     */
    public DeploymentState(long silentAfterMillis, long nowMillis, Predicate<String> isOwnHost) {
        this.reachability = new Reachability(silentAfterMillis, nowMillis, isOwnHost);
        this.silentAfterMillis = silentAfterMillis;
        this.startedMillis = nowMillis;
    }

    /** Registers a configured node, so that it is shown even if it never replies. */
    public void expect(String address, long nowMillis) {
        String id = NodeId.of(address);
        TrackedNode node = new TrackedNode(id, address, NodeStatus.SERVER, NodeView.Via.POLL);
        node.silent = true;
        expected.add(id);
        node.seenMillis = 0;
        if (nodes.size() < NODES_MAX) {
            nodes.putIfAbsent(id, node);
        }
    }

    /** Registers a member of the event bus that an earlier run has reported as unreachable since this time. */
    public void remember(String id, long sinceMillis) {
        TrackedNode node = new TrackedNode(id, id, NodeStatus.SERVER, NodeView.Via.BUS);
        node.silent = true;
        node.seenMillis = sinceMillis;
        node.busMillis = sinceMillis;
        if (nodes.size() < NODES_MAX) {
            nodes.putIfAbsent(id, node);
        }
    }

    /** Records that the console was not running since this time, and so may have missed events. */
    public void recordGap(long sinceMillis, long nowMillis) {
        events.recordGap(sinceMillis, nowMillis);
    }

    /** Records a node's report. A polled report is ignored while the node reports on the event bus. */
    public void reported(NodeStatus status, NodeView.Via via, long nowMillis) {
        String id = NodeId.of(status.node());
        TrackedNode node = nodes.get(id);
        if (node == null) {
            if (nodes.size() >= NODES_MAX || status.node().isEmpty()) {
                return;
            }
            node = new TrackedNode(id, status.node(), status.kind(), via);
            nodes.put(id, node);
        } else if (via == NodeView.Via.POLL && node.isOnBus(nowMillis)) {
            return;
        }
        if (via == NodeView.Via.BUS) {
            node.busMillis = nowMillis;
            clocks.observe(id, status.timeMillis(), nowMillis);
        }
        reachability.recordContact(id, nowMillis);
        InfoFields before = node.info;
        boolean first = node.seenMillis == 0;
        boolean wasSilent = node.silent;
        boolean wasReplica = node.isReplica();
        node.address = status.node();
        node.kind = status.kind();
        node.via = via;
        node.seenMillis = nowMillis;
        node.silent = false;
        node.problem = "";
        node.info = InfoFields.parse(status.info());
        long pauseMillis = Math.clamp(node.info.number(StatusPace.FIELD, 0), 0, StatusPace.PAUSE_MILLIS);
        node.wokeUp |= node.isSentinel() && pauseMillis == 0 && node.pausedReportsUntilMillis > 0;
        node.pausedReportsUntilMillis = pauseMillis == 0 ? 0 : nowMillis + pauseMillis;
        if (node.isSentinel()) {
            node.updateSentinelViews(nowMillis);
        } else {
            node.noteRefusals(before, nowMillis);
            node.noteCommits(before);
            noteWrites(node, before, nowMillis);
            node.history.add(new MetricSamples.Sample(
                    nowMillis,
                    node.info.number("instantaneous_ops_per_sec", 0),
                    node.info.number("used_memory", 0),
                    node.offset()));
        }
        if (first) {
            if (nowMillis - startedMillis > WARM_UP_MILLIS) {
                events.recordConsoleEvent(nowMillis, "joined", Message.of("event.joined", "node", id));
            }
            return;
        }
        events.noteChanges(
                node, node.isReplica() ? topology.masterOf(node) : "", before, wasReplica, wasSilent, nowMillis);
    }

    /** Returns whether the node has recently reported on the event bus, which makes polling redundant. */
    public boolean isOnBus(String address, long nowMillis) {
        TrackedNode node = nodes.get(NodeId.of(address));
        return node != null && node.isOnBus(nowMillis);
    }

    /** Returns the addresses of Hazelcast cluster members that have stopped reporting on the event bus. */
    public List<String> silentOnBus(long nowMillis) {
        return nodes.values().stream()
                .filter(node -> node.busMillis > 0 && !node.isOnBus(nowMillis))
                .map(node -> node.address)
                .toList();
    }

    /** Returns whether all nodes are idle, and report rarely. */
    public boolean areReportsPaused() {
        return !nodes.isEmpty() && nodes.values().stream().allMatch(node -> node.pausedReportsUntilMillis > 0);
    }

    /**
     * Ends the pauses that idle nodes have announced, if the console needs fresh reports or a sentinel has stopped resting.
     *
     * @return true if those nodes must now be asked for their status
     */
    public boolean endPauses(boolean needed) {
        boolean paused = false;
        boolean awake = needed;
        for (TrackedNode node : nodes.values()) {
            paused |= node.pausedReportsUntilMillis > 0;
            awake |= node.wokeUp;
            node.wokeUp = false;
        }
        if (paused && awake) {
            nodes.values().forEach(node -> node.pausedReportsUntilMillis = 0);
        }
        return paused && awake;
    }

    /** Records that a node's host has refused a connection, which proves that the console can reach that host. */
    public void refused(String address, long nowMillis) {
        reachability.recordContact(NodeId.of(address), nowMillis);
    }

    /** Records a failed poll and its cause. */
    public void unreachable(String address, String problem, long nowMillis) {
        String id = NodeId.of(address);
        if (NodeView.isRefusal(problem)) {
            reachability.recordContact(id, nowMillis);
        }
        if (!nodes.containsKey(id)
                && nodes.size() < NODES_MAX
                && (problem.equals(NodeView.UNTRUSTED) || listed(nowMillis).contains(id))) {
            boolean sentinel = memberLists.values().stream()
                            .flatMap(memberList -> memberList.sentinels().stream())
                            .anyMatch(entry -> entry.id().equals(id))
                    || ShardedHosts.sentinels(nodes.values()).anyMatch(id::equals);
            TrackedNode listed =
                    new TrackedNode(id, address, sentinel ? NodeStatus.SENTINEL : NodeStatus.SERVER, NodeView.Via.POLL);
            listed.silent = true;
            nodes.put(id, listed);
        }
        TrackedNode node = nodes.get(id);
        if (node != null && !node.isOnBus(nowMillis)) {
            node.problem = problem;
            node.failedMillis = nowMillis;
            node.roles.lost(nowMillis);
            failoverLog.recordPollFailure(node.id, problem);
        }
    }

    /** Records a new master, as announced by the sentinel that led the failover. */
    public void switched(MasterSwitched news, long nowMillis) {
        masters.announced(
                news.master(), NodeId.of(news.host(), Integer.toString(news.port())), news.epoch(), nowMillis);
    }

    /**
     * Records a write pause that this console started, since INFO does not show pauses. A duration of 0 ends the pause;
     * of two overlapping pauses, the later end applies.
     */
    public void paused(String id, long forMillis, long nowMillis) {
        TrackedNode node = nodes.get(id);
        if (node != null) {
            node.pausedUntilMillis = forMillis == 0 ? 0 : Math.max(node.pausedUntilMillis, nowMillis + forMillis);
            node.holdsWrites &= forMillis > 0;
        }
    }

    /** Records a sentinel's list of a replication group's members. */
    public void recordMemberList(MemberList memberList, long nowMillis) {
        outdatedLists.remove(memberList.name());
        for (MemberList.Entry sentinel : memberList.sentinels()) {
            TrackedNode node = nodes.get(sentinel.id());
            if (node != null && node.info.sections().isEmpty()) {
                node.kind = NodeStatus.SENTINEL;
            }
        }
        masters.announced(memberList.name(), memberList.master(), memberList.epoch(), nowMillis);
        if (memberLists.size() < Masters.NAMES_MAX || memberLists.containsKey(memberList.name())) {
            memberLists.put(memberList.name(), memberList);
        }
    }

    /** Records that no sentinel returned the members of a replication group. */
    public void memberListFailed(String name) {
        if (memberLists.containsKey(name)) {
            outdatedLists.add(name);
        }
    }

    /** Records the result of a node's additional queries. */
    public void probed(String id, Probed probed) {
        TrackedNode node = nodes.get(id);
        if (node != null) {
            node.probed = probed;
            if (probed.clusterState().equals("ok")) {
                node.roles.served();
            }
        }
    }

    /** Detects failovers in cluster mode. Call it when a cluster's map has changed; {@link #tick} does so too. */
    public void compareShardMaps(long nowMillis) {
        if (hasShardMap()) {
            shardFailovers.observe(view(nowMillis));
        }
    }

    private boolean hasShardMap() {
        return nodes.values().stream().anyMatch(node -> node.probed.shards() != null);
    }

    private Stream<String> inShardMaps(long nowMillis) {
        return hasShardMap() ? view(nowMillis).shardMaps().stream().flatMap(ShardMap::ids) : Stream.empty();
    }

    /** Records whether a node holds writes, whoever paused them. */
    public void holdsWrites(String id, boolean holds) {
        TrackedNode node = nodes.get(id);
        if (node != null) {
            node.holdsWrites = holds;
        }
    }

    /** Records that a user is about to start a failover of a master, given by its ID or its master name. */
    public void failoverRequested(String master, String user, long nowMillis) {
        failoverLog.recordRequest(master, user, nowMillis);
    }

    /** Returns the addresses of the nodes that servers in cluster mode list, except those that report on the event bus. */
    public List<String> listedByShardMaps(long nowMillis) {
        // Each lists itself, so that the cluster stays visible when the node that supplied the map fails or leaves.
        Stream<String> running = nodes.values().stream()
                .filter(node -> !node.silent && node.info.number("cluster_enabled", 0) == 1)
                .map(node -> node.id);
        return Stream.of(
                        running,
                        inShardMaps(nowMillis),
                        ShardedHosts.seeds(nodes.values()),
                        ShardedHosts.sentinels(nodes.values()))
                .flatMap(Function.identity())
                .distinct()
                .filter(id -> !isOnBus(id, nowMillis))
                .limit(NODES_MAX)
                .toList();
    }

    /** Returns the nodes that are polled only because other nodes list them. */
    private List<String> listed(long nowMillis) {
        return Stream.concat(listedBySentinels(nowMillis).stream(), listedByShardMaps(nowMillis).stream())
                .toList();
    }

    /** Returns the addresses of the nodes that sentinels list, except those that report on the event bus. */
    public List<String> listedBySentinels(long nowMillis) {
        return memberLists.values().stream()
                .flatMap(MemberList::ids)
                .distinct()
                .filter(id -> !isOnBus(id, nowMillis))
                .limit(NODES_MAX)
                .toList();
    }

    /** A node is unreachable once its reports have timed out and, for a member, the fallback poll has failed too. */
    private boolean isSilent(TrackedNode node, long nowMillis) {
        long unheardMillis = nowMillis - node.currentMillis();
        boolean asked = node.busMillis == 0 || node.failedMillis > node.seenMillis;
        return unheardMillis > silentAfterMillis && (asked || unheardMillis > silentAfterMillis + ANSWER_MILLIS);
    }

    /** Records a sentinel event. */
    public void recordEvent(SentinelEvent event, long nowMillis) {
        events.recordEvent(event, nowMillis);
    }

    /** Records an event from the event bus, which may have been delayed, at its own time. */
    public void recordBusEvent(SentinelEvent event, long nowMillis) {
        recordEvent(event, clocks.observe(NodeId.of(event.sentinel()), event.timeMillis(), nowMillis));
    }

    /** Applies timeouts: marks nodes unreachable, removes stale nodes and completes idle failovers. */
    public void tick(long nowMillis) {
        for (TrackedNode node : nodes.values()) {
            if (nowMillis < node.pausedReportsUntilMillis) {
                node.busMillis = nowMillis;
                reachability.recordContact(node.id, nowMillis);
            }
            if (!node.silent && isSilent(node, nowMillis)) {
                node.silent = true;
                node.roles.lost(nowMillis);
                events.recordConsoleEvent(nowMillis, "silent", Message.of("event.silent", "instance", node.label()));
            }
        }
        forgetRetired(nowMillis);
        failoverLog.tick(nowMillis);
        named(nowMillis).forEach((name, master) -> {
            if (isUndisputed(name, master)) {
                failoverLog.settle(name, master, nowMillis);
            }
        });
        compareShardMaps(nowMillis);
    }

    /** Removes the unreachable nodes that are no longer members, or have been unreachable for too long. */
    private void forgetRetired(long nowMillis) {
        List<String> sentinels = ShardedHosts.sentinels(nodes.values()).toList();
        sentinels.stream().map(nodes::get).filter(Objects::nonNull).forEach(node -> node.kind = NodeStatus.SENTINEL);
        Set<String> listed = Stream.of(
                        memberLists.values().stream().flatMap(MemberList::ids),
                        inShardMaps(nowMillis),
                        sentinels.stream())
                .flatMap(Function.identity())
                .collect(Collectors.toSet());
        nodes.values().stream().filter(node -> listed.contains(node.id)).forEach(node -> node.listedMillis = nowMillis);
        if (hasShardMap() && nodes.values().stream().anyMatch(node -> node.silent)) {
            view(nowMillis).spares().stream()
                    .filter(NodeView::silent)
                    .map(NodeView::id)
                    .forEach(nodes::remove);
        }
        nodes.values().removeIf(node -> node.silent && isRetired(node, listed.contains(node.id), nowMillis));
    }

    private boolean isRetired(TrackedNode node, boolean listed, long nowMillis) {
        if (!listed && node.listedMillis > 0 && nowMillis - node.listedMillis > FORGET_REMOVED_MILLIS) {
            return true;
        }
        long limitMillis = listed || node.busMillis > 0 ? FORGET_MILLIS : FORGET_UNLISTED_MILLIS;
        return !expected.contains(node.id) && nowMillis - node.lastSignMillis() > limitMillis;
    }

    /** Returns whether this master reports its role, and every reachable sentinel names it and finds it up. */
    private boolean isUndisputed(String name, String master) {
        TrackedNode server = nodes.get(master);
        return server != null
                && !server.silent
                && server.info.text("role").equals("master")
                && sentinelViews().stream()
                        .filter(seen -> seen.master().equals(name))
                        .allMatch(seen ->
                                seen.address().equals(master) && seen.status().equals("ok"));
    }

    /** Removes the nodes of the hosts that have left their group. */
    public void forgetHosts(Predicate<String> isRemoved) {
        nodes.keySet().removeIf(id -> isRemoved.test(NodeId.host(id)));
    }

    /** Restores the failover history of an earlier run. */
    public void restore(List<FailoverRecord> failovers) {
        failoverLog.restore(failovers);
    }

    /** Restores the events of an earlier run, oldest first, and numbers them from 0. */
    public void restoreEvents(List<SeenEvent> earlier) {
        events.restore(earlier);
    }

    /** Returns a node's recent samples, or null if the node is unknown. */
    public @Nullable MetricSamples history(String id) {
        TrackedNode node = nodes.get(id);
        return node == null ? null : node.history;
    }

    /** Returns an immutable snapshot of the current state. */
    public DeploymentView view(long nowMillis) {
        Map<String, String> named = named(nowMillis);
        List<FailoverRecord> failovers = failoverLog.failovers();
        return new DeploymentView(
                nowMillis,
                reachability.reach(List.copyOf(nodes.values()), nowMillis),
                named.entrySet().stream()
                        .map(family -> family(family.getKey(), family.getValue()))
                        .sorted(Comparator.comparing(DeploymentView.Family::name))
                        .toList(),
                new NodeViews(nodes, masters, named, failovers, shardFailovers, events)
                        .build(memberLists.values(), nowMillis),
                failovers,
                events.recent());
    }

    private DeploymentView.Family family(String name, String master) {
        MemberList memberList = memberLists.get(name);
        return memberList == null
                ? new DeploymentView.Family(name, master, null, Set.of())
                : new DeploymentView.Family(
                        name,
                        master,
                        outdatedLists.contains(name) ? null : memberList,
                        Set.copyOf(memberList.ids().toList()));
    }

    /** Returns the current master for each master name, according to the reachable sentinels. */
    private Map<String, String> named(long nowMillis) {
        return masters.of(sentinelViews(), nowMillis);
    }

    private List<NodeView.SentinelView> sentinelViews() {
        return nodes.values().stream()
                .filter(node -> node.isSentinel() && !node.silent)
                .flatMap(node -> node.sentinelViews().stream())
                .toList();
    }

    /** Notifies the failover log if the node is a writable master or has reported lost writes. */
    private void noteWrites(TrackedNode node, InfoFields before, long nowMillis) {
        boolean writable = node.isWritableMaster();
        node.roles.reported(before, node.info, writable, nowMillis);
        if (node.info.text("quorum_status").equals("ok") && node.info.number("cluster_enabled", 0) == 0) {
            node.roles.served();
        }
        if (writable) {
            failoverLog.recordWritableMaster(node.id);
        }
        failoverLog.recordDiskState(
                node.id,
                node.info.text("rdb_last_bgsave_status").equals("err")
                        || node.info.text("aof_last_write_status").equals("err"));
        long lost = node.info.number("lost_writes", 0) - before.number("lost_writes", 0);
        if (lost > 0 && !before.sections().isEmpty()) {
            failoverLog.lost(node.id, lost);
        }
    }
}
