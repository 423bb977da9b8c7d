package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that gets no CPU keeps its role, but one that a test keeps busy is replaced. */
@SuppressWarnings("NullAway.Init")
class StarvationIT {

    private static final long DOWN_AFTER_MILLIS = 1000;
    private static final long STARVED_MILLIS = 2500;

    private Deployment deployment;

    private DeployedNode start(int sentinels, int shards, boolean quorum) throws IOException {
        String config = "enable-debug-command yes";
        long limit = Eventually.LIMIT.toMillis();
        Plan plan = new Plan(2, sentinels, shards, quorum, 0, "", "group", DOWN_AFTER_MILLIS, limit, "", config, "");
        deployment = new Deployment(plan, System::getLogger);
        deployment.open();
        return deployment.nodes().getFirst();
    }

    @AfterEach
    void stop() throws IOException {
        deployment.close();
    }

    /** Keeps event loops from running, as the OS would: they use no CPU, and the deployment is not notified. */
    private static CompletableFuture<Boolean> starve(List<DeployedNode> nodes) throws IOException {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        for (DeployedNode node : nodes) {
            node.running().process().execute(_ -> ended.join());
        }
        return ended.completeOnTimeout(true, STARVED_MILLIS, TimeUnit.MILLISECONDS);
    }

    @ParameterizedTest
    @CsvSource({"3, 0, false", "3, 0, true", "0, 1, false"})
    void starvedNodesKeepTheirRoles(int sentinels, int shards, boolean quorum) throws IOException {
        DeployedNode master = start(sentinels, shards, quorum);
        starve(List.of(master)).join();
        if (quorum) {
            // The master is responsive, but cannot commit.
            var replicas = starve(deployment.nodes().subList(1, 3));
            assertEquals("OK", TestClient.text(master.port(), "SET", "key", "value"));
            replicas.join();
        }
        deployment.recover();
        assertEquals(List.of(master), deployment.masters());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMasterThatSleepsOrComputesIsReplaced(boolean sleeps) throws IOException {
        DeployedNode master = start(3, 0, false);
        CompletableFuture<Thread> loop = new CompletableFuture<>();
        master.running().process().execute(_ -> {
            loop.complete(Thread.currentThread());
            while (!sleeps && !Thread.interrupted()) {
                Thread.onSpinWait();
            }
        });
        Thread blocked = loop.join();
        try (TestClient client = new TestClient(master.port())) {
            if (sleeps) {
                client.send("DEBUG", "SLEEP", "600");
            }
            Eventually.match("the masters", deployment::masters, masters -> !masters.contains(master));
        } finally {
            blocked.interrupt();
        }
    }
}
