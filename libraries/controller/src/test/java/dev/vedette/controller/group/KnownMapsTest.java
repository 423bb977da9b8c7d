package dev.vedette.controller.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.WriteQuorum;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KnownMapsTest {

    private final ClusterMap first = Groups.enforced("a", 1);
    private final ClusterMap released = Groups.apply(first, new MapChange.SetWriteQuorum(WriteQuorum.OFF));
    private final ClusterMap second = Groups.enforced("b", 2);
    private final KnownMaps known = KnownMaps.NONE.learn(first);

    @Test
    void aRecoveredGroupOutranksEveryMapOfTheLostOne() {
        ClusterMap recovered = first.refounded(1);
        assertEquals(
                recovered,
                known.learn(recovered).learn(Groups.inSync(first, "m", "p")).live());
    }

    @Test
    void anEndedGroupNeverReturns() {
        KnownMaps ended = known.learn(released).learn(first);
        assertNull(ended.live());
        assertFalse(ended.isCurrent("a"));
    }

    @Test
    void aNodeThatMissedTheEndGetsTheLastMapFirst() {
        KnownMaps again = known.learn(released).learn(second);
        Groups.Report node = new Groups.Report("p");
        assertEquals(second, again.mapFor(node.build()));
        node.clusterId = "a";
        assertEquals(released, again.mapFor(node.build()));
    }

    @Test
    void aSentinelThatMissedTheEndFollowsTheLaterGroupInEitherOrder() {
        assertEquals(second, known.learn(second).learn(first).live());
        assertEquals(second, KnownMaps.NONE.learn(second).learn(first).live());
        assertEquals(second, KnownMaps.NONE.learn(second).learn(released).live());
    }

    @Test
    void theMapOfOtherNodesIsIgnored() {
        ClusterMap other =
                ClusterMap.ofGroup("c", WriteQuorum.MAJORITY, Groups.leader("x"), Groups.endpoint("x"), true, 3, 9);
        assertEquals(known, known.learn(other));
    }

    @Test
    void aCommittedMapEndsSupportForAnotherFounding() {
        assertNull(KnownMaps.NONE
                .accept(new Founding(Map.of(), second))
                .learn(first)
                .accepted());
    }

    @Test
    void survivesItsFile() {
        GroupFile contents =
                new GroupFile("h:1", known.learn(released).accept(new Founding(Map.of("v", "h:1"), second)));
        assertEquals(contents, MapJson.read(MapJson.write(contents), GroupFile.class));
    }
}
