package dev.vedette.store.persistence.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.LocalDisk;
import dev.vedette.file.PrivateFiles;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.filesystem.StoredFileContract;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server's files on a full or failing disk, and their permissions. {@code StoredFilesTest} covers the AOF. */
class DiskFaultsTest {

    private final LocalDisk disk = new LocalDisk(Runnable::run, Runnable::run);

    @TempDir
    Path home;

    @Test
    void aDump() throws IOException {
        StoredFileContract.check(
                home,
                (directory, version) -> {
                    DumpFile dump = new DumpFile(
                            directory.resolve("dump.rdb"),
                            directory.resolve("temp.rdb"),
                            new DumpReplacement(),
                            false,
                            new RecordingLog());
                    try {
                        dump.open();
                        for (String chunk : List.of("REDIS", "version " + version)) {
                            dump.write(chunk.getBytes(UTF_8), 0, chunk.length());
                        }
                        dump.complete();
                    } catch (IOException failure) {
                        dump.discard();
                        throw failure;
                    }
                },
                directory -> StoredFileContract.text(directory.resolve("dump.rdb")));
    }

    @Test
    void aDumpFromTheMaster() throws IOException {
        SnapshotEnvironment environment = new SnapshotEnvironment(
                Runnable::run, Runnable::run, (_, task) -> task.run(), () -> 0, () -> 0, 1, new RecordingLog());
        StoredFileContract.check(
                home,
                (directory, version) -> {
                    Path received = directory.resolve("temp.rdb");
                    try (FileChannel file = PrivateFiles.open(received, CREATE, WRITE, TRUNCATE_EXISTING)) {
                        AtomicFile.writeFully(file, UTF_8.encode("version " + version));
                    }
                    AtomicBoolean notKept = new AtomicBoolean();
                    ServerConfig config = assertDoesNotThrow(() -> ServerConfig.of(directory));
                    new ReceivedDump(
                                    config,
                                    environment,
                                    new DumpReplacement(),
                                    received,
                                    _ -> {},
                                    () -> notKept.set(true))
                            .inForce();
                    if (notKept.get()) {
                        throw new IOException("not kept");
                    }
                },
                directory -> StoredFileContract.text(directory.resolve("dump.rdb")));
    }

    @Test
    void aStateFile() throws IOException {
        StoredFileContract.check(
                home,
                (directory, version) -> {
                    disk.createDirectories(directory.resolve("quorum/group"));
                    disk.replace(
                            directory.resolve("quorum/group/state"), ("version " + version + "\n").repeat(version));
                },
                directory -> Objects.toString(disk.read(directory.resolve("quorum/group/state"))));
    }

    /** The writer of backups and of the other outputs of the tools. */
    @Test
    void aPublishedFile() throws IOException {
        StoredFileContract.check(
                home,
                (directory, version) -> AtomicFile.publish(
                        Files.writeString(directory.resolve("partial"), "version " + version),
                        directory.resolve("backup")),
                directory -> StoredFileContract.text(directory.resolve("backup")));
    }

    @Test
    void theFilesOfAnEarlierReleaseBecomePrivateAndOthersStay() throws IOException {
        for (String name : List.of(
                "dump.rdb",
                "aof/a.1.base.rdb",
                "replaced-async-ab-1.rdb",
                "replaced-20260101T000000Z/dump.rdb",
                "lost-writes-ab-1.resp",
                "quorum-6379.json",
                "quorum-6379.json.copy",
                "search-cache-1f/index-1/_0.cfs",
                "notes.txt")) {
            Files.createDirectories(home.resolve(name).getParent());
            Files.setPosixFilePermissions(
                    Files.createFile(home.resolve(name)), PosixFilePermissions.fromString("rw-r--r--"));
        }
        Path shared = Files.createFile(home.resolve("lost-writes-ab-2.resp"));
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rw-r-----"));
        Files.createSymbolicLink(home.resolve("aof/link"), home.resolve("notes.txt"));

        ExposedFiles.restrict(home, List.of(home.resolve("dump.rdb"), home.resolve("aof")), new RecordingLog());

        assertEquals(Set.of(Path.of("notes.txt"), Path.of("aof/link")), Set.copyOf(StoredFileContract.exposed(home)));
        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(shared)));
    }
}
