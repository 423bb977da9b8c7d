package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.health.view.FailoverRecord;
import dev.vedette.messages.Message;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.filesystem.StoredFileContract;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class FailoverFileTest {

    @Test
    void aFailedWriteIsRepeatedAfterAGrowingDelay(Vertx vertx, @TempDir Path home) throws IOException {
        Path directory = home.resolve("missing");
        String path = directory.resolve("history.json").toString();
        RecordingLog log = new RecordingLog();
        FailoverFile file = new FailoverFile(vertx, path, log);
        List<FailoverRecord> failovers = List.of(new FailoverRecord(
                1, "m", "a", "b", "s", FailoverRecord.Phase.DONE, Map.of(), 1, 2, Message.NONE, 0, List.of()));
        file.keep(failovers, 0).await();
        log.await("Cannot write the failover history");
        file.keep(failovers, 1000).await();

        Files.createDirectory(directory);
        file.keep(failovers, 2999).await();
        assertEquals(0, new FailoverFile(vertx, path, log).read().size());
        file.keep(failovers, 3000).await();

        assertEquals(1, new FailoverFile(vertx, path, log).read().size());
        assertEquals(List.of(), StoredFileContract.exposed(directory));
    }
}
