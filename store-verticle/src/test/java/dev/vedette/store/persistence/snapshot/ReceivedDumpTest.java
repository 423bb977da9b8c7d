package dev.vedette.store.persistence.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a dump from the master replaces the server's own. */
class ReceivedDumpTest {

    @TempDir
    Path folder;

    private final TestSnapshotEnvironment test = new TestSnapshotEnvironment();
    private final PersistenceState state = new PersistenceState();
    private Path dump;
    private Path arrived;
    private Saving saving;

    @BeforeEach
    void begin() throws Exception {
        dump = Files.writeString(folder.resolve("dump.rdb"), "old");
        arrived = Files.writeString(folder.resolve("temp-1.rdb"), "new");
        saving = new Saving(Keyspace.of(16), ServerConfig.of(folder), state, test.environment, () -> null);
    }

    private String dumped() {
        try {
            return Files.readString(dump);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void awaitTemporaryFileDeleted() {
        Eventually.equal("whether the temporary file exists", false, () -> Files.exists(arrived));
    }

    @Test
    void theOldDumpStaysUntilTheNewDataIsInForce() {
        ReceivedDump received = saving.received(arrived);
        received.checked();
        assertEquals("old", dumped());
        received.inForce();
        Eventually.equal("the dump", "new", this::dumped);
        assertFalse(Files.exists(arrived));
        assertEquals(0, state.dirty());
    }

    @Test
    void whatIsDiscardedLeavesTheOldDump() {
        ReceivedDump received = saving.received(arrived);
        received.discard();
        awaitTemporaryFileDeleted();
        assertEquals("old", dumped());
        assertThrows(IllegalStateException.class, received::checked);
    }

    @Test
    void aShutdownDuringTheLoadLeavesTheCheckedFile() {
        saving.received(arrived).checked();
        saving.finishReceived();
        assertEquals("new", dumped());
    }

    @Test
    void aShutdownBeforeTheCheckLeavesTheOldDump() {
        saving.received(arrived);
        saving.finishReceived();
        assertEquals("old", dumped());
    }

    @Test
    void aNewerSaveIsNotReplaced() throws Exception {
        ReceivedDump received = saving.received(arrived);
        received.inForce();
        assertTrue(saving.save());
        byte[] saved = Files.readAllBytes(dump);
        awaitTemporaryFileDeleted();
        assertEquals(saved.length, Files.size(dump));
    }

    @Test
    void aFileThatCannotBecomeTheDumpCountsAsAChange() throws Exception {
        Files.delete(dump);
        Files.createDirectories(dump.resolve("inside"));
        saving.received(arrived).inForce();
        test.until(() -> state.dirty() == 1);
        awaitTemporaryFileDeleted();
        assertTrue(test.logged("Failed trying to rename the temp DB into dump.rdb"));
    }
}
