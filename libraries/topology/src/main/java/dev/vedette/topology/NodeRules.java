package dev.vedette.topology;

import static dev.vedette.topology.Draft.require;

import dev.vedette.topology.Shard.Phase;
import java.util.List;

/** Changes of the set of nodes, and of the shard that a node belongs to. */
final class NodeRules {

    private NodeRules() {}

    static void register(Draft draft, MapChange.Register change) {
        Node known = draft.base.sharded() ? draft.node(change.nodeId()) : draft.nodes.get(change.nodeId());
        require(
                change.previousStartId().equals(known == null ? "" : known.startId()),
                "The node's entry has changed in the meantime");
        String shardId = known == null ? draft.base.onlyShard().id() : known.shardId();
        if (known != null && known.startId().equals(change.startId())) {
            draft.put(known.withEndpoint(change.endpoint()));
        } else {
            draft.put(Node.registered(change.nodeId(), change.endpoint(), shardId, change.startId(), draft.version));
        }
        removeReplaced(draft);
        ShardRules.nodeAdded(draft, shardId);
    }

    /**
     * In a replication group, removes each replica whose address a later node has taken, as happens when a server returns
     * with an empty disk. A cluster keeps such entries until CLUSTER FORGET, as Redis does.
     */
    static void removeReplaced(Draft draft) {
        if (draft.base.sharded()) {
            return;
        }
        List<Node> all = List.copyOf(draft.nodes.values());
        for (Node node : all) {
            boolean replaced = all.stream()
                    .anyMatch(other -> other.registeredAt() > node.registeredAt()
                            && other.endpoint().sameAddress(node.endpoint()));
            if (replaced && !draft.shard(node.shardId()).ledBy(node.id())) {
                draft.nodes.remove(node.id());
            }
        }
    }

    static void forget(Draft draft, String nodeId) {
        Node node = draft.node(nodeId);
        Shard shard = draft.shard(node.shardId());
        draft.nodes.remove(nodeId);
        if (!shard.ledBy(nodeId)) {
            ShardRules.nodeRemoved(draft, shard.id());
            return;
        }
        require(!draft.nodes.isEmpty(), "Can't forget the last node");
        require(draft.nodesOf(shard.id()).isEmpty(), "Can't forget a master that has replicas; fail it over first");
        require(
                shard.slots().isEmpty() || node.failed(),
                "Can't forget a running master that owns slots; move them first");
        draft.removeShard(shard.id());
    }

    static void join(Draft draft, MapChange.Join change) {
        Leader leader = change.node();
        require(draft.base.sharded(), "This is a replication group, not a cluster");
        require(!draft.nodes.containsKey(leader.nodeId()), "The node is already a member");
        require(!draft.shards.containsKey(change.shardId()), "The shard id is already in use");
        Phase phase = draft.writeQuorum.enabled() ? Phase.FOUNDING : Phase.OFF;
        SlotSet unowned = change.slots().minus(SlotRules.owned(draft));
        int minInSync = draft.writeQuorum.minInSync(1);
        Shard shard = Shard.of(change.shardId(), draft.version, draft.nextEpoch(), leader, phase, minInSync);
        draft.put(shard.withSlots(unowned));
        draft.put(
                Node.registered(leader.nodeId(), change.endpoint(), change.shardId(), leader.startId(), draft.version));
    }

    /** The server counts as failed until it has started and registered. */
    static void addServer(Draft draft, MapChange.AddServer change) {
        var _ = GroupRules.sharding(draft);
        String id = change.nodeId();
        require(!draft.nodes.containsKey(id), "The node is already a member");
        for (Node other : draft.nodes.values()) {
            boolean conflicts = other.endpoint().clusterPort() == change.port()
                    || other.shardId().equals(change.shardId());
            require(
                    !conflicts || !other.endpoint().host().equals(change.host()),
                    "The host has that port or shard already");
        }
        Endpoint endpoint = new Endpoint(change.host(), change.port(), 0, change.port(), "", false, true);
        draft.put(Node.registered(id, endpoint, change.shardId(), "", draft.version)
                .withFailed(true));
        if (draft.shards.containsKey(change.shardId())) {
            ShardRules.nodeAdded(draft, change.shardId());
        } else {
            int minInSync = draft.writeQuorum.minInSync(Sharding.COPIES);
            draft.put(Shard.of(
                    change.shardId(),
                    draft.version,
                    draft.nextEpoch(),
                    new Leader(id, "", ""),
                    Phase.FOUNDING,
                    minInSync));
        }
    }

    static void replicate(Draft draft, MapChange.Replicate change) {
        Node node = draft.node(change.nodeId());
        Shard to = draft.shard(draft.node(change.masterId()).shardId());
        Shard from = draft.shard(node.shardId());
        require(!change.nodeId().equals(change.masterId()), "Can't replicate myself");
        require(to.ledBy(change.masterId()), "I can only replicate a master, not a replica.");
        if (from.id().equals(to.id())) {
            return;
        }
        if (from.ledBy(node.id())) {
            require(from.slots().isEmpty(), "To set a master the node must be empty and without assigned slots.");
            draft.nodesOf(from.id()).forEach(member -> draft.put(member.withShard(to.id())));
            draft.removeShard(from.id());
        } else {
            boolean needed = from.phase() == Phase.ENFORCED
                    && !from.slots().isEmpty()
                    && from.inSync().size() <= from.minInSync()
                    && from.inSyncCopyOf(node.id()) != null;
            require(!needed, "The node's shard needs it for its write quorum; add another replica first");
            draft.put(node.withShard(to.id()));
            ShardRules.nodeRemoved(draft, from.id());
        }
        ShardRules.nodeAdded(draft, to.id());
    }
}
