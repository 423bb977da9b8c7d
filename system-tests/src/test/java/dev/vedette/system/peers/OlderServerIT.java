package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis 7.0 as a replica, a MIGRATE target, the target of a converted dump, and a migration source. */
class OlderServerIT {

    private static final String FIELD_TTL = "key \"session\" in database 0 has a hash field TTL, which needs Redis 7.4";

    @TempDir
    Path directory;

    private static String run(Node node, String command) {
        return TestClient.text(node.port(), command.split(" "));
    }

    @Test
    void aReplicaIsStoppedRefusedAndReadmitted() throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node old = servers.start(Maker.REDIS);
            old.follow(master);
            old.awaitUp();
            try (TestClient client = master.connect()) {
                client.text("HSET", "session", "f", "v");
                assertEquals("1", client.text("WAIT", "1", "0"));
                client.call("HEXPIRE", "session", "5000", "FIELDS", "1", "f");
                client.text("SET", "later", "v");
                old.awaitLog("(Redis 7.0) cannot load the dataset: " + FIELD_TTL);
                master.awaitLog("(Redis 7.0) cannot apply HPEXPIREAT");
                master.awaitLog(FIELD_TTL);
                assertEquals("0", client.text("WAIT", "1", "1"));
                assertEquals(List.of("session"), TestClient.list(old.port(), "KEYS", "*"));

                Reply migrated = client.call(
                        "MIGRATE", "127.0.0.1", "" + servers.start(Maker.REDIS).port(), "session", "0", "10000");
                assertTrue(migrated.isError() && migrated.toString().contains(FIELD_TTL), migrated.toString());
                client.call("HPERSIST", "session", "FIELDS", "1", "f");
            }
            old.awaitSynced(master);
            assertEquals("2", run(old, "DBSIZE"));
            assertEquals("0", old.info("stats", "unexpected_error_replies"));

