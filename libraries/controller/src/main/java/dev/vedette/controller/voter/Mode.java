package dev.vedette.controller.voter;

import dev.vedette.controller.Voter;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The decisions in which a replication group and a cluster differ. */
public interface Mode {
    /** One membership change. {@code add} is the address of a spare. */
    record VoterChange(@Nullable String add, @Nullable Voter remove) {}

    /** Advances discovery and founding, and returns the addresses of the nodes to poll. Called first in each update. */
    Set<String> discover();

    /** Returns the map in force, or null. */
    @Nullable
    ClusterMap map();

    /** Returns the map that the node should have, or null to send none. */
    @Nullable
    ClusterMap mapFor(NodeReport report);

    /** Returns the name under which this group's voters exchange a kind of request. */
    default String topicName(String kind) {
        return kind;
    }

    /** Returns for how long a node may hold a poll. */
    long pollMs();

    /** Returns whether this mode waits for no deadline, provided that every node is responsive and healthy. */
    boolean isIdle();

    /** Returns whether all voters and servers have been idle for a while, and heartbeats stand in for their periodic checks. */
    default boolean isResting() {
        return false;
    }

    /** Returns the changes that follow from failures. Called on every voter that has a leader. */
    List<MapChange> verdicts(ClusterMap map, List<PromotionRules> shards);

    /** Returns the next change of the voters that adds none of the skipped addresses, or null. Called on the leader. */
    @Nullable
    VoterChange nextVoters(ClusterMap map, Set<String> skipped);
}
