package dev.vedette.store.sharding;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.client.ShardedGroups;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.lang.System.Logger.Level;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The node's current {@link SlotLayout}, whether the cluster is up, and how nodes are presented to clients. */
public final class ClusterState {

    public static final String PLACED_BY_VOTERS = "ERR " + ShardedGroups.PLACED_BY_VOTERS;

    /** Voters and replicas report about once a second, so a shorter silence proves nothing. */
    private static final long SILENCE_MILLIS_MIN = 2000;

    private final Instance instance;
    private final ServerConfig config;
    private final ReplicationState replication;
    private final ControlAgent agent;
    private final SlotJournal journal;
    private final BitSet claimed = new BitSet();
    private SlotLayout layout;
    private @Nullable String downReason;

    /** When the node last had no need of contact, so that it gets a full timeout after it becomes a master. */
    private long exemptMillis;

    private long voterHeardMillis = Long.MAX_VALUE;

    ClusterState(Instance instance, ReplicationState replication, ControlAgent agent, SlotJournal journal) {
        this.journal = journal;
        this.instance = instance;
        this.config = instance.config;
        this.replication = replication;
        this.agent = agent;
        ClusterMap stored = agent.map();
        // A new node has no map until it has loaded its data.
        QuorumState node = agent.state();
        ClusterMap first = stored != null
                ? stored
                : ClusterMap.ofLoneNode("", "", WriteQuorum.OFF, node.self(), node.endpoint(), 1);
        layout = new SlotLayout(first, agent.nodeId());
        exemptMillis = instance.clock.nowMillis();
        downReason = "the node is starting";
    }

    public SlotLayout layout() {
        return layout;
    }

    void setLayout(SlotLayout next) {
        layout = next;
        for (int slot = claimed.nextSetBit(0); slot >= 0; slot = claimed.nextSetBit(slot + 1)) {
            claimed.set(slot, layout.mark(slot) != null);
        }
        update();
    }

    /**
     * Serves an importing slot without ASKING from now on, because SETSLOT NODE has declared the import complete. The
     * source may get the resulting map first, and the two nodes would then redirect clients to each other.
     */
    public void claim(int slot) {
        claimed.set(slot, layout.mark(slot) != null);
    }

    boolean isClaimed(int slot) {
        return claimed.get(slot);
    }

    public boolean isUp() {
        return downReason == null;
    }

    /** Returns whether the node is a confirmed member of a cluster that has slots. Failures of other shards do not matter. */
    boolean hasJoined() {
        return layout.shard() != null
                && !(agent.state().role() instanceof Role.Waiting)
                && layout.assignedSlots() >= (config.getBool("cluster-require-full-coverage") ? SlotSet.SLOTS : 1);
    }

    /** Decides again whether the cluster is up. */
    void update() {
        boolean wasUp = isUp();
        downReason = findDownReason();
        if (wasUp != isUp()) {
            instance.log.log(
                    isUp() ? Level.INFO : Level.WARNING,
                    "Cluster state changed: " + (isUp() ? "ok" : "fail, because " + downReason));
        }
    }

    private @Nullable String findDownReason() {
        long now = instance.clock.nowMillis();
        if (agent.isLone() || !(agent.state().role() instanceof Role.Leading)) {
            exemptMillis = now;
        }
        if (layout.shard() == null) {
            return "the cluster has forgotten this node; CLUSTER RESET lets it join again";
        }
        if (agent.state().role() instanceof Role.Waiting) {
            return "the voters have not confirmed this node's role since it started; check that most of them run";
        }
        if (journal.isPending()) {
            return "the voters have not committed the slot moves from before this start; check that most of them run";
        }
        if (!layout.isCovered(config.getBool("cluster-require-full-coverage"))) {
            return layout.failedSlots() > 0
                    ? layout.failedSlots() + " slots belong to a failed master"
                    : "not all slots are assigned";
        }
        long contact = Math.max(exemptMillis, voterHeardMillis);
        for (ReplicaProgress replica : replication.replicas().values()) {
            contact = Math.max(contact, replica.ackMillis());
        }
        return now - contact > Math.max(SILENCE_MILLIS_MIN, nodeTimeoutMillis())
                ? "this master has reached neither a voter nor a replica for cluster-node-timeout"
                : null;
    }

