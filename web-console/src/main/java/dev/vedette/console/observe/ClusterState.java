package dev.vedette.console.observe;

import dev.vedette.info.InfoFields;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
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
public final class ClusterState {

    /** Maximum number of tracked nodes; further nodes are ignored. */
    public static final int NODES_MAX = 500;

    /** Maximum number of recent events, not counting those stored with failovers. */
    public static final int EVENTS_MAX = 300;

    /** A node that is unreachable for this long is removed from the view. */
    public static final long FORGET_MILLIS = 6 * 3600_000L;

    /** The shorter removal timeout for a node that no sentinel lists and that is not a Hazelcast cluster member. */
    static final long FORGET_UNLISTED_MILLIS = 60_000;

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

    /** How long after its last rejected write a node is still shown as rejecting writes. */
    static final long REFUSING_MILLIS = 20_000;

    /** Error codes with which a master temporarily rejects writes. */
    private static final List<String> REFUSALS = List.of("MISCONF", "OOM", "NOREPLICAS");

    /** Nodes that first report within this time after the console starts produce no "joined" event. */
    static final long WARM_UP_MILLIS = SETTLE_MILLIS;

    private static final class Tracked {
        final String id;
        String address;
        String kind;
        NodeView.Via via;
        long seenMillis;
        /** Time of the latest report on the event bus; 0 if the node has never reported there. */
        long busMillis;

        /** Time of the latest failed poll. */
        long failedMillis;

        boolean expected;
        boolean silent;
        String problem = "";
        String refusal = "";
        long refusedMillis;
        long pausedUntilMillis;
        final Map<String, NodeView.SentinelView> sentinelViews = new HashMap<>();
        InfoFields info = InfoFields.EMPTY;
        final History history = new History();

        Tracked(String id, String address, String kind, NodeView.Via via) {
            this.id = id;
            this.address = address;
            this.kind = kind;
            this.via = via;
        }

        /** Returns the time of the latest report, or of the latest failed poll if the node has never reported. */
        long lastSignMillis() {
            return seenMillis > 0 ? seenMillis : failedMillis;
        }

        String refusing(long nowMillis) {
            if (nowMillis < pausedUntilMillis) {
                return NodeView.PAUSED;
            }
            return nowMillis - refusedMillis <= REFUSING_MILLIS ? refusal : "";
        }

        boolean isSentinel() {
            return kind.equals(NodeStatus.SENTINEL);
        }

        boolean isReplica() {
            return !isSentinel() && info.text("role").equals("slave");
        }

        long offset() {
            return Math.max(0, info.number(isReplica() ? "slave_repl_offset" : "master_repl_offset", 0));
        }
    }

    private record Attached(long offset, String state) {}

    private final long silentAfterMillis;
    private final long startedMillis;
    private final Predicate<String> isOwnHost;
    private final Map<String, Tracked> nodes = new TreeMap<>(BY_HOST_AND_PORT);
    private final Map<String, String> sentinelIds = new HashMap<>();
    private final Map<String, String> votes = new HashMap<>();
    private final Deque<SeenEvent> events = new ArrayDeque<>();
    private final FailoverLog failoverLog = new FailoverLog();
    private final Masters masters = new Masters();
    private final Map<String, SentinelPoller.MemberList> memberLists = new HashMap<>();
    private long eventCount;
    /** Time of the latest contact with a node on another host. */
    private long elsewhereMillis;
    /** Time at which contact with other hosts resumed after a gap. */
    private long contactMillis;

    private static final Comparator<String> BY_HOST_AND_PORT = Comparator.comparing(
                    (String id) -> id.substring(0, Math.max(0, id.lastIndexOf(':'))))
            .thenComparingLong(id -> InfoFields.whole(id.substring(id.lastIndexOf(':') + 1), 0))
            .thenComparing(Comparator.naturalOrder());

    /**
     * Creates an empty model.
     *
     * @param silentAfterMillis a node that has not reported for this long is marked unreachable
     * @param nowMillis the console's clock
     * @param isOwnHost tests whether an address belongs to the console's host
     */
    public ClusterState(long silentAfterMillis, long nowMillis, Predicate<String> isOwnHost) {
        this.isOwnHost = isOwnHost;
        this.silentAfterMillis = silentAfterMillis;
        this.startedMillis = nowMillis;
    }

