package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a data node that obeys a map.
 *
 * @param self this node, this start and its current copy
 * @param map the newest accepted map, which may be from before this start
 * @param fence the lowest generation whose maps are accepted
 * @param leadership meaningful only while the node leads a shard that has a write quorum
 */
public record QuorumState(
        Leader self, Endpoint endpoint, @Nullable ClusterMap map, long fence, Role role, Leadership leadership) {

    /** Returns the state after a start. {@code self} must have a new start id. */
    public static QuorumState start(Leader self, Endpoint endpoint, @Nullable ClusterMap storedMap, long fence) {
        return new QuorumState(self, endpoint, storedMap, fence, new Role.Waiting(), Leadership.NEW);
    }

    /** Returns true if the map belongs to another cluster than the one that this node obeys. */
    public boolean isForeign(ClusterMap other) {
        return map != null && !map.released() && !map.clusterId().equals(other.clusterId());
    }

    /** Returns true for a newer map of this node's cluster, or for a first map. */
    public boolean accepts(ClusterMap other) {
        if (map != null && map.clusterId().equals(other.clusterId())) {
            return other.version() > map.version() && other.generation() >= fence;
        }
        return !isForeign(other) && !other.released();
    }

    /** Returns true if a replica with this handshake may connect and count. */
    public boolean acceptsReplica(String clusterId, long epoch) {
        return map != null
                && map.clusterId().equals(clusterId)
                && role instanceof Role.Leading leading
                && leading.epoch() == epoch;
    }

    /** Returns this node's entry in the map, which may be from another start. */
    public @Nullable Node entry() {
        return map == null ? null : map.nodes().get(self.nodeId());
    }

    public @Nullable Shard shard() {
        return map == null ? null : map.shardOf(self.nodeId());
    }

    /** Returns true if the newest map lists this node's current copy. */
    public boolean inSync() {
        Shard shard = shard();
        return registered() && shard != null && shard.inSync().contains(self.copy());
    }

    /** Returns the committed offset of the current epoch, or -1. */
    public long committed() {
        return leadership.committed();
    }

    /** Returns why this node cannot commit, or null if it can or is a replica. */
    public @Nullable Blocker blocker() {
        if (role instanceof Role.Waiting) {
            return registered() ? Blocker.NOT_PROMOTED : Blocker.NO_MAP;
        }
        return leadership.blocker();
    }

    /** Returns for how long this master has been unable to commit, or 0. */
    public long blockedMs(long nowMs) {
        return leadership.blocker() == null ? 0 : Math.max(1, nowMs - leadership.blockedSinceMs());
    }

    /** Returns the changes to report to the voters. Each stays until a map shows its outcome. */
    public List<MapChange> proposals() {
        if (map == null || map.released()) {
            return List.of();
        }
        List<MapChange> changes = new ArrayList<>(2);
        Node listed = entry();
        if (listed == null
                ? !map.sharded()
                : !registered() || !listed.endpoint().equals(endpoint)) {
            changes.add(new MapChange.Register(
                    self.nodeId(), self.startId(), listed == null ? "" : listed.startId(), endpoint));
        }
        if (leadership.proposal() != null) {
            changes.add(leadership.proposal());
        }
        return List.copyOf(changes);
    }

    /** Returns true if the map shows this start, and so was committed after it. */
    public boolean registered() {
        Node listed = entry();
        return listed != null && listed.startId().equals(self.startId());
    }
}
