package dev.vedette.topology;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The one document that the voters agree on. It changes only through {@link MapRules#apply}.
 *
 * @param currentEpoch the highest epoch that any shard has had
 * @param sharded true in cluster mode; false for a replication group, which is one shard without routing
 * @param nodes by node id, sorted
 * @param shards by shard id, sorted
 * @param voters the voters' ids or addresses, for display only; the Raft configuration is authoritative
 * @param featureLevel the {@link FeatureLevel} whose rules apply
 * @param group null unless the map belongs to a group of nodes
 */
public record ClusterMap(
        String clusterId,
        long version,
        long currentEpoch,
        boolean sharded,
        WriteQuorum writeQuorum,
        Map<String, Node> nodes,
        Map<String, Shard> shards,
        List<SlotMark> marks,
        List<Migration> migrations,
        List<String> voters,
        int featureLevel,
        @Nullable Definitions definitions,
        @Nullable Group group) {

    /** The fewest voters that can lose one and keep a majority. */
    public static final int MIN_VOTERS = 3;

    /** A group that is founded again starts at the next multiple of this, which the lost group cannot have reached. */
    public static final long VERSIONS_PER_GENERATION = 1_000_000_000_000L;

    private static final long EPOCHS_PER_GENERATION = 1_000_000_000L;

    public ClusterMap {
        if (featureLevel > FeatureLevel.LATEST) {
            throw new IllegalArgumentException("Feature level " + featureLevel + " needs a newer version of Vedette");
        }
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        shards = Collections.unmodifiableMap(new TreeMap<>(shards));
        marks = List.copyOf(marks);
        migrations = List.copyOf(migrations);
        voters = List.copyOf(voters);
        definitions = Objects.requireNonNullElse(definitions, Definitions.NONE);
        for (Node node : nodes.values()) {
            if (!shards.containsKey(node.shardId())) {
                throw new IllegalArgumentException("Node " + node.id() + " belongs to an unknown shard");
            }
        }
        for (Shard shard : shards.values()) {
            if (!nodes.containsKey(shard.leader().nodeId())) {
                throw new IllegalArgumentException("Shard " + shard.id() + " is led by an unknown node");
            }
        }
    }

    /**
     * Returns the first map of a replication group. Its only shard has the cluster's id.
     *
     * @param serving true if the master is already serving clients and continues to do so
     * @param expectedNodes how many nodes are known to support quorum mode, including the master
     * @param epoch the first epoch; raised to 1 if it is lower
     */
    public static ClusterMap ofGroup(
            String clusterId,
            WriteQuorum quorum,
            Leader master,
            Endpoint endpoint,
            boolean serving,
            int expectedNodes,
            long epoch) {
        Shard.Phase phase = serving ? Shard.Phase.ACTIVATING : Shard.Phase.FOUNDING;
        Shard shard = Shard.of(clusterId, 1, Math.max(1, epoch), master, phase, quorum.minInSync(expectedNodes));
        return first(clusterId, false, quorum, shard, endpoint);
    }

    /** Returns the map of a cluster-mode node that has met no other node. */
    public static ClusterMap ofLoneNode(
            String clusterId, String shardId, WriteQuorum quorum, Leader self, Endpoint endpoint, long epoch) {
        Shard.Phase phase = quorum.enabled() ? Shard.Phase.FOUNDING : Shard.Phase.OFF;
        return first(clusterId, true, quorum, Shard.of(shardId, 1, epoch, self, phase, quorum.minInSync(1)), endpoint);
    }

    /** Returns the map of a sharded group before any server has been placed. */
    public static ClusterMap ofShardedGroup(String clusterId, Group group) {
        return new ClusterMap(
                clusterId,
                1,
                0,
                true,
                WriteQuorum.MAJORITY,
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                FeatureLevel.GROUP,
                null,
                group);
    }

    private static ClusterMap first(
            String clusterId, boolean sharded, WriteQuorum quorum, Shard shard, Endpoint endpoint) {
        Leader leader = shard.leader();
        var nodes =
                Map.of(leader.nodeId(), Node.registered(leader.nodeId(), endpoint, shard.id(), leader.startId(), 1));
        var shards = Map.of(shard.id(), shard);
        return new ClusterMap(
                clusterId,
                1,
                shard.epoch(),
                sharded,
                quorum,
                nodes,
                shards,
                List.of(),
                List.of(),
                List.of(),
                0,
                null,
                null);
    }

    /**
     * Returns the first map of a group that replaces one whose majority is lost. Nodes that have seen it ignore every
     * map of the former group, and no change computed from such a map applies to it.
     */
    public ClusterMap refounded(long generation) {
        if (generation <= generation()) {
            throw new IllegalArgumentException("Generation " + generation + " is not newer than the map's");
        }
        Draft draft = new Draft(this, generation * VERSIONS_PER_GENERATION);
        draft.currentEpoch += (generation - generation()) * EPOCHS_PER_GENERATION;
        shards.values().forEach(draft::put);
        draft.migrations.clear();
        draft.voters = List.of();
        return draft.toMap();
    }

    /** Never null, although a map of an earlier version lacks the field. */
    @Override
    public Definitions definitions() {
        return Objects.requireNonNull(definitions);
    }

    /** Returns the map after a change, or this map if the change is refused or has no effect. */
    public ClusterMap after(MapChange change) {
        return MapRules.apply(this, change).map();
    }

    /** Returns 0, or the generation given to the latest {@link #refounded}. */
    public long generation() {
        return version / VERSIONS_PER_GENERATION;
    }

    /** Returns the generation whose voters started this epoch. */
    public static long generationOfEpoch(long epoch) {
        return epoch / EPOCHS_PER_GENERATION;
    }

    /** Returns the number of voters that a cluster of this size should have. */
    public int wantedVoters() {
        return wantedVoters(sharded && group != null ? group.members().size() : nodes.size());
    }

    public static int wantedVoters(int nodeCount) {
        return nodeCount >= 5 ? 5 : nodeCount >= MIN_VOTERS ? MIN_VOTERS : 1;
    }

    /** Returns false while a new cluster is still adding voters. Losing one node can then cost it its majority. */
    public boolean hasAllVoters() {
        return nodes.size() < MIN_VOTERS || voters.size() >= wantedVoters();
    }

    /** Returns true for the last map of a replication group that has left quorum mode. A group of nodes keeps its map. */
    public boolean released() {
        return !sharded && !writeQuorum.enabled() && group == null;
    }

    /** Returns true if this is the map of that group of nodes, or the ID is empty. */
    public boolean mayBelongTo(String groupId) {
        return groupId.isEmpty() || (group != null && group.id().equals(groupId));
    }

    /** Returns true for a cluster of {@code vedette node} hosts, whose voters place the servers and the slots. */
    public boolean isShardedGroup() {
        return sharded && group != null;
    }

    /** Returns the group's site. A map without a group has no standby. */
    public Site site() {
        return group == null ? Site.ALONE : group.site();
    }

    /** Returns the slots whose keys a shard holds: all of them in a replication group. */
    public SlotSet slotsOf(Shard shard) {
        return sharded ? shard.slots() : SlotSet.ALL;
    }

    /** Returns the nodes that announce this host. */
    public List<Node> nodesOn(String host) {
        return nodes.values().stream()
                .filter(node -> node.endpoint().host().equals(host))
                .toList();
    }

    /** Returns the node's shard, or null if the node is not in the map. */
    public @Nullable Shard shardOf(String nodeId) {
        Node node = nodes.get(nodeId);
        return node == null ? null : shards.get(node.shardId());
    }

    /** Returns the shard of a replication group. */
    public Shard onlyShard() {
        return shards.values().iterator().next();
    }

    public Node masterOf(Shard shard) {
        return Objects.requireNonNull(nodes.get(shard.leader().nodeId()));
    }

    /** Returns the shard's nodes other than its master. */
    public List<Node> replicasOf(Shard shard) {
        return nodes.values().stream()
                .filter(node -> node.shardId().equals(shard.id()) && !shard.ledBy(node.id()))
                .toList();
    }

    /** Returns a new array with the owner of each slot, or null where a slot has none. */
    public @Nullable Shard[] slotOwners() {
        @Nullable Shard[] owners = new Shard[SlotSet.SLOTS];
        for (Shard shard : shards.values()) {
            shard.slots().ranges().forEach(range -> Arrays.fill(owners, range.first(), range.last() + 1, shard));
        }
        return owners;
    }

    public @Nullable Migration migration(String id) {
        return migrations.stream()
                .filter(migration -> migration.id().equals(id))
                .findAny()
                .orElse(null);
    }
}