    /** Registers a configured node, so that it is shown even if it never replies. */
    public void expect(String address, long nowMillis) {
        String id = NodeId.of(address);
        Tracked node = new Tracked(id, address, NodeStatus.SERVER, NodeView.Via.POLL);
        node.silent = true;
        node.expected = true;
        node.seenMillis = 0;
        if (nodes.size() < NODES_MAX) {
            nodes.putIfAbsent(id, node);
        }
    }

    /** Records a node's report. A polled report is ignored while the node reports on the event bus. */
    public void reported(NodeStatus status, NodeView.Via via, long nowMillis) {
        String id = NodeId.of(status.node());
        Tracked node = nodes.get(id);
        if (node == null) {
            if (nodes.size() >= NODES_MAX || status.node().isEmpty()) {
                return;
            }
            node = new Tracked(id, status.node(), status.kind(), via);
            nodes.put(id, node);
        } else if (via == NodeView.Via.POLL && isOnBus(node, nowMillis)) {
            return;
        }
        if (via == NodeView.Via.BUS) {
            node.busMillis = nowMillis;
        }
        recordContact(id, nowMillis);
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
        if (node.isSentinel()) {
            updateSentinelViews(node, nowMillis);
        } else {
            noteRefusals(node, before, nowMillis);
            noteWrites(node, before, nowMillis);
            node.history.add(new History.Sample(
                    nowMillis,
                    node.info.number("instantaneous_ops_per_sec", 0),
                    node.info.number("used_memory", 0),
                    node.offset()));
        }
        if (first) {
            if (nowMillis - startedMillis > WARM_UP_MILLIS) {
                saw(nowMillis, "joined", id + " reports for the first time.");
            }
            return;
        }
        noteChanges(node, before, wasReplica, wasSilent, nowMillis);
    }

    private void recordContact(String id, long nowMillis) {
        if (!isOwnHost.test(NodeId.host(id))) {
            if (nowMillis - elsewhereMillis > silentAfterMillis) {
                contactMillis = nowMillis;
            }
            elsewhereMillis = nowMillis;
        }
    }

    private static boolean isOnBus(Tracked node, long nowMillis) {
        return node.busMillis > 0 && nowMillis - node.busMillis <= ASK_AFTER_MILLIS;
    }

    /** Returns whether the node has recently reported on the event bus, which makes polling redundant. */
    public boolean isOnBus(String address, long nowMillis) {
        Tracked node = nodes.get(NodeId.of(address));
        return node != null && isOnBus(node, nowMillis);
    }

    /** Returns the addresses of Hazelcast cluster members that have stopped reporting on the event bus. */
    public List<String> silentOnBus(long nowMillis) {
        return nodes.values().stream()
                .filter(node -> node.busMillis > 0 && !isOnBus(node, nowMillis))
                .map(node -> node.address)
                .toList();
    }

