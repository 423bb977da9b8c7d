package dev.vedette.tools.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.datafile.ShardMark;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.fixture.Run;
import dev.vedette.tools.fixture.Samples;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code vedette backup} against real servers. */
@Execution(ExecutionMode.CONCURRENT)
class BackupIT {

    private Path scratch;
    private Path backups;
    private Path file;
    private Servers servers;

    @BeforeEach
    void setUp(@TempDir Path temporary) throws IOException {
        scratch = temporary;
        backups = Files.createDirectory(temporary.resolve("backups"));
        file = backups.resolve("b.rdb");
        servers = new Servers(temporary);
    }

    @AfterEach
    void tearDown() throws IOException {
        servers.close();
    }

    private Run backup(Object... options) throws Exception {
        List<Object> arguments = new ArrayList<>(List.of("backup", file, "--force"));
        arguments.addAll(List.of(options));
        return Run.vedette(scratch, arguments.toArray());
    }

    private static void populate(Node node, int keys, int valueBytes) throws IOException {
        try (TestClient client = node.connect()) {
            client.text("DEBUG", "POPULATE", Integer.toString(keys), "key", Integer.toString(valueBytes));
        }
    }

    @Test
    void authenticatesOverTlsAndAUnixSocket() throws Exception {
        Certificates certificates =
                Certificates.in(Files.createDirectory(scratch.resolve("tls"))).issue("node");
        Certificates strangers = Certificates.in(Files.createDirectory(scratch.resolve("other")));
        int tlsPort = Ports.reserve();
        Path socket = scratch.resolve("s");
        List<String> config = new ArrayList<>(certificates.directives("node"));
        config.addAll(List.of("tls-port " + tlsPort, "unixsocket " + socket, "user backup on >pw +psync +replconf"));
        Node server = servers.start(Maker.VEDETTE, config.toArray(String[]::new));
        populate(server, 10, 10);
        try (TestClient client = server.connect()) {
            client.text("CONFIG", "SET", "requirepass", "secret");
        }
        backup("-p", server.port()).expect(3, "requires authentication");
        backup("-p", server.port(), "-a", "wrong").expect(3, "WRONGPASS");
        String identity = "--cert=" + certificates.certificate("node");
        String key = "--key=" + certificates.key("node");
        backup("-p", tlsPort, "--tls", "--cacert", strangers.authority(), identity, key, "-a", "secret")
                .expect(3, "127.0.0.1:" + tlsPort);
        assertEquals(List.of(), DurableFiles.list(backups));

        Path password = Files.writeString(scratch.resolve("password"), "pw\n");
        backup("-s", socket, "--user", "backup", "--password-file", password).expect(0, "10 keys");
        backup("-p", tlsPort, "--tls", "--cacert", certificates.authority(), identity, key, "-a", "secret")
                .expect(0, "10 keys");
        assertEquals(List.of(file), DurableFiles.list(backups));
    }

    @Test
    void backsUpRedisWithOnlySyncAndAddsAMissingChecksum() throws Exception {
        Node redis = servers.start(Maker.REDIS, "rdbchecksum no", "user backup on >pw +sync", "user none on >pw");
        populate(redis, 100, 10);
        backup("-p", redis.port(), "--user", "none", "-a", "pw").expect(3, "NOPERM");
        backup("-p", redis.port(), "--user", "backup", "-a", "pw").expect(0, "100 keys");
        Run.check(file).expect(0, "checksum verified");
        Run.vedette(scratch, "backup", file, "-p", redis.port()).expect(4, "--force");
        Run.vedette(scratch, "backup", scratch + "/missing/", "-p", redis.port())
                .expect(2, "not a directory");
    }

    @Test
    void aBackupLargerThanTheHeapIsStreamed() throws Exception {
        Node redis = servers.start(Maker.REDIS, "rdbcompression no");
        populate(redis, 10_000, 10_000);
        try (RunningProgram program = Program.bin("vedette", "backup", "--port=" + redis.port(), backups.toString())
                .javaOptions("-Xmx24m")
                .in(scratch)
                .start()) {
            assertEquals(0, program.awaitExit(), program.err());
        }
        assertTrue(Files.size(Samples.entry(backups, "vedette-")) > 100_000_000);
    }

    @Test
    void anInterruptedBackupLeavesThePreviousOneAndNothingElse() throws Exception {
        Samples.write(file, "previous");
        Node redis = servers.start(Maker.REDIS, "rdb-key-save-delay 10000", "rdbcompression no");
        populate(redis, 10_000, 2000);
        for (boolean serverFails : List.of(false, true)) {
            redis.awaitInfo("persistence", "rdb_bgsave_in_progress", "0");
            try (RunningProgram program = Run.start(scratch, "backup", file, "--force", "-p", redis.port());
                    TestClient client = redis.connect()) {
                Eventually.holds(
                        "a part has been written",
                        () -> assertTrue(
                                Files.size(Samples.entry(backups, ".vedette").resolve("partial")) > 0));
                if (serverFails) {
                    client.text("CLIENT", "KILL", "TYPE", "replica");
                    assertEquals(3, program.awaitExit());
                    assertTrue(program.err().contains("failed after"), program.err());
                } else {
                    program.signal("TERM");
                    assertEquals(143, program.awaitExit());
                }
            }
            assertEquals(Map.of("b.rdb", "previous"), Samples.contents(backups));
        }
    }

    @Test
    void anUnresponsiveServerTimesOut() throws Exception {
        Node redis = servers.start(Maker.REDIS);
        redis.signal("STOP");
        backup("-p", redis.port(), "--timeout", 3).expect(3, "no data received for 3 s");
    }

    @Test
    void checkCompilesFunctionLibrariesAsTheServerDoes() throws Exception {
        String library = "#!lua name=l\nredis.register_function('f', function() end)";
        String dump = "REDIS0010\365" + (char) library.length() + library + "\377" + "\0".repeat(8);
        Run.vedette(scratch, "check", Samples.write(file, dump)).expect(0, "OK");
        Run.vedette(scratch, "check", Samples.write(file, dump.replace("end", "dne")))
                .expect(1, "unsupported", "does not load");
    }

    @Test
    void marksTheBackupOfOneShard() throws Exception {
        Node node = servers.start(
                Maker.REDIS,
                "cluster-enabled yes",
                "cluster-port " + Ports.reserve(),
                "user backup on >pw +psync +replconf");
        assertEquals("OK", TestClient.text(node.port(), "CLUSTER", "ADDSLOTSRANGE", "0", "8000"));
        populate(node, 1, 10);
        backup("-p", node.port(), "--user", "backup", "-a", "pw").expect(4, "only one shard", "(1 of 16384 slots)");
        backup("-p", node.port()).expect(4, "vedette cluster backup", "--allow-incomplete");
        assertFalse(Files.exists(file));
        backup("-p", node.port(), "--allow-incomplete").expect(0, "only one shard");
        Run.check(file).expect(0, "checksum verified; only one shard of a cluster (8001 of 16384 slots)");

        Path converted = scratch.resolve("converted.rdb");
        Run.vedette(scratch, "convert", file, converted, "--to", "redis-7.0").expect(0);
        assertEquals(SlotSet.of(0, 8000), ShardMark.read(converted));

        Node loader = servers.start(Maker.REDIS);
        Files.copy(file, loader.file("dump.rdb"));
        assertEquals("OK", TestClient.text(loader.port(), "DEBUG", "RELOAD", "NOSAVE"));
        assertEquals("1", TestClient.text(loader.port(), "DBSIZE"));
    }
}
