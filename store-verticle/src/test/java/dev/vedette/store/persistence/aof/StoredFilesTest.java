package dev.vedette.store.persistence.aof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.net.HostPort;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.filesystem.StoredFileContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredFilesTest {

    @TempDir
    Path folder;

    private StoredFiles found() throws IOException {
        return StoredFiles.in(folder.resolve("dir"), "a.aof", folder.resolve("a.aof"), System.getLogger("test"));
    }

    @ParameterizedTest
    @CsvSource({"REDIS0012, true", "VALKEY080, true", "*1, false"})
    void aPreambleIsKnownByItsMagic(String head, boolean isDump) throws IOException {
        Files.writeString(folder.resolve("a.aof"), head);
        assertEquals(isDump, found().parts().getFirst().isDump());
    }

    @ParameterizedTest
    @CsvSource({"'', true", "junk, true", "*1, false"})
    void anRdbBaseWithoutItsMagicIsNotLoadedAsEmpty(String head, boolean isDump) throws IOException {
        assertEquals(isDump, StoredFiles.isDump(Files.writeString(folder.resolve("a.aof.1.base.rdb"), head)));
    }

    @Test
    void aDiskFaultInARewriteIsReportedAndKeepsTheData() throws IOException {
        StoredFileContract.check(folder, StoredFilesTest::rewrite, directory -> {
            StringBuilder data = new StringBuilder();
            for (StoredFiles.Part part : StoredFiles.in(
                            directory.resolve("aof"), "a", directory.resolve("a"), new RecordingLog())
                    .parts()) {
                data.append(Files.readString(part.file()));
            }
            return data.toString();
        });
    }

    /** Writes a base file, an incremental file, checkpoints and a manifest. */
    private static void rewrite(Path directory, int version) throws IOException {
        DirectoryDisk disk = new DirectoryDisk(directory.resolve("aof"));
        AofFiles files = new AofFiles(disk, "a", new RecordingLog());
        try {
            files.rotate(version, new byte[0], true, new AofHistory("f".repeat(40), false, List.of()), 0);
            files.append(StandardCharsets.UTF_8.encode("*incremental " + version));
            try (AofDisk.File base = disk.open("temp", true)) {
                base.append(StandardCharsets.UTF_8.encode("*base " + version));
                base.force();
            }
            files.install(version, "temp", 0, false);
            files.append(ByteBuffer.allocate(0));
            files.deleteReplaced();
            files.close();
        } finally {
            files.suspend();
        }
    }

    @Test
    void theManifestLoadsWhateverReplicasAnnounce() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<HostPort> announced = new ArrayList<>(List.of(new HostPort("::1", 6379)));
            for (int i = random.nextInt(300); i > 0; i--) {
                String host = "host" + (char) random.nextInt(256) + i;
                announced.add(new HostPort(host, random.nextInt(-9, 70_000)));
            }
            Position position = Position.signed(
                    new AofHistory("f".repeat(40), false, announced), Checkpoint.empty(1), Checksum.EMPTY, "1-1");
            String text =
                    Manifest.EMPTY.withIncrement("incr").withPosition(position).text();
            List<HostPort> read = Objects.requireNonNull(Manifest.parse(text).position())
                    .history()
                    .replicas();
            assertEquals(announced.getFirst(), read.getFirst(), "seed " + seed);
            assertTrue(announced.containsAll(read), "seed " + seed);
        }
    }
}
