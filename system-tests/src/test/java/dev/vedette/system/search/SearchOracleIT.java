package dev.vedette.system.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.resharding.ClusterTool;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares random queries with a scan of a model, between writes and across restarts, failovers and slot migrations.
 * {@code -Dvedette.sim.seed} sets the seed, and {@code -Dvedette.search.rounds} the length of each phase.
 */
@CpuHeavy
class SearchOracleIT {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);
    private static final int ROUNDS = Integer.getInteger("vedette.search.rounds", 20);
    private static final int INITIAL_WRITES = 200;
    private static final int QUERIES_PER_ROUND = 5;
    private static final int NOISE_WRITES_PER_ROUND = 8;
    private static final String[] CONFIG = {
        "enable-debug-command yes", "save \"\"", "repl-diskless-sync-delay 0", "search-timeout 60000"
    };

    private final Random random = new Random(SEED);
    private final SearchModel model = new SearchModel(random);
    private long queries;
    private long rows;

    @BeforeEach
    void printSeed() {
        System.out.println("SearchOracleIT: -Dvedette.sim.seed=" + SEED);
    }

    @AfterEach
    void theQueriesWereNotTrivial() {
        assertTrue(rows >= queries, rows + " rows for " + queries + " queries");
    }

    @Test
    void restartsFromTheRdbFileAndFromTheAof(@TempDir Path directory) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, CONFIG);
            fill(server.port());
            play(server.port(), List.of(server.port()));
            TestClient.text(server.port(), "SAVE");
            restart(server);
            play(server.port(), List.of(server.port()));

            TestClient.text(server.port(), "CONFIG", "SET", "appendonly", "yes");
            TestClient.text(server.port(), "CONFIG", "REWRITE");
            server.awaitInfo("persistence", "aof_rewrite_scheduled", "0");
            server.awaitInfo("persistence", "aof_rewrite_in_progress", "0");
            play(server.port(), List.of(server.port()));
            // One index is in the base file, and the other must be replayed from the incremental file.
            recreateHashIndex(server.port());
            restart(server);
            play(server.port(), List.of(server.port()));
        }
    }

    @Test
    void aReplicaServesQueriesBeforeAndAfterItsPromotion(@TempDir Path directory) throws Exception {
        try (Servers servers = InProcess.servers(directory)) {
            Node master = servers.start(Maker.VEDETTE, CONFIG);
            Node replica = servers.start(Maker.VEDETTE, CONFIG);
            fill(master.port());
            replica.follow(master);
            replica.awaitUp();
            play(master.port(), List.of(replica.port()));
            recreateHashIndex(master.port());
            play(master.port(), List.of(replica.port()));

            TestClient.text(replica.port(), "REPLICAOF", "NO", "ONE");
            play(replica.port(), List.of(replica.port()));
            master.follow(replica);
            master.awaitUp();
            play(replica.port(), List.of(master.port()));
        }
    }

    @Test
    void aQuorumGroupKeepsEveryAcknowledgedDocumentThroughACrashOfItsMaster() throws Exception {
        VedetteOptions options = new VedetteOptions()
                .setReplicas(2)
                .setSentinels(3)
                .setWriteQuorum(true)
                .addServerConfig(CONFIG);
        try (VedetteDeployment redis = InProcess.deployment(options)) {
            VedetteNode first = redis.master();
            fill(first.port());
            play(first.port(), List.of(first.port()));

            first.kill();
            int promoted = redis.awaitFailover().port();
            first.restart();
            redis.awaitStable();
            play(promoted, List.of(promoted));
        }
    }

    @Test
    void everyShardServesQueriesWhileSlotsMigrate(@TempDir Path directory) throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(2, CONFIG);
            Node first = nodes.getFirst();
            List<Integer> ports = nodes.stream().map(Node::port).toList();
            cluster.expect(0, "Created", "create", "--replicas", 0, nodes);
            fill(first.port());
            // The slots return to their former owner, which must not have kept their old documents.
            for (int weight : List.of(0, 1)) {
                String weights = "127.0.0.1:" + nodes.getLast().port() + "=" + weight;
                FutureTask<Boolean> migration = new FutureTask<>(
                        () -> cluster.expect(0, "Moved", "rebalance", "--weight", weights, first), true);
                Thread.ofPlatform().name("migration").daemon().start(migration);
                do {
                    play(first.port(), ports);
                } while (!migration.isDone());
                migration.get();
            }
            play(first.port(), ports);
        }
    }

    /** Writes first, so that the indexes start with a scan of existing keys. */
    private void fill(int master) throws IOException {
        try (RedirectedClient client = new RedirectedClient()) {
            for (int i = 0; i < INITIAL_WRITES; i++) {
                model.write(client, master);
            }
            SearchModel.createIndex(client, master, false);
            SearchModel.createIndex(client, master, true);
        }
    }

    private static void recreateHashIndex(int master) throws IOException {
        try (RedirectedClient client = new RedirectedClient()) {
            client.call(master, "FT.DROPINDEX", SearchModel.alias(false));
            SearchModel.createIndex(client, master, false);
        }
    }

    private static void restart(Node server) throws IOException {
        server.signal("TERM");
        assertEquals(0, server.awaitExit());
        server.start();
        server.awaitServing();
    }

    /** Alternates writes and queries, while a second client writes fields that no index reads. */
    private void play(int master, List<Integer> readers) throws Exception {
        AtomicBoolean playing = new AtomicBoolean(true);
        Semaphore noiseWrites = new Semaphore(0);
        Random noiseRandom = new Random(random.nextLong());
        FutureTask<Boolean> noise = new FutureTask<>(() -> {
            try (RedirectedClient client = new RedirectedClient()) {
                for (noiseWrites.acquire(); playing.get(); noiseWrites.acquire()) {
                    SearchModel.writeNoise(client, master, noiseRandom);
                }
                return true;
            }
        });
        Thread.ofPlatform().name("noise").daemon().start(noise);
        try (RedirectedClient client = new RedirectedClient()) {
            for (int round = 0; round < ROUNDS; round++) {
                for (int left = random.nextInt(6); left > 0; left--) {
                    model.write(client, master);
                }
                if (!readers.contains(master)) {
                    awaitReplica(client, master);
                }
                noiseWrites.release(NOISE_WRITES_PER_ROUND);
                for (int i = 0; i < QUERIES_PER_ROUND; i++) {
                    rows += new QueryCheck(model, random).run(client, ModelDocument.pick(random, readers));
                    queries++;
                }
            }
        } finally {
            playing.set(false);
            noiseWrites.release();
        }
        noise.get();
    }

    /** WAIT covers only this connection's writes. The PUBLISH makes it cover all earlier ones. */
    private static void awaitReplica(RedirectedClient client, int master) throws IOException {
        client.call(master, "PUBLISH", "barrier", "");
        assertEquals(new Reply.Int(1), client.call(master, "WAIT", 1, Eventually.LIMIT.toMillis()));
    }
}
