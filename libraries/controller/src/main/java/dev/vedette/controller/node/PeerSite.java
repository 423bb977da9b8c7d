package dev.vedette.controller.node;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Group;
import dev.vedette.topology.Shard;
import dev.vedette.topology.ShardingProgress;
import dev.vedette.topology.Site;
import dev.vedette.topology.SlotSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A group as the other group of its pair sees it.
 *
 * @param addresses those of its sentinels
 * @param resharding true while slots may still move
 * @param definitions the search indexes of a sharded group
 */
public record PeerSite(
        String groupId,
        long mapVersion,
        Site site,
        List<String> addresses,
        boolean writeQuorum,
        boolean sharded,
        boolean resharding,
        List<Source> shards,
        Map<String, String> users,
        @Nullable String sentinelsUser,
        Map<String, String> definitions) {

    /** A shard, with the {@code host:port} at which its master serves replicas. */
    public record Source(String shardId, String master, SlotSet slots) {}

    /** @param tls whether the group replicates over TLS */
    public static PeerSite of(ClusterMap map, Group group, boolean tls) {
        List<Source> shards = map.shards().values().stream()
                .filter(shard -> !map.slotsOf(shard).isEmpty())
                .map(shard -> new Source(shard.id(), masterOf(map, shard, tls), map.slotsOf(shard)))
                .toList();
        return new PeerSite(
                group.id(),
                map.version(),
                group.site(),
                group.members().values().stream()
                        .map(Group.Member::address)
                        .sorted()
                        .toList(),
                map.writeQuorum().enabled(),
                map.sharded(),
                map.sharded() && !ShardingProgress.of(map).ofShards().isEmpty(),
                shards,
                group.settings().users(),
                group.settings().sentinelsUser(),
                map.definitions().entries());
    }

    /** Returns the {@code host:port} at which a shard's master serves replicas. */
    public static String masterOf(ClusterMap map, Shard shard, boolean tls) {
        Endpoint master = map.masterOf(shard).endpoint();
        return master.host() + ":" + master.portFor(tls);
    }
}
