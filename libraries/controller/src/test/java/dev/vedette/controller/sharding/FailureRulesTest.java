package dev.vedette.controller.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.WriteQuorum;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One shard with the master m and the replicas p and q. */
class FailureRulesTest {

    private static final Leader RESTARTED = new Leader("m", "second start", "second copy");

    private ClusterMap map =
            Maps.apply(Maps.of("m", "p", "q"), new MapChange.Replicate("p", "m"), new MapChange.Replicate("q", "m"));
    private final Map<String, NodeReport> reports = new HashMap<>();
    private long shardAgeMs;

    private void report(String id, long offset) {
        report(Maps.leader(id), offset, 100, false);
    }

    private void report(Leader node, long offset, int priority, boolean stale) {
        reports.put(node.nodeId(), Maps.report(map, node, offset, priority, stale, 0));
    }

    /** Applies the due changes, and describes them. */
    private List<String> decide(Map<String, Health> agreed) {
        List<MapChange> changes = new FailureRules(map, agreed, shard -> shardAgeMs, new Timing(1000))
                .changes(PromotionRules.ofShards(map, reports.values()));
        map = Maps.apply(map, changes.toArray(MapChange[]::new));
        return changes.stream()
                .map(change -> change instanceof MapChange.SetFailed(String id, boolean failed)
                        ? (failed ? "fail " : "clear ") + id
                        : "promote " + ((MapChange.Promote) change).leader().nodeId())
                .toList();
    }

    private void restartMaster(long offset) {
        map = Maps.apply(map, new MapChange.Register("m", RESTARTED.startId(), "start", Maps.endpoint("m")));
        report(RESTARTED, offset, 100, false);
    }

    private void enforce(String... inSync) {
        map = Maps.apply(map, new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY));
        List<Copy> copies = Stream.of(inSync).map(id -> Maps.leader(id).copy()).toList();
        map = Maps.apply(map, new MapChange.SetInSync("m", map.onlyShard().version(), copies));
    }

    @Test
    void aGoneMasterIsReplacedByTheReplicaWithMostDataAndThenFlagged() {
        report("p", 10);
        report("q", 20);
        assertEquals(List.of(), decide(Map.of()));
        assertEquals(List.of("promote q"), decide(Map.of("m", Health.GONE)));
        report("q", 20);
        assertEquals(List.of("fail m"), decide(Map.of("m", Health.GONE)));
        report("m", 5);
        assertEquals(List.of("clear m"), decide(Map.of()));
    }

    @Test
    void withoutAnEligibleReplicaTheMasterIsFlaggedOnlyAfterTheTimeout() {
        report(Maps.leader("p"), 10, 0, false);
        report(Maps.leader("q"), 10, 100, true);
        assertEquals(List.of(), decide(Map.of("m", Health.GONE)));
        assertEquals(List.of("fail m"), decide(Map.of("m", Health.DOWN)));
        report("p", 10);
        assertEquals(List.of("promote p"), decide(Map.of()));
    }

    @Test
    void aRestartedMasterWaitsForItsReplicasAndResumesIfNoneHasMore() {
        restartMaster(20);
        report("p", 20);
        assertEquals(List.of(), decide(Map.of()));
        assertEquals(List.of("promote m", "fail q"), decide(Map.of("q", Health.DOWN)));
    }

    @Test
    void aMasterThatRestartsEmptyIsReplacedEvenByAStaleReplica() {
        restartMaster(0);
        report(Maps.leader("p"), 20, 100, true);
        report(Maps.leader("q"), 10, 100, true);
        assertEquals(List.of("promote p"), decide(Map.of()));
    }

    @Test
    void withAWriteQuorumOnlyAnInSyncCopyIsPromoted() {
        enforce("m", "p");
        report("q", 99);
        assertEquals(List.of("fail m", "fail p"), decide(Map.of("m", Health.DOWN, "p", Health.DOWN)));
        restartMaster(99);
        assertEquals(List.of("fail m"), decide(Map.of()));
        report(Maps.leader("p"), 10, 100, true);
        assertEquals(List.of("promote p", "clear p"), decide(Map.of()));
    }

    @Test
    void aMasterThatCannotCommitIsReplacedOnlyIfTheOthersCould() {
        enforce("m", "p", "q");
        reports.put("m", Maps.report(map, Maps.leader("m"), 10, 100, false, 1001));
        report("p", 10);
        shardAgeMs = 1001;
        assertEquals(List.of(), decide(Map.of()));
        report("q", 9);
        shardAgeMs = 1000;
        assertEquals(List.of(), decide(Map.of()), "the last change of the shard may have unblocked the master");
        shardAgeMs = 1001;
        assertEquals(List.of("promote p"), decide(Map.of()));
    }

    @Test
    void aSuspicionNeedsAMajorityOfTheVoters() {
        Map<String, Health> own = Map.of("m", Health.DOWN);
        Suspicions.View down = new Suspicions.View(own);
        Suspicions.View gone = new Suspicions.View(Map.of("m", Health.GONE));
        Suspicions.View up = new Suspicions.View(Map.of());
        assertEquals(own, Suspicions.agreed(own, List.of(), 1));
        assertEquals(Map.of(), Suspicions.agreed(own, List.of(up), 3));
        assertEquals(own, Suspicions.agreed(own, List.of(up, down), 3));
        assertEquals(Map.of(), Suspicions.agreed(own, List.of(down), 5));
        assertEquals(gone.nodes(), Suspicions.agreed(own, List.of(down, up, gone), 5));
    }
}
