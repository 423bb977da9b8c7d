package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;

/** An output of {@link QuorumRules}. Perform the effects of a step in order. */
public sealed interface QuorumEffect {

    /** The node has a new map. Store it; the other effects need not wait for that, because a restart fences the node. */
    record MapAccepted(ClusterMap map) implements QuorumEffect {}

    /**
     * Take this role. First close the link to the former master or to the former replicas, and close every client that
     * has a held reply without sending it.
     */
    record RoleChanged(Role role) implements QuorumEffect {}

    /** Release the replies held in this epoch up to this offset. */
    record Committed(long epoch, long offset) implements QuorumEffect {}
}
