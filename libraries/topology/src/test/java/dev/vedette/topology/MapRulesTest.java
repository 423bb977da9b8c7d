package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MapRulesTest {

    private ClusterMap map = ClusterMap.ofGroup("c", WriteQuorum.MAJORITY, leader("m"), endpoint("m"), false, 3, 1);

    private static Leader leader(String id) {
        return new Leader(id, "start", "copy");
    }

    private static Endpoint endpoint(String id) {
        return new Endpoint(id, 6379, 0, 0, "");
    }

    private static List<Copy> copies(String... ids) {
        return Stream.of(ids).map(id -> leader(id).copy()).toList();
    }

    private void accept(MapChange change) {
        Outcome outcome = MapRules.apply(map, change);
        assertNull(outcome.refusal());
        map = outcome.map();
    }

    private void refuse(MapChange change, String reason) {
        Outcome outcome = MapRules.apply(map, change);
        assertTrue(String.valueOf(outcome.refusal()).contains(reason), outcome.refusal());
        assertSame(map, outcome.map());
    }

    private void register(String... ids) {
        for (String id : ids) {
            accept(new MapChange.Register(id, "start", "", endpoint(id)));
        }
    }

    private MapChange inSync(String... ids) {
        return new MapChange.SetInSync("c", map.onlyShard().version(), copies(ids));
    }

    private MapChange promote(String id, long offset, boolean force, String... unavailable) {
        Shard shard = Objects.requireNonNull(map.shardOf(id));
        return new MapChange.Promote(shard.id(), shard.version(), leader(id), offset, copies(unavailable), force);
    }

    private Shard shard(String id) {
        return Objects.requireNonNull(map.shards().get(id));
    }

    /** Two shards: "a" with slots 0 to 99, and "b" with none and the replica "r". */
    private void cluster() {
        map = ClusterMap.ofLoneNode("c", "a", WriteQuorum.OFF, leader("a"), endpoint("a"), 1);
        accept(new MapChange.AddSlots("a", SlotSet.of(0, 99)));
        accept(new MapChange.Join(leader("b"), endpoint("b"), "b", SlotSet.of(50, 60)));
        accept(new MapChange.Join(leader("r"), endpoint("r"), "r", SlotSet.EMPTY));
        accept(new MapChange.Replicate("r", "b"));
    }

    private MapChange begin() {
        return new MapChange.BeginMigration(
                new Migration("x", "a", "b", SlotSet.of(0, 9)),
                shard("a").version(),
                shard("b").version());
    }

    @Test
    void theSetNeverShrinksBelowItsMinimumOrLosesItsMaster() {
        register("p", "q");
        accept(inSync("m", "p", "q"));
        refuse(inSync("m"), "too small");
        refuse(inSync("p", "q"), "must include the master");
        refuse(
                new MapChange.SetInSync(
                        "c", map.onlyShard().version(), List.of(new Copy("m", "copy"), new Copy("m", "old"))),
                "twice");
        accept(promote("p", 0, false, "m", "q"));
        assertEquals(copies("p", "q"), map.onlyShard().inSync());
    }

    @Test
    void aChangeComputedFromAnOlderShardIsRefused() {
        register("p", "q");
        accept(inSync("m", "p"));
        MapChange late = inSync("m", "p", "q");
        accept(promote("p", 0, false));
        refuse(late, "changed in the meantime");
    }

    @Test
    void onlyForcePromotesACopyOutsideTheSet() {
        register("p", "q");
        accept(inSync("m", "p"));
        refuse(promote("q", 1000, false), "may lack confirmed writes");
        accept(promote("q", 1000, true));
        assertEquals(copies("q"), map.onlyShard().inSync());
        refuse(promote("p", 1000, false), "may lack confirmed writes");
    }

    @Test
    void theMinimumRisesWithTheSetAndFallsOnlyWhenANodeIsForgotten() {
        register("p", "q");
        accept(inSync("m", "p"));
        register("r", "s");
        assertEquals(2, map.onlyShard().minInSync());
        accept(inSync("m", "p", "r"));
        assertEquals(3, map.onlyShard().minInSync());
        accept(new MapChange.Register("q", "again", "start", endpoint("s")));
        assertEquals(Set.of("m", "p", "q", "r"), map.nodes().keySet());
        assertEquals(3, map.onlyShard().minInSync());
        accept(new MapChange.Forget("q"));
        assertEquals(2, map.onlyShard().minInSync());
    }

    @Test
    void aDelayedRegistrationCannotUndoALaterOne() {
        MapChange first = new MapChange.Register("p", "start", "", endpoint("p"));
        accept(first);
        accept(new MapChange.Register("p", "second", "start", endpoint("p")));
        refuse(first, "changed in the meantime");
    }

    @Test
    void aSubmissionIsAppliedOnceAndItsRefusalIsRecorded() {
        cluster();
        MapChange add = new MapChange.Submit("b", "start", 1, new MapChange.AddSlots("b", SlotSet.of(100, 100)));
        accept(add);
        accept(new MapChange.DeleteSlots(SlotSet.of(100, 100)));
        refuse(add, "already been applied");
        accept(new MapChange.Submit("b", "start", 2, new MapChange.AddSlots("b", SlotSet.of(99, 100))));
        assertEquals("Slot 99 is already busy", map.masterOf(shard("b")).lastRefusal());
        assertEquals(SlotSet.EMPTY, shard("b").slots());
    }

    @Test
    void aPromotionAbortsMigrationsForGood() {
        cluster();
        MapChange begin = begin();
        accept(begin);
        refuse(new MapChange.AssignSlot(3, "b"), "being migrated");
        accept(promote("r", 0, false));
        refuse(new MapChange.CommitMigration("x", 7), "already been committed or aborted");
        refuse(begin, "changed in the meantime");
        assertEquals(SlotSet.of(0, 99), shard("a").slots());
    }

    @Test
    void aReplicaWithoutTheImportedSlotsIsNotPromoted() {
        cluster();
        accept(begin());
        accept(new MapChange.CommitMigration("x", 700));
        assertEquals("0-9", shard("b").slots().toString());
        assertEquals("10-99", shard("a").slots().toString());
        refuse(promote("r", 699, false), "may lack confirmed writes");
        accept(promote("r", 700, false));
    }

    @Test
    void slotsDoNotMoveKeyByKeyWithAWriteQuorum() {
        cluster();
        accept(new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY));
        refuse(new MapChange.MarkSlot(new SlotMark(3, "a", false, "b")), "key by key");
        refuse(new MapChange.AssignSlot(3, "b"), "key by key");
    }

    @Test
    void aNewGenerationRefusesChangesFromTheFormerOne() {
        register("p");
        MapChange late = inSync("m", "p");
        map = map.refounded(1);
        assertEquals(1, map.generation());
        refuse(late, "changed in the meantime");
    }

    @Test
    void theMapIsFinalOnceQuorumModeIsOff() {
        accept(new MapChange.SetWriteQuorum(WriteQuorum.OFF));
        refuse(new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY), "turned off");
    }
}
