package dev.vedette.tools.transfer.offline;

import static dev.vedette.tools.fixture.Samples.aof;
import static dev.vedette.tools.fixture.Samples.command;
import static dev.vedette.tools.fixture.Samples.contents;
import static dev.vedette.tools.fixture.Samples.rdb;
import static dev.vedette.tools.fixture.Samples.read;
import static dev.vedette.tools.fixture.Samples.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.process.system.DirectoryLock;
import dev.vedette.tools.datafile.RdbScan;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.fixture.Run;
import dev.vedette.tools.fixture.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the effect of a restore on the files of a data directory. */
class RestoreCommandTest {

    private static final String SET = command("SET", "k", "v");

    private Path scratch;
    private Path data;
    private Path backup;

    @BeforeEach
    void setUp(@TempDir Path temporary) throws IOException {
        scratch = temporary;
        data = temporary.resolve("data");
        backup = write(temporary.resolve("backup.rdb"), rdb(1, "a", "b"));
    }

    private Map<String, String> populate() throws IOException {
        write(data.resolve("dump.rdb"), rdb(2, "old"));
        write(data.resolve("appendonly.aof"), SET);
        aof(data.resolve("appendonlydir"), rdb(2, "old"), SET);
        return contents(data);
    }

    @Test
    void allPreviousFilesAreMovedAside() throws Exception {
        Map<String, String> before = populate();
        Run.restore(backup, "--dir", data).expect(0, "Restored 2 keys");
        Path kept = Samples.entry(data, "replaced-");
        assertEquals(before, contents(kept));
        assertEquals(List.of(data.resolve("dump.rdb"), kept), DurableFiles.list(data));
    }

    @Test
    void theRestoredFileHasAChecksumButNoReplicationId() throws Exception {
        Run.restore(backup, "--dir", data).expect(0);
        assertFalse(read(data.resolve("dump.rdb")).contains("repl-"));
        Run.check(data).expect(0, "2 keys", "checksum verified");
    }

    @Test
    void theRestoredFileGetsThePermissionsOfTheOldOne() throws Exception {
        populate();
        Files.setPosixFilePermissions(data.resolve("dump.rdb"), PosixFilePermissions.fromString("rw-rw----"));
        Run.restore(backup, "--dir", data).expect(0);
        assertEquals(
                "rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("dump.rdb"))));
    }

    @Test
    void unusableSourcesChangeNothing() throws Exception {
        Map<String, String> before = populate();
        Path flipped = write(scratch.resolve("flipped"), rdb(1, "abcd").replace("abcd", "abce"));
        Run.restore(flipped, "--dir", data).expect(1, "flipped: damaged at offset", "checksum");
        Run.restore(write(scratch.resolve("empty"), ""), "--dir", data).expect(1);
        Run.restore(write(scratch.resolve("empty.aof"), ""), "--dir", data).expect(4, "contains no data");
        Path damaged = aof(scratch.resolve("damaged"), rdb(1), SET + "junk");
        Run.restore(damaged, "--dir", data).expect(1, "vedette check --fix");
        Run.restore(damaged.resolve(Samples.increment(1)), "--dir", data).expect(4, "only one part");
        Run.restore(backup, "--dir", data, "--until", 50).expect(4, "no timestamps");
        Run.restore(data, "--dir", data).expect(4, "several data sets");
        Run.restore(scratch.resolve("absent"), "--dir", data).expect(3, "No such file");
        Run.restore(backup).expect(2, "--dir");
        assertEquals(before, contents(data));
    }

    @Test
    void aLockedDirectoryIsRefused() throws Exception {
        populate();
        try (DirectoryLock _ = DirectoryLock.shared(data)) {
            Run.restore(backup, "--dir", data).expect(4, "in use");
            Run.check("--fix", data.resolve("appendonlydir")).expect(4, "in use");
        }
        Run.restore(backup, "--dir", data).expect(0);
    }

    @Test
    void otherFileNamesMustBeSpecified() throws Exception {
        write(data.resolve("6380.db"), rdb(2, "old"));
        aof(data.resolve("aof"), rdb(2, "old"), SET);
        Run.restore(backup, "--dir", data).expect(4, "6380.db", "--dbfilename");
        Run.restore(backup, "--dir", data, "--dbfilename", "6380.db").expect(4, "--appenddirname");
        Path config = write(
                scratch.resolve("redis.conf"),
                "dir " + data + "\ndbfilename 6380.db\nappenddirname aof\nlogfile log\nreplicaof 127.0.0.1 1\n");
        Run.restore(backup, "--config", config).expect(4, "has 'replicaof'", "--allow-incomplete");
        Run.restore(backup, "--config", config, "--allow-incomplete").expect(0, "has 'replicaof'");
        assertEquals(List.of(data.resolve("6380.db"), Samples.entry(data, "replaced-")), DurableFiles.list(data));
    }

    @Test
    void aLinkedAofDirectoryAndAnotherServersFilesStay() throws Exception {
        Path elsewhere = aof(scratch.resolve("elsewhere"), rdb(2, "old"), SET);
        Path foreign = write(elsewhere.resolve("other.aof.manifest"), "file other.aof.1.incr.aof seq 1 type i\n");
        Path foreignData = write(elsewhere.resolve("other.aof.1.incr.aof"), SET);
        Files.createSymbolicLink(Files.createDirectory(data).resolve("appendonlydir"), elsewhere);
        Run.restore(backup, "--dir", data).expect(0);
        assertTrue(Files.isSymbolicLink(data.resolve("appendonlydir")));
        assertEquals(List.of(foreignData, foreign), DurableFiles.list(elsewhere));
    }

    @Test
    void aSourceThatChangesAfterItsVerificationGetsNoNewChecksum() throws Exception {
        VerifiedRdb verified = RdbScan.read(backup);
        write(backup, rdb(1, "a", "c"));
        assertThrows(IOException.class, () -> verified.copyWithoutReplicationId(scratch.resolve("copy")));
    }
}
