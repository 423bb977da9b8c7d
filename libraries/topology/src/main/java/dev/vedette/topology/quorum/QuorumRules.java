package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a data node, as a pure function. The role follows from the newest map:
 *
 * <table>
 *   <caption>Roles</caption>
 *   <tr><th>The map<th>Role
 *   <tr><td>is the last of a group that left quorum mode<td>Released
 *   <tr><td>does not show this start<td>Waiting
 *   <tr><td>names this node, start and copy as the master<td>Leading
 *   <tr><td>names an earlier start or copy of this node<td>Waiting
 *   <tr><td>names another node<td>Following
 * </table>
 *
 * <p>The caller holds replies until their offset is committed. A read also waits for an offset or a confirmation that was sent after it ran.
 */
public final class QuorumRules {

    /**
     * The result of an event.
     *
     * @param newMap true if the node has accepted a map. Nothing waits until it is stored, because a restart fences the node
     * @param newRole true if the caller must close its replication links, discard its held replies and take the new role
     */
    public record Step(QuorumState state, boolean newMap, boolean newRole) {}

    private QuorumRules() {}

    /** Handles one event with the default limits, for a node that has requested no confirmation. */
    public static Step step(QuorumState state, QuorumEvent event, long nowMs, long streamEnd) {
        return step(state, event, nowMs, new Mark(streamEnd, 0), ReplicaLimits.DEFAULT);
    }

    /**
     * Handles one event.
     *
     * @param nowMs a monotonic clock; it affects only how soon a replica is removed, never safety
     * @param end the node's replication offset, including every change that it has made or applied, and its last requested confirmation
     */
    public static Step step(QuorumState state, QuorumEvent event, long nowMs, Mark end, ReplicaLimits limits) {
        boolean newMap = false;
        Leader self = state.self();
        Endpoint endpoint = state.endpoint();
        ClusterMap map = state.map();
        long fence = state.fence();
        boolean otherCluster = false;
        switch (event) {
            case QuorumEvent.MapReceived received
            when state.accepts(received.map()) -> {
                otherCluster =
                        map != null && !map.clusterId().equals(received.map().clusterId());
                map = received.map();
                newMap = true;
            }
            case QuorumEvent.MapAdopted adopted -> {
                otherCluster = true;
                map = adopted.map();
                newMap = true;
            }
            case QuorumEvent.CopyReplaced replaced ->
                self = new Leader(self.nodeId(), self.startId(), replaced.copyId());
            case QuorumEvent.EndpointChanged changed -> endpoint = changed.endpoint();
            case QuorumEvent.Fenced fenced -> fence = Math.max(fence, fenced.generation());
            default -> {}
        }

        Role role = roleOf(self, map);
        boolean newRole = otherCluster || !role.equals(state.role());
        Leadership leadership = newRole ? Leadership.NEW : state.leadership();
        Shard shard = map == null ? null : map.shardOf(self.nodeId());
        if (role instanceof Role.Leading && map != null && shard != null && shard.phase() != Shard.Phase.OFF) {
            int copies = Math.max(shard.minInSync(), map.writeQuorum().copies());
            leadership = InSyncRules.step(leadership, new Deadlines(limits, shard, copies), event, nowMs, end);
        } else {
            leadership = Leadership.NEW;
        }
        return new Step(
                new QuorumState(self, endpoint, map, otherCluster ? 0 : fence, role, leadership), newMap, newRole);
    }

    private static Role roleOf(Leader self, @Nullable ClusterMap map) {
        if (map == null) {
            return new Role.Waiting();
        }
        if (map.released()) {
            Shard last = map.onlyShard();
            return new Role.Released(
                    last.ledBy(self.nodeId()) ? null : map.masterOf(last).endpoint());
        }
        Node listed = map.nodes().get(self.nodeId());
        Shard shard = map.shardOf(self.nodeId());
        if (listed == null || shard == null || !listed.startId().equals(self.startId())) {
            return new Role.Waiting();
        }
        if (shard.leader().equals(self)) {
            return new Role.Leading(shard.epoch());
        }
        // The first master of a sharded group's new shard has no start id until it is promoted.
        return shard.ledBy(self.nodeId()) || shard.leader().startId().isEmpty()
                ? new Role.Waiting()
                : new Role.Following(shard.epoch(), map.masterOf(shard).endpoint());
    }
}
