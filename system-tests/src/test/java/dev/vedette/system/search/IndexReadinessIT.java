package dev.vedette.system.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.inprocess.Tools;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.cluster.ClusterCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Planned failovers to a replica that has loaded an index whose build takes minutes. Dropping the index ends the build. */
class IndexReadinessIT {

    enum Mode {
        REPLICATION,
        SHUTDOWN,
        QUORUM,
        CLUSTER
    }

    @ParameterizedTest
    @EnumSource
    void aPlannedFailoverWaitsWithoutPausingWrites(Mode mode) throws IOException {
        VedetteOptions options = new VedetteOptions().setReplicas(1).setDownAfter(Duration.ofMinutes(1));
        switch (mode) {
            case REPLICATION, SHUTDOWN -> options.setSentinels(0);
            case QUORUM -> options.setReplicas(2).setSentinels(3).setWriteQuorum(true);
            case CLUSTER -> options.setShards(1);
        }
        try (VedetteDeployment deployment = InProcess.deployment(options);
                TestClient master =
                        new TestClient(deployment.masters().getFirst().port())) {
            VedetteNode restarted = deployment.replicas().getFirst();
            int replica = restarted.port();
            createSlowIndex(master);
            deployment.awaitReplication();
            assertEquals("0", TestClient.info(replica, "persistence").get("loading_indexes"));
            restarted.kill();
            restarted.restart();
            Eventually.holds(
                    "the replica is synchronized",
                    () -> assertEquals(
                            "up", TestClient.info(replica, "replication").get("master_link_status")));
            assertEquals("1", TestClient.info(replica, "persistence").get("loading_indexes"));

            if (mode == Mode.CLUSTER) {
                Eventually.holds(
                        "the status",
                        () -> Tools.expect(
                                1,
                                "is building its search indexes",
                                new ClusterCommand(),
                                "status",
                                restarted.address()));
                assertEquals("OK", TestClient.text(replica, "CLUSTER", "FAILOVER"));
            } else {
                String port = Integer.toString(replica);
                Eventually.equal(
                        "an eligible target",
                        "OK",
                        () -> master.text("FAILOVER", "TO", "127.0.0.1", port, "TIMEOUT", "300"));
                Eventually.equal("the abort", "no-failover", () -> master.info("replication", "master_failover_state"));
                Eventually.equal("a second request", "OK", () -> master.text("FAILOVER", "TO", "127.0.0.1", port));
            }
            for (int i = 0; i < 50; i++) {
                assertEquals("OK", master.text("SET", "key", "value"));
                assertEquals("slave", TestClient.info(replica, "replication").get("role"));
            }
            master.send((mode == Mode.SHUTDOWN ? "SHUTDOWN" : "FT.DROPINDEX slow").split(" "));
            Eventually.equal(
                    "the promotion",
                    "master",
                    () -> TestClient.info(replica, "replication").getOrDefault("role", ""));
        }
    }

    @Test
    void theTestLibraryWaits() throws Exception {
        try (VedetteDeployment deployment =
                        InProcess.deployment(new VedetteOptions().addServerConfig("enable-debug-command yes"));
                TestClient master = new TestClient(deployment.master().port())) {
            createSlowIndex(master);
            assertEquals("OK", master.text("DEBUG", "RELOAD"));
            var stable = CompletableFuture.runAsync(deployment::awaitStable, Thread::startVirtualThread);
            assertThrows(TimeoutException.class, () -> stable.get(500, TimeUnit.MILLISECONDS));
            assertEquals("OK", master.text("FT.DROPINDEX", "slow"));
            stable.join();
        }
    }

    /** Each vector is added to many graphs with the most expensive settings. */
    private static void createSlowIndex(TestClient master) throws IOException {
        Random random = new Random(1);
        List<byte[][]> writes = new ArrayList<>();
        for (int i = 0; i < 4000; i++) {
            byte[] vector = new byte[16];
            random.nextBytes(vector);
            writes.add(ByteText.bytes(List.of("HSET", "doc:" + i, "v", ByteText.of(vector))));
        }
        master.pipeline(writes);
        String schema = IntStream.range(0, 40)
                .mapToObj(
                        i -> " v AS v" + i + " VECTOR HNSW 8 TYPE INT8 DIM 16 DISTANCE_METRIC L2 EF_CONSTRUCTION 3200")
                .collect(Collectors.joining());
        assertEquals("OK", master.text(("FT.CREATE slow PREFIX 1 doc: SKIPINITIALSCAN SCHEMA" + schema).split(" ")));
    }
}
