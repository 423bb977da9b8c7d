package dev.vedette.store.family.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server exits once its replicas have caught up or the timeout has expired, and its data is saved. */
class ShutdownTest {

    @TempDir
    Path folder;

    private void replicaAt(MemoryServer server, long offset) {
        server.store.reports.take(new ReplicaProgress(
                99, "10.0.0.1", 6380, ReplicaStatus.ONLINE, offset, -1, server.store.instance.clock.nowMillis(), 0));
    }

    @Test
    void endsAtOnceWithoutReplicasAndSavesWithSavePoints() throws IOException {
        MemoryServer server = new MemoryServer("dir " + folder, "save 60 1");
        MemoryClient client = server.client();
        client.command("SET", "k", "v");
        assertNull(client.command("SHUTDOWN"));
        assertTrue(server.hasEnded());
        assertTrue(Files.size(folder.resolve("dump.rdb")) > 0);
    }

    @Test
    void savesNothingWithoutSavePointsOrWhenToldNotTo() {
        MemoryServer without = new MemoryServer("dir " + folder, "save \"\"");
        without.client().command("SHUTDOWN");
        assertTrue(without.hasEnded());
        MemoryServer told = new MemoryServer("dir " + folder, "save 60 1");
        told.client().command("SHUTDOWN", "NOSAVE", "NOW");
        assertTrue(told.hasEnded());
        MemoryServer loading = new MemoryServer("dir " + folder, "save 60 1");
        loading.store.dataset.persistence.load.announce(0);
        loading.store.shutdown.begin(Set.of(Shutdown.Option.SAVE));
        assertTrue(loading.hasEnded());
        assertFalse(Files.exists(folder.resolve("dump.rdb")));
    }

    @Test
    void waitsForALaggingReplicaWithWritesPaused() {
        MemoryServer server = new MemoryServer("dir " + folder, "save \"\"");
        MemoryClient client = server.client();
        MemoryClient other = server.client();
        client.command("SET", "k", "v");
        replicaAt(server, 0);
        assertNull(client.command("SHUTDOWN"));
        assertFalse(server.hasEnded());
        assertNull(other.command("SET", "k", "w"), "paused");
        server.advance(500);
        assertFalse(server.hasEnded());
        replicaAt(server, server.store.dataset.changes.offset());
        server.advance(200);
        assertTrue(server.hasEnded());
    }

    @Test
    void waitsNoLongerThanTheTimeout() {
        MemoryServer server = new MemoryServer("dir " + folder, "save \"\"", "shutdown-timeout 3");
        MemoryClient client = server.client();
        client.command("SET", "k", "v");
        replicaAt(server, 0);
        client.command("SHUTDOWN");
        server.advance(2900);
        assertFalse(server.hasEnded());
        assertEquals(100, server.store.shutdown.millisecondsLeft());
        server.advance(200);
        assertTrue(server.hasEnded());
    }

    @Test
    void canBeAborted() {
        MemoryServer server = new MemoryServer("dir " + folder, "save \"\"");
        MemoryClient client = server.client();
        MemoryClient other = server.client();
        client.command("SET", "k", "v");
        replicaAt(server, 0);
        client.command("SHUTDOWN");
        assertEquals(new Reply.Simple("OK"), other.command("SHUTDOWN", "ABORT"));
        assertEquals(new Reply.Error("ERR Errors trying to SHUTDOWN. Check logs."), client.next());
        assertEquals(new Reply.Simple("OK"), other.command("SET", "k", "w"));
        server.advance(20_000);
        assertFalse(server.hasEnded());
        assertEquals(new Reply.Error("ERR No shutdown in progress."), other.command("SHUTDOWN", "ABORT"));
    }

    @Test
    void aSignalThatWasPostponedCanBeAborted() {
        MemoryServer server = new MemoryServer("dir " + folder, "save \"\"", "enable-debug-command yes");
        MemoryClient client = server.client();
        client.command("DEBUG", "PAUSE-CRON", "1");
        server.store.shutdown.begin(Set.of());
        assertFalse(server.hasEnded());
        assertEquals(new Reply.Simple("OK"), client.command("SHUTDOWN", "ABORT"));
        client.command("DEBUG", "PAUSE-CRON", "0");
        assertFalse(server.hasEnded());
        server.store.shutdown.begin(Set.of());
        assertTrue(server.hasEnded());
    }

    @Test
    void goesOnWhenTheDataCannotBeSavedUnlessForced() throws IOException {
        Files.createDirectory(folder.resolve("dump.rdb"));
        MemoryServer server = new MemoryServer("dir " + folder, "save 60 1");
        MemoryClient client = server.client();
        assertEquals(new Reply.Error("ERR Errors trying to SHUTDOWN. Check logs."), client.command("SHUTDOWN"));
        assertFalse(server.hasEnded());
        client.command("SHUTDOWN", "FORCE");
        assertTrue(server.hasEnded());
    }
}
