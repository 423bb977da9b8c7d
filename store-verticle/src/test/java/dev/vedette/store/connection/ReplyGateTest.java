package dev.vedette.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.store.StoreServer;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cases of the reply gate that {@link ReplyGatePropertyTest} does not generate. */
class ReplyGateTest {

    private final GatedServer server = new GatedServer();
    private final StoreServer store = server.store;
    private final List<String> received = new ArrayList<>();
    private final GatedServer.Peer client = server.new Peer(received::add);
    private final GatedServer.Peer other = server.new Peer(line -> {});

    ReplyGateTest() throws FatalConfigException {}

    @Test
    void aSubscriberGetsOlderMessagesAndRunsCommandsWhileNewerOnesAreHeld() {
        client.send("SUBSCRIBE c");
        received.clear();
        server.disk.start();
        other.send("PUBLISH c first");
        server.runTasks();
        long first = store.dataset.changes.sequence();
        server.new Peer(line -> {}).send("PUBLISH c second");
        server.runTasks();
        assertEquals(List.of(), received);
        server.disk.synced(first, first);
        assertEquals(List.of("message", "c", "first"), received);
        client.send("UNSUBSCRIBE");
        assertFalse(client.connection.session().isSubscribed());
    }

    @Test
    void aClientWithoutRepliesIsPausedByASlowDisk() {
        server.disk.start();
        client.send("CLIENT REPLY OFF", "SET a 1");
        client.send("SET b 1");
        server.runTasks();
        assertEquals(1, store.dataset.keyspace.database(0).size());
        server.syncAll();
        assertEquals(2, store.dataset.keyspace.database(0).size());
    }

    @Test
    void aServedBlockingCommandWaits() {
        client.send("BLPOP q 0");
        server.disk.start();
        other.send("RPUSH q x");
        server.runTasks();
        assertEquals(List.of(), received);
        server.syncAll();
        assertEquals(List.of("q", "x"), received);
    }

    @Test
    void aDemotionKeepsTheRepliesThatWaitOnlyForTheDisk() {
        server.disk.start();
        client.send("SET k v", "REPLICAOF 127.0.0.1 1");
        assertEquals(List.of(), received);
        server.syncAll();
        assertEquals(List.of("+OK", "+OK"), received);
    }

    @Test
    void aSentinelDisconnectsAClientOnlyAfterItsHeldReplies() {
        server.disk.start();
        client.send("SET k v");
        other.send("CLIENT SETNAME sentinel-0123abcd-cmd", "CLIENT KILL TYPE normal");
        client.send("SET k w");
        server.syncAll();
        assertEquals(List.of("+OK"), received);
        assertFalse(client.channel.isOpen());
    }

    @Test
    void aCommittedReplyThatWaitsForTheDiskSurvivesADemotion() {
        server.disk.start();
        store.clients.commits.enable();
        client.send("SET k v");
        store.clients.commits.close(2, 0);
        store.clients.commits.commit(2, 0);
        store.clients.commits.disable(true);
        server.syncAll();
        assertEquals(List.of("+OK"), received);
    }

    @Test
    void aDemotionLaterInThePipelineDiscardsAReplyThatWaitsForAnOffset() {
        store.dataset.gate.addReader(position -> Verdict.PASS);
        client.send("SET k v", "REPLICAOF 127.0.0.1 1");
        server.runTasks();
        assertEquals(List.of(), received);
        assertFalse(client.channel.isOpen());
    }

    @Test
    void waitCountsAcknowledgementsOfItsOwnEpochOnly() {
        server.replicaAt(0);
        client.send("SET k v", "WAIT 1 0", "SET k w", "WAIT 1 0");
        server.runTasks();
        assertEquals(List.of("+OK"), received);
        server.replicaAt(store.dataset.changes.offset());
        server.runTasks();
        assertEquals(List.of("+OK", ":1", "+OK"), received);
        store.dataset.gate.newEpoch();
        server.replicaAt(Long.MAX_VALUE);
        server.runTasks();
        assertTrue(received.getLast().startsWith("-UNBLOCKED"), received::toString);
    }

    @Test
    void anInProcessClientWaitsAndLearnsOfDiskErrors() {
        server.disk.start();
        Future<Buffer> first = setInProcess();
        server.runTasks();
        assertFalse(first.isComplete());
        server.syncAll();
        assertEquals("+OK\r\n", first.result().toString());
        Future<Buffer> second = setInProcess();
        server.disk.setFailing(true);
        assertTrue(second.result().toString().startsWith("-MISCONF"));
    }

    private Future<Buffer> setInProcess() {
        return LocalClient.run(
                store.dataset.gate,
                store.instance.clock,
                store.clients.registry,
                store.dispatcher,
                store.users::resetToDefaultUser,
                List.of(Args.of("SET", "k", "v")));
    }
}
