package dev.vedette.health.view;

import java.util.List;

/**
 * The voters of a cluster, according to one node's CLUSTER VOTERS.
 *
 * @param error the server's description of a problem, in English; may be empty
 * @param zoneWarning the zones whose loss would stop a shard or the voters, in English; may be empty
 */
public record ClusterVoters(List<Voter> members, String error, String zoneWarning) {

    /** For a server that has no voters or did not reply. */
    public static final ClusterVoters UNKNOWN = new ClusterVoters(List.of(), "", "");

    /** The ID is the node's, or its cluster port's address if no node has that port. Only a leader finds voters unresponsive. */
    public record Voter(String id, boolean isLeader, boolean isUnresponsive) {
        public Voter {
            id = NodeId.of(id);
        }
    }

    public boolean hasLeader() {
        return members.stream().anyMatch(Voter::isLeader);
    }
}
