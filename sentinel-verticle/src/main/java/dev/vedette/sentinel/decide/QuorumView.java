package dev.vedette.sentinel.decide;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a replication group in quorum mode that the state machine needs. While a master has a view, the Raft
 * group's map replaces elections and hellos.
 *
 * @param leading true if this sentinel is the Raft leader
 * @param majority true if this sentinel is a voter and its group has a leader
 * @param leaderId the run ID of the Raft leader, or null if it is unknown
 * @param master the master in the map; null until this sentinel has a map
 * @param epoch the shard's epoch in the map
 * @param listed the nodes in the map, which take their role from it
 * @param promotable the replicas that the controller would promote, best first
 * @param fault why the master counts as down even if it replies to PING, or null
 * @param fitnessKnown true if the master has sent a report, so that {@code fault} covers its disk
 * @param resting true while heartbeats show that all hosts of a group of nodes are healthy and unused
 */
public record QuorumView(
        boolean leading,
        boolean majority,
        @Nullable String leaderId,
        @Nullable Address master,
        long epoch,
        List<Address> listed,
        List<Address> promotable,
        @Nullable String fault,
        boolean fitnessKnown,
        boolean resting) {

    /** The view of a sentinel that knows of a group but has no map yet. */
    public static final QuorumView NO_MAP =
            new QuorumView(false, false, null, null, 0, List.of(), List.of(), null, false, false);

    public QuorumView {
        listed = List.copyOf(listed);
        promotable = List.copyOf(promotable);
    }

    /** Returns true if the node does not obey the map, as a Redis replica does not, and so needs REPLICAOF. */
    boolean needsReplicaOf(Address node) {
        return master != null && !listed.contains(node);
    }
}
