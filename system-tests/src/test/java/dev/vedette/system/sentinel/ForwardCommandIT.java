package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code vedette forward} with Redis's servers and sentinels. */
class ForwardCommandIT {

    private final int port = Ports.reserve();
    private final int metricsPort = Ports.reserve();

    @Test
    void followsAFailoverAfterItsOnlySeedIsLost(@TempDir Path directory) throws Exception {
        try (Deployment group = new Deployment(directory).withMaker(Maker.REDIS)) {
            Node master = group.startGroup(1);
            Node seed = group.startSentinels(3, 2).getFirst();
            Eventually.holds("the sentinels know all nodes", () -> group.assertLedBy(master));
            try (RunningProgram forwarder = Program.bin(
                            "vedette",
                            "forward",
                            "--sentinel",
                            seed.address(),
                            "--port",
                            port,
                            "--master-wait-milliseconds",
                            Eventually.LIMIT.toMillis(),
                            "--metrics-port",
                            metricsPort)
                    .in(directory)
                    .start()) {
                forwarder.awaitOutput("Ready to accept connections");
                assertStatefulCommandsWork();
                try (TestClient old = new TestClient(port)) {
                    old.text("PING");
                    seed.close();
                    master.close();
                    assertEquals("", old.readToEnd());
                }
                awaitHttp("/health/ready", "the master is unreachable");
                try (TestClient waiting = new TestClient(port)) {
                    waiting.send("SET", "key", "value");
                    awaitHttp("/metrics", "vedette_forwarder_waiting_clients 1");
                    int leader = group.sentinels().getLast().port();
                    Eventually.holds(
                            "a failover starts",
                            () -> TestClient.text(leader, "SENTINEL", "FAILOVER", Deployment.MASTER));
                    assertEquals("OK", waiting.read().text());
                }
                awaitHttp("/health/ready", "200 OK");
                assertStatefulCommandsWork();
                forwarder.signal("TERM");
                assertEquals(0, forwarder.awaitExit());
                assertEquals("", forwarder.err());
            }
        }
    }

    private void awaitHttp(String path, String part) {
        Eventually.match(
                path,
                () -> TestClient.exchange(metricsPort, "GET " + path + " HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n", part),
                response -> response.contains(part));
    }

    private void assertStatefulCommandsWork() throws IOException {
        try (TestClient subscriber = new TestClient(port);
                TestClient worker = new TestClient(port);
                TestClient producer = new TestClient(port)) {
            subscriber.call("SUBSCRIBE", "news");
            worker.send("BLPOP", "jobs", "0");
            producer.text("MULTI");
            producer.text("RPUSH", "jobs", "job");
            producer.text("PUBLISH", "news", "message");
            assertEquals(2, producer.call("EXEC").elements().size());
            assertEquals("job", worker.read().elements().getLast().text());
            assertEquals("message", subscriber.read().elements().getLast().text());
        }
    }
}
