package dev.vedette.controller.voter;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.group.Groups;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.WriteQuorum;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RefoundingRulesTest {
    private final ClusterMap map = Groups.enforced("a", 2).after(new MapChange.SetVoters(List.of("s:1", "t:1")));
    private final Groups.Report master = new Groups.Report("m");
    private final Groups.Report near = new Groups.Report("p");
    private final Groups.Report far = new Groups.Report("q");

    @Test
    void everyServerMustBeFenced() {
        assertNull(RefoundingRules.objection(map, built(master, near, far)));
        assertRefused("network partition: q:6379.", map, master, near);
        assertRefused("network partition: q:6379.", Groups.inSync(map, "m", "p"), master, near);
        assertRefused("the voters were s:1, t:1", map, master, near);
    }

    @Test
    void anotherRunOfAServerProvesNothing() {
        far.startId = "later";
        assertRefused("may have lost a newer map: q:6379.", map, master, near, far);
        ClusterMap registered = Groups.apply(map, new MapChange.Register("q", "later", "start", Groups.endpoint("q")));
        assertNull(RefoundingRules.objection(registered, built(master, near, far)));
    }

    @Test
    void aForgottenServerCountsWhileItIsInSyncOrProposed() {
        ClusterMap forgotten = Groups.apply(map, new MapChange.Forget("q"));
        assertRefused("could still promote them: q.", forgotten, master, near);
        ClusterMap removed = Groups.inSync(forgotten, "m", "p");
        assertNull(RefoundingRules.objection(removed, built(master, near)));
        master.proposals = List.of(new MapChange.SetInSync(
                map.onlyShard().id(), removed.version(), map.onlyShard().inSync()));
        assertRefused("could still promote them: q.", removed, master, near);
    }

    @Test
    void anUnfinishedFoundingProvesNothing() {
        ClusterMap first =
                ClusterMap.ofGroup("a", WriteQuorum.MAJORITY, Groups.leader("m"), Groups.endpoint("m"), true, 3, 1);
        assertRefused("could promote any server", first, master);
    }

    private static List<NodeReport> built(Groups.Report... reports) {
        return Stream.of(reports).map(Groups.Report::build).toList();
    }

    private static void assertRefused(String expected, ClusterMap newest, Groups.Report... fenced) {
        String objection = String.valueOf(RefoundingRules.objection(newest, built(fenced)));
        assertTrue(objection.contains(expected) && objection.contains("stop every server"), objection);
    }
}