    /** Returns why writes fail, or null. A shard that cannot commit refuses its own commands, and does not stop the others. */
    private @Nullable String failure() {
        String obstacle = agent.info().clusterObstacle(config.getBool("cluster-require-full-coverage"));
        return obstacle != null ? obstacle : downReason;
    }

    /** Returns the fields that CLUSTER INFO and INFO share, in Redis's order. */
    public Map<String, Object> summary() {
        ClusterMap map = layout.map();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("cluster_state", failure() == null ? "ok" : "fail");
        fields.put("cluster_slots_assigned", layout.assignedSlots());
        fields.put("cluster_slots_ok", layout.assignedSlots() - layout.failedSlots());
        fields.put("cluster_slots_pfail", 0);
        fields.put("cluster_slots_fail", layout.failedSlots());
        fields.put("cluster_known_nodes", map.nodes().size());
        fields.put(
                "cluster_size",
                map.shards().values().stream()
                        .filter(shard -> !shard.slots().isEmpty())
                        .count());
        fields.put("cluster_current_epoch", map.currentEpoch());
        Shard own = layout.shard();
        fields.put("cluster_my_epoch", own == null ? 0 : own.epoch());
        return fields;
    }

    /** Returns the fields that Redis does not have. */
    public Map<String, Object> details() {
        ClusterMap map = layout.map();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("cluster_id", map.clusterId());
        fields.put("cluster_map_version", map.version());
        fields.put("cluster_voters", map.voters().size());
        Shard own = layout.shard();
        fields.put(
                "cluster_my_slots",
                own != null && layout.isMaster() ? own.slots().size() : 0);
        fields.put("cluster_migrations", map.migrations().size());

        fields.put("cluster_joined", hasJoined() ? 1 : 0);

        fields.put("cluster_feature_level", map.featureLevel());
        Optional.ofNullable(map.group()).ifPresent(group -> fields.put(ShardedGroups.INFO_FIELD, group.id()));
        Optional.ofNullable(failure()).ifPresent(reason -> fields.put("cluster_state_reason", reason));

        return fields;
    }

    /** Records contact with a voter that would not share this node's fate in a network partition. */
    public void voterHeard() {
        voterHeardMillis = instance.clock.nowMillis();
        if (!isUp()) {
            update();
        }
    }

    /** Returns the last time at which the map was known to be current, in Unix milliseconds. */
    public long lastContactMillis() {
        return Math.min(instance.clock.nowMillis(), voterHeardMillis);
    }

    // ------------------------------------------------------------------ directives

    public boolean isShardOfNode() {
        return config.isShardOfNode();
    }

    long nodeTimeoutMillis() {
        return config.getLong("cluster-node-timeout");
    }

    boolean allowsReadsWhenDown() {
        return config.getBool("cluster-allow-reads-when-down");
    }

    boolean allowsShardMessagesWhenDown() {
        return config.getBool("cluster-allow-pubsubshard-when-down");
    }

    // ------------------------------------------------------------------ addresses

    /** Returns the node's address. This node's own follows its directives at once, ahead of the map. */
    public Endpoint endpoint(Node node) {
        return node.id().equals(layout.nodeId()) ? agent.state().endpoint() : node.endpoint();
    }

    /** Returns the node's availability zone, or an empty string. */
    public String zone(Node node) {
        return node.id().equals(layout.nodeId())
                ? config.getString("availability-zone")
                : agent.zones().of(node.id());
    }

    /** Returns {@code ip}, {@code hostname} or {@code unknown-endpoint}. */
    public String endpointType() {
        return config.getString("cluster-preferred-endpoint-type");
    }

    /** Returns the host that clients should connect to, or null if they should keep using the one they know. */
    public @Nullable String preferredHost(Endpoint endpoint) {
        return switch (endpointType()) {
            case "hostname" -> endpoint.hostname().isEmpty() ? "?" : endpoint.hostname();
            case "unknown-endpoint" -> null;
            default -> endpoint.host();
        };
    }

    /** Returns the node's TLS port for a client that uses TLS, and its plain port for any other. */
    public int portFor(Session client, Node node) {
        Session connected = client.client();
        int tlsPort = config.getInt("tls-port");
        return endpoint(node)
                .portFor(tlsPort != 0 && connected.connection().localAddress().endsWith(":" + tlsPort));
    }
}
