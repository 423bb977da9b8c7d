package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A quorum group with large values goes through a full sync, an AOF rewrite and a planned failover under unthrottled
 * writes. {@code -Dvedette.quorum.megabytes} sets the size of the dataset.
 */
@CpuHeavy
class LargeQuorumIT {

    private static final int SHORT_MEGABYTES = 16;
    private static final long MEGABYTES = Long.getLong("vedette.quorum.megabytes", SHORT_MEGABYTES);
    private static final boolean LONG_ROUND = MEGABYTES > SHORT_MEGABYTES;
    private static final int WRITERS = 2;

    private final Deployment group;
    private final List<LargeValueWriter> writers = new ArrayList<>();
    private final List<Future<Long>> running = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    LargeQuorumIT(@TempDir Path directory) {
        group = new Deployment(directory);
    }

    @AfterEach
    void stop() {
        writers.forEach(LargeValueWriter::stop);
        threads.shutdownNow();
        group.kill();
    }

    @Test
    void keepsEveryWriteThroughAFullSyncARewriteAndAFailover() throws Exception {
        Node first = startServer();
        String follow = "replicaof 127.0.0.1 " + first.port();
        startServer(follow).awaitUp();
        // The short round shares the CPU with other tests.
        group.startSentinels(3, 2, "sentinel down-after-milliseconds mymaster " + (LONG_ROUND ? 5000 : 60_000));
        group.awaitHealthy();
        assertEquals("OK", TestClient.text(first.port(), "CONFIG", "SET", "write-quorum", "majority"));
        first.awaitInfo("replication", "quorum_status", "ok");
        for (int i = 0; i < WRITERS; i++) {
            writers.add(new LargeValueWriter("writer" + i, group.sentinels().getFirst(), (MEGABYTES << 20) / WRITERS));
            running.add(threads.submit(writers.getLast()));
        }
        underWrites("filling", () -> assertTrue(writers.stream().allMatch(LargeValueWriter::hasFilled)));

        long syncsBefore = fullSyncs();
        startServer(follow, "write-quorum majority");
        underWrites("the full sync", () -> assertEquals("3", first.info("replication", "quorum_in_sync_count")));
        long syncs = fullSyncs();
        // A new server restarts its sync once, when the map admits it.
        assertTrue(syncs > syncsBefore && syncs <= syncsBefore + 2, first.log());
        rewriteAof(first);
        Node second = failOver(first);

        writers.forEach(LargeValueWriter::stop);
        for (Future<Long> writer : running) {
            writer.get();
        }
        verifyData(second);
        assertEquals(syncs, fullSyncs());
        for (Node sentinel : group.sentinels()) {
            sentinel.awaitLog("+switch-master");
            assertEquals(
                    1,
                    sentinel.log()
                            .lines()
                            .filter(line -> line.contains("+switch-master"))
                            .count(),
                    sentinel.log());
        }
    }

    private void rewriteAof(Node master) throws IOException {
        underWrites(
                "starting the AOF rewrite",
                () -> assertEquals(
                        "Background append only file rewriting started",
                        TestClient.text(master.port(), "BGREWRITEAOF")));
        long rewrites = Long.parseLong(master.info("persistence", "aof_rewrites"));
        underWrites(
                "the AOF rewrite",
                () -> assertTrue(
                        master.info("persistence", "aof_rewrite_in_progress").equals("0")
                                || Long.parseLong(master.info("persistence", "aof_rewrites")) > rewrites));
        assertEquals("ok", master.info("persistence", "aof_last_bgrewrite_status"));
    }

    private Node failOver(Node master) {
        Node sentinel = group.sentinels().getFirst();
        assertEquals(master.port(), LargeValueWriter.masterPort(sentinel));
        assertEquals("OK", TestClient.text(sentinel.port(), "SENTINEL", "FAILOVER", Deployment.MASTER));
        underWrites("the failover", () -> assertNotEquals(master.port(), LargeValueWriter.masterPort(sentinel)));
        int port = LargeValueWriter.masterPort(sentinel);
        Node promoted = group.servers().stream()
                .filter(server -> server.port() == port)
                .findAny()
                .orElseThrow();
        underWrites("rejoining", () -> assertEquals("3", promoted.info("replication", "quorum_in_sync_count")));
        return promoted;
    }

    private void verifyData(Node master) throws IOException {
        assertTrue(Long.parseLong(master.info("memory", "used_memory")) >= MEGABYTES << 20);
        try (TestClient client = master.connect()) {
            for (LargeValueWriter writer : writers) {
                writer.verify(client);
            }
        }
        String digest = TestClient.text(master.port(), "DEBUG", "DIGEST");
        assertTrue(digest.matches("[0-9a-f]{40}"), digest);
        for (Node server : group.servers()) {
            if (server != master) {
                server.awaitSynced(master);
                assertEquals(digest, TestClient.text(server.port(), "DEBUG", "DIGEST"));
            }
            assertEquals("", server.standardError());
        }
    }

    /** Waits until the claim holds, and then for another acknowledged write of each writer. */
    private void underWrites(String phase, Eventually.Claim claim) {
        long startNanos = System.nanoTime();
        long before = writes();
        Eventually.holds(Eventually.LIMIT.plusSeconds(MEGABYTES / 10), phase + " finishes", claim);
        for (int i = 0; i < WRITERS; i++) {
            LargeValueWriter writer = writers.get(i);
            Future<Long> task = running.get(i);
            long seen = writer.acknowledged();
            Eventually.equal("writes continue", true, () -> task.isDone() || writer.acknowledged() > seen);
            assertFalse(task.isDone(), () -> task.exceptionNow().toString());
        }
        System.out.printf("%s: %.1f s, %d writes%n", phase, (System.nanoTime() - startNanos) / 1e9, writes() - before);
    }

    private long writes() {
        return writers.stream().mapToLong(LargeValueWriter::acknowledged).sum();
    }

    private long fullSyncs() throws IOException {
        long total = 0;
        for (Node server : group.servers()) {
            total += Long.parseLong(server.info("stats", "sync_full"));
        }
        return total;
    }

    private Node startServer(String... more) throws IOException {
        Node server = group.add(Node.Kind.SERVER);
        List<String> lines = new ArrayList<>(List.of("appendonly yes", "enable-debug-command local"));
        lines.addAll(List.of(more));
        if (LONG_ROUND) {
            server.setVariable("VEDETTE_JAVA_OPTS", "");
        } else {
            lines.add("repl-diskless-sync-delay 0");
        }
        server.configure(lines);
        server.start();
        return server;
    }
}
