package dev.vedette.controller.group;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import org.jspecify.annotations.Nullable;

/**
 * A sentinel's state for one master, which it sends to the other sentinels after each change.
 *
 * @param runId its run ID, which is also its name on the event bus
 * @param address the address that it announces
 * @param voterId the id under which it votes or can be added; empty while it cannot use its directory
 * @param votesIn the cluster whose Raft group it belongs to, or empty
 * @param follows the cluster of its newest map, or empty
 * @param accepted the founding that it supports
 * @param leading true if it is the Raft leader
 * @param master the master's address in its configuration; empty during a failover
 * @param currentEpoch its Sentinel epoch
 * @param downEpoch the epoch in the map whose master it considers down, or 0
 * @param lostTerm the Raft term whose leader it considers lost, or 0
 * @param calm true if it agrees to let the group {@linkplain Rest rest}
 * @param featureLevel the highest feature level that it supports
 * @param zone its {@code availability-zone}, or empty
 * @param member null unless the sentinel is part of a node
 */
public record PeerStatus(
        String runId,
        String address,
        String voterId,
        String votesIn,
        String follows,
        @Nullable Founding accepted,
        boolean leading,
        String master,
        long currentEpoch,
        long downEpoch,
        long lostTerm,
        boolean calm,
        int featureLevel,
        String zone,
        @Nullable MemberStatus member) {

    boolean supports(String clusterId) {
        return votesIn.equals(clusterId)
                || follows.equals(clusterId)
                || (accepted != null && accepted.clusterId().equals(clusterId));
    }

    /** Returns the change that enters this node in the group or updates its entry, or null if none is due. */
    public @Nullable MapChange admission(ClusterMap map, Group group) {
        return member != null
                        && follows.equals(map.clusterId())
                        && !member.member().equals(group.members().get(runId))
                        && !group.removed().containsKey(runId)
                ? new MapChange.AdmitMember(runId, member.member())
                : null;
    }
}
