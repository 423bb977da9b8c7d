package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Strings of many megabytes. Replies do not copy the value, and stay correct if it changes meanwhile. */
@Execution(ExecutionMode.CONCURRENT)
class LargeValuesIT {

    private static final String NO_SYNC_DELAY = "repl-diskless-sync-delay 0";
    private static final int MEGABYTE = 1 << 20;

    @TempDir
    Path folder;

    private Node server;
    private TestClient client;

    @BeforeEach
    void start() throws Exception {
        server = Node.server(Maker.VEDETTE, folder, "save \"\"", NO_SYNC_DELAY);
        client = server.connect();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
        assertEquals("", server.standardError());
    }

    @Test
    void aLongArgumentCountsTowardsMaxmemoryClients() throws Exception {
        client.call("CONFIG", "SET", "maxmemory-clients", "3000000");
        try (TestClient writer = server.connect()) {
            assertEquals(new Reply.Simple("OK"), writer.call(bytes("SET"), bytes("big"), new byte[2_200_000]));
            assertThrows(IOException.class, () -> writer.call(bytes("SET"), bytes("big"), new byte[3_000_000]));
        }
        assertEquals("1", server.info("stats", "evicted_clients"));
        assertEquals(new Reply.Int(2_200_000), client.call("STRLEN", "big"));
    }

    @Test
    void anAnswerIsTheValueAsItWasThen() throws Exception {
        byte[] value = new byte[16 * MEGABYTE];
        new Random(1).nextBytes(value);
        assertEquals(new Reply.Simple("OK"), client.call(bytes("SET"), bytes("big"), value));
        client.send("GET", "big");
        client.send("SETRANGE", "big", "0", "changed");
        client.send("GETRANGE", "big", "3", "5000002");
        client.send("APPEND", "big", "more");
        client.send("MULTI");
        client.send("GET", "big");
        client.send("SETBIT", "big", "0", "1");
        client.send("MGET", "big", "none", "big");
        client.send("EXEC");
        client.send("GETSET", "big", "small");
        client.send("GET", "big");

        assertArrayEquals(value, bulk(client.read()));
        assertEquals(new Reply.Int(value.length), client.read());
        System.arraycopy(bytes("changed"), 0, value, 0, 7);
        assertArrayEquals(Arrays.copyOfRange(value, 3, 5_000_003), bulk(client.read()));
        assertEquals(new Reply.Int(value.length + 4), client.read());
        value = Arrays.copyOf(value, value.length + 4);
        System.arraycopy(bytes("more"), 0, value, value.length - 4, 4);
        for (String answer : List.of("OK", "QUEUED", "QUEUED", "QUEUED")) {
            assertEquals(new Reply.Simple(answer), client.read());
        }
        List<Reply> all = client.read().elements();
        assertArrayEquals(value, bulk(all.get(0)));
        value[0] |= (byte) 0x80;
        List<Reply> both = all.get(2).elements();
        assertArrayEquals(value, bulk(both.get(0)));
        assertInstanceOf(Reply.Null.class, both.get(1));
        assertArrayEquals(value, bulk(both.get(2)));
        assertArrayEquals(value, bulk(client.read()));
        assertArrayEquals(bytes("small"), bulk(client.read()));
    }

    @Test
    void aClientThatDoesNotReadTakesNoMemoryAndGetsItsAnswersLater() throws Exception {
        int answers = Round.choose(20, 100);
        assertEquals(new Reply.Simple("OK"), client.call(bytes("SET"), bytes("big"), new byte[64 * MEGABYTE]));
        long before = residentBytes();
        try (TestClient deaf = server.connect()) {
            deaf.write("GET big\r\n".repeat(answers).getBytes(StandardCharsets.US_ASCII));
            Eventually.match(
                    "the first was run",
                    () -> client.info("commandstats", "cmdstat_get"),
                    get -> get.startsWith("calls="));
            long grown = residentBytes() - before;
            assertTrue(grown < 10L * 64 * MEGABYTE, "grown by " + grown / MEGABYTE + " MB");
            for (int i = 0; i < answers; i++) {
                assertEquals(64 * MEGABYTE, bulk(deaf.read()).length);
            }
            assertTrue(client.info("commandstats", "cmdstat_get").startsWith("calls=" + answers + ","));
        }
        assertEquals("PONG", client.text("PING"));
    }

    @Test
    void theyReachAReplicaAndItsReplica() throws Exception {
        byte[] value = new byte[64 * MEGABYTE];
        new Random(2).nextBytes(value);
        try (Node replica = Node.server(Maker.VEDETTE, folder.resolve("replica"), "save \"\"", NO_SYNC_DELAY);
                Node last = Node.server(Maker.VEDETTE, folder.resolve("last"), "save \"\"")) {
            replica.follow(server);
            replica.awaitUp();
            last.follow(replica);
            last.awaitUp();
            client.call(bytes("SET"), bytes("big"), value);
            client.text("APPEND", "big", "more");
            client.text("SELECT", "1");
            client.call(bytes("APPEND"), bytes("other"), value);
            last.awaitSynced(server);
            try (TestClient there = last.connect()) {
                assertArrayEquals(value, Arrays.copyOf(bulk(there.call("GET", "big")), value.length));
                there.text("SELECT", "1");
                assertArrayEquals(value, bulk(there.call("GET", "other")));
            }
            assertEquals("", replica.standardError() + last.standardError());
        }
    }

    @Test
    void theyAreMigratedAndSurviveInTheTargetsAppendOnlyFile() throws Exception {
        byte[] value = new byte[5 * MEGABYTE];
        new Random(3).nextBytes(value);
        client.call(bytes("SET"), bytes("string"), value, bytes("EX"), bytes("1000"));
        client.call(bytes("RPUSH"), bytes("list"), value);
        try (Node target = Node.server(
                        Maker.VEDETTE, folder.resolve("target"), "appendonly yes", "enable-debug-command yes");
                TestClient there = target.connect()) {
            String port = Integer.toString(target.port());
            assertEquals("OK", client.text("MIGRATE", "127.0.0.1", port, "", "0", "30000", "KEYS", "string", "list"));
            there.call("MULTI");
            there.call(bytes("SET"), bytes("queued"), value);
            there.call(bytes("APPEND"), bytes("queued"), value);
            there.call("EXEC");
            assertEquals("OK", there.text("DEBUG", "LOADAOF"));
            assertArrayEquals(value, bulk(there.call("GET", "string")));
            assertArrayEquals(value, bulk(there.call("LPOP", "list")));
            assertArrayEquals(value, bulk(there.call("GETRANGE", "queued", Integer.toString(value.length), "-1")));
        }
        assertEquals("0", client.text("DBSIZE"));
    }

    private long residentBytes() throws IOException {
        Path status = Path.of("/proc", client.info("server", "process_id"), "status");
        for (String line : Files.readAllLines(status)) {
            if (line.startsWith("VmRSS:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
            }
        }
        throw new IOException(status + " has no VmRSS");
    }

    private static byte[] bulk(Reply reply) {
        return assertInstanceOf(Reply.Bulk.class, reply).bytes();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
