package dev.vedette.topology.local;

/** From the store to the voter of the same server. Requests are answered with a string, within {@link #TIMEOUT_MS}. */
public sealed interface ToVoter {

    long TIMEOUT_MS = 60_000;

    /** The options of CLUSTER FAILOVER. */
    enum FailoverMode {
        DEFAULT,
        FORCE,
        TAKEOVER
    }

    /**
     * CLUSTER MEET. Answered when both nodes are in one cluster, so that a client's next MEET cannot found a second one,
     * or at once if the other node is unreachable.
     */
    record Meet(String host, int clusterPort) implements ToVoter {}

    /** CLUSTER FAILOVER on a replica. Answered when the failover has started. */
    record Failover(FailoverMode mode) implements ToVoter {}

    /** CLUSTER RECOVER-VOTERS. */
    record RecoverVoters(boolean force) implements ToVoter {}

    /** CLUSTER RECOVER-SHARD, for this node's shard. */
    record RecoverShard(boolean force) implements ToVoter {}

    /** CLUSTER RAISE-FEATURE-LEVEL. */
    record RaiseFeatureLevel() implements ToVoter {}

    /** CLUSTER VOTERS. Answered with lines in the format of INFO. */
    record Status() implements ToVoter {}

    /** CLUSTER DISCOVER. Answered with one {@code host:port} line for each server in the Hazelcast cluster. */
    record Discover() implements ToVoter {}
}
