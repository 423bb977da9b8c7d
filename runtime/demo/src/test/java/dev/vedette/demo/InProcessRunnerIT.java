package dev.vedette.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.ProcessChurn;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a deployment inside this JVM: replication, a failover, the old master's return, and a restart in the same
 * directory.
 */
class InProcessRunnerIT {

    @TempDir
    Path directory;

    private static String role(Node node) {
        return TestClient.list(node.port(), "ROLE").getFirst();
    }

    @Test
    void leavesTheApplicationsLogHandlersAlone() throws Exception {
        Program.Result result = Program.java(Application.class).in(directory).run();
        assertEquals(0, result.status(), result.output());
        assertTrue(result.err().contains("logged afterwards"), result.output());
    }

    static final class Application {
        public static void main(String[] arguments) throws Exception {
            InProcessRunner.start(DemoPlan.onFreePorts(Path.of("").toAbsolutePath(), 0, 1))
                    .close();
            Logger.getLogger("shop").warning("logged afterwards");
        }
    }

    @Test
    void aServerThatHasStoppedHasLeftItsPort() throws Exception {
        try (ProcessChurn _ = new ProcessChurn();
                InProcessRunner runner = InProcessRunner.start(DemoPlan.onFreePorts(directory, 0, 0))) {
            Node server = runner.master();
            for (int life = 0; life < 100; life++) {
                Eventually.equal("answer of " + server, "PONG", () -> TestClient.text(server.port(), "PING"));
                try (TestClient client = new TestClient(server.port())) {
                    assertEquals("PONG", client.text("PING"));
                    runner.stop(server);
                    assertFalse(DemoPlan.isTaken(server.port()), "still listens after life " + life);
                }
                runner.start(server);
                Eventually.equal("role of " + server, "master", () -> role(server));
            }
        }
    }

    @Test
    void reportsWhyAServerHasEndedAndFreesItsPort() throws Exception {
        try (InProcessRunner runner = InProcessRunner.start(DemoPlan.onFreePorts(directory, 0, 0));
                TestClient client = new TestClient(runner.master().port())) {
            Node server = runner.master();
            client.send("SHUTDOWN", "NOSAVE");
            awaitEnd(runner, server, "exited with status 0");
            Files.writeString(server.directory().resolve("dump.rdb"), "not a snapshot");
            runner.start(server);
            awaitEnd(runner, server, "cannot start");
        }
    }

    private static void awaitEnd(InProcessRunner runner, Node node, String reason) {
        Eventually.match("end of " + node, () -> runner.end(node).orElse(""), end -> end.contains(reason));
        Eventually.equal("use of its port", false, () -> DemoPlan.isTaken(node.port()));
    }

    @Test
    void aStoppedServerFreesItsHeap() throws Exception {
        Program.Result result = Program.java(Restarts.class, "-Xmx48m", "-XX:+ExitOnOutOfMemoryError")
                .in(directory)
                .run();
        assertEquals(0, result.status(), result.output());
    }

    /** Each server takes about 1 MiB of heap. */
    static final class Restarts {
        public static void main(String[] arguments) throws Exception {
            try (InProcessRunner runner =
                    InProcessRunner.start(DemoPlan.onFreePorts(Path.of("").toAbsolutePath(), 0, 0))) {
                Node server = runner.master();
                for (int i = 0; i < 60; i++) {
                    runner.stop(server);
                    runner.start(server);
                    Eventually.equal("reply of " + server, "PONG", () -> TestClient.text(server.port(), "PING"));
                }
            }
        }
    }

    @Test
    void failsOverAndIsTakenUpAgain() throws Exception {
        DemoPlan free = DemoPlan.onFreePorts(directory, 2, 3);
        DemoPlan plan = new DemoPlan(directory, free.masterPort(), 2, free.sentinelPort(), 3, 0, 5000);
        Node old = plan.servers().getFirst();
        Node successor;
        try (InProcessRunner runner = InProcessRunner.start(plan)) {
            assertEquals(old, runner.master());
            try (TestClient client = new TestClient(old.port())) {
                client.text("SET", "before", "kept");
                assertEquals("2", client.text("WAIT", "2", "10000"));
            }
            runner.stop(old);
            assertFalse(runner.isRunning(old));
            successor = Eventually.match("another server is the master", runner::master, master -> !master.equals(old));
            Eventually.equal("role of " + successor, "master", () -> role(successor));
            try (TestClient client = new TestClient(successor.port())) {
                assertEquals("kept", client.text("GET", "before"));
                client.text("SET", "after", "new");
            }
            runner.start(old);
            assertTrue(runner.isRunning(old));
            Eventually.holds("the old master has come back as a replica", () -> {
                assertEquals("slave", role(old));
                try (TestClient client = new TestClient(old.port())) {
                    assertEquals("new", client.text("GET", "after"));
                }
            });
        }
        for (Node node : plan.nodes()) {
            assertFalse(DemoPlan.isTaken(node.port()), node + " still listens");
        }
        try (InProcessRunner again = InProcessRunner.start(plan)) {
            assertEquals(successor, again.master());
            assertNotEquals(old, successor);
            try (TestClient client = new TestClient(successor.port())) {
                assertEquals("new", client.text("GET", "after"));
            }
        }
    }
}
