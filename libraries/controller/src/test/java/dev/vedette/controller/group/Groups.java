package dev.vedette.controller.group;

import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Fitness;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Leader;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Outcome;
import dev.vedette.topology.WriteQuorum;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds maps and reports of a group whose nodes are named by one letter. */
public final class Groups {

    private Groups() {}

    /** The modifiable fields of a report. A new instance describes a healthy node in its first run. */
    public static final class Report {
        public final String at;
        public String nodeId;
        public String startId = "start";
        public String copyId = "copy";
        public String clusterId = "";
        public long leadingEpoch;
        public long offset = 100;
        public boolean loading;
        public boolean diskFailing;
        public long mapVersion = 1;
        public long fence;
        public long blockedMs;
        public Fitness fitness = new Fitness(null, 0, 0, List.of(), true, List.of(), null);
        public long keys;
        public boolean stale;
        public List<MapChange> proposals = List.of();
        public @Nullable List<String> claimedCopies;
        public Lineage lineage = new Lineage("", List.of());

        @Nullable
        Founding founding;

        public Report(String node) {
            at = node;
            nodeId = node;
        }

        public NodeReport build() {
            return new NodeReport(
                    1,
                    nodeId,
                    startId,
                    copyId,
                    endpoint(at),
                    WriteQuorum.MAJORITY,
                    true,
                    clusterId,
                    clusterId.isEmpty() ? 0 : mapVersion,
                    fence,
                    leadingEpoch,
                    offset,
                    100,
                    loading,
                    blockedMs,
                    founding,
                    proposals,
                    stale,
                    0,
                    keys,
                    diskFailing,
                    false,
                    claimedCopies,
                    lineage,
                    fitness,
                    null,
                    null);
        }
    }

    public static Endpoint endpoint(String node) {
        return new Endpoint(node, 6379, 0, 0, "");
    }

    public static Leader leader(String node) {
        return new Leader(node, "start", "copy");
    }

    /** Returns a map in which m leads, and m, p and q are in sync. */
    public static ClusterMap enforced(String clusterId, long epoch) {
        ClusterMap map =
                ClusterMap.ofGroup(clusterId, WriteQuorum.MAJORITY, leader("m"), endpoint("m"), true, 3, epoch);
        for (String replica : List.of("p", "q")) {
            map = apply(map, new MapChange.Register(replica, "start", "", endpoint(replica)));
        }
        return inSync(map, "m", "p", "q");
    }

    public static ClusterMap inSync(ClusterMap map, String... nodes) {
        return apply(
                map,
                new MapChange.SetInSync(
                        map.onlyShard().id(),
                        map.onlyShard().version(),
                        Stream.of(nodes).map(node -> leader(node).copy()).toList()));
    }

    public static ClusterMap apply(ClusterMap map, MapChange change) {
        Outcome outcome = MapRules.apply(map, change);
        assertNull(outcome.refusal());
        return outcome.map();
    }

    public static PeerStatus sentinel(String name, String votesIn, String follows) {
        return new PeerStatus(
                name,
                name + ":26379",
                "voter-" + name,
                votesIn,
                follows,
                null,
                false,
                "m",
                0,
                0,
                0,
                false,
                0,
                "",
                null);
    }
}
