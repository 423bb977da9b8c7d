package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.Fsync;
import dev.vedette.testkit.filesystem.StoredFileContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcknowledgedIndexTest {

    @TempDir
    Path home;

    @Test
    void aFailedCreationLeavesNoPartialFile() throws IOException {
        StoredFileContract.check(
                home,
                (directory, version) -> {
                    AcknowledgedIndex.create(directory.resolve("index-" + version));
                    Fsync.path(directory);
                },
                directory -> read(directory.resolve("index-1")) + read(directory.resolve("index-2")));
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Long.toString(AcknowledgedIndex.read(file)) : "(no file)";
    }

    @Test
    void anInterruptedThreadStillRaisesTheIndex() throws IOException {
        Path file = home.resolve("index");
        AcknowledgedIndex.create(file);
        try (AcknowledgedIndex acknowledged = new AcknowledgedIndex(file)) {
            Thread.currentThread().interrupt();
            acknowledged.raise(7);
        } finally {
            assertTrue(Thread.interrupted());
        }
        assertEquals(7, AcknowledgedIndex.read(file));
    }

    @Test
    void aTornUpdateNeverGivesAThirdValue() throws IOException {
        Path file = home.resolve("index");
        AcknowledgedIndex.create(file);
        byte[] before = raise(file, 0x01ff);
        byte[] after = raise(file, 0x0200);
        for (int written = 0; written <= after.length; written++) {
            byte[] torn = before.clone();
            System.arraycopy(after, 0, torn, 0, written);
            Files.write(file, torn);
            if (Arrays.equals(torn, before) || Arrays.equals(torn, after)) {
                assertEquals(Arrays.equals(torn, before) ? 0x01ff : 0x0200, AcknowledgedIndex.read(file));
            } else {
                assertThrows(DamagedFileException.class, () -> AcknowledgedIndex.read(file));
            }
        }
    }

    private static byte[] raise(Path file, long index) throws IOException {
        try (AcknowledgedIndex acknowledged = new AcknowledgedIndex(file)) {
            acknowledged.raise(index);
        }
        return Files.readAllBytes(file);
    }
}
