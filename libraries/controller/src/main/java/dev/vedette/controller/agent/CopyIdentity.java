package dev.vedette.controller.agent;

/**
 * The arguments of {@code REPLCONF QUORUM}, by which a replica in quorum mode opens a link to the master of its epoch.
 *
 * @param epoch the epoch that the master must lead
 * @param copyId the copy that acknowledges after a partial resync
 * @param nextCopyId the copy that acknowledges after a full sync, which replaces the replica's data
 * @param startId the run of the replica's process; empty at feature level 0
 * @param member false if the acknowledgements must not count
 */
public record CopyIdentity(
        String clusterId, long epoch, String nodeId, String copyId, String nextCopyId, String startId, boolean member) {
    public CopyIdentity(String clusterId, long epoch, String nodeId, String copyId, String nextCopyId, String startId) {
        this(clusterId, epoch, nodeId, copyId, nextCopyId, startId, true);
    }
}