    /** Records a failed poll and its cause. */
    public void unreachable(String address, String problem, long nowMillis) {
        String id = NodeId.of(address);
        if (NodeView.isRefusal(problem)) {
            recordContact(id, nowMillis);
        }
        if (!nodes.containsKey(id)
                && nodes.size() < NODES_MAX
                && listedBySentinels(nowMillis).contains(id)) {
            boolean sentinel = memberLists.values().stream()
                    .flatMap(memberList -> memberList.sentinels().stream())
                    .anyMatch(entry -> entry.id().equals(id));
            Tracked listed =
                    new Tracked(id, address, sentinel ? NodeStatus.SENTINEL : NodeStatus.SERVER, NodeView.Via.POLL);
            listed.silent = true;
            nodes.put(id, listed);
        }
        Tracked node = nodes.get(id);
        if (node != null && !isOnBus(node, nowMillis)) {
            node.problem = problem;
            node.failedMillis = nowMillis;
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
        Tracked node = nodes.get(id);
        if (node != null) {
            node.pausedUntilMillis = forMillis == 0 ? 0 : Math.max(node.pausedUntilMillis, nowMillis + forMillis);
        }
    }

    /** Records a sentinel's list of a replication group's members. */
    public void recordMemberList(SentinelPoller.MemberList memberList, long nowMillis) {
        masters.announced(memberList.name(), memberList.master(), memberList.epoch(), nowMillis);
        if (memberLists.size() < Masters.NAMES_MAX || memberLists.containsKey(memberList.name())) {
            memberLists.put(memberList.name(), memberList);
        }
    }

    /** Returns the addresses of the nodes that sentinels list, except those that report on the event bus. */
    public List<String> listedBySentinels(long nowMillis) {
        return memberLists.values().stream()
                .flatMap(SentinelPoller.MemberList::ids)
                .distinct()
                .filter(id -> !isOnBus(id, nowMillis))
                .limit(NODES_MAX)
                .toList();
    }

    /** A node is unreachable once its reports have timed out and, for a member, the fallback poll has failed too. */
    private boolean isSilent(Tracked node, long nowMillis) {
        long unheardMillis = nowMillis - node.seenMillis;
        boolean asked = node.busMillis == 0 || node.failedMillis > node.seenMillis;
        return unheardMillis > silentAfterMillis && (asked || unheardMillis > silentAfterMillis + ANSWER_MILLIS);
    }

    /** Records a sentinel event. */
    public void recordEvent(SentinelEvent event, long nowMillis) {
        String source = NodeId.of(event.sentinel());
        if (sentinelIds.size() < NODES_MAX) {
            sentinelIds.put(event.sentinelId(), source);
        }
        if (event.type().equals("+vote-for-leader") && votes.size() < NODES_MAX) {
            votes.put(source, event.text().strip());
        }
        SeenEvent seen = new SeenEvent(
                eventCount++,
                nowMillis,
                event.timeMillis(),
                source,
                event.level(),
                event.type(),
                event.text(),
                EventMeaning.of(event.type(), event.text()));
        keep(seen);
        failoverLog.recordSentinelEvent(seen);
    }

    /** Applies timeouts: marks nodes unreachable, removes stale nodes and completes idle failovers. */
    public void tick(long nowMillis) {
        for (Tracked node : nodes.values()) {
            if (!node.silent && isSilent(node, nowMillis)) {
                node.silent = true;
                saw(nowMillis, "silent", label(node) + " has gone silent.");
            }
        }
        List<String> listed = listedBySentinels(nowMillis);
        nodes.values()
                .removeIf(node -> !node.expected
                        && node.silent
                        && (nowMillis - node.lastSignMillis() > FORGET_MILLIS
                                // The node was polled only because sentinels listed it, and they no longer do.
                                || node.busMillis == 0
                                        && nowMillis - node.lastSignMillis() > FORGET_UNLISTED_MILLIS
                                        && !listed.contains(node.id)));
        failoverLog.tick(nowMillis);
    }

    /** Restores the failover history of an earlier run. */
    public void restore(List<Failover> failovers) {
        failoverLog.restore(failovers);
    }

    /** Returns a node's recent samples, or null if the node is unknown. */
    public @Nullable History history(String id) {
        Tracked node = nodes.get(id);
        return node == null ? null : node.history;
    }

    /** Returns an immutable snapshot of the current state. */
    public ClusterView view(long nowMillis) {
        Map<String, Map<String, Attached>> attached = new HashMap<>();
        for (Tracked node : nodes.values()) {
            if (!node.isSentinel() && !node.silent) {
                attached.put(node.id, attachedTo(node));
            }
        }
        Map<String, String> named = named(nowMillis);
        Map<String, NodeView> views = new TreeMap<>(BY_HOST_AND_PORT);
        for (Tracked node : nodes.values()) {
            views.put(node.id, view(node, attached, named, nowMillis));
        }
        addMentioned(views, attached);
        addListed(views);
        return new ClusterView(
                nowMillis,
                reach(nowMillis),
                named.entrySet().stream()
                        .map(family -> family(family.getKey(), family.getValue()))
                        .sorted(Comparator.comparing(ClusterView.Family::name))
                        .toList(),
                List.copyOf(views.values()),
                failoverLog.failovers(),
                List.copyOf(events));
    }

    private ClusterView.Family family(String name, String master) {
        SentinelPoller.MemberList memberList = memberLists.get(name);
        return memberList == null
                ? new ClusterView.Family(name, master, "")
                : new ClusterView.Family(
                        name,
                        master,
                        memberList.quorumProblem(),
                        Set.copyOf(memberList.ids().toList()));
    }

    private ClusterView.Reach reach(long nowMillis) {
        List<Tracked> elsewhere = nodes.values().stream()
                .filter(node -> !isOwnHost.test(NodeId.host(node.id)))
                .toList();
        long hosts =
                elsewhere.stream().map(node -> NodeId.host(node.id)).distinct().count();
        // With only one remote host, its failure looks the same as our own isolation. Assume that it failed if there
        // are local nodes.
        boolean telling = hosts > 1 || hosts == 1 && elsewhere.size() == nodes.size();
        List<Tracked> asked = telling ? elsewhere : List.copyOf(nodes.values());
        if (!asked.isEmpty()
                && asked.stream().allMatch(node -> node.seenMillis == 0 && !NodeView.isRefusal(node.problem))) {
            return ClusterView.Reach.NEVER_CONNECTED;
        }
        if (telling
                && nowMillis - elsewhereMillis > ASK_AFTER_MILLIS
                && elsewhere.stream().allMatch(node -> node.silent)) {
            return ClusterView.Reach.PARTITIONED;
        }
        if (telling && nowMillis - elsewhereMillis > ASK_AFTER_MILLIS) {
            return ClusterView.Reach.PROBING;
        }
        return nowMillis - Math.max(startedMillis, contactMillis) < SETTLE_MILLIS
                ? ClusterView.Reach.SETTLING
                : ClusterView.Reach.CONNECTED;
    }

    /** Returns the current master for each master name, according to the reachable sentinels. */
    private Map<String, String> named(long nowMillis) {
        return masters.of(
                nodes.values().stream()
                        .filter(node -> node.isSentinel() && !node.silent)
                        .flatMap(node -> sentinelViews(node).stream())
                        .toList(),
                nowMillis);
    }

    /**
     * Returns the current master if this node is a stale master, or an empty string. A stale master still reports the
     * master role, and either was the sentinels' previous master or shares a replication ID with their current one.
     */
    private String replacedBy(Tracked node, Map<String, String> named) {
        if (node.isSentinel() || !node.info.text("role").equals("master") || named.containsValue(node.id)) {
            return "";
        }
        // Sentinels report the old master until a failover ends, so the promoted replica must not be mistaken for a
        // stale master.
        boolean chosen = failoverLog.failovers().stream()
                .anyMatch(failover ->
                        failover.phase().isRunning() && failover.newMaster().equals(node.id));
        if (chosen) {
            return "";
        }
        String formerName = masters.formerName(node.id);
        String history = node.info.text("master_replid");
        return named.entrySet().stream()
                .filter(family -> {
                    Tracked master = nodes.get(family.getValue());
                    return master != null
                            && !master.silent
                            && master.info.text("role").equals("master")
                            && (family.getKey().equals(formerName)
                                    || !history.isEmpty()
                                            && (history.equals(master.info.text("master_replid"))
                                                    || history.equals(master.info.text("master_replid2"))));
                })
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private NodeView view(
            Tracked node, Map<String, Map<String, Attached>> attached, Map<String, String> named, long nowMillis) {
        InfoFields info = node.info;
        NodeView.Following following = NodeView.Following.NOBODY;
        String role = "unknown";
        if (node.isSentinel()) {
            role = "sentinel";
        } else if (node.isReplica()) {
            role = "replica";
            following = following(node, attached);
        } else if (info.text("role").equals("master")) {
            role = "master";
        }
        return new NodeView(
                node.id,
                node.address,
                node.kind,
                node.via,
                node.seenMillis,
                node.silent,
                node.silent || node.via == NodeView.Via.POLL ? node.problem : "",
                node.via == NodeView.Via.POLL && node.busMillis > 0,
                role,
                replacedBy(node, named),
                following,
                node.offset(),
                Math.max(0, info.number("instantaneous_ops_per_sec", 0)),
                Math.max(0, info.number("used_memory", 0)),
                keys(info),
                Math.max(0, info.number("connected_clients", 0)),
                info.text("run_id"),
                software(info),
                node.isSentinel() ? sentinelViews(node) : List.of(),
                node.refusing(nowMillis),
                node.isSentinel() ? vote(node.id) : "",
                info);
    }

    private NodeView.Following following(Tracked node, Map<String, Map<String, Attached>> attached) {
        InfoFields info = node.info;
        String master = masterOf(node);
        boolean up = info.text("master_link_status").equals("up");
        String link = up ? "up" : info.number("master_sync_in_progress", 0) == 1 ? "sync" : "down";
        long lagBytes = -1;
        long lagSeconds = -1;
        Tracked masterNode = nodes.get(master);
        Attached entry = attached.getOrDefault(master, Map.of()).get(node.id);
        if (masterNode != null && masterNode.seenMillis > 0) {
            long confirmed = entry != null ? entry.offset() : node.offset();
            lagBytes = Math.max(0, masterNode.offset() - confirmed);
            lagSeconds = lagSeconds(masterNode, confirmed);
        }
        long downSeconds = up ? -1 : info.number("master_link_down_since_seconds", -1);
        return new NodeView.Following(master, link, downSeconds, lagBytes, lagSeconds);
    }

    /** Returns the age of the oldest write that a replica at the {@code confirmed} offset has not acknowledged. */
    private static long lagSeconds(Tracked master, long confirmed) {
        long passedMillis = master.history.passedMillis(confirmed);
        return passedMillis < 0 ? 0 : Math.max(0, master.seenMillis - passedMillis) / 1000;
    }

    private String masterOf(Tracked replica) {
        String port = replica.info.text("master_port");
        String id = NodeId.of(replica.info.text("master_host"), port);
        if (nodes.containsKey(id)) {
            return id;
        }
        // A node may have several names, such as a container's host name or a second address. Accept a match by port
        // and replication ID if it is unique.
        String replid = replica.info.text("master_replid");
        List<String> same = nodes.values().stream()
                .filter(node -> node != replica && !node.isSentinel() && !node.silent)
                .filter(node -> node.id.endsWith(":" + port))
                .filter(node ->
                        !replid.isEmpty() && node.info.text("master_replid").equals(replid))
                .map(node -> node.id)
                .toList();
        return same.size() == 1 ? same.get(0) : id;
    }

    /** Returns the replicas in a node's INFO, by ID. */
    private Map<String, Attached> attachedTo(Tracked node) {
        Map<String, Attached> attached = new HashMap<>();
        int count = (int) Math.min(NODES_MAX, node.info.number("connected_slaves", 0));
        for (int i = 0; i < count; i++) {
            Map<String, String> parts = InfoFields.parts(node.info.text("slave" + i));
            String port = parts.getOrDefault("port", "");
            if (port.isEmpty()) {
                continue;
            }
            String id = NodeId.of(parts.getOrDefault("ip", ""), port);
            if (!nodes.containsKey(id)) {
                List<String> same = nodes.values().stream()
                        .filter(other -> other.isReplica() && !other.silent)
                        .filter(other -> other.id.endsWith(":" + port))
                        .filter(other -> masterOf(other).equals(node.id))
                        .map(other -> other.id)
                        .toList();
                id = same.size() == 1 ? same.get(0) : id;
            }
            attached.put(
                    id,
                    new Attached(
                            InfoFields.whole(parts.getOrDefault("offset", ""), 0), parts.getOrDefault("state", "")));
        }
        return attached;
    }

    /**
     * Adds nodes that appear in other nodes' INFO but have never reported, such as a Redis replica or a lost master.
     */
    private void addMentioned(Map<String, NodeView> views, Map<String, Map<String, Attached>> attached) {
        attached.forEach((master, replicas) -> replicas.forEach((id, entry) -> {
            if (views.size() < NODES_MAX && !views.containsKey(id)) {
                Tracked masterNode = nodes.get(master);
                long masterOffset = masterNode == null ? 0 : masterNode.offset();
                NodeView.Following following = new NodeView.Following(
                        master,
                        entry.state().equals("online") ? "up" : "sync",
                        -1,
                        Math.max(0, masterOffset - entry.offset()),
                        masterNode == null ? -1 : lagSeconds(masterNode, entry.offset()));
                views.put(id, mentioned(id, "replica", following, entry.offset()));
            }
        }));
        for (Tracked node : nodes.values()) {
            String master = node.isReplica() && !node.silent ? masterOf(node) : "";
            if (!master.isEmpty() && views.size() < NODES_MAX && !views.containsKey(master)) {
                views.put(
                        master,
                        mentioned(
                                master,
                                "master",
                                reached(node.info.text("master_link_status").equals("up")),
                                0));
            }
            if (node.isSentinel() && !node.silent) {
                for (NodeView.SentinelView sentinelView : sentinelViews(node)) {
                    if (views.size() < NODES_MAX && !views.containsKey(sentinelView.address())) {
                        views.put(
                                sentinelView.address(),
                                mentioned(
                                        sentinelView.address(),
                                        "master",
                                        reached(sentinelView.status().equals("ok")),
                                        0));
                    }
                }
            }
        }
    }

    /** Adds the remaining nodes that sentinels list. Such a node counts as running if the sentinel can reach it. */
    private void addListed(Map<String, NodeView> views) {
        for (SentinelPoller.MemberList memberList : memberLists.values()) {
            memberList.replicas().forEach(replica -> {
                if (views.size() < NODES_MAX && !views.containsKey(replica.id())) {
                    NodeView.Following following =
                            new NodeView.Following(memberList.master(), replica.alive() ? "up" : "down", -1, -1, -1);
                    views.put(replica.id(), mentioned(replica.id(), "replica", following, 0));
                }
            });
            memberList.sentinels().forEach(sentinel -> {
                if (views.size() < NODES_MAX && !views.containsKey(sentinel.id())) {
                    views.put(sentinel.id(), mentioned(sentinel.id(), "sentinel", reached(sentinel.alive()), 0));
                }
            });
        }
    }

    private static NodeView.Following reached(boolean reached) {
        return new NodeView.Following("", reached ? "up" : "down", -1, -1, -1);
    }

    private static NodeView mentioned(String id, String role, NodeView.Following following, long offset) {
        return new NodeView(
                id,
                id,
                role.equals("sentinel") ? NodeStatus.SENTINEL : NodeStatus.SERVER,
                NodeView.Via.MENTION,
                0,
                false,
                "",
                false,
                role,
                "",
                following,
                offset,
                0,
                0,
                0,
                0,
                "",
                "",
                List.of(),
                "",
                "",
                InfoFields.EMPTY);
    }

    private static List<NodeView.SentinelView> sentinelViews(Tracked sentinel) {
        return sentinel.sentinelViews.values().stream()
                .sorted(Comparator.comparing(NodeView.SentinelView::master))
                .toList();
    }

    /**
     * Parses the sentinel's view of each master from its INFO. Keeps {@code sinceMillis} while the master's address is
     * unchanged.
     */
    private static void updateSentinelViews(Tracked sentinel, long nowMillis) {
        Map<String, NodeView.SentinelView> before = Map.copyOf(sentinel.sentinelViews);
        sentinel.sentinelViews.clear();
        for (int i = 0; i < 100; i++) {
            String line = sentinel.info.text("master" + i);
            if (line.isEmpty()) {
                break;
            }
            Map<String, String> parts = InfoFields.parts(line);
            String name = parts.getOrDefault("name", "");
            String address = NodeId.of(parts.getOrDefault("address", ""));
            NodeView.SentinelView earlier = before.get(name);
            sentinel.sentinelViews.put(
                    name,
                    new NodeView.SentinelView(
                            name,
                            address,
                            parts.getOrDefault("status", ""),
                            InfoFields.whole(parts.getOrDefault("slaves", ""), 0),
                            InfoFields.whole(parts.getOrDefault("sentinels", ""), 0),
                            earlier != null && earlier.address().equals(address) ? earlier.sinceMillis() : nowMillis));
        }
    }

    /** Detects rejected writes from error counters that have increased since the previous report. */
    private static void noteRefusals(Tracked node, InfoFields before, long nowMillis) {
        if (before.sections().isEmpty() || !before.text("run_id").equals(node.info.text("run_id"))) {
            return;
        }
        for (String error : REFUSALS) {
            if (refusals(node.info, error) > refusals(before, error)) {
                node.refusal = error;
                node.refusedMillis = nowMillis;
            }
        }
    }

    /** Notifies the failover log if the node is a writable master or has reported lost writes. */
    private void noteWrites(Tracked node, InfoFields before, long nowMillis) {
        boolean handsOver = node.info.text("master_failover_state").startsWith("failover-in-progress")
                || node.info.text("master_failover_state").equals("waiting-for-sync");
        if (node.info.text("role").equals("master") && !handsOver && node.refusedMillis != nowMillis) {
            failoverLog.recordWritableMaster(node.id, nowMillis);
        }
        long lost = node.info.number("lost_writes", 0) - before.number("lost_writes", 0);
        if (lost > 0 && !before.sections().isEmpty()) {
            failoverLog.lost(node.id, lost);
        }
    }

    private static long refusals(InfoFields info, String error) {
        return InfoFields.whole(
                InfoFields.parts(info.text("errorstat_" + error)).getOrDefault("count", ""), 0);
    }

    private String vote(String sentinel) {
        String[] words = votes.getOrDefault(sentinel, "").split(" ");
        if (words.length < 2) {
            return "";
        }
        return sentinelIds.getOrDefault(words[0], words[0].substring(0, Math.min(8, words[0].length()))) + " (epoch "
                + words[1] + ")";
    }

    private static long keys(InfoFields info) {
        long keys = 0;
        for (Map.Entry<String, String> database :
                info.sections().getOrDefault("Keyspace", Map.of()).entrySet()) {
            keys += InfoFields.whole(InfoFields.parts(database.getValue()).getOrDefault("keys", ""), 0);
        }
        return keys;
    }

    private static String software(InfoFields info) {
        String vedette = info.text("vedette_version");
        String redis = info.text("redis_version");
        return !vedette.isEmpty() ? "Vedette " + vedette : redis.isEmpty() ? "" : "Redis " + redis;
    }

    private void noteChanges(Tracked node, InfoFields before, boolean wasReplica, boolean wasSilent, long nowMillis) {
        InfoFields after = node.info;
        boolean restarted =
                !before.text("run_id").isEmpty() && !before.text("run_id").equals(after.text("run_id"));
        if (restarted) {
            saw(nowMillis, "restarted", label(node) + " was restarted.");
        } else if (wasSilent) {
            saw(nowMillis, "back", label(node) + " is back.");
        }
        if (node.isSentinel() || before.text("role").isEmpty()) {
            return;
        }
        boolean isReplica = node.isReplica();
        String master = isReplica ? masterOf(node) : "";
        if (wasReplica && !isReplica) {
            saw(nowMillis, "role", node.id + " is a master now (was a replica).");
        } else if (!wasReplica && isReplica) {
            saw(nowMillis, "role", node.id + " is a replica of " + master + " now (was a master).");
        } else if (isReplica
                && !(before.text("master_host") + ":" + before.text("master_port"))
                        .equals(after.text("master_host") + ":" + after.text("master_port"))) {
            saw(nowMillis, "role", node.id + " follows " + master + " now.");
        }
        if (isReplica) {
            String linkBefore = wasReplica ? before.text("master_link_status") : "down";
            String link = after.text("master_link_status");
            if (!link.equals(linkBefore)) {
                saw(
                        nowMillis,
                        link.equals("up") ? "link-up" : "link-down",
                        link.equals("up")
                                ? node.id + " is in touch with its master " + master + "."
                                : node.id + " has lost its master " + master + ".");
            }
            if (after.number("master_sync_in_progress", 0) == 1 && before.number("master_sync_in_progress", 0) == 0) {
                saw(nowMillis, "sync", node.id + " takes a full copy of its master's data.");
            }
        }
    }

    private static String label(Tracked node) {
        String role = node.isSentinel() ? "Sentinel" : node.isReplica() ? "Replica" : "Master";
        return role + " " + node.id;
    }

    private void saw(long nowMillis, String type, String meaning) {
        SeenEvent seen = new SeenEvent(eventCount++, nowMillis, nowMillis, SeenEvent.CONSOLE, "*", type, "", meaning);
        keep(seen);
        failoverLog.recordConsoleEvent(seen);
    }

    private void keep(SeenEvent event) {
        events.addLast(event);
        while (events.size() > EVENTS_MAX) {
            events.removeFirst();
        }
    }
}
