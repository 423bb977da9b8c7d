package dev.vedette.store.persistence.aof;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.file.FlushCopy;
import dev.vedette.testkit.RecordingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlushCopiesTest {
    private static final Instant NOW = Instant.parse("2027-03-14T09:26:53.120Z");

    @TempDir
    Path directory;

    private void keep(long secondsAgo, long keys, String file) throws IOException {
        Path aof = Files.createDirectories(directory.resolve("aof"));
        Files.write(aof.resolve(file), new byte[10_000]);
        FlushCopies.keep(
                FlushCopy.in(directory, NOW.minusSeconds(secondsAgo), keys),
                aof,
                "a",
                Manifest.EMPTY.withIncrement(file),
                5);
    }

    private List<Long> keysAfterPruning(long freeBytes) throws IOException {
        FlushCopies.prune(directory, NOW.minusSeconds(3600), freeBytes, new RecordingLog());
        return FlushCopy.list(directory).stream().map(FlushCopy::keys).toList();
    }

    @Test
    void oldCopiesGoFirstAndThenThoseOfTheSmallestFlushes() throws IOException {
        keep(3601, 9000, "1.aof");
        keep(30, 500, "2.aof");
        keep(20, 2, "3.aof");
        keep(10, 70, "4.aof");
        assertEquals(List.of(500L, 2L, 70L), keysAfterPruning(1 << 20));
        assertEquals(List.of(500L, 70L), keysAfterPruning(15_000));
        assertEquals(
                List.of(),
                keysAfterPruning(0).stream().filter(keys -> keys != 500).toList());
    }

    @Test
    void manySmallFlushesDoNotDisplaceALargeOne() throws IOException {
        keep(100, 500, "1.aof");
        for (int age = 0; age < 40; age++) {
            keep(age, 1, "1.aof");
        }
        List<Long> kept = keysAfterPruning(20_000);
        assertEquals(FlushCopies.COPIES_MAX, kept.size());
        assertEquals(500, kept.getFirst());
    }
}
