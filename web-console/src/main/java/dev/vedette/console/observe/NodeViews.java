package dev.vedette.console.observe;

import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.bus.NodeStatus;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the immutable views of all nodes at one instant. Each instance is used once. */
final class NodeViews {

    private final Map<String, TrackedNode> nodes;
    private final ReplicationLinks topology;
    private final Masters masters;
    private final Map<String, String> named;
    private final List<FailoverRecord> failovers;
    private final ShardFailovers shards;
    private final RecentEvents events;
    private final Map<String, Map<String, ReplicationLinks.Attached>> attached = new HashMap<>();
    private final Map<String, NodeView> views = new TreeMap<>(NodeId.BY_HOST_AND_PORT);

    /** {@code named} holds the ID of the current master for each master name. */
    NodeViews(
            Map<String, TrackedNode> nodes,
            Masters masters,
            Map<String, String> named,
            List<FailoverRecord> failovers,
            ShardFailovers shards,
            RecentEvents events) {
        this.nodes = nodes;
        this.topology = new ReplicationLinks(nodes);
        this.masters = masters;
        this.named = named;
        this.failovers = failovers;
        this.shards = shards;
        this.events = events;
    }

    /** Returns the tracked nodes and the nodes that they or the sentinels list, ordered by host and port. */
    List<NodeView> build(Collection<MemberList> memberLists, long nowMillis) {
        for (TrackedNode node : nodes.values()) {
            if (!node.isSentinel() && !node.silent) {
                attached.put(node.id, topology.attachedTo(node));
            }
        }
        for (TrackedNode node : nodes.values()) {
            views.put(node.id, view(node, nowMillis));
        }
        addMentioned();
        addListed(memberLists);
        return List.copyOf(views.values());
    }

    /**
     * Returns the current master if this node is a stale master, or an empty string. A stale master still reports the
     * master role, and either was the sentinels' previous master or shares a replication ID with their current one.
     */
    private String replacedBy(TrackedNode node) {
        if (node.isSentinel() || !node.info.text("role").equals("master") || named.containsValue(node.id)) {
            return "";
        }
        if (node.info.number("cluster_enabled", 0) == 1) {
            return shards.successorOf(node);
        }
        // Sentinels report the old master until a failover ends, so the promoted replica must not be mistaken for a
        // stale master.
        boolean chosen = failovers.stream()
                .anyMatch(failover ->
                        failover.phase().isRunning() && failover.newMaster().equals(node.id));
        if (chosen) {
            return "";
        }
        String formerName = masters.formerName(node.id);
        String history = node.info.text("master_replid");
        return named.entrySet().stream()
                .filter(family -> {
                    TrackedNode master = nodes.get(family.getValue());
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

    private NodeView view(TrackedNode node, long nowMillis) {
        InfoFields info = node.info;
        NodeView.Following following = NodeView.Following.NOBODY;
        String role = "unknown";
        if (node.isSentinel()) {
            role = "sentinel";
        } else if (node.isReplica()) {
            role = "replica";
            following = following(node);
        } else if (info.text("role").equals("master")) {
            role = "master";
        }
        return new NodeView(
                node.id,
                node.address,
                node.kind,
                node.via,
                node.seenMillis,
                node.currentMillis(),
                node.silent,
                node.problem,
                node.via == NodeView.Via.POLL && node.busMillis > 0,
                role,
                replacedBy(node),
                following,
                node.offset(),
                Math.max(0, info.number("instantaneous_ops_per_sec", 0)),
                Math.max(0, info.number("used_memory", 0)),
                keys(info),
                Math.max(0, info.number("connected_clients", 0)),
                info.text("run_id"),
                NodeView.software(info),
                node.isSentinel() ? node.sentinelViews() : List.of(),
                node.recentRefusal(nowMillis),
                node.holdsWrites || nowMillis < node.pausedUntilMillis,
                node.commitsStalled,
                node.roles.view(),
                node.probed,
                node.isSentinel() ? events.vote(node.id) : "",
                info);
    }

    private NodeView.Following following(TrackedNode node) {
        InfoFields info = node.info;
        String master = topology.masterOf(node);
        boolean up = info.text("master_link_status").equals("up");
        String link = up ? "up" : info.number("master_sync_in_progress", 0) == 1 ? "sync" : "down";
        long lagBytes = -1;
        long lagSeconds = -1;
        TrackedNode masterNode = nodes.get(master);
        ReplicationLinks.Attached entry =
                attached.getOrDefault(master, Map.of()).get(node.id);
        if (masterNode != null && masterNode.seenMillis > 0) {
            // A master lists a replica that has just connected with offset 0, until its first acknowledgement.
            long confirmed = entry != null && (entry.offset() > 0 || !up) ? entry.offset() : node.offset();
            lagBytes = Math.max(0, masterNode.offset() - confirmed);
            lagSeconds = lagSeconds(masterNode, confirmed);
        }
        long downSeconds = up ? -1 : info.number("master_link_down_since_seconds", -1);
        return new NodeView.Following(master, link, downSeconds, lagBytes, lagSeconds);
    }

    /** Returns the age of the oldest write that a replica at the {@code confirmed} offset has not acknowledged. */
    private static long lagSeconds(TrackedNode master, long confirmed) {
        long passedMillis = master.history.passedMillis(confirmed);
        return passedMillis < 0 ? 0 : Math.max(0, master.seenMillis - passedMillis) / 1000;
    }

    /**
     * Adds nodes that appear in other nodes' INFO but have never reported, such as a Redis replica or a lost master.
     */
    private void addMentioned() {
        attached.forEach((master, replicas) -> replicas.forEach((id, entry) -> {
            if (views.size() < DeploymentState.NODES_MAX && !views.containsKey(id)) {
                TrackedNode masterNode = nodes.get(master);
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
        for (TrackedNode node : nodes.values()) {
            String master = node.isReplica() && !node.silent ? topology.masterOf(node) : "";
            if (!master.isEmpty() && views.size() < DeploymentState.NODES_MAX && !views.containsKey(master)) {
                views.put(
                        master,
                        mentioned(
                                master,
                                "master",
                                reached(node.info.text("master_link_status").equals("up")),
                                0));
            }
            if (node.isSentinel() && !node.silent) {
                for (NodeView.SentinelView sentinelView : node.sentinelViews()) {
                    if (views.size() < DeploymentState.NODES_MAX && !views.containsKey(sentinelView.address())) {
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
    private void addListed(Collection<MemberList> memberLists) {
        for (MemberList memberList : memberLists) {
            memberList.replicas().forEach(replica -> {
                if (views.size() < DeploymentState.NODES_MAX && !views.containsKey(replica.id())) {
                    NodeView.Following following =
                            new NodeView.Following(memberList.master(), replica.alive() ? "up" : "down", -1, -1, -1);
                    views.put(replica.id(), mentioned(replica.id(), "replica", following, 0));
                }
            });
            memberList.sentinels().forEach(sentinel -> {
                if (views.size() < DeploymentState.NODES_MAX && !views.containsKey(sentinel.id())) {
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
                false,
                false,
                NodeView.Changes.NONE,
                Probed.NOTHING,
                "",
                InfoFields.EMPTY);
    }

    private static long keys(InfoFields info) {
        long keys = 0;
        for (Map.Entry<String, String> database :
                info.sections().getOrDefault("Keyspace", Map.of()).entrySet()) {
            keys += InfoFields.whole(InfoFields.parts(database.getValue()).getOrDefault("keys", ""), 0);
        }
        return keys;
    }
}
