package dev.vedette.bus.local;

/**
 * The arguments of {@code REPLCONF QUORUM}, by which a replica in quorum mode opens a link whose acknowledgements count.
 *
 * @param epoch the epoch that the master must lead
 * @param copyId the copy that acknowledges after a partial resync
 * @param nextCopyId the copy that acknowledges after a full sync, which replaces the replica's data
 */
public record CopyIdentity(String clusterId, long epoch, String nodeId, String copyId, String nextCopyId) {}
