package dev.vedette.controller.voter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.group.Groups;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Fitness;
import dev.vedette.topology.Impairment;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.WriteQuorum;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests {@link PromotionRules}, and the {@link RecoveryRules} that build on them. */
class PromotionRulesTest {

    private final Groups.Report m = new Groups.Report("m");
    private final Groups.Report p = new Groups.Report("p");
    private final Groups.Report q = new Groups.Report("q");
    private ClusterMap map = Groups.enforced("a", 1);

    PromotionRulesTest() {
        m.leadingEpoch = 1;
        for (Groups.Report node : List.of(m, p, q)) {
            node.clusterId = "a";
            node.mapVersion = 100;
        }
    }

    private PromotionRules rules(Groups.Report... reachable) {
        return new PromotionRules(
                map,
                map.onlyShard(),
                Stream.of(reachable).map(Groups.Report::build).toList());
    }

    private @Nullable String fault(Groups.Report... reachable) {
        return rules(reachable).fault(m.build(), 5000, 1000);
    }

    private void restart(Groups.Report node, String copyId) {
        node.startId = "again";
        node.copyId = copyId;
        node.leadingEpoch = 0;
        map = Groups.apply(map, new MapChange.Register(node.nodeId, "again", "start", Groups.endpoint(node.at)));
    }

    @Test
    void onlyACurrentInSyncCopyIsPromotable() {
        assertTrue(rules(p).candidates().contains(p.build()));
        restart(p, "new");
        assertFalse(rules(p).candidates().contains(p.build()));
        map = Groups.inSync(map, "m", "p");
        assertFalse(rules(q).candidates().contains(q.build()));
    }

    @Test
    void aPromotionDropsTheOldMasterOnlyIfItIsDown() {
        assertEquals(
                List.of(p.build().copy(), q.build().copy()),
                Groups.apply(map, rules(m, p, q).promotion(p.build(), true, false))
                        .onlyShard()
                        .inSync());
        assertEquals(
                List.of(), rules(m, p, q).promotion(p.build(), false, false).unavailable());
    }

    @Test
    void aMasterThatLostItsCopyOrItsDiskIsDown() {
        assertNull(fault(m, p, q));
        restart(m, "new");
        assertNotNull(fault(m, p, q));
        assertNull(rules(m, p, q).resumption());
        m.nodeId = "empty";
        assertNotNull(fault(m, p, q));
    }

    @Test
    void aMasterThatKeptItsCopyResumesUnlessAReplicaIsAhead() {
        restart(m, "copy");
        assertNull(fault(m, p, q));
        MapChange resumption = Objects.requireNonNull(rules(m, p, q).resumption());
        assertEquals(
                m.build().asLeader(), Groups.apply(map, resumption).onlyShard().leader());
        p.offset++;
        assertNull(rules(m, p, q).resumption());
        assertNotNull(fault(m, p, q));
    }

    @Test
    void aBlockedMasterIsDownOnlyIfTheOthersCouldCommit() {
        m.blockedMs = 1000;
        assertNull(fault(m, p, q));
        m.blockedMs = 1001;
        assertEquals("cannot commit writes", fault(m, p, q));
        assertNull(fault(m, p));
    }

    @Test
    void aMasterThatWaitsForItsFirstReplicasIsNotDown() {
        map = ClusterMap.ofGroup("a", WriteQuorum.MAJORITY, Groups.leader("m"), Groups.endpoint("m"), false, 3, 1);
        for (String replica : List.of("p", "q")) {
            map = Groups.apply(map, new MapChange.Register(replica, "start", "", Groups.endpoint(replica)));
        }
        m.blockedMs = 5000;
        assertNull(fault(m, p, q));
    }

    @Test
    void aMasterThatNeverTakesItsRoleIsDown() {
        m.leadingEpoch = 0;
        assertNull(rules(m, p, q).fault(m.build(), 10, 1000));
        assertEquals("cannot commit writes", fault(m, p, q));
    }

    @Test
    void refoundingNeedsEveryNode() {
        assertNotNull(RefoundingRules.objection(map, rules(m, p).reports()));
        assertNotNull(RefoundingRules.objection(map, rules(p, q).reports()));
        assertNotNull(RefoundingRules.objection(map, rules(m).reports()));
    }

    @Test
    void recoveryBesideAnInSyncCopyNeedsForceAndPrefersIt() {
        restart(m, "new");
        restart(p, "new");
        assertNotNull(RecoveryRules.againstForcedPromotion(rules(m, p, q), false, false));
        assertNull(RecoveryRules.againstForcedPromotion(rules(m, p, q), true, false));
        p.offset = 900;
        assertEquals(q.build(), new CopyRanking(rules(m, p, q), report -> 1).best());
        assertTrue(String.valueOf(RecoveryRules.againstForcedPromotion(rules(m, p), false, false))
                .contains("q:6379"));
        assertNull(RecoveryRules.againstForcedPromotion(rules(m, p), true, false));
        restart(q, "new");
        assertNull(RecoveryRules.againstForcedPromotion(rules(m, p, q), false, false));
    }

