package dev.vedette.store.sharding;

import static dev.vedette.store.sharding.ClusterNode.show;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This node has the lower half of the slots, with "b" (3300). Node "other" has the rest, with "a" (15495). */
class SetSlotTest {
    private final Path directory;
    private final Path journal;
    private ClusterNode node;

    SetSlotTest(@TempDir Path directory) {
        this.directory = directory;
        journal = directory.resolve("nodes.conf.slots");
        node = new ClusterNode(directory);
        run("CLUSTER ADDSLOTSRANGE 0 8191");
        assertNotNull(node.server.store.dispatcher.checks().notReadyReason());
        node.join("other", 7001, SlotSet.of(8192, 16383));
        node.join("third", 7002, SlotSet.EMPTY);
        assertNull(node.server.store.dispatcher.checks().notReadyReason());
        assertEquals("OK", run("CLUSTER SETSLOT 16383 NODE third"), "at feature level 0");
        node.commit(new MapChange.RaiseFeatureLevel(FeatureLevel.COPY_SUCCESSION));
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    private String run(String command) {
        return node.run(node.server.client(), command);
    }

    private MemoryClient waiting(String command) {
        MemoryClient client = node.server.client();
        assertNull(client.command(command.replace("SELF", node.id()).split(" ")), command);
        node.server.advance(500);
        assertNull(client.next(), command);
        return client;
    }

    private String afterVote(MemoryClient client) {
        node.vote();
        return show(client.next());
    }

    private Shard owner(int slot) {
        return Objects.requireNonNull(node.map().slotOwners()[slot]);
    }

    private void promote(Leader leader) {
        node.commit(new MapChange.Promote(node.shardId(), owner(0).version(), leader, 0, List.of(), true));
    }

    private void promoteReplica() {
        node.join("replica", 7003, SlotSet.EMPTY);
        node.commit(new MapChange.Replicate("replica", node.id()));
        promote(new Leader("replica", "start", "copy"));
    }

    @Test
    void everyStepRepliesAfterItsCommit() {
        for (String step : List.of(
                "15495 IMPORTING other",
                "15495 NODE SELF",
                "3300 MIGRATING other",
                "3300 STABLE",
                "3300 NODE other",
                "9000 NODE third")) {
            long version = node.map().version();
            assertEquals("OK", afterVote(waiting("CLUSTER SETSLOT " + step)));
            assertEquals(version + 1, node.map().version());
        }
        assertEquals(node.shardId(), owner(15495).id());
        assertEquals("other third", owner(3300).id() + " " + owner(9000).id());
        assertFalse(Files.exists(journal));
    }

    @Test
    void anAssignmentThatTheMapShowsNeedsNoCommit() {
        assertEquals("OK", show(node.server.client().command("CLUSTER", "SETSLOT", "9000", "NODE", "other")));
    }

    @ParameterizedTest
    @ValueSource(ints = {9000, 15495})
    void anAssignmentSurvivesAConcurrentChangeOfTheSource(int movedFirst) {
        MemoryClient client = waiting("CLUSTER SETSLOT 15495 NODE third");
        node.commit(new MapChange.AssignSlot(movedFirst, "third"));
        assertEquals("OK", afterVote(client));
        assertEquals("third", owner(15495).id());
    }

    @Test
    void anAssignmentThatTimedOutDoesNotUndoALaterMove() {
        MemoryClient client = waiting("CLUSTER SETSLOT 15495 NODE third");
        node.server.advance(15_000);
        node.commit(new MapChange.AssignSlot(15495, "third"));
        node.commit(new MapChange.AssignSlot(15495, "other"));
        assertTrue(afterVote(client).startsWith("CLUSTERDOWN"));
        assertEquals("other", owner(15495).id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3300 MIGRATING other", "3300 NODE other", "15495 IMPORTING other", "15495 NODE SELF"})
    void aReplacedMasterConfirmsNoStep(String step) {
        MemoryClient client = waiting("CLUSTER SETSLOT " + step);
        promoteReplica();
        assertTrue(afterVote(client).startsWith("ERR This master was replaced"));
    }

    @Test
    void keysThatArriveDuringAnAssignmentAreReported() {
        MemoryClient client = waiting("CLUSTER SETSLOT 3300 NODE other");
        assertEquals("OK", run("SET b 1"));
        assertTrue(afterVote(client).contains("keys were written to it here"));
    }

    // ------------------------------------------------------------------ the journal of earlier versions

    /** Restarts the node with these lines. IN and OUT stand for the two shard ids and the source's version. */
    private void restartWith(String lines) throws IOException {
        node.awaitSaved();
        Files.writeString(
                journal,
                lines.replace(
                                "IN",
                                "other " + node.shardId() + " " + owner(8192).version())
                        .replace("OUT", node.shardId() + " other " + owner(0).version()));
        node = new ClusterNode(directory);
        node.vote();
    }

    private void resume() {
        promote(node.server.store.control.state().self());
    }

    private void load(char name) {
        byte[] key = {(byte) name};
        node.server.store.dataset.keyspace.database(0).setRawString(key, 0, 1, key, -1);
    }

    private void assertOnlyOpenSlot(int slot, String source, String target) {
        node.vote();
        assertEquals(
                List.of(new SlotMark(slot, target, true, source), new SlotMark(slot, source, false, target)),
                node.map().marks());
        assertFalse(Files.exists(journal));
    }

    @Test
    void theCompleteLinesOfAJournalAreCommittedBeforeKeysAreServed() throws IOException {
        restartWith("open 15495 IN\nfinished 15495 IN\nfinished 9000 IN\nopen 9001 IN\nfinished 9001 IN");
        load('a');
        resume();
        assertTrue(run("GET a").startsWith("CLUSTERDOWN"));
        assertOnlyOpenSlot(9001, "other", node.shardId());
        node.server.advance(200);
        assertEquals("a", run("GET a"));
        assertEquals(node.shardId(), owner(9000).id());
    }

    @Test
    void aSourceGivesAwayOnlyTheJournaledSlotsOfWhichItHasNoKeys() throws IOException {
        restartWith("finished 3300 OUT\nfinished 3301 OUT\n");
        load('b');
        resume();
        assertOnlyOpenSlot(3300, node.shardId(), "other");
        assertEquals("other", owner(3301).id());
    }

    @Test
    void anOldJournalDoesNotTakeASlotThatHasReturnedToTheSource() throws IOException {
        restartWith("finished 15495 IN\nfinished 9000 IN\n");
        load('a');
        node.commit(new MapChange.AssignSlot(9000, node.shardId()));
        node.commit(new MapChange.AssignSlot(9000, "other"));
        resume();
        assertOnlyOpenSlot(15495, "other", node.shardId());
        assertEquals("other", owner(9000).id());
    }

    @Test
    void aReplacedMasterAppliesItsJournalToo() throws IOException {
        restartWith("finished 15495 IN\nfinished 3300 OUT\n");
        promoteReplica();
        assertOnlyOpenSlot(3300, node.shardId(), "other");
        assertEquals(node.shardId(), owner(15495).id());
    }

    @Test
    void aJournalAbortsAnAtomicMigrationOfItsSlot() throws IOException {
        restartWith("open 9000 IN\n");
        Migration migration = new Migration("id", "other", "third", SlotSet.of(9000, 9000));
        node.commit(new MapChange.BeginMigration(
                migration, owner(9000).version(), owner(16383).version()));
        resume();
        assertOnlyOpenSlot(9000, "other", node.shardId());
    }

    @Test
    void aJournalThatCannotBeAppliedIsKept() throws IOException {
        restartWith("open 9000 IN\n");
        node.commit(new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY));
        resume();
        node.vote();
        node.server.advance(200);
        assertTrue(Files.exists(journal));
        assertEquals("MOVED 15495 10.0.0.2:7001", run("GET a"));
    }
}
