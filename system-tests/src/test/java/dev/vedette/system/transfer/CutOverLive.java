package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.system.resharding.ManagedCluster;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Moves a deployment under writes into a Vedette cluster, and from there back to the original product. The clients of both
 * sources keep trying for {@code vedette.transfer.seconds} after the second cut-over, and no acknowledged write may be missing.
 */
@Execution(ExecutionMode.CONCURRENT)
class CutOverLive {
    private static final Duration AFTER_CUT_OVER = Duration.ofSeconds(Long.getLong("vedette.transfer.seconds", 12));

    /** Short enough that a source would fail over during the test if its fence looked like a failure. */
    private static final int FAILURE_TIMEOUT_MILLIS = 4000;

    @TempDir
    Path directory;

    private final List<RunningProgram> sentinels = new ArrayList<>();

    @AfterEach
    void stopSentinels() {
        sentinels.forEach(RunningProgram::close);
    }

    @Test
    void fromRedisWithSentinelAndBack() throws Exception {
        try (Servers servers = new Servers(directory)) {
            moveInAndBack(sentinelGroup(servers), sentinelGroup(servers));
            for (RunningProgram sentinel : sentinels) {
                assertFalse(sentinel.out().contains("+sdown master"), sentinel.out());
            }
        }
    }

    @Test
    void fromAValkeyClusterAndBack() throws Exception {
        try (Servers servers = new Servers(directory)) {
            moveInAndBack(valkeyCluster(servers), valkeyCluster(servers));
        }
    }

    /** The way back leads to a second deployment, so that the first one can stay fenced meanwhile. */
    private void moveInAndBack(List<Node> originNodes, List<Node> returnNodes) throws Exception {
        try (ManagedCluster managed = new ManagedCluster(directory, null)) {
            List<Node> vedetteNodes = managed.start(4, "appendonly yes");
            Deployment vedette = Deployment.cluster(vedetteNodes, 1);
            Deployment origin = Deployment.mastersAmong(originNodes);
            Deployment back = Deployment.mastersAmong(returnNodes);
            origin.fill("initial", 5000, new Random(Long.getLong("vedette.peers.seed", 1)));
            Contents expected = origin.contents();

            ToolRun moveIn;
            try (PersistentWriters first = new PersistentWriters("origin", originNodes)) {
                moveIn = move(first, "import", vedette.address(), "--from", origin.address(), "--pause-source=1");
                try (PersistentWriters second = new PersistentWriters("vedette", vedetteNodes)) {
                    move(second, "export", vedette.address(), "--to", back.address(), "--fence");
                    Awaitility.await("neither source fails over")
                            .dontCatchUncaughtExceptions()
                            .during(AFTER_CUT_OVER)
                            .atMost(AFTER_CUT_OVER.plus(Eventually.LIMIT))
                            .until(() -> origin.equals(Deployment.mastersAmong(originNodes))
                                    && vedette.equals(Deployment.mastersAmong(vedetteNodes)));
                    expected = expected.withIncremented(first.stop()).withIncremented(second.stop());
                }
            }
            expected.assertHeldBy(vedette, "after the import");
            expected.assertHeldBy(back, "after the export");
            vedette.assertNoImportMode();
            back.assertNoImportMode();

            List<String> rollBack =
                    List.of("cluster", "export", vedette.address(), "--to", origin.address(), "--replace");
            new ToolRun(false, ToolRun.FINISH).expect(ToolRun.REFUSED, rollBack, directories());
            moveIn.follow(ToolRun.UNFENCE);
            ToolRun.succeed(rollBack, directories());
            expected.assertHeldBy(origin, "after the export to the original servers");
        }
    }

    private ToolRun move(PersistentWriters writers, String... arguments) {
        writers.awaitMoreWrites();
        ToolRun tool = new ToolRun(true, (run, line) -> {
            if (line.startsWith(ToolRun.IN_SYNC)) {
                writers.awaitMoreWrites();
                run.signal("INT");
            }
        });
        return tool.expect(0, "cluster", List.of(arguments), "--follow", directories());
    }

    private List<Object> directories() {
        return List.of("--spool-dir", directory, "--backup-dir", directory);
    }

    /** Starts a master, a replica and a sentinel, and returns the two servers. */
    private List<Node> sentinelGroup(Servers servers) throws IOException {
        Node master = servers.start(Peer.REDIS8);
        Node replica = servers.start(Peer.REDIS8, "replicaof 127.0.0.1 " + master.port());
        replica.awaitUp();
        int port = Ports.reserve();
        Path home = Files.createDirectory(directory.resolve("sentinel" + port));
        Path config = Files.write(
                home.resolve("sentinel.conf"),
                List.of(
                        "port " + port,
                        "bind 127.0.0.1",
                        "sentinel monitor m 127.0.0.1 " + master.port() + " 1",
                        "sentinel down-after-milliseconds m " + FAILURE_TIMEOUT_MILLIS));
        sentinels.add(
                Program.of(Peer.REDIS8.program(), config, "--sentinel").in(home).start());
        sentinels.getLast().awaitOutput("+slave");
        return List.of(master, replica);
    }

    private static List<Node> valkeyCluster(Servers servers) throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            nodes.add(servers.start(
                    Peer.VALKEY9, Deployment.clusterNode("cluster-node-timeout " + FAILURE_TIMEOUT_MILLIS)));
        }
        Deployment.cluster(nodes, 1).awaitServing();
        return nodes;
    }
}
