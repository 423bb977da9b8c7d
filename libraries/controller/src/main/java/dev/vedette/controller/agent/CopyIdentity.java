package dev.vedette.controller.agent;

/**
 * The arguments of {@code REPLCONF QUORUM}, by which a replica in quorum mode opens a link whose acknowledgements count.
 *
 * @param epoch the epoch that the master must lead
 * @param copyId the copy that acknowledges after a partial resync
 * @param nextCopyId the copy that acknowledges after a full sync, which replaces the replica's data
 * @param startId the run of the replica's process; empty at feature level 0
 */
public record CopyIdentity(
        String clusterId, long epoch, String nodeId, String copyId, String nextCopyId, String startId) {}
