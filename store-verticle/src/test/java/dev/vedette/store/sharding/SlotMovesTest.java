package dev.vedette.store.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This node has the lower half of the slots, with "b" (3300). Node "other" has the rest, with "a" (15495). */
class SlotMovesTest {

    private final Path directory;
    private ClusterNode node;

    SlotMovesTest(@TempDir Path directory) {
        this.directory = directory;
        node = new ClusterNode(directory);
        node.run(node.server.client(), "CLUSTER ADDSLOTSRANGE 0 8191");
        assertNotNull(node.server.store.dispatcher.checks().notReadyReason());
        node.join("other", 7001, SlotSet.of(8192, 16383));
        node.join("third", 7002, SlotSet.EMPTY);
        assertNull(node.server.store.dispatcher.checks().notReadyReason());
        // At level 0 a move waits for the voters.
        assertEquals("(waits)", reply("CLUSTER SETSLOT 16383 NODE third"));
        node.vote();
        node.commit(new MapChange.RaiseFeatureLevel(FeatureLevel.COPY_SUCCESSION));
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    /** Returns the reply that comes without a commit. */
    private String reply(String command) {
        return ClusterNode.show(node.server.client().command(command.split(" ")));
    }

    private void take(int slot) {
        assertEquals("OK", reply("CLUSTER SETSLOT " + slot + " IMPORTING other"));
        assertEquals("OK", reply("CLUSTER SETSLOT " + slot + " NODE " + node.id()));
    }

    private void voteAfter(long millis) {
        node.server.advance(millis);
        node.vote();
    }

    private String committedOwner(int slot) {
        return Objects.requireNonNull(node.map().slotOwners()[slot]).id();
    }

    @Test
    void slotsMoveAtOnceAndAreCommittedWithoutTheirMarks() {
        long version = node.map().version();
        IntStream.range(15400, 15500).forEach(this::take);
        assertEquals("OK", reply("SET a 1"));
        assertTrue(reply("CLUSTER NODES").contains(" 0-8191 15400-15499\n"));
        voteAfter(200);
        assertEquals(version + 1, node.map().version());
        assertEquals(node.shardId(), committedOwner(15499));
        assertFalse(Files.exists(directory.resolve("nodes.conf.slots")));
    }

    /** Starts the node again from its files. It does not lead yet. */
    private void crash() {
        node.awaitSaved();
        node = new ClusterNode(directory);
        node.vote();
    }

    private void promote() {
        Shard own = Objects.requireNonNull(node.map().shardOf(node.id()));
        node.commit(new MapChange.Promote(
                own.id(), own.version(), node.server.store.control.state().self(), 0, List.of(), true));
    }

    @Test
    void anAcknowledgedMoveSurvivesACrash() {
        take(15495);
        crash();
        promote();
        assertEquals("nil", reply("GET a"));
        voteAfter(200);
        assertEquals(node.shardId(), committedOwner(15495));
    }

    @Test
    void anOldJournalDoesNotTakeASlotThatHasReturnedToTheSource() {
        take(15495);
        take(9000);
        crash();
        byte[] key = {'a'};
        node.server.store.dataset.keyspace.database(0).setRawString(key, 0, 1, key, -1);
        for (String owner : List.of(node.shardId(), "other")) {
            node.commit(new MapChange.AssignSlot(15495, owner));
            node.commit(new MapChange.AssignSlot(9000, owner));
        }
        promote();
        voteAfter(5000);
        assertEquals("other other", committedOwner(15495) + " " + committedOwner(9000));
        assertEquals(
                List.of(
                        new SlotMark(15495, node.shardId(), true, "other"),
                        new SlotMark(15495, "other", false, node.shardId())),
                node.map().marks(),
                "only the slot with keys is marked");
    }

    @Test
    void theSourceCommitsIfTheTargetDoesNot() {
        reply("CLUSTER SETSLOT 3300 MIGRATING other");
        assertEquals("OK", reply("CLUSTER SETSLOT 3300 NODE other"));
        assertEquals("MOVED 3300 10.0.0.2:7001", reply("GET b"));
        voteAfter(200);
        assertEquals(node.shardId(), committedOwner(3300));
        voteAfter(1000);
        assertEquals("other", committedOwner(3300));
    }

    @Test
    void aTargetWithKeysCommitsBothMarksOfASlowMove() {
        reply("CLUSTER SETSLOT 15495 IMPORTING other");
        MemoryClient client = node.server.client();
        node.run(client, "ASKING");
        assertEquals("OK", node.run(client, "SET a 1"));
        voteAfter(200);
        assertEquals(
                List.of(
                        new SlotMark(15495, node.shardId(), true, "other"),
                        new SlotMark(15495, "other", false, node.shardId())),
                node.map().marks());
    }

    @Test
    void aThirdMasterYieldsToOtherChangesOfTheSource() {
        assertEquals("OK", reply("CLUSTER SETSLOT 15495 NODE third"));
        assertEquals("MOVED 15495 10.0.0.2:7002", reply("GET a"));
        node.commit(new MapChange.AssignSlot(9000, "third"));
        voteAfter(3200);
        assertEquals("MOVED 15495 10.0.0.2:7001", reply("GET a"));
    }

    @Test
    void commandsWaitWhileTheVotersDoNotCommit() {
        take(15495);
        node.server.advance(3200);
        assertEquals("(waits)", reply("CLUSTER SETSLOT 9000 IMPORTING other"));
    }

    @Test
    void commandsWaitIfTheJournalCannotBeWritten() throws IOException {
        Files.createDirectory(directory.resolve("nodes.conf.slots"));
        assertEquals("(waits)", reply("CLUSTER SETSLOT 9000 IMPORTING other"));
    }

    @Test
    void noAtomicMigrationTakesASlotWhoseMarkIsNotCommitted() {
        reply("CLUSTER SETSLOT 15495 IMPORTING other");
        assertEquals(
                "ERR Slot 15495 is being moved key by key",
                node.run(node.server.client(), "CLUSTER MIGRATION IMPORT 15495 15495"));
        reply("CLUSTER SETSLOT 9000 IMPORTING other");
        node.commit(new MapChange.BeginMigration(
                new Migration("id", "other", "third", SlotSet.of(9000, 9000)),
                Objects.requireNonNull(node.map().shardOf("other")).version(),
                Objects.requireNonNull(node.map().shardOf("third")).version()));
        node.vote();
        assertEquals(List.of(), node.map().migrations());
    }

    @Test
    void aTruncatedJournalYieldsExactlyItsCompleteLines() {
        Random random = new Random(1);
        List<SlotJournal.Line> moves = IntStream.range(0, 30)
                .mapToObj(i -> new SlotJournal.Line(
                        new SlotMove(
                                random.nextInt(SlotSet.SLOTS),
                                Long.toHexString(random.nextLong()),
                                Long.toHexString(random.nextLong()),
                                random.nextBoolean()),
                        random.nextLong(1L << 50)))
                .toList();
        String text = moves.stream().map(SlotJournal::format).collect(Collectors.joining());
        for (int length = 0; length <= text.length(); length++) {
            String prefix = text.substring(0, length);
            assertEquals(
                    moves.subList(0, (int) prefix.chars().filter(c -> c == '\n').count()), SlotJournal.parse(prefix));
        }
    }
}