    @Test
    void recoveryWaitsForEveryRunningServerToRegister() {
        restart(m, "new");
        restart(p, "new");
        q.startId = "again";
        q.copyId = "new";
        assertNotNull(RecoveryRules.againstForcedPromotion(rules(m, p, q), true, false));
    }

    @Test
    void recoveryWithoutAServerOutsideTheSetNeedsForceToo() {
        map = Groups.inSync(map, "m", "p");
        restart(m, "new");
        restart(p, "new");
        assertNotNull(RecoveryRules.againstForcedPromotion(rules(m, p), false, false));
    }

    @Test
    void withoutEpochsTheBestCopyHasKeysAndThenTheHighestOffset() {
        m.offset = 900;
        q.offset = 200;
        assertEquals(
                q.build(),
                new CopyRanking(rules(m, p, q), report -> report.nodeId().equals("m") ? 0 : 5).best());
    }

    @Test
    void aHealthyShardIsRecoveredOnlyToANamedServerWithForce() {
        assertNotNull(RecoveryRules.againstForcedPromotion(rules(m, p, q), true, false));
        assertNotNull(RecoveryRules.againstForcedPromotion(rules(m, p, q), false, true));
        assertNull(RecoveryRules.againstForcedPromotion(rules(m, p, q), true, true));
    }

    @Test
    void withoutAWriteQuorumAFailingDiskDecidesOnlyBetweenEqualOffsets() {
        map = Groups.apply(map, new MapChange.SetWriteQuorum(WriteQuorum.OFF));
        p.diskFailing = true;
        assertEquals(List.of(q.build(), p.build()), rules(p, q).candidates());
        p.offset++;
        assertEquals(List.of(p.build(), q.build()), rules(p, q).candidates());
    }

    @Test
    void aReportFromBeforeTheRegistrationDoesNotCount() {
        restart(p, "copy");
        p.mapVersion = map.version() - 1;
        assertEquals("p:6379 has not registered since it started", rules(p).objections());
    }

    @Test
    void aCompleteCopyWithoutAnOffsetConfirmsNoCrashedCopy() {
        restart(m, "new");
        restart(p, "new");
        p.claimedCopies = List.of("copy");
        assertNotNull(rules(m, p, q).confirmation());
        q.offset = 0;
        assertNull(rules(m, p, q).confirmation());
    }

    @Test
    void afterTheMastersRestartRefoundingNeedsEveryNode() {
        restart(m, "copy");
        assertNotNull(RefoundingRules.objection(map, rules(m, p).reports()));
        assertNull(RefoundingRules.objection(map, rules(m, p, q).reports()));
    }

    private static Fitness impaired(Impairment impairment, long durationMs) {
        return new Fitness(impairment, durationMs, 100, List.of(impairment), true, List.of(), null);
    }

    private static Fitness healthy(Impairment... risks) {
        return new Fitness(null, 0, 0, List.of(risks), true, List.of(), null);
    }

    @Test
    void anImpairedInSyncReplicaIsTheLastChoice() {
        p.fitness = impaired(Impairment.DISK, 0);
        p.offset++;
        assertEquals(List.of(q.build(), p.build()), rules(p, q).candidates());
    }

    @Test
    void anImpairedMasterIsReplacedOnlyByAReplicaThatWouldDoBetter() {
        for (Impairment impairment : Impairment.values()) {
            m.fitness = impaired(impairment, 3001);
            p.fitness = healthy(impairment);
            q.fitness = impaired(Impairment.DISK, 0);
            assertNull(fault(m, p, q));
            q.fitness = healthy();
            assertEquals(impairment.symptom, fault(m, p, q));
            assertEquals(q.build(), rules(m, p, q).candidates().getFirst());
            m.fitness = impaired(impairment, 3000);
            assertNull(fault(m, p, q));
        }
    }

    @Test
    void withoutAWriteQuorumTheSuccessorNeedsTheImpairedMastersWrites() {
        map = Groups.apply(map, new MapChange.SetWriteQuorum(WriteQuorum.OFF));
        m.fitness = impaired(Impairment.DISK, 5000);
        assertNotNull(fault(m, p));
        p.offset--;
        assertNull(fault(m, p));
    }

    @Test
    void replicasThatNeverCountOrHaveSlowDisksCannotUnblockAMaster() {
        m.blockedMs = 5000;
        q.fitness = new Fitness(null, 0, 0, List.of(), false, List.of(), null);
        assertNull(fault(m, p, q));
        q.fitness = healthy(Impairment.DISK);
        assertNull(fault(m, p, q));
    }
}
