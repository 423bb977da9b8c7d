package dev.vedette.node;

import dev.vedette.topology.Group;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code vedette node} that are not directives.
 *
 * @param shards the number of shards of a new group, or null
 * @param standbyOf the sentinels that a new group follows, as a list of {@code host:port} with commas, or null
 * @param masterPort 0 for none
 * @param downAfterMillis null to keep the sentinel's stored value, or {@link #AUTO}
 * @param instanceId identifies this instance of the host, or null
 * @param flagged the directives on the command line
 */
public record NodeOptions(
        Peers peers,
        @Nullable String shards,
        @Nullable String standbyOf,
        boolean witness,
        String masterName,
        int sentinelPort,
        int masterPort,
        long masterWaitMillis,
        @Nullable Long downAfterMillis,
        @Nullable String instanceId,
        Set<String> flagged) {
    /** Restores the default detection of failures. */
    public static final long AUTO = Long.MIN_VALUE;

    /** Returns the addresses of the node on a host. All nodes use the same ports. */
    Group.Member member(String host, boolean isWitness, int serverPort) {
        return new Group.Member(host + ":" + sentinelPort, isWitness ? null : host + ":" + serverPort);
    }
}
