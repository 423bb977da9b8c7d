package dev.vedette.controller.simulation;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.controller.agent.CountedLinks;
import dev.vedette.topology.FeatureLevel;
import org.junit.jupiter.api.Test;

class FeatureLevelLinksTest {

    /** A duplicated server receives no more maps, so it keeps the link of the lower level. */
    @Test
    void aMasterCountsOnlyLinksOfItsOwnLevel() {
        World world = new World(1);
        world.featureLevel = 0;
        GroupDeployment group = new GroupDeployment(world, new Setup(false, 3, false, false, 0));
        group.createUnderLoad();
        CountedLinks links = group.master(0).agent().links();
        Machine replica = group.replicas(0).getFirst();
        CopyIdentity lower = requireNonNull(replica.agent().identity());
        CopyIdentity higher = new CopyIdentity(
                lower.clusterId(),
                lower.epoch(),
                lower.nodeId(),
                lower.copyId(),
                lower.nextCopyId(),
                replica.agent().state().self().startId());
        assertNull(links.refusal(lower));
        assertNotNull(links.refusal(higher));

        world.featureLevel = FeatureLevel.LATEST;
        world.run(1000);
        world.reply(group.sentinels.getFirst().process.group.commands.raiseFeatureLevel());
        world.run(1000);

        assertNotNull(links.refusal(lower));
        assertNull(links.refusal(higher));
        group.requireWrites("at the new level");
    }
}