            run(master, "HSETEX session EX 5000 FIELDS 1 f v");
            try (Socket closed = new Socket()) {
                closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                assertTrue(psync(master, closed.getLocalPort()).contains("according to repl-assumed-replica-version"));
                run(master, "CONFIG SET repl-assumed-replica-version redis-7.4");
                assertTrue(psync(master, closed.getLocalPort()).startsWith("FULLRESYNC"));
            }
        }
    }

    @Test
    void aReplicaWithoutTheModuleGetsNoFilter() throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            Node old = servers.start(Maker.REDIS);
            old.follow(master);
            old.awaitUp();
            run(master, "BF.RESERVE seen 0.01 100");
            master.awaitLog("(Redis 7.0) cannot apply BF.RESERVE, which needs Redis's bloom module");
            old.awaitLog("cannot load the dataset: key \"seen\" in database 0 has a probabilistic type");
            try (Socket closed = new Socket()) {
                closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                run(master, "CMS.INITBYDIM counts 10 2");
                run(master, "COPY counts later");
                run(master, "DEL seen later");
                assertTrue(psync(master, closed.getLocalPort()).contains("a key of type CMSk-TYPE in database 0"));
                run(master, "CONFIG SET repl-assumed-replica-version redis-8.0");
                assertTrue(psync(master, closed.getLocalPort()).startsWith("FULLRESYNC"));
            }
            run(master, "SET counts text");
            old.awaitSynced(master);
            assertEquals("text", run(old, "GET counts"));
            assertEquals("0", old.info("stats", "unexpected_error_replies"));
        }
    }

    @Test
    void aReplicaGetsOnlyTheTypesThatItHas() throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node master = servers.start(Maker.VEDETTE);
            int redis = servers.start(Maker.REDIS).port();
            assertTrue(psync(master, redis).startsWith("FULLRESYNC"));
            for (String write : List.of(
                    "JSON.SET k $ 1",
                    "CMS.INITBYDIM k 10 2",
                    "FT.SUGADD k a 1",
                    "TS.CREATE k",
                    "VADD k VALUES 1 1 a",
                    "ARSET k 0 a")) {
                String name = write.substring(0, write.indexOf(' '));
                try (TestClient lacking = resume(master, redis, "psync2");
                        TestClient capable = resume(master, master.port(), "vedette")) {
                    run(master, write);
                    master.awaitLog("cannot apply " + name);
                    assertFalse(lacking.readToEnd().contains(name));
                    Eventually.match(name, () -> capable.read().toString(), command -> command.contains(name));
                }
                assertTrue(psync(master, redis).contains("cannot load the dataset"), name);
                assertTrue(psync(master, redis, "vedette").startsWith("FULLRESYNC"), name);
                run(master, "DEL k");
            }
        }
    }

    /** Returns a connection that receives the master's further writes. The master probes the given port. */
    private static TestClient resume(Node master, int port, String capability) throws IOException {
        long next = Long.parseLong(master.info("replication", "master_repl_offset")) + 1;
        TestClient replica = master.connect();
        replica.text("REPLCONF", "listening-port", "" + port, "capa", capability);
        String reply = replica.text("PSYNC", master.info("replication", "master_replid"), "" + next);
        assertTrue(reply.startsWith("CONTINUE"), reply);
        return replica;
    }

    /** Returns the first line of the reply to a replica that announces the given port. */
    private static String psync(Node master, int port, String... capabilities) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), master.port());
                TestClient replica = new TestClient(socket)) {
            replica.text("REPLCONF", "listening-port", Integer.toString(port));
            for (String capability : capabilities) {
                replica.text("REPLCONF", "capa", capability);
            }
            replica.send("PSYNC", "?", "-1");
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            return lines.lines()
                    .filter(line -> !line.isEmpty())
                    .findFirst()
                    .orElseThrow()
                    .substring(1);
        }
    }

    @Test
    void convertNamesTheKeysAndWritesADumpThatRedisLoads() throws IOException {
        Path input = Checkout.file("store-verticle/src/test/resources/dumps/redis-8.8.rdb.bin");
        Path output = directory.resolve("dump.rdb");
        Program.Result refused = vedette("convert", input, output, "--to", "redis-7.0");
        assertEquals(4, refused.status(), refused.output());
        assertEquals(
                5,
                refused.out()
                        .lines()
                        .filter(line -> line.startsWith("UNSUPPORTED: key"))
                        .count());
        assertFalse(Files.exists(output));

        Program.Result skipped = vedette("convert", input, output, "--to", "redis-7.0", "--skip-unsupported");
        assertEquals(0, skipped.status(), skipped.output());
        try (Servers servers = new Servers(directory)) {
            Node redis = servers.start(Maker.REDIS, "dir " + directory);
            assertEquals(
                    Set.of("string", "list", "set", "zset", "hash", "stream"),
                    Set.copyOf(TestClient.list(redis.port(), "KEYS", "*")));
        }
    }

    @Test
    void checkSourceReportsNotesAndUncheckedParts() throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node redis = servers.start(Maker.REDIS, "databases 32", "user limited on >secret +@all -config");
            try (TestClient client = redis.connect()) {
                client.text("SELECT", "20");
                client.text("SET", "k", "v");
            }
            Program.Result ready = vedette("check", "--source", "127.0.0.1:" + redis.port());
            assertEquals(0, ready.status(), ready.output());
            assertTrue(ready.out().contains("'databases 21'") && ready.out().contains("keys: 1,"), ready.output());

            Program.Result limited =
                    vedette("check", "--source", "127.0.0.1:" + redis.port(), "--user", "limited", "-a", "secret");
            assertEquals(3, limited.status(), limited.output());
            assertTrue(limited.out().contains("NOT CHECKED: settings: NOPERM"), limited.output());
        }
    }

    private Program.Result vedette(Object... arguments) throws IOException {
        return Program.bin("vedette", arguments).in(directory).run();
    }
}
