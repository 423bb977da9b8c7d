package dev.vedette.console.observe;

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
 * What the console knows, built from the reports of nodes and the events of sentinels; {@link #view} makes an immutable
 * picture of it.
 *
 * <p>Everything is bounded: nodes, events, failovers, samples. Time is an argument, always the console's own clock: what
 * the senders' clocks say is shown, but never reckoned with.
 *
 * <p>Not thread-safe; owned by the console's event loop.
 */
public final class ClusterState {

    /** Nodes kept; more are ignored. */
    public static final int NODES_MAX = 500;

    /** Events kept besides those of the failovers. */
    public static final int EVENTS_MAX = 300;

    /** A node that has been silent for so long is no longer shown. */
    public static final long FORGET_MILLIS = 6 * 3600_000L;

    /** The same for one that no sentinel names any longer, and that is no member of the cluster. */
    static final long FORGET_UNLISTED_MILLIS = 60_000;

    /**
     * A member of the cluster that has said nothing on the event bus for so long is asked by RESP: before it counts as
     * silent, so that a cut between the console and the bus does not show as a family that is gone.
     */
    static final long ASK_AFTER_MILLIS = 2000;

    /**
     * For so long after a node was last heard it may still be that the attempt to ask it has not failed; then it counts as
     * silent even so.
     */
    static final long ANSWER_MILLIS = 6000;

    /** For so long after the start, or after a cut of the console's own, the absence of a node means nothing yet. */
    static final long SETTLE_MILLIS = 7000;

    /** For so long after it refused a write a node counts as refusing them. */
    static final long REFUSING_MILLIS = 20_000;

    /** Errors with which a master refuses writes that it would take at other times. */
    private static final List<String> REFUSALS = List.of("MISCONF", "OOM", "NOREPLICAS");

    /** Nodes that report within this time after the start were there before; no event is made of it. */
    static final long WARM_UP_MILLIS = SETTLE_MILLIS;

    private static final class Tracked {
        final String id;
        String address;
        String kind;
        NodeView.Via via;
        long seenMillis;
        /** Latest report on the event bus; 0 for a node that is no member. */
        long busMillis;

        /** When it was last asked in vain. */
        long failedMillis;

        boolean expected;
        boolean silent;
        String problem = "";
        String refusal = "";
        long refusedMillis;
        long pausedUntilMillis;
        final Map<String, NodeView.Belief> beliefs = new HashMap<>();
        InfoFields info = InfoFields.EMPTY;
        final History history = new History();

        Tracked(String id, String address, String kind, NodeView.Via via) {
            this.id = id;
            this.address = address;
            this.kind = kind;
            this.via = via;
        }

        /** When it was last heard, or, if it never was, asked. */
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
    private final Map<String, RollCall.Roll> rolls = new HashMap<>();
    private long eventCount;
    /** When a node on another host was last heard. */
    private long elsewhereMillis;
    /** When other hosts were heard again after none had been. */
    private long contactMillis;

    private static final Comparator<String> BY_HOST_AND_PORT = Comparator.comparing(
                    (String id) -> id.substring(0, Math.max(0, id.lastIndexOf(':'))))
            .thenComparingLong(id -> InfoFields.whole(id.substring(id.lastIndexOf(':') + 1), 0))
            .thenComparing(Comparator.naturalOrder());

    /**
     * Knows nothing yet.
     *
     * @param silentAfterMillis a node that has not reported for longer is silent
     * @param nowMillis the console's clock
     * @param isOwnHost whether an address is one of the console's host
     */
    public ClusterState(long silentAfterMillis, long nowMillis, Predicate<String> isOwnHost) {
        this.isOwnHost = isOwnHost;
        this.silentAfterMillis = silentAfterMillis;
        this.startedMillis = nowMillis;
    }

    /** Expects a node that the console asks by itself, so that it is shown even before it has ever answered. */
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

    /** Takes a node's report; what a node says of itself on the bus outranks what the console asked it. */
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
        heardFrom(id, nowMillis);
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
            noteBeliefs(node, nowMillis);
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

    private void heardFrom(String id, long nowMillis) {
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

    /** Whether a node speaks for itself on the event bus, so that what it answers to the console is nothing new. */
    public boolean isOnBus(String address, long nowMillis) {
        Tracked node = nodes.get(NodeId.of(address));
        return node != null && isOnBus(node, nowMillis);
    }

    /** Addresses of the members of the cluster of which nothing is heard on the event bus. */
    public List<String> silentOnBus(long nowMillis) {
        return nodes.values().stream()
                .filter(node -> node.busMillis > 0 && !isOnBus(node, nowMillis))
                .map(node -> node.address)
                .toList();
    }

    /** Says why a node that the console asks does not answer. */
    public void unreachable(String address, String problem, long nowMillis) {
        String id = NodeId.of(address);
        if (NodeView.isRefusal(problem)) {
            heardFrom(id, nowMillis);
        }
        if (!nodes.containsKey(id)
                && nodes.size() < NODES_MAX
                && onRolls(nowMillis).contains(id)) {
            boolean sentinel = rolls.values().stream()
                    .flatMap(roll -> roll.sentinels().stream())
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
            failoverLog.doesNotAnswer(node.id, problem);
        }
    }

    /** Takes the announcement of a new master, by the sentinel that led the failover. */
    public void switched(MasterSwitched news, long nowMillis) {
        masters.announced(
                news.master(), NodeId.of(news.host(), Integer.toString(news.port())), news.epoch(), nowMillis);
    }

    /** Notes a pause of writes that this console ordered, which INFO does not show; 0 ends it. The longer of two holds. */
    public void paused(String id, long forMillis, long nowMillis) {
        Tracked node = nodes.get(id);
        if (node != null) {
            node.pausedUntilMillis = forMillis == 0 ? 0 : Math.max(node.pausedUntilMillis, nowMillis + forMillis);
        }
    }

    /** Takes a sentinel's account of who belongs to a master. */
    public void rollCalled(RollCall.Roll roll, long nowMillis) {
        masters.announced(roll.name(), roll.master(), roll.epoch(), nowMillis);
        if (rolls.size() < Masters.NAMES_MAX || rolls.containsKey(roll.name())) {
            rolls.put(roll.name(), roll);
        }
    }

    /** Addresses of all nodes that the sentinels name and that do not speak for themselves on the event bus. */
    public List<String> onRolls(long nowMillis) {
        return rolls.values().stream()
                .flatMap(RollCall.Roll::ids)
                .distinct()
                .filter(id -> !isOnBus(id, nowMillis))
                .limit(NODES_MAX)
                .toList();
    }

    /** Silence is a matter of both: nothing was heard for long enough, and asking was in vain. */
    private boolean isSilent(Tracked node, long nowMillis) {
        long unheardMillis = nowMillis - node.seenMillis;
        boolean asked = node.busMillis == 0 || node.failedMillis > node.seenMillis;
        return unheardMillis > silentAfterMillis && (asked || unheardMillis > silentAfterMillis + ANSWER_MILLIS);
    }

    /** Takes an event of a sentinel. */
    public void said(SentinelEvent event, long nowMillis) {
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
        failoverLog.sentinelSaid(seen);
    }

    /** Lets time pass: nodes fall silent, old ones are forgotten, failovers come to rest. */
    public void tick(long nowMillis) {
        for (Tracked node : nodes.values()) {
            if (!node.silent && isSilent(node, nowMillis)) {
                node.silent = true;
                saw(nowMillis, "silent", label(node) + " has gone silent.");
            }
        }
        List<String> listed = onRolls(nowMillis);
        nodes.values()
                .removeIf(node -> !node.expected
                        && node.silent
                        && (nowMillis - node.lastSignMillis() > FORGET_MILLIS
                                // It was only asked since sentinels named it, and they no longer do.
                                || node.busMillis == 0
                                        && nowMillis - node.lastSignMillis() > FORGET_UNLISTED_MILLIS
                                        && !listed.contains(node.id)));
        failoverLog.tick(nowMillis);
    }

    /** Goes on from the failovers that an earlier run of the console knew. */
    public void restore(List<Failover> failovers) {
        failoverLog.restore(failovers);
    }

    /** The recorded figures of a node; null if there is no such node. */
    public @Nullable History history(String id) {
        Tracked node = nodes.get(id);
        return node == null ? null : node.history;
    }

    /** The picture at this moment. */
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
        RollCall.Roll roll = rolls.get(name);
        return roll == null
                ? new ClusterView.Family(name, master, "")
                : new ClusterView.Family(
                        name,
                        master,
                        roll.quorumProblem(),
                        Set.copyOf(roll.ids().toList()));
    }

    private ClusterView.Reach reach(long nowMillis) {
        List<Tracked> elsewhere = nodes.values().stream()
                .filter(node -> !isOwnHost.test(NodeId.host(node.id)))
                .toList();
        long hosts =
                elsewhere.stream().map(node -> NodeId.host(node.id)).distinct().count();
        // With a single other host it is as likely that host which is gone, and the nodes on this one may replace it.
        boolean telling = hosts > 1 || hosts == 1 && elsewhere.size() == nodes.size();
        List<Tracked> asked = telling ? elsewhere : List.copyOf(nodes.values());
        if (!asked.isEmpty()
                && asked.stream().allMatch(node -> node.seenMillis == 0 && !NodeView.isRefusal(node.problem))) {
            return ClusterView.Reach.NEVER;
        }
        if (telling
                && nowMillis - elsewhereMillis > ASK_AFTER_MILLIS
                && elsewhere.stream().allMatch(node -> node.silent)) {
            return ClusterView.Reach.CUT_OFF;
        }
        if (telling && nowMillis - elsewhereMillis > ASK_AFTER_MILLIS) {
            return ClusterView.Reach.DEAF;
        }
        return nowMillis - Math.max(startedMillis, contactMillis) < SETTLE_MILLIS
                ? ClusterView.Reach.LISTENING
                : ClusterView.Reach.SEES;
    }

    /** The masters that the sentinels name which are heard. */
    private Map<String, String> named(long nowMillis) {
        return masters.of(
                nodes.values().stream()
                        .filter(node -> node.isSentinel() && !node.silent)
                        .flatMap(node -> beliefs(node).stream())
                        .toList(),
                nowMillis);
    }

    /**
     * The node that took the place of this one, which still calls itself master; empty if there is none. It was named by
     * the sentinels before, or has the history of the one that they name.
     */
    private String replacedBy(Tracked node, Map<String, String> named) {
        if (node.isSentinel() || !node.info.text("role").equals("master") || named.containsValue(node.id)) {
            return "";
        }
        // Of a failover that is under way, the sentinels name the old master until it is over.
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
                node.isSentinel() ? beliefs(node) : List.of(),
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

    /** How long ago the master wrote what a replica that has confirmed this offset gets next. */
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
        // A node may be known to others by another name (a container's host name, a second address). The same port and
        // the same history, in one node only, is evidence enough.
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

    /** The replicas that a node lists in its INFO, by id. */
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

    /** Adds the nodes that others name but that never reported: a real Redis among the replicas, a lost master. */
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
                for (NodeView.Belief belief : beliefs(node)) {
                    if (views.size() < NODES_MAX && !views.containsKey(belief.address())) {
                        views.put(
                                belief.address(),
                                mentioned(
                                        belief.address(),
                                        "master",
                                        reached(belief.status().equals("ok")),
                                        0));
                    }
                }
            }
        }
    }

    /** Adds the nodes that a sentinel lists; one that it reaches, or a master has connected, is there. */
    private void addListed(Map<String, NodeView> views) {
        for (RollCall.Roll roll : rolls.values()) {
            roll.replicas().forEach(replica -> {
                if (views.size() < NODES_MAX && !views.containsKey(replica.id())) {
                    NodeView.Following following =
                            new NodeView.Following(roll.master(), replica.alive() ? "up" : "down", -1, -1, -1);
                    views.put(replica.id(), mentioned(replica.id(), "replica", following, 0));
                }
            });
            roll.sentinels().forEach(sentinel -> {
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

    private static List<NodeView.Belief> beliefs(Tracked sentinel) {
        return sentinel.beliefs.values().stream()
                .sorted(Comparator.comparing(NodeView.Belief::master))
                .toList();
    }

    /** Reads what a sentinel says of each master; since when it names this address stays as it was. */
    private static void noteBeliefs(Tracked sentinel, long nowMillis) {
        Map<String, NodeView.Belief> before = Map.copyOf(sentinel.beliefs);
        sentinel.beliefs.clear();
        for (int i = 0; i < 100; i++) {
            String line = sentinel.info.text("master" + i);
            if (line.isEmpty()) {
                break;
            }
            Map<String, String> parts = InfoFields.parts(line);
            String name = parts.getOrDefault("name", "");
            String address = NodeId.of(parts.getOrDefault("address", ""));
            NodeView.Belief earlier = before.get(name);
            sentinel.beliefs.put(
                    name,
                    new NodeView.Belief(
                            name,
                            address,
                            parts.getOrDefault("status", ""),
                            InfoFields.whole(parts.getOrDefault("slaves", ""), 0),
                            InfoFields.whole(parts.getOrDefault("sentinels", ""), 0),
                            earlier != null && earlier.address().equals(address) ? earlier.sinceMillis() : nowMillis));
        }
    }

    /** Notes which error that refuses writes has become more frequent since the report before. */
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

    /** Tells the failovers which master takes writes, and of writes that were lost. */
    private void noteWrites(Tracked node, InfoFields before, long nowMillis) {
        boolean handsOver = node.info.text("master_failover_state").startsWith("failover-in-progress")
                || node.info.text("master_failover_state").equals("waiting-for-sync");
        if (node.info.text("role").equals("master") && !handsOver && node.refusedMillis != nowMillis) {
            failoverLog.takesWrites(node.id, nowMillis);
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
        failoverLog.consoleSaw(seen);
    }

    private void keep(SeenEvent event) {
        events.addLast(event);
        while (events.size() > EVENTS_MAX) {
            events.removeFirst();
        }
    }
}
