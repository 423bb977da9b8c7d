package dev.vedette.system.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.jobs.ScriptQueue.Target;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Job queues with default settings survive planned failovers and a rolling restart. The long round adds Celery, which has no
 * cluster client, more failovers, and a cluster without a write quorum. It also runs Celery and BullMQ on a plain URL,
 * through {@code vedette forward}.
 */
// While a replica restarts, writes get NOREPLICAS unless the voters remove it from the in-sync set in time.
@Isolated("allows no error reply, which needs voters that are not starved of CPU")
class JobQueuesIT {

    private static final boolean LONG = Boolean.getBoolean("vedette.jobs.long");

    /** Longer than a planned failover tries. */
    private static final Duration ATTEMPT = Duration.ofSeconds(12);

    private static final Pattern QUEUE_COMMAND =
            Pattern.compile(" cmd=(lpush|brpop|bzpopmin|eval|evalsha|p?subscribe) ");

    private final List<JobQueue> queues = new ArrayList<>();

    static Stream<Deployment.Mode> modes() {
        String names = System.getProperty(
                "vedette.jobs.modes", "CLASSIC,QUORUM,CLUSTER" + (LONG ? ",CLUSTER_WITHOUT_QUORUM" : ""));
        return Stream.of(names.split(",")).map(Deployment.Mode::valueOf);
    }

    @ParameterizedTest
    @MethodSource("modes")
    void noJobIsLostAndNoClientStaysBehind(Deployment.Mode mode, @TempDir Path directory) throws Exception {
        try (Deployment deployment = InProcess.deployment(directory);
                AutoCloseable _ = () -> queues.forEach(JobQueue::close)) {
            deployment.start(mode, "appendonly yes");
            queues.add(LettuceQueue.start(deployment));
            startScripts(deployment, Target.seedsOf(deployment), directory);
            if (LONG && !deployment.isCluster()) {
                runWithPlainUrls(deployment, directory);
            } else {
                runPlannedChanges(deployment);
            }
        }
    }

    private void startScripts(Deployment deployment, Target target, Path directory) throws Exception {
        if (Need.NODE.isMet()) {
            queues.add(ScriptQueue.bullMq(target, directory));
        }
        if (LONG && !deployment.isCluster()) {
            queues.add(ScriptQueue.celery(target, directory));
        }
        awaitWork(deployment);
    }

    /** Ends by checking and removing all queues. */
    private void runPlannedChanges(Deployment deployment) throws IOException {
        failOver(deployment);
        restartAll(deployment);
        for (JobQueue queue : queues) {
            checkJobs(queue);
        }
        queues.forEach(JobQueue::close);
        queues.clear();
    }

    /** Each set of queues has its own database, so that no worker takes another set's jobs. */
    private void runWithPlainUrls(Deployment deployment, Path directory) throws Exception {
        int port = Ports.reserve();
        List<String> sentinels = deployment.sentinels().stream()
                .map(sentinel -> "--sentinel=" + sentinel.address())
                .toList();
        try (RunningProgram forwarder = Program.bin("vedette", "forward", "--port", port, sentinels)
                .in(directory)
                .start()) {
            forwarder.awaitPong(port);
            startScripts(deployment, Target.url(port, 1), directory);
            runPlannedChanges(deployment);
            startScripts(deployment, Target.url(port, 2), directory);
            crashMaster(deployment);
        }
    }

    /** Requires only that work resumes, because Celery drops a job that a crash interrupts. */
    private void crashMaster(Deployment deployment) throws IOException {
        Node old = deployment.master();
        deployment.setOnSentinels("down-after-milliseconds", 2000);
        old.signal("KILL");
        old.awaitExit();
        Eventually.match("a failover", deployment::announcedMaster, master -> !master.equals(old));
        awaitNewJobs();
    }

    private void failOver(Deployment deployment) throws IOException {
        for (int i = 0; i < (LONG ? 5 : 2); i++) {
            handOver(deployment);
            awaitWork(deployment);
        }
        if (!deployment.isCluster()) {
            // The clients query this sentinel first, and it replies before it has caught up.
            Node lagging = deployment.sentinels().getFirst();
            lagging.signal("STOP");
            handOver(deployment);
            lagging.signal("CONT");
            awaitWork(deployment);
        }
    }

    /** Runs a planned failover while one replica lags briefly, so that the master holds replies. */
    private static void handOver(Deployment deployment) {
        Node old = deployment.master();
        List<Node> replicas = deployment.replicas();
        Eventually.holds("a planned failover", () -> {
            try (TestClient lagging = replicas.getLast().connect();
                    TestClient operator = (deployment.isCluster()
                                    ? replicas.getFirst()
                                    : deployment.sentinels().getLast())
                            .connect()) {
                lagging.send("DEBUG", "SLEEP", "0.3");
                var reply = deployment.isCluster()
                        ? operator.call("CLUSTER", "FAILOVER")
                        : operator.call("SENTINEL", "FAILOVER", Deployment.MASTER);
                lagging.read();
                assertFalse(reply.isError() && old.equals(deployment.master()), reply::toString);
            }
            Eventually.holds(ATTEMPT, "the demotion", () -> assertEquals("slave", old.info("replication", "role")));
        });
    }

    private static void restart(Node node) throws IOException {
        node.signal("TERM");
        assertEquals(0, node.awaitExit());
        node.start();
        node.awaitServing();
    }

    private void restartAll(Deployment deployment) throws IOException {
        Node master = deployment.master();
        for (Node node : Stream.concat(deployment.sentinels().stream(), deployment.replicas().stream())
                .toList()) {
            restart(node);
            awaitWork(deployment);
        }
        handOver(deployment);
        awaitWork(deployment);
        restart(master);
        awaitWork(deployment);
    }

    private void awaitNewJobs() throws IOException {
        for (JobQueue queue : queues) {
            queue.awaitNewJobs();
        }
    }

    private void awaitWork(Deployment deployment) throws IOException {
        deployment.awaitHealthy();
        awaitNewJobs();
        for (Node replica : deployment.replicas()) {
            Eventually.equal(
                    "the applications on " + replica,
                    List.of(),
                    () -> TestClient.text(replica.port(), "CLIENT", "LIST")
                            .lines()
                            .filter(QUEUE_COMMAND.asPredicate())
                            .filter(line -> !line.contains(" name=sentinel-") && !line.contains(" flags=M"))
                            // Cluster clients keep an idle connection to every node.
                            .filter(line ->
                                    !deployment.isCluster() || line.contains(" idle=0 ") || line.contains(" flags=b"))
                            .toList());
        }
    }

    private static void checkJobs(JobQueue queue) throws IOException {
        queue.finish();
        // BullMQ and Celery may deliver a job again after a reconnection.
        if (queue instanceof LettuceQueue) {
            List<String> done = queue.progress().done();
            assertEquals(Set.copyOf(done).size(), done.size(), "a command ran twice");
        }
    }
}
