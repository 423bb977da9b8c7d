package dev.vedette.store.replication.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.ToStore.ReplicaGone;
import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import org.junit.jupiter.api.Test;

/** After a process pause, a master accepts no writes until it has confirmed its role. */
class ProcessPauseGuardTest {

    private final MemoryServer server = new MemoryServer();
    private final MemoryClient client = server.client();

    private void replica(long id) {
        server.store.reports.take(new ReplicaProgress(
                id, "10.0.0.1", 6380, ReplicaStatus.ONLINE, 0, -1, server.store.instance.clock.nowMillis(), 0));
    }

    private void standStill() {
        server.store.instance.clock.alive();
        server.advance(3000);
    }

    @Test
    void readsGoOnAndWritesWaitUntilThereIsAnAnswer() {
        replica(91);
        standStill();
        server.store.reports.take(new ReplicaGone(91));
        assertNull(client.command("SET", "k", "v"));
        assertNotNull(server.client().command("GET", "k"));
        server.advance(ProcessPauseGuard.LOOK_AFTER_MILLIS + 1);
        assertNull(client.next());
        server.advance(ProcessPauseGuard.HOLD_MILLIS);
        assertNotNull(client.next());
    }

    @Test
    void goesOnSoonWhenItsReplicasAreStillThere() {
        replica(91);
        standStill();
        assertNull(client.command("SET", "k", "v"));
        server.advance(ProcessPauseGuard.LOOK_AFTER_MILLIS);
        assertNotNull(client.next());
    }

    @Test
    void goesOnAsSoonAsAReplicaComesBack() {
        replica(91);
        standStill();
        server.store.reports.take(new ReplicaGone(91));
        assertNull(client.command("SET", "k", "v"));
        replica(92);
        server.advance(1);
        assertNotNull(client.next());
    }

    @Test
    void whatWasHeldIsRefusedWhenItHasBeenReplaced() {
        replica(91);
        standStill();
        server.store.reports.take(new ReplicaGone(91));
        long offset = server.store.dataset.changes.offset();
        assertNull(client.command("SET", "k", "v"));
        server.client().command("REPLICAOF", "10.0.0.1", "6380");
        server.advance(1);
        Reply reply = client.next();
        assertNotNull(reply);
        assertTrue(String.valueOf(reply.text()).startsWith("READONLY"), String.valueOf(reply));
        assertEquals(offset, server.store.dataset.changes.offset());
    }

    @Test
    void aSentinelsGreetingNeitherWaitsNorMovesTheHistory() {
        replica(91);
        standStill();
        server.store.reports.take(new ReplicaGone(91));
        long offset = server.store.dataset.changes.offset();
        assertNotNull(client.command("PUBLISH", "__sentinel__:hello", "127.0.0.1,26379,me,0,m,127.0.0.1,6379,0"));
        assertEquals(offset, server.store.dataset.changes.offset());
        assertNull(server.client().command("PUBLISH", "news", "of the day"), "as any other message");
    }

    @Test
    void aMasterThatHasChangedNothingSinceItsStartGoesOnInTheHistoryBefore() {
        String former = "f".repeat(40);
        server.store.roles.restore(former, 100, false, new byte[0]);
        server.client().command("REPLICAOF", "10.0.0.1", "6380");
        assertEquals(former, server.store.outbox.identity().replid());
        MemoryServer other = new MemoryServer();
        other.store.roles.restore(former, 100, false, new byte[0]);
        other.client().command("SET", "k", "v");
        other.client().command("REPLICAOF", "10.0.0.1", "6380");
        assertNotEquals(former, other.store.outbox.identity().replid());
    }

    @Test
    void aMasterWithoutReplicasWaitsForNobody() {
        standStill();
        assertNotNull(client.command("SET", "k", "v"));
    }
}
