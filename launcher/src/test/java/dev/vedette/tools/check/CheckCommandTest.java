package dev.vedette.tools.check;

import static dev.vedette.tools.fixture.Samples.aof;
import static dev.vedette.tools.fixture.Samples.command;
import static dev.vedette.tools.fixture.Samples.contents;
import static dev.vedette.tools.fixture.Samples.increment;
import static dev.vedette.tools.fixture.Samples.rdb;
import static dev.vedette.tools.fixture.Samples.read;
import static dev.vedette.tools.fixture.Samples.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.fixture.Run;
import dev.vedette.tools.fixture.Samples;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckCommandTest {

    private static final String SET = command("SET", "k", "v");
    private static final String TORN = SET + "*3\r\n$3\r\nSE";

    @Test
    void aDataDirectoryIsCheckedAsAWhole(@TempDir Path directory) throws Exception {
        write(directory.resolve("dump.rdb"), rdb(0, "a", "b"));
        aof(directory.resolve("appendonlydir"), rdb(0, "a"), "#TS:60\r\n" + SET + "#TS:61\r\n" + SET);
        Run.check(directory)
                .expect(
                        0,
                        "dump.rdb: RDB version 9, 2 keys, created 1970-01-01T00:00:00Z, checksum verified",
                        "2 commands, timestamps from 1970-01-01T00:01:00Z to 1970-01-01T00:01:01Z");
    }

    @Test
    void damageIsReportedWithFileAndOffsetAndLeftAlone(@TempDir Path directory) throws Exception {
        Map<String, String> before = contents(aof(directory, rdb(0), SET, SET + "junk\r\n" + SET));
        Run.check(directory).expect(1, increment(2) + ": damaged at offset " + SET.length(), "check --fix");
        assertEquals(before, contents(directory));
    }

    @Test
    void repairingOneFileRemovesThePositionFromItsManifest(@TempDir Path directory) throws Exception {
        aof(directory, rdb(0), SET + command("MULTI") + SET);
        Run.check("--fix", directory.resolve(increment(1))).expect(0, "from offset " + SET.length());
        assertEquals(SET, read(directory.resolve(increment(1))));
        assertEquals(
                "file " + Samples.BASE + " seq 1 type b\nfile " + increment(1) + " seq 1 type i\n",
                read(directory.resolve(Samples.MANIFEST)));
        Run.check(directory).expect(0, "OK");
    }

    @Test
    void aSingleFileWithAPreambleIsRepaired(@TempDir Path directory) throws Exception {
        Path file = write(directory.resolve("appendonly.aof"), rdb(0, "a") + TORN);
        Run.check("--fix", file).expect(0, "REPAIRED");
        assertEquals(rdb(0, "a") + SET, read(file));
    }

    @Test
    void nothingButATailIsCut(@TempDir Path directory) throws Exception {
        Path middle = aof(directory.resolve("middle"), rdb(0), TORN, SET);
        Path base = aof(directory.resolve("base"), rdb(0, "a").substring(0, 30), "");
        Path commandBase = write(directory.resolve("appendonly.aof.1.base.aof"), TORN);
        Path dump = write(directory.resolve("dump.rdb"), rdb(0) + "junk");
        Path text = write(directory.resolve("redis.conf"), "# comment\nport 1\n");
        Map<String, String> before = contents(directory);
        Run.check("--fix", middle).expect(1, "not in the last file");
        Run.check("--fix", middle.resolve(increment(1))).expect(1, "not in the last file");
        Run.check("--fix", base).expect(1, "truncated", "cannot be repaired");
        Run.check("--fix", commandBase).expect(1, "cutting a base file");
        Run.check("--fix", dump).expect(0, "4 bytes after the RDB data are ignored");
        Run.check("--fix", text).expect(1, "no AOF commands");
        assertEquals(before, contents(directory));
    }

    @Test
    void anUnknownCommandIsCutOnlyByForce(@TempDir Path directory) throws Exception {
        Path file = write(directory.resolve("a.aof"), SET + command("PUT", "k", "v"));
        Run.check("--fix", file).expect(1, "offset " + SET.length() + ": unknown command \"PUT\"", "--force");
        Path config = write(directory.resolve("redis.conf"), "rename-command SET PUT\n");
        Run.check("--config", config, file).expect(0);
        Run.check("--fix", "--force", file).expect(0, "REPAIRED");
        assertEquals(SET, read(file));
    }

    @Test
    void aDuplicateKeyIsFoundDespiteACorrectChecksum(@TempDir Path directory) throws Exception {
        Run.check(write(directory.resolve("dump.rdb"), rdb(0, "a", "a"))).expect(1, "Duplicated key");
    }

    @Test
    void missingFilesAndBadManifestsAreNamed(@TempDir Path directory) throws Exception {
        Run.check(directory.resolve("absent")).expect(3, "absent: No such file or directory");
        Run.check(directory).expect(3, "no AOF manifest");
        Files.delete(aof(directory, rdb(0), SET).resolve(increment(1)));
        Run.check(directory).expect(1, increment(1), "missing");
        write(directory.resolve(Samples.MANIFEST), "file a seq 1 type b\nnonsense\n");
        Run.check(directory).expect(1, Samples.MANIFEST + ": damaged at line 2");
        Files.delete(directory.resolve(Samples.MANIFEST));
        Run.check(directory).expect(1, "manifest is missing");
    }

    @Test
    void paddingIsIgnoredAfterADumpButNotInAnAof(@TempDir Path directory) throws Exception {
        for (String name : List.of("padded.rdb", "padded.rdb.1", "backup")) {
            for (String padding : List.of("\0".repeat(300), "\n", "*junk")) {
                Path file = write(directory.resolve(name), rdb(0, "a") + padding);
                Path data = Files.createTempDirectory(directory, "data");
                Run.check(file).expect(0, padding.length() + " bytes after the RDB data");
                Run.restore(file, "--dir", data).expect(0, "Restored 1 key");
                Run.check(data).expect(0, "checksum verified\n");
            }
        }
        Run.check(write(directory.resolve("backup"), rdb(0, "a") + SET)).expect(0, "then 1 command");
        Run.check(aof(directory.resolve("aof"), rdb(0, "a") + "junk", SET)).expect(1, "damaged");
    }

    @Test
    void theConfigurationMayBeFromAnotherHost(@TempDir Path directory) throws Exception {
        Path dump = write(directory.resolve("b.rdb"), rdb(0, "a"));
        Path included = write(directory.resolve("log.conf"), "logfile logs/server.log\n");
        Path config = write(directory.resolve("redis.conf"), "dir " + directory + "/absent\ninclude " + included);
        Run.check("--config", config, dump).expect(0);
        assertFalse(Files.exists(directory.resolve("absent")));
        Run.restore("--config", config, dump).expect(0, "absent/dump.rdb");
        write(included, "nonsense\n");
        Run.check("--config", config, dump).expect(2, "redis.conf", "log.conf", "nonsense");
    }

    @Test
    void aWrongChecksumIsAcceptedOnlyWhereTheServerIgnoresIt(@TempDir Path directory) throws Exception {
        Path dump = write(directory.resolve("b.rdb"), rdb(0, "one").replace("one", "two"));
        Path config = write(directory.resolve("redis.conf"), "rdbchecksum no\n");
        Run.check(dump).expect(1, "damaged", "checksum mismatch");
        Run.restore("--config", config, dump, "--dir", directory.resolve("data"))
                .expect(0, "checksum is wrong");
    }

    @Test
    void unsupportedFilesAreNotCalledDamaged(@TempDir Path directory) throws Exception {
        Path config = write(directory.resolve("redis.conf"), "databases 2\n");
        String end = "\377" + "\0".repeat(8);
        String module = "\201" + "\1".repeat(8);
        for (String content : List.of(
                "REDIS0099" + end,
                "REDIS0009\376\5\0\1k\1v" + end,
                "REDIS0009\367" + module + "\2\2\0" + end,
                "REDIS0009\6\1k" + module + end,
                "\37\213\10 gzip",
                "some other file",
                "# a configuration file\nport 1\n",
                "* a list",
                command("JSON.MERGE2", "k"))) {
            Path file = write(directory.resolve("backup"), content);
            for (Run run : List.of(
                    Run.check("--config", config, file),
                    Run.restore("--config", config, file, "--dir", directory.resolve("data")))) {
                run.expect(1, file + ": unsupported");
                assertFalse(run.output().toLowerCase(Locale.ROOT).contains("damaged"), run.output());
            }
        }
    }

    @Test
    void aPasswordFileMayHaveAByteOrderMarkButNotBeUtf16(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("password"), "\uFEFFsecret\r\n");
        assertEquals("secret", CredentialOptions.secret(null, file));
        Files.writeString(file, "secret", StandardCharsets.UTF_16LE);
        assertThrows(ToolException.class, () -> CredentialOptions.secret(null, file));
    }

    @Test
    void aTornTailIsAcceptedExactlyWhereTheServerDiscardsIt(@TempDir Path directory) throws Exception {
        Path strict = write(directory.resolve("redis.conf"), "aof-load-truncated no\n");
        String zeros = "\0".repeat(300_000);
        String open = SET + command("MULTI") + SET;
        for (String torn : List.of(TORN, TORN + zeros, SET + zeros, open, open + zeros, open + "*1\r\n$" + zeros)) {
            Path last = aof(Files.createTempDirectory(directory, "last"), rdb(0), SET, torn);
            Map<String, String> before = contents(last);
            for (Path path : List.of(last, last.resolve(increment(2)))) {
                Run run = Run.check(path);
                run.expect(0, increment(2) + ": 1 command", "WARNING", "from offset " + SET.length(), "OK: ");
                assertFalse(run.output().toLowerCase(Locale.ROOT).contains("damaged"), run.output());
                Run.check("--config", strict, path).expect(1, increment(2) + ": damaged", "check --fix");
            }
            assertEquals(before, contents(last));
            Path middle = aof(Files.createTempDirectory(directory, "middle"), rdb(0), torn, SET);
            Run.check(middle).expect(1, increment(1) + ": damaged");
            Run.check(middle.resolve(increment(1))).expect(1, increment(1) + ": damaged");
        }
        Run.check(aof(directory.resolve("hole"), rdb(0), SET + zeros + SET)).expect(1, "damaged");
        Run.check(aof(directory.resolve("junk"), rdb(0), SET + "junk\r\n" + zeros))
                .expect(1, "damaged");
    }

    @Test
    void unusualAofsThatTheServerLoadsAreAccepted(@TempDir Path directory) throws Exception {
        Run.check(aof(directory.resolve("commands"), SET, SET)).expect(0);
        Run.check(aof(directory.resolve("dumps"), rdb(0), rdb(0, "a") + SET)).expect(0, "1 key", "then 1 command");
        Path manifest = write(directory.resolve("appendonlydir").resolve(Samples.MANIFEST), "# no file yet\n");
        Run.check(manifest).expect(0, "lists no base");
        Run.restore(manifest, "--dir", directory.resolve("data")).expect(4, "contains no data");
        write(manifest, "file appendonly.aof seq 1 type b\n");
        Run.check(manifest).expect(1, "missing");
        write(directory.resolve("appendonly.aof"), SET);
        Run.check(manifest).expect(0, "1 command");
    }
}
