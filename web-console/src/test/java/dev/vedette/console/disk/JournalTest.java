package dev.vedette.console.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.filesystem.FaultyDisk;
import dev.vedette.testkit.filesystem.FaultyDisk.Fault;
import dev.vedette.testkit.filesystem.FaultyFileSystem;
import dev.vedette.testkit.filesystem.StoredFileContract;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class JournalTest {

    private static final long KEEP_MILLIS = 400;

    /** The append at 700 starts a segment and deletes the one of 0. */
    @Test
    void aDiskFaultLosesAtMostItsOwnEntry(Vertx vertx, @TempDir Path home) throws IOException {
        int operations = Integer.MAX_VALUE;
        for (int operation = -1; operation < operations; operation++) {
            for (Fault fault : Fault.values()) {
                FaultyDisk disk = FaultyFileSystem.mount(Files.createTempDirectory(home, "disk"));
                RecordingLog log = new RecordingLog();
                Journal journal = new Journal(vertx, disk.root().resolve("history"), "alerts", KEEP_MILLIS, log);
                append(journal, 0);
                append(journal, 400);
                int before = disk.operations();
                if (operation >= 0) {
                    disk.fail(operation, fault, operation);
                }
                append(journal, 700);
                if (operation < 0) {
                    operations = disk.operations() - before;
                    assertTrue(operations >= 3, "a delete, a creation and a write");
                }
                disk.heal();
                append(journal, 701);

                List<Integer> found = new ArrayList<>();
                journal.replay(entry -> found.add(entry.getInteger("at")));
                found.remove(Integer.valueOf(0));
                if (!found.contains(700)) {
                    log.await("Cannot persist the alerts history");
                    found.add(1, 700);
                }
                assertEquals(List.of(400, 700, 701), found, disk::toString);
                assertEquals(List.of(), StoredFileContract.exposed(disk.root()));
            }
        }
    }

    private static void append(Journal journal, int atMillis) {
        journal.append(atMillis, JsonObject.of("at", atMillis)).await();
    }
}
