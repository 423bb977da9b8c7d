package dev.vedette.system.rough;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Environment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Takes a group through a planned failover and a failure. A client must soon write again, and no acknowledged write may be lost. */
final class Failovers {

    private static final Duration OUTAGE_MAX = Duration.ofSeconds(40);
    private static final int REPLY_MILLIS_MAX = 5000;

    private final Group group;
    private final List<String> acknowledged = new ArrayList<>();
    private int attempts;

    private Failovers(Group group) {
        this.group = group;
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        String mode = arguments[1];
        try (Group group = mode.equals("NODES")
                ? new ThreeNodes(directory)
                : new SeparateProcesses(directory, Deployment.Mode.valueOf(mode))) {
            group.start();
            Failovers failovers = new Failovers(group);
            long plannedMillis = failovers.replaceMaster(group::failOver);
            long failureMillis = failovers.replaceMaster(group::breakMaster);
            Eventually.holds("the master has every acknowledged write", failovers::assertKept);
            System.out.printf(
                    "%s, %s: planned %d ms, failure %d ms%n", mode, Environment.CURRENT, plannedMillis, failureMillis);
        }
    }

    private interface Fault {
        void inject() throws IOException;
    }

    /** Returns the time until another master has accepted a write. */
    private long replaceMaster(Fault fault) throws IOException {
        String before = Eventually.match("the master accepts a write", this::write, _ -> true);
        fault.inject();
        long began = System.nanoTime();
        Eventually.holds(OUTAGE_MAX, "another master accepts a write", () -> assertNotEquals(before, write()));
        long millis = Duration.ofNanos(System.nanoTime() - began).toMillis();
        group.restore();
        return millis;
    }

    /** Returns the run ID of the server that has accepted the write. */
    private String write() throws IOException {
        try (TestClient client = connect()) {
            String key = "key" + attempts++;
            String runId = client.info("server", "run_id");
            client.text("SET", key, "v");
            acknowledged.add(key);
            return runId;
        }
    }

    private void assertKept() throws IOException {
        try (TestClient client = connect()) {
            for (String key : acknowledged) {
                assertEquals("v", client.text("GET", key), key);
            }
        }
    }

    private TestClient connect() throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(group.lookUpMaster(), REPLY_MILLIS_MAX);
            TestClient client = new TestClient(socket);
            socket.setSoTimeout(REPLY_MILLIS_MAX);
            return client;
        } catch (IOException | AssertionError failure) {
            socket.close();
            throw failure;
        }
    }
}
