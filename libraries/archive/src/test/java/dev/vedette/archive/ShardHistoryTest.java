package dev.vedette.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.SlotSet;
import dev.vedette.topology.TimeMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardHistoryTest {
    private static Part.Segment segment(long since, long until, String parent, String replid, int slots) {
        return new Part.Segment(until, since, parent, 10 * since, replid, 10 * until, slots, 0, List.of());
    }

    private static Part.Snapshot snapshot(long second, String replid) {
        return new Part.Snapshot(second, replid, 10 * second + 5, 0);
    }

    private static List<GroupHistory.Range> restorable(List<? extends Part> parts) {
        return new GroupHistory(Map.of("s", new ShardHistory(parts)), List.of()).restorable();
    }

    @Test
    void aFailoverContinuesTheHistoryAndAGapNeedsASnapshot() {
        List<Part> parts = new ArrayList<>(List.of(
                segment(0, 5, Part.Segment.FIRST, "a", 16384),
                snapshot(2, "a"),
                segment(5, 10, "a", "b", 16384),
                segment(20, 25, Part.Segment.FIRST, "b", 16384),
                segment(25, 30, "b", "b", 16384)));
        assertEquals(List.of(new GroupHistory.Range(2, 9)), restorable(parts));
        parts.add(snapshot(26, "b"));
        assertEquals(List.of(new GroupHistory.Range(2, 9), new GroupHistory.Range(26, 29)), restorable(parts));
        assertEquals(List.of(), new ShardHistory(parts).orphans());
    }

    @Test
    void aSnapshotOfChangesThatWereNeverCommittedIsNotUsed() {
        assertEquals(
                List.of(),
                restorable(List.of(
                        segment(0, 5, Part.Segment.FIRST, "a", 16384),
                        snapshot(6, "a"),
                        segment(5, 10, "a", "b", 16384))));
    }

    @Test
    void aMissingSegmentEndsTheHistoryAndIsNamed() {
        Part.Segment orphan = segment(10, 15, "a", "a", 16384);
        List<Part> parts = List.of(segment(0, 5, Part.Segment.FIRST, "a", 16384), snapshot(1, "a"), orphan);
        assertEquals(List.of(new GroupHistory.Range(1, 4)), restorable(parts));
        assertEquals(List.of(orphan), new ShardHistory(parts).orphans());
    }

    @Test
    void everySlotNeedsAShard() {
        ShardHistory whole = new ShardHistory(List.of(segment(0, 10, Part.Segment.FIRST, "a", 8192), snapshot(1, "a")));
        ShardHistory stalled =
                new ShardHistory(List.of(segment(0, 5, Part.Segment.FIRST, "b", 8192), snapshot(3, "b")));
        assertEquals(
                List.of(new GroupHistory.Range(3, 4)),
                new GroupHistory(Map.of("a", whole, "b", stalled), List.of()).restorable());
    }

    @Test
    void aMovingSlotIsTakenFromTheShardThatHasAllItsKeys() {
        SlotSet low = SlotSet.of(0, 99);
        SlotSet high = SlotSet.ALL.minus(low);
        TimeMark before = new TimeMark(0, 1, SlotSet.ALL, SlotSet.EMPTY, 0);
        TimeMark given = new TimeMark(0, 2, high, SlotSet.EMPTY, 0);
        TimeMark importing = new TimeMark(0, 1, SlotSet.EMPTY, low, 0);
        TimeMark taken = new TimeMark(0, 2, low, SlotSet.EMPTY, 0);
        assertEquals(Map.of("source", SlotSet.ALL), GroupHistory.owners(Map.of("source", before, "target", importing)));
        assertEquals(
                Map.of("source", high, "target", low), GroupHistory.owners(Map.of("source", before, "target", taken)));
        assertEquals(
                Map.of("source", high, "target", low),
                GroupHistory.owners(Map.of("source", given, "target", importing)));
    }

    /** The histories have failovers, late uploads of a former master, gaps and unusable snapshots. */
    @Test
    void retentionKeepsEveryLaterSecondRestorable() {
        int deleted = 0;
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<Part> parts = new ArrayList<>();
            String parent = Part.Segment.FIRST;
            String replid = "0";
            for (long since = 0, until;
                    since < 100;
                    since = until, parent = random.nextInt(15) == 0 ? Part.Segment.FIRST : replid) {
                until = since + 1 + random.nextInt(5);
                if (random.nextInt(5) == 0) {
                    parts.addAll(List.of(
                            segment(since, until + random.nextInt(4), parent, replid, 16384), snapshot(since, replid)));
                    replid = "r" + since;
                }
                parts.add(segment(since, until, parent, replid, 16384));
                if (random.nextInt(5) == 0) {
                    parts.add(snapshot(since, replid));
                }
            }
            long oldest = random.nextInt(100);
            ShardHistory before = new ShardHistory(parts);
            deleted += before.expired(oldest).size();
            parts.removeAll(before.expired(oldest));
            ShardHistory after = new ShardHistory(parts);
            for (long second = oldest; second < 110; second++) {
                assertEquals(
                        before.plan(second).isPresent(),
                        after.plan(second).isPresent(),
                        "seed " + seed + ", second " + second);
            }
        }
        assertTrue(deleted > 5000, "deleted " + deleted);
    }

    @Test
    void retentionLeavesOtherFilesAndGroupsAlone(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("content"), "x");
        DirectoryStore store = new DirectoryStore(directory);
        Archive own = new Archive(store, "a".repeat(40));
        Archive other = new Archive(store, "b".repeat(40));
        String shard = "c".repeat(40);
        Part old = snapshot(1, "a");
        for (String name :
                List.of(own.nameOf(shard, old), own.nameOf(shard, old) + ".mine", other.nameOf(shard, old))) {
            store.put(name, file);
        }
        own.pruneOthers(Set.of(), 100);
        assertEquals(Map.of(), own.list(shard));
        assertTrue(Files.exists(store.path(own.nameOf(shard, old) + ".mine")));
        assertEquals(Set.of(old), other.list(shard).keySet());
        assertThrows(Archive.DamagedException.class, () -> other.fetch(shard, old, directory.resolve("fetched")));
    }
}
