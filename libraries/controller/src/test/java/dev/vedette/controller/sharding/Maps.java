package dev.vedette.controller.sharding;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Fitness;
import dev.vedette.topology.Leader;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Outcome;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import java.util.List;

/** Builds maps and reports for the tests of the pure rules. A node's host is the first letter of its id. */
final class Maps {

    private Maps() {}

    static Leader leader(String id) {
        return new Leader(id, "start", "copy");
    }

    static Endpoint endpoint(String id) {
        return new Endpoint(id.substring(0, 1), 1, 0, id.length() > 1 ? Integer.parseInt(id.substring(1)) : 0, "");
    }

    /** Returns a cluster in which each node leads a shard of the same name. */
    static ClusterMap of(String first, String... others) {
        ClusterMap map = ClusterMap.ofLoneNode("cluster", first, WriteQuorum.OFF, leader(first), endpoint(first), 1);
        for (String id : others) {
            map = apply(map, new MapChange.Join(leader(id), endpoint(id), id, SlotSet.EMPTY));
        }
        return map;
    }

    static ClusterMap apply(ClusterMap map, MapChange... changes) {
        ClusterMap result = map;
        for (MapChange change : changes) {
            Outcome outcome = MapRules.apply(result, change);
            assertNull(outcome.refusal());
            result = outcome.map();
        }
        return result;
    }

    static NodeReport report(ClusterMap map, Leader self, long offset, int priority, boolean stale, long blockedMs) {
        Shard shard = requireNonNull(map.shardOf(self.nodeId()));
        return new NodeReport(
                1,
                self.nodeId(),
                self.startId(),
                self.copyId(),
                endpoint(self.nodeId()),
                map.writeQuorum(),
                false,
                map.clusterId(),
                map.version(),
                0,
                shard.leader().equals(self) ? shard.epoch() : 0,
                offset,
                priority,
                false,
                blockedMs,
                null,
                List.of(),
                stale,
                0,
                0,
                false,
                false,
                null,
                new Lineage("", List.of()),
                new Fitness(null, 0, 0, List.of(), true, List.of(), null),
                null,
                null);
    }
}
