package dev.vedette.health.view;

import java.util.List;
import java.util.stream.Stream;

/**
 * The members of a replication group, according to one sentinel.
 *
 * @param name the master name
 * @param master ID of the master
 * @param epoch the configuration epoch
 * @param quorum the number of sentinels that must agree that the master is down
 * @param quorumProblem why a failover could not be authorized; empty if it could
 * @param sentinels includes the queried sentinel
 * @param zoneWarning the zones whose loss would stop a group in quorum mode, in English; may be empty
 */
public record MemberList(
        String name,
        String master,
        long epoch,
        long quorum,
        String quorumProblem,
        List<Entry> replicas,
        List<Entry> sentinels,
        String zoneWarning) {

    public MemberList(
            String name,
            String master,
            long epoch,
            long quorum,
            String quorumProblem,
            List<Entry> replicas,
            List<Entry> sentinels) {
        this(name, master, epoch, quorum, quorumProblem, replicas, sentinels, "");
    }

    /** Returns the IDs of the master, the replicas and the sentinels. */
    public Stream<String> ids() {
        return Stream.concat(
                Stream.of(master),
                Stream.concat(replicas.stream(), sentinels.stream()).map(Entry::id));
    }

    /**
     * A listed node.
     *
     * @param id {@code host:port}
     * @param alive whether the sentinel can reach the node
     * @param runId empty if the sentinel does not know it
     * @param priority a replica's priority as the sentinel last read it; -1 if unknown
     */
    public record Entry(String id, boolean alive, String runId, long priority) {
        public Entry(String id, boolean alive) {
            this(id, alive, "", -1);
        }

        /** Returns whether this entry describes the node, under any address. */
        public boolean is(NodeView node) {
            return id.equals(node.id()) || !runId.isEmpty() && runId.equals(node.runId());
        }
    }
}
