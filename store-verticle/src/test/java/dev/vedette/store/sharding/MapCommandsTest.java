package dev.vedette.store.sharding;

import static dev.vedette.store.sharding.ClusterNode.show;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MapCommandsTest {

    private final Path directory;
    private final ClusterNode node;
    private final MemoryClient client;

    MapCommandsTest(@TempDir Path directory) {
        this.directory = directory;
        node = new ClusterNode(directory);
        client = node.server.client();
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    private void expect(String command, String reply) {
        assertEquals(reply, node.run(client, command), command);
    }

    @Test
    void aChangeIsAnsweredWhenItIsCommittedOrTimesOut() {
        node.join("other", 7001, SlotSet.EMPTY);
        assertNull(client.command("CLUSTER", "ADDSLOTS", "7"));
        node.commit(new MapChange.AddSlots("other", SlotSet.of(7, 7)));
        node.vote();
        assertEquals("ERR Slot 7 is already busy", show(client.next()));

        assertNull(client.command("CLUSTER", "ADDSLOTS", "8"));
        node.server.advance(15_000);
        assertTrue(show(client.next()).startsWith("CLUSTERDOWN The change was not committed"));
        node.vote();
        assertNull(client.next());
    }

    @Test
    void execWaitsForItsChangesAndASlotChangesOwnerInOneStep() {
        node.join("other", 7001, SlotSet.of(0, 16383));
        expect("CLUSTER DELSLOTS 5", "OK");
        node.server.store.control.onMap(map -> assertTrue(map.slotOwners()[5] != null));
        expect("MULTI", "OK");
        expect("CLUSTER DELSLOTS 5", "QUEUED");
        expect("CLUSTER ADDSLOTS 5", "QUEUED");
        expect("CLUSTER ADDSLOTS 6", "QUEUED");
        assertNull(client.command("EXEC"));
        node.vote();
        assertEquals("[OK OK ERR Slot 6 is already busy]", show(client.next()));
        assertEquals(
                SlotSet.of(5, 5),
                Objects.requireNonNull(node.map().shardOf(node.id())).slots());
    }

    @Test
    void forgettingIsRepeatableAndRehomesTheReplicasOfAnEmptyMaster() {
        expect("CLUSTER ADDSLOTS 1", "OK");
        node.join("empty", 7001, SlotSet.EMPTY);
        node.join("replica", 7002, SlotSet.EMPTY);
        node.commit(new MapChange.Replicate("replica", "empty"));
        expect("CLUSTER FORGET empty", "OK");
        expect("CLUSTER FORGET empty", "OK");
        expect("CLUSTER FORGET never", "ERR Unknown node never");
        assertEquals(Set.of(node.id(), "replica"), node.map().nodes().keySet());
        assertEquals(1, node.map().shards().size());
    }

    @Test
    void aMasterFollowsItsLastSlot() {
        expect("CLUSTER ADDSLOTS 1", "OK");
        node.join("other", 7001, SlotSet.of(0, 16383));
        expect("CLUSTER SETSLOT 1 MIGRATING other", "OK");
        node.commit(new MapChange.AssignSlot(1, "other"));
        node.vote();
        assertEquals("other", node.shardId());
    }

    @Test
    void resetMakesAReplicaAnEmptyLoneMaster() {
        node.join("other", 7001, SlotSet.of(0, 16383));
        expect("CLUSTER REPLICATE other", "OK");
        node.server.store.dataset.keyspace.database(0).setInteger(new byte[] {'k'}, 0, 1, 1, -1);
        String id = node.id();
        long epoch = node.map().currentEpoch();
        expect("CLUSTER RESET", "OK");
        expect("DBSIZE", "0");
        assertTrue(node.run(client, "ROLE").startsWith("[master"));
        assertEquals(Set.of(id), node.map().nodes().keySet());
        assertEquals(epoch, node.map().currentEpoch());

        expect("MULTI", "OK");
        expect("CLUSTER RESET HARD", "QUEUED");
        expect("CLUSTER SET-CONFIG-EPOCH 3", "QUEUED");
        expect("EXEC", "[OK OK]");
        assertNotEquals(id, node.run(client, "CLUSTER MYID"));
    }

    @Test
    void theIdAndTheSlotsSurviveARestart() {
        expect("CLUSTER ADDSLOTSRANGE 0 16383", "OK");
        node.awaitSaved();
        ClusterNode restarted = new ClusterNode(directory);
        assertEquals(node.id(), restarted.id());
        assertEquals("OK", restarted.run(restarted.server.client(), "SET k v"));
        restarted.awaitSaved();
    }

    @Test
    void aDamagedOrForeignStateFileStopsTheStartAndIsKept() throws IOException {
        node.awaitSaved();
        String valid = Files.readString(directory.resolve("nodes.conf"));
        assertRefused(valid.substring(0, valid.length() / 2), "Can't load the node's state from");
        assertRefused(
                "a".repeat(40) + " :0@0 myself,master - 0 0 0 connected\nvars currentEpoch 0 lastVoteEpoch 0\n",
                "Redis or Valkey");
    }

    private void assertRefused(String contents, String message) throws IOException {
        Path file = Files.writeString(directory.resolve("nodes.conf"), contents);
        Throwable refusal = assertThrows(IllegalArgumentException.class, () -> new ClusterNode(directory));
        String text = ((FatalConfigException) Objects.requireNonNull(refusal.getCause())).text();
        assertTrue(text.contains(message) && text.contains(file.toString()), text);
        assertEquals(contents, Files.readString(file));
    }
}
