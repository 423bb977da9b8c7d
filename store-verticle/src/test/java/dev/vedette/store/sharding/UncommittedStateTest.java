package dev.vedette.store.sharding;

import static dev.vedette.store.sharding.ClusterNode.send;
import static dev.vedette.store.sharding.ClusterNode.show;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.gate.HeldReplies;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import io.netty.buffer.ByteBuf;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing leaves a master before the data or the map behind it is committed. Key "b" is in slot 3300. */
class UncommittedStateTest {
    private final ClusterNode node;
    private final MemoryClient client;
    private final CommitRounds rounds;

    UncommittedStateTest(@TempDir Path directory) {
        node = new ClusterNode(directory, "enable-debug-command yes");
        node.commit(new MapChange.AddSlots(node.shardId(), SlotSet.of(0, 16383)));
        node.join("other", 7001, SlotSet.EMPTY);
        client = node.server.client();
        rounds = node.server.store.clients.commits;
    }

    @AfterEach
    void awaitSaved() {
        node.awaitSaved();
    }

    private void enableQuorum() {
        node.commit(new MapChange.SetWriteQuorum(WriteQuorum.MAJORITY));
    }

    /** The master is the only member of the in-sync set, so a round is committed when it closes. */
    private void endRound(boolean committed) {
        if (committed) {
            node.server.store.replicasFirst.endIteration();
        } else {
            node.server.store.control.store().replies().stop(true);
        }
        node.server.advance(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void migrateSendsOnlyCommittedValues(boolean committed) {
        enableQuorum();
        List<StreamBytes> sent = new ArrayList<>();
        node.server.otherServers = (_, _, _, commands, _) -> sent.addAll(commands);
        send(node.server.client(), "SET b 1");
        assertEquals("(waits)", send(client, "MIGRATE 127.0.0.1 7001 b 0 1000 COPY"));
        node.server.advance(5);
        assertEquals(0, sent.size());
        endRound(committed);
        assertEquals(committed ? 1 : 0, sent.size());
        assertEquals(!committed, show(client.next()).startsWith("NOREPLICAS"));
        assertEquals(!committed, node.server.store.clients.migrations.isIdle());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void otherNodesGetAMessageOnlyAfterTheWritesBeforeIt(boolean committed) {
        enableQuorum();
        MessageRelay relay = Objects.requireNonNull(node.server.store.cluster).relay;
        send(client, "SET b 1;PUBLISH changed b");
        new Output().submit();
        node.server.advance(5);
        assertEquals(0, relay.sent());
        endRound(committed);
        assertEquals(committed ? 1 : 0, relay.sent());
    }

    @Test
    void configSetReportsWhetherTheWriteQuorumWasCommitted() {
        node.run(client, "CLUSTER SETSLOT 3300 MIGRATING other");
        assertTrue(node.run(client, "CONFIG SET write-quorum majority").contains("A slot is being moved key by key"));
        assertEquals("[write-quorum off]", node.run(client, "CONFIG GET write-quorum"));
        node.run(client, "CLUSTER SETSLOT 3300 STABLE");
        assertEquals("OK", node.run(client, "CONFIG SET write-quorum majority"));
        assertTrue(rounds.isEnabled());

        assertNull(client.command("CONFIG", "SET", "write-quorum", "off"));
        node.server.advance(10_000);
        assertTrue(show(client.next()).contains("not committed in time"));
        assertEquals("(waits)", send(client, "CONFIG SET write-quorum off"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MULTI;SET a 1;CLUSTER SETSLOT 3300 MIGRATING other;EXEC",
                "EVAL return(redis.call('cluster','setslot',3300,'migrating','other')) 0",
                "MULTI;CONFIG SET write-quorum COPIES;EXEC"
            })
    void aCommandThatCannotBlockHoldsTheOutput(String commands) {
        assertTrue(send(client, commands.replace("COPIES", "2")).contains("OK"));
        Output committed = new Output();
        committed.submit();
        node.server.advance(100);
        assertFalse(committed.sent);
        node.vote();
        node.server.advance(5);
        assertTrue(committed.sent);

        send(client, commands.replace("COPIES", "3"));
        Output late = new Output();
        late.submit();
        node.server.advance(15_000);
        node.server.advance(1);
        assertTrue(client.isClosed() && !late.sent);
    }

    /** Passes the client's replies through the gate, as its connection does. */
    private final class Output implements HeldReplies.Outlet {
        private boolean sent;

        void submit() {
            HeldReplies held = new HeldReplies(node.server.store.dataset.gate, client.session(), this);
            sent = held.passesNow() || held.submit(false);
            held.end();
        }

        @Override
        public void passed(ByteBuf piece) {}

        @Override
        public void released() {
            sent = true;
        }

        @Override
        public void discarded() {}
    }
}
