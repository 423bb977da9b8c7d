package dev.vedette.topology;

/**
 * A data node's entry in the map.
 *
 * @param id the permanent id
 * @param startId the random id of the process's latest registered start
 * @param registeredAt the map version of that registration
 * @param failed true while the voters consider the node down; used in cluster mode only
 * @param lastSequence the sequence number of the last {@link MapChange.Submit} applied since that start, or 0
 * @param lastRefusal the error with which that submission was refused, or empty if it succeeded
 */
public record Node(
        String id,
        Endpoint endpoint,
        String shardId,
        String startId,
        long registeredAt,
        boolean failed,
        long lastSequence,
        String lastRefusal) {

    static Node registered(String id, Endpoint endpoint, String shardId, String startId, long version) {
        return new Node(id, endpoint, shardId, startId, version, false, 0, "");
    }

    Node withEndpoint(Endpoint value) {
        return new Node(id, value, shardId, startId, registeredAt, failed, lastSequence, lastRefusal);
    }

    Node withShard(String value) {
        return new Node(id, endpoint, value, startId, registeredAt, failed, lastSequence, lastRefusal);
    }

    Node withFailed(boolean value) {
        return new Node(id, endpoint, shardId, startId, registeredAt, value, lastSequence, lastRefusal);
    }

    Node withOutcome(long sequence, String refusal) {
        return new Node(id, endpoint, shardId, startId, registeredAt, failed, sequence, refusal);
    }
}
