package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.FeatureLevel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica that has moved to another shard reports its data exactly when that data is the new shard's. A recovery ranks the reports. */
class MovedReplicaTest {

    private final World world = new World(1);
    private final ClusterDeployment cluster =
            new ClusterDeployment(world, new Setup(true, 3, false, false, FeatureLevel.LATEST));
    private Machine master;
    private Machine replica;

    @BeforeEach
    void create() {
        cluster.createUnderLoad();
        world.run(2000);
        master = cluster.master(0);
        replica = cluster.replicas(History.SLOTS - 1).getFirst();
    }

    @Test
    void theFormerShardsDataDoesNotCount() {
        replica.lagMs = 60_000;
        assertEquals("OK", world.reply(cluster.replicate(replica, master)));
        world.run(1000);

        assertTrue(replica.store().offset() > 0);
        assertEquals(0, replica.agent().report().offset());
    }

    @Test
    void aSnapshotCountsAlthoughTheMasterFailedDuringItsLoad() {
        var _ = cluster.replicate(replica, master);
        world.require("the full sync starts", () -> replica.store().loading);
        master.crash();
        world.require("the full sync ends", () -> !replica.store().loading);

        assertTrue(replica.store().offset() > 0);
        assertEquals(replica.store().offset(), replica.agent().report().offset());
    }
}
