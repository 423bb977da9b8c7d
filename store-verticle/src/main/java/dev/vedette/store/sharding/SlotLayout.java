package dev.vedette.store.sharding;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One map as seen from one node, indexed for routing. */
public final class SlotLayout {

    private final ClusterMap map;
    private final String nodeId;
    private final @Nullable Shard shard;
    private final @Nullable Shard[] owners;
    private final Map<String, List<Node>> replicas;
    private final Map<Integer, SlotMark> marks = new TreeMap<>();

    /** The unmarked slots of which this node is the master. */
    private final BitSet settled;

    private final int assignedSlots;
    private final int failedSlots;

    SlotLayout(ClusterMap map, String nodeId) {
        this.map = map;
        this.nodeId = nodeId;
        Shard own = map.shardOf(nodeId);
        shard = own;
        owners = map.slotOwners();
        replicas = map.nodes().values().stream()
                .filter(node -> !shardOf(node).ledBy(node.id()))
                .collect(Collectors.groupingBy(Node::shardId));
        settled = own != null && own.ledBy(nodeId) ? own.slots().bits() : new BitSet();
        for (SlotMark mark : map.marks()) {
            if (own != null && mark.shardId().equals(own.id())) {
                marks.put(mark.slot(), mark);
                settled.clear(mark.slot());
            }
        }
        int assigned = 0;
        int failed = 0;
        for (Shard each : map.shards().values()) {
            assigned += each.slots().size();
            failed += map.masterOf(each).failed() ? each.slots().size() : 0;
        }
        assignedSlots = assigned;
        failedSlots = failed;
    }

    public ClusterMap map() {
        return map;
    }

    public String nodeId() {
        return nodeId;
    }

    /** Returns this node's shard, or null if the cluster has forgotten this node. */
    public @Nullable Shard shard() {
        return shard;
    }

    public boolean isMaster() {
        return shard != null && shard.ledBy(nodeId);
    }

    public Shard shardOf(Node node) {
        return Objects.requireNonNull(map.shards().get(node.shardId()));
    }

    public List<Node> replicasOf(Shard of) {
        return replicas.getOrDefault(of.id(), List.of());
    }

    public @Nullable Shard owner(int slot) {
        return owners[slot];
    }

    /** Returns whether this node's shard owns the slot. */
    public boolean owns(int slot) {
        return shard != null
                && owners[slot] != null
                && shard.id().equals(Objects.requireNonNull(owners[slot]).id());
    }

    /** Returns whether this node is the slot's master, and the slot is not being moved key by key. */
    boolean isSettledHere(int slot) {
        return settled.get(slot);
    }

    boolean areSettledHere(BitSet slots) {
        BitSet others = BitSet.valueOf(slots.toLongArray());
        others.andNot(settled);
        return others.isEmpty();
    }

    /** Returns this shard's MIGRATING or IMPORTING mark for the slot. */
    @Nullable
    SlotMark mark(int slot) {
        return marks.get(slot);
    }

    /** Returns this shard's marks in slot order. */
    public Collection<SlotMark> marks() {
        return marks.values();
    }

    /** Returns the master at the other end of a mark. */
    public Node peer(SlotMark mark) {
        return map.masterOf(Objects.requireNonNull(map.shards().get(mark.peerShardId())));
    }

    public int assignedSlots() {
        return assignedSlots;
    }

    /** Returns the number of slots whose master has failed. */
    public int failedSlots() {
        return failedSlots;
    }

    /** Returns whether enough slots have a running master for the cluster to be up. */
    boolean isCovered(boolean fully) {
        return assignedSlots - failedSlots >= (fully ? SlotSet.SLOTS : 1);
    }
}
