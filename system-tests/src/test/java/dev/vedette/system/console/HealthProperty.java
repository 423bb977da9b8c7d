package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The property that "healthy" implies that a write succeeds and, where there are sentinels, that a failover is possible. */
final class HealthProperty {
    /** The console's detection delay: one status report and one round of each probe. */
    private static final long DETECTION_MILLIS = 5000;

    private final Deployment deployment;
    private final ConsoleClient console;

    private HealthProperty(Deployment deployment, ConsoleClient console) {
        this.deployment = deployment;
        this.console = console;
    }

    /** Injects up to {@code faultsMax} faults in turn, and finally kills the master of the healthy deployment. A null peer means Vedette. */
    static void check(
            long seed,
            Path directory,
            @Nullable Peer servers,
            @Nullable Peer sentinels,
            int sentinelCount,
            int faultsMax)
            throws Exception {
        Random random = new Random(seed);
        try (Deployment deployment = new Deployment(directory)) {
            deployment.withPeer(servers).startGroup(random.nextInt(1, 3));
            int quorum = sentinelCount == 0 ? 0 : random.nextInt(1, sentinelCount + 1);
            deployment.withPeer(sentinels);
            deployment.startSentinels(
                    sentinelCount,
                    quorum,
                    "sentinel down-after-milliseconds mymaster 60000",
                    "sentinel failover-timeout mymaster 5000");
            for (Node sentinel : deployment.sentinels()) {
                TestClient.text(sentinel.port(), "SENTINEL", "DEBUG", "info-period", "300");
            }
            List<HealthFaults.Fault> faults = new HealthFaults(deployment, quorum).shuffled(random);
            ConsoleOptions options = sentinelCount == 0
                    ? new ConsoleOptions()
                            .withNodes(deployment.servers().stream()
                                    .map(Node::address)
                                    .toList())
                    : new ConsoleOptions()
                            .withSentinels(
                                    List.of(deployment.sentinels().getFirst().address()));
            try (ConsoleClient console = ConsoleClient.start(options)) {
                HealthProperty property = new HealthProperty(deployment, console);
                for (HealthFaults.Fault fault : faults.stream().limit(faultsMax).toList()) {
                    property.awaitHealthy("seed " + seed + ", before " + fault.name());
                    fault.inject().check();
                    property.verify("seed " + seed + ", " + fault.name());
                    property.assertStatusAgrees("seed " + seed + ", " + fault.name());
                    fault.repair().check();
                }
                property.awaitHealthy("seed " + seed + ", at the end");
                if (sentinelCount > 0) {
                    property.failOver();
                }
            }
        }
    }

    private static boolean isHealthy(JsonObject summary) {
        return List.of("ok", "info").contains(summary.getJsonObject("headline").getString("level"));
    }

    /** A console that is never healthy would satisfy the property too. */
    private void awaitHealthy(String when) {
        Eventually.match(
                "the console is healthy (" + when + ")", () -> console.get("headline"), HealthProperty::isHealthy);
    }

    /** No write is tried before the console has decided, so it cannot rely on error counters. */
    private void verify(String what) {
        long deadline = System.currentTimeMillis() + DETECTION_MILLIS;
        JsonObject verdict = Eventually.match(
                "the console has decided",
                () -> console.get("headline"),
                summary -> !isHealthy(summary) || summary.getLong("now") > deadline);
        if (isHealthy(verdict)) {
            // On a busy machine the console may need longer.
            Eventually.holds(Duration.ofSeconds(15), "healthy is true (" + what + ")", () -> {
                if (isHealthy(console.get("headline"))) {
                    assertWritable(deployment.first().port());
                    deployment.sentinels().forEach(sentinel -> assertCanFailOver(sentinel.port()));
                }
            });
        }
    }

    private void assertStatusAgrees(String stage) {
        List<String> seeds = Stream.concat(deployment.sentinels().stream(), Stream.of(deployment.first()))
                .map(Node::address)
                .toList();
        Eventually.holds(
                "vedette status agrees with the console (" + stage + ")",
                () -> assertEquals(
                        console.status(seeds).health().label(),
                        console.get("state").getString("health")));
    }

    private static void assertWritable(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                TestClient client = new TestClient(socket)) {
            socket.setSoTimeout(3000);
            assertEquals("OK", client.text("SET", "k", "v"));
        }
    }

    private static void assertCanFailOver(int sentinel) {
        assertTrue(TestClient.text(sentinel, "SENTINEL", "CKQUORUM", Deployment.MASTER)
                .startsWith("OK"));
        assertTrue(TestClient.fieldsOfEach(sentinel, "SENTINEL", "REPLICAS", Deployment.MASTER).stream()
                .anyMatch(
                        replica -> "slave".equals(replica.get("flags")) && !"0".equals(replica.get("slave-priority"))));
    }

    private void failOver() {
        deployment.first().close();
        deployment.setOnSentinels("down-after-milliseconds", 2000);
        Eventually.holds(
                "a new master accepts writes",
                () -> assertWritable(Integer.parseInt(TestClient.list(
                                deployment.sentinels().getFirst().port(),
                                "SENTINEL",
                                "GET-MASTER-ADDR-BY-NAME",
                                Deployment.MASTER)
                        .getLast())));
    }
}
