package dev.vedette.controller.voter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.group.Groups;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.Lineage.Epoch;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.local.ToVoter.RecoverShard;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All servers have crashed. The master m and the replica p were in sync, and q was not. */
class CopyRankingTest {
    private static final Epoch FIRST = new Epoch(1, "first", 0);
    private static final Epoch SECOND = new Epoch(2, "second", 500);

    private final Groups.Report m = new Groups.Report("m");
    private final Groups.Report p = new Groups.Report("p");
    private final Groups.Report q = new Groups.Report("q");
    private ClusterMap map = Groups.inSync(Groups.enforced("a", 2), "m", "p");

    CopyRankingTest() {
        for (Groups.Report node : List.of(m, p, q)) {
            node.clusterId = "a";
            node.mapVersion = 100;
            node.startId = "again";
            node.copyId = "new";
            holds(node, "empty", 0, 0);
            map = Groups.apply(map, new MapChange.Register(node.nodeId, "again", "start", Groups.endpoint(node.at)));
        }
    }

    private void holds(Groups.Report node, String replid, long offset, long keys) {
        node.lineage = new Lineage(replid, node.equals(q) ? List.of(FIRST) : List.of(FIRST, SECOND));
        node.offset = offset;
        node.keys = keys;
    }

    private PromotionRules rules() {
        return new PromotionRules(
                map,
                map.onlyShard(),
                Stream.of(m, p, q).map(Groups.Report::build).toList());
    }

    private String order() {
        return new CopyRanking(rules())
                .bestFirst().stream().map(NodeReport::nodeId).collect(Collectors.joining());
    }

    @Test
    void aCrashBeforeAPromotionIsRecordedDoesNotMakeTheDataForeign() {
        Epoch recorded = new Epoch(1, "a".repeat(40), 0);
        holds(p, "", 900, 9);
        holds(q, "", 400, 4);
        m.lineage = new Lineage("empty", List.of());
        q.lineage = new Lineage(recorded.replid(), List.of(recorded));
        p.lineage = new Lineage(Lineage.successorId(recorded.replid(), "b".repeat(40)), List.of(recorded));
        assertEquals("pqm", order());
        p.lineage = new Lineage("b".repeat(40), List.of(recorded));
        assertEquals("qpm", order());
    }

    @Test
    void aDeposedMasterCountsOnlyUpToTheNextEpoch() {
        holds(q, "first", 9000, 90);
        holds(p, "second", 501, 5);
        holds(m, "second", 499, 5);
        assertEquals("pqm", order());
    }

    @Test
    void formerMembershipDoesNotOutrankALongerHistory() {
        holds(p, "first", 100, 50);
        holds(q, "first", 400, 4);
        assertEquals("qpm", order());
    }

    @Test
    void aProvenFlushOutranksTheKeysThatItDeleted() {
        holds(p, "second", 900, 0);
        holds(q, "first", 400, 4);
        assertEquals("pqm", order());
    }

    @Test
    void foreignDataWinsOnlyIfNoOtherCopyHasKeys() {
        holds(m, "foreign", 9000, 90);
        holds(q, "first", 400, 4);
        assertEquals("qmp", order());
        q.keys = 0;
        assertEquals("mqp", order());
    }

    @Test
    void aNodeThatWasResetIsNotTakenForAnEarlierVersion() {
        holds(m, "second", 600, 6);
        holds(p, "foreign", 9000, 90);
        p.lineage = new Lineage("foreign", List.of(), Lineage.prefixOf(map.onlyShard()));
        assertEquals("mpq", order());
        p.lineage = new Lineage("foreign", List.of());
        assertEquals("pmq", order());
    }

    @Test
    void anEpochOfReplacedVotersCountsOnlyWhileItsNodeIsInTheSet() {
        Lineage unknownToTheMap = new Lineage("third", List.of(SECOND, new Epoch(3, "third", 600)));
        holds(m, "second", 800, 8);
        holds(q, "third", 9000, 90);
        q.lineage = unknownToTheMap;
        assertEquals("mqp", order());

        holds(p, "third", 700, 7);
        p.lineage = unknownToTheMap;
        assertEquals("qpm", order());
    }

