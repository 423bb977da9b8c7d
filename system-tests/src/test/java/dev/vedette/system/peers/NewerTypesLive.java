package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares arrays and vector sets with those of Redis 8.8: replies, dumps and replication. */
class NewerTypesLive {

    private static final long SEED = Long.getLong("vedette.peers.seed", 1);

    @TempDir
    Path directory;

    /** Returns the elements of all keys. The dump of an array is compared without its version and checksum. */
    private static List<Object> contents(TestClient client) throws IOException {
        List<Object> contents = new ArrayList<>();
        for (String key : List.of("a1", "a2", "f", "q", "b", "r")) {
            if ("array".equals(client.text("TYPE", key))) {
                String dump = String.valueOf(client.call("DUMP", key).byteText());
                contents.add(dump.substring(0, dump.length() - 10));
                continue;
            }
            for (Reply name : client.call("VRANGE", key, "-", "+").elements()) {
                List<Reply> raw = client.call("VEMB", key, String.valueOf(name.text()), "RAW")
                        .elements();
                contents.add(List.of(
                        name,
                        raw.get(1),
                        (float) Double.parseDouble(String.valueOf(raw.get(2).text())),
                        client.call("VGETATTR", key, String.valueOf(name.text()))));
            }
        }
        return contents;
    }

    /** Equally similar elements come in any order. */
    private static Object comparable(String[] command, Reply reply) {
        return command[0].equals("VSIM") && !reply.isError() ? new HashSet<>(reply.elements()) : reply;
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void repliesAreTheSameAlsoAfterExchangingDumps(String protocol) throws IOException {
        NewerTypesWorkload workload = new NewerTypesWorkload(SEED * 10 + Integer.parseInt(protocol));
        try (Servers servers = InProcess.servers(directory);
                TestClient redis =
                        servers.start(Peer.REDIS8, "rdbcompression no").connect();
                TestClient vedette =
                        servers.start(Maker.VEDETTE, "rdbcompression no").connect()) {
            redis.call("HELLO", protocol);
            vedette.call("HELLO", protocol);
            for (int step = 1; step <= 6000; step++) {
                String[] command = step % 2 == 0 ? workload.read() : workload.write(true);
                assertEquals(
                        comparable(command, redis.call(command)),
                        comparable(command, vedette.call(command)),
                        () -> String.format("seed %d: %.200s", SEED, String.join(" ", command)));
                if (step % 500 == 0) {
                    assertEquals(contents(redis), contents(vedette), "seed " + SEED + ", step " + step);
                    exchangeDumps(redis, vedette);
                }
            }
        }
    }

    private static void exchangeDumps(TestClient redis, TestClient vedette) throws IOException {
        for (Reply key : redis.call("KEYS", "*").elements()) {
            String name = String.valueOf(key.text());
            String ofRedis = String.valueOf(redis.call("DUMP", name).byteText());
            String ofVedette = String.valueOf(vedette.call("DUMP", name).byteText());
            assertEquals(
                    "OK",
                    redis.call(ByteText.bytes(List.of("RESTORE", name, "0", ofVedette, "REPLACE")))
                            .text());
            assertEquals(
                    "OK",
                    vedette.call(ByteText.bytes(List.of("RESTORE", name, "0", ofRedis, "REPLACE")))
                            .text());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eitherServerCanBeTheMaster(boolean vedetteLeads) throws IOException {
        NewerTypesWorkload workload = new NewerTypesWorkload(SEED);
        try (Servers servers = InProcess.servers(directory)) {
            Node redis = servers.start(Peer.REDIS8, "rdbcompression no", "repl-diskless-sync-delay 0");
            Node vedette = servers.start(Maker.VEDETTE, "rdbcompression no", "repl-diskless-sync-delay 0");
            Node master = vedetteLeads ? vedette : redis;
            Node replica = vedetteLeads ? redis : vedette;
            try (TestClient writer = master.connect();
                    TestClient reader = replica.connect()) {
                for (int step = 0; step < 2000; step++) {
                    writer.call(
                            vedetteLeads && step % 10 == 0 ? workload.writeForVedette() : workload.write(vedetteLeads));
                    if (step > 500 && step % 100 == 0) {
                        replica.awaitSynced(master);
                        assertEquals(contents(writer), contents(reader), "seed " + SEED + ", step " + step);
                    }
                    if (step == 500) {
                        replica.follow(master);
                        replica.awaitSynced(master);
                    }
                }
                replica.awaitSynced(master);
                assertEquals(contents(writer), contents(reader), "seed " + SEED);
                assertEquals("1", master.info("stats", "sync_full"));
                assertEquals("0", replica.info("stats", "unexpected_error_replies"), replica.log());
            }
        }
    }

    @Test
    void aRedisReplicaGetsACopyWithItsTtlAndALargeOneByAFullSync() throws IOException {
        try (Servers servers = InProcess.servers(directory)) {
            Node replica = servers.start(Peer.REDIS8);
            Node master = servers.start(Maker.VEDETTE, "repl-diskless-sync-delay 0");
            replica.follow(master);
            replica.awaitSynced(master);
            try (TestClient writer = master.connect();
                    TestClient reader = replica.connect()) {
                reader.text("SELECT", "1");
                for (int count : List.of(1, 25)) {
                    for (int i = 0; i < count; i++) {
                        writer.text("VADD", "k", "FP32", "abcd".repeat(50_000), "e" + i, "NOQUANT");
                    }
                    writer.text("PEXPIREAT", "k", "99999999999999");
                    assertEquals("1", writer.text("COPY", "k", "copy", "DB", "1", "REPLACE"));
                    assertEquals("1", writer.text("WAIT", "1", "60000"));
                    assertEquals(Integer.toString(count), reader.text("VCARD", "copy"));
                    assertEquals("99999999999999", reader.text("PEXPIRETIME", "copy"));
                    assertEquals(count == 1 ? "1" : "2", master.info("stats", "sync_full"));
                }
            }
        }
    }
}
