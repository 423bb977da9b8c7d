package dev.vedette.topology.quorum;

/**
 * The delays that cost a replica its place in the in-sync set. They affect availability, never safety.
 *
 * @param timeoutMs a replica that takes this long to acknowledge one offset is unresponsive
 * @param slowMs an acknowledgement is slow if it takes this much longer than twice the time that a quorum of the other replicas needs; 0 disables the check
 */
public record ReplicaLimits(long timeoutMs, long slowMs) {
    public static final ReplicaLimits DEFAULT = new ReplicaLimits(500, 10);
}
