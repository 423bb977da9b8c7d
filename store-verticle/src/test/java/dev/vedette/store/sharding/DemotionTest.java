package dev.vedette.store.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.store.MemoryClient;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.Mark;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clients of a cluster master that hands its role to its replica. */
class DemotionTest {

    private static final String MOVED = "MOVED 7629 10.0.0.2:7001";

    private ClusterNode node;
    private ControlAgent agent;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = new ClusterNode(directory);
        agent = node.server.store.control;
        node.commit(new MapChange.AddSlots(node.shardId(), SlotSet.of(0, 16383)));
        node.join("b", 7001, SlotSet.EMPTY);
        node.commit(new MapChange.Replicate("b", node.id()));
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    private Shard shard() {
        return Objects.requireNonNull(agent.state().shard());
    }

    private MemoryClient waiting(String command) {
        MemoryClient client = node.server.client();
        assertNull(client.command(command.split(" ")));
        return client;
    }

    private void acknowledge(long offset) {
        CopyIdentity replica = new CopyIdentity(node.map().clusterId(), shard().epoch(), "b", "copy", "next", "");
        agent.links().progressed(999, replica, true, new Mark(offset, 0));
        node.server.advance(10);
    }

    private void enforceQuorum() {
        node.commit(new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY));
        acknowledge(agent.store().offset());
        node.vote();
        assertEquals(2, shard().inSync().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"BRPOP k 0", "BLMOVE k k LEFT LEFT 0", "BZPOPMIN k 0", "XREAD BLOCK 0 STREAMS k $"})
    void blockedAndPausedClientsAreRedirected(String command) {
        MemoryClient blocked = waiting(command);
        MemoryClient acknowledged = waiting("WAIT 5 0");
        agent.store().replication().failoverPause().pauseWrites();
        MemoryClient paused = waiting("SET k v");
        MemoryClient keyless = waiting("FLUSHALL");
        node.commit(new MapChange.Promote(
                shard().id(), shard().version(), new Leader("b", "start", "copy"), 0, List.of(), false));
        agent.store().replication().failoverPause().resume();
        assertEquals(MOVED, ClusterNode.show(blocked.next()));
        assertEquals(MOVED, ClusterNode.show(paused.next()));
        assertEquals("0", ClusterNode.show(acknowledged.next()));
        assertNull(keyless.next());
        assertTrue(keyless.isClosed());
    }

    @Test
    void aDrainCoversTheRoundThatIsStillOpen() {
        enforceQuorum();
        node.server.client().command("SET", "k", "v");
        long written = agent.store().offset();
        Future<Boolean> drained = agent.drain(1000);
        Future<Boolean> impatient = agent.drain(5);
        node.server.store.replicasFirst.endIteration();
        acknowledge(written);
        assertFalse(drained.isComplete());
        assertEquals(false, impatient.result());
        acknowledge(agent.store().offset());
        assertEquals(true, drained.result());
    }

    @Test
    void aTimeoutDuringThePauseOpensNoRound() {
        enforceQuorum();
        MemoryClient blocked = waiting("BRPOP k 0.05");
        node.server.store.replicasFirst.endIteration();
        agent.store().replication().failoverPause().pauseWrites();
        node.server.advance(100);
        assertFalse(node.server.store.clients.commits.isCloseDue());
        agent.store().replication().failoverPause().resume();
        node.server.advance(200);
        assertEquals("nil", ClusterNode.show(blocked.next()));
    }
}