    @Test
    void suchAnEpochStaysAbandonedAfterTheNextPromotion() {
        map = map.refounded(1);
        map = Groups.apply(
                map,
                new MapChange.Promote(
                        map.onlyShard().id(),
                        map.onlyShard().version(),
                        m.build().asLeader(),
                        0,
                        List.of(),
                        true));
        m.copyId = "crashed";
        holds(m, "second", 800, 8);
        holds(q, "third", 9000, 90);
        q.lineage = new Lineage("third", List.of(SECOND, new Epoch(3, "third", 600)));
        assertEquals("mqp", order());

        m.offset = 600;
        assertEquals("qmp", order());
    }

    @Test
    void aReportFromBeforeAMoveToThisShardDelaysTheRecovery() {
        holds(m, "second", 600, 6);
        holds(q, "own", 9000, 0);
        q.lineage = new Lineage("own", List.of(new Epoch(3, "own", 9000)), "former");

        assertEquals("mp", order());
        assertNotNull(RecoveryRules.againstForcedPromotion(rules(), false, false));
    }

    @Test
    void aClaimedAofCountsAlthoughItsEpochWasNotRecorded() {
        holds(m, "promoted just before the crash", 900, 9);
        m.claimedCopies = List.of("copy");
        holds(q, "first", 400, 4);
        assertEquals("mqp", order());
    }

    @Test
    void aMemberWithoutAnOffsetOutranksOnlyASmallerCopyOutsideTheSet() {
        holds(m, "repaired", 0, 9);
        holds(p, "second", 600, 6);
        holds(q, "first", 400, 4);
        assertEquals("pmq", order());
        m.keys = 3;
        assertEquals("pqm", order());
    }

    @Test
    void anEarlierVersionsTruncatedAofOutranksACopyOutsideTheSet() {
        p.lineage = new Lineage("old", List.of());
        p.keys = 3;
        holds(q, "first", 400, 4);
        assertEquals("pqm", order());
        m.lineage = new Lineage("empty", List.of());
        q.lineage = new Lineage("old", List.of());
        assertEquals("pqm", order());
    }

    @Test
    void withoutAWriteQuorumARestartedMasterYieldsOnlyToALongerHistory() {
        map = Groups.apply(map, new MapChange.SetWriteQuorum(WriteQuorum.OFF));
        holds(m, "second", 600, 6);
        holds(q, "first", 9000, 90);
        assertNotNull(rules().resumption());
        holds(p, "second", 700, 7);
        p.stale = true;
        assertNull(rules().resumption());
        assertEquals(p.build(), rules().candidates().getFirst());
    }

    @Test
    void theDryRunShowsTheChoiceAndTheRefusal() {
        holds(p, "second", 600, 6);
        holds(q, "first", 9000, 90);
        m.loading = true;
        var keys = rules().reports().stream().collect(Collectors.toMap(copy -> copy, NodeReport::keys));
        assertEquals(
                List.of(
                        "promote:p:6379",
                        "reason:It holds the longest part of the shard's history",
                        "refusal:A server is still loading its data. Wait for it, or add FORCE to continue without it",
                        "epoch:2",
                        "copy0:address=p:6379,in_sync=formerly,evidence=history,epoch=2,offset=600,ranked_offset=600,keys=6",
                        "copy1:address=q:6379,in_sync=no,evidence=history,epoch=1,offset=9000,ranked_offset=500,keys=90",
                        "unavailable:m:6379"),
                new RecoveryPlan(rules(), keys, null, false).preview().lines().toList());
        assertTrue(new RecoveryPlan(rules(), keys, q.build()::equals, true)
                .preview()
                .startsWith("promote:q:6379"));
        assertNotNull(new RecoveryPlan(rules(), keys, m.build()::equals, true).refusal);
    }

    @Test
    void aMistypedDryRunIsNotARecovery() {
        assertEquals(new RecoverShard("h", 1, true, true), RecoverShard.parse(List.of("h", "1", "dryrun", "FORCE")));
        for (String invalid : List.of("DRY-RUN", "h DRYRUN", "h 0", "h 65536", "h 1 DRY", "DRYRUN h 1")) {
            assertNull(RecoverShard.parse(List.of(invalid.split(" ", -1))), invalid);
        }
    }
}
