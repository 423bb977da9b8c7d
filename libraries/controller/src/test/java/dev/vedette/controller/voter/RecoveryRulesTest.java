package dev.vedette.controller.voter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.controller.group.Groups;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Lineage;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecoveryRulesTest {

    private final ClusterMap map = Groups.inSync(Groups.enforced("a", 2), "m", "p");

    @Test
    void aFencedReplicaBlocksOnlyAMasterOfALaterEpoch() {
        assertNull(obstacleWithReplicaFencedIn(2));
        assertEquals(
                "The master m:6379 cannot replicate to an in-sync server, because a recovery of the voters has not finished",
                obstacleWithReplicaFencedIn(1));
    }

    @Test
    void votersThatAreBeingReplacedRecoverNoShard() {
        Groups.Report fenced = new Groups.Report("q");
        fenced.fence = 1;
        PromotionRules rules = new PromotionRules(map, map.onlyShard(), List.of(fenced.build()));
        assertEquals(
                "A recovery of the voters has not finished. Repeat RECOVER-VOTERS first",
                RecoveryRules.againstForcedPromotion(rules, false, false));
    }

    private @Nullable String obstacleWithReplicaFencedIn(long epoch) {
        Groups.Report master = new Groups.Report("m");
        Groups.Report replica = new Groups.Report("p");
        master.clusterId = "a";
        master.leadingEpoch = 2;
        replica.clusterId = "a";
        replica.fence = 1;
        replica.lineage = new Lineage("id", List.of(new Lineage.Epoch(epoch, "id", 0)));
        return RecoveryRules.obstacle(
                new PromotionRules(map, map.onlyShard(), List.of(master.build(), replica.build())), "");
    }
}
