package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.awaitility.Awaitility;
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

    /** The data is on disk in Vedette, so the servers that take it back need persistence too. */
    private static final String SAVE_POINTS = "save 86400 1";

    @TempDir
    Path directory;

    @Test
    void fromRedisWithSentinelAndBack() throws Exception {
        try (Deployment origin = new Deployment(directory.resolve("origin"));
                Deployment back = new Deployment(directory.resolve("back"))) {
            moveInAndBack(sentinelGroup(origin), sentinelGroup(back));
            for (Deployment group : List.of(origin, back)) {
                String log = group.sentinels().getFirst().log();
                assertFalse(log.contains("+sdown master"), log);
            }
        }
    }

    @Test
    void fromAValkeyClusterAndBack() throws Exception {
        try (Deployment servers = new Deployment(directory)) {
            moveInAndBack(valkeyCluster(servers), valkeyCluster(servers));
        }
    }

    /** The way back leads to a second deployment, so that the first one can stay fenced meanwhile. */
    private void moveInAndBack(List<Node> originNodes, List<Node> returnNodes) throws Exception {
        try (Deployment managed = InProcess.deployment(directory.resolve("vedette"))) {
            List<Node> vedetteNodes = managed.startClusterNodes(4, "appendonly yes");
            Side vedette = Side.cluster(vedetteNodes, 1);
            Side origin = Side.mastersAmong(originNodes);
            Side back = Side.mastersAmong(returnNodes);
            origin.fill("initial", 5000, new Random(Long.getLong("vedette.peers.seed", 1)));
            Contents expected = origin.contents();

            ToolRun moveIn;
            try (PersistentWriters first = new PersistentWriters("origin", originNodes)) {
                moveIn = move(first, "import", vedette.address(), "--from", origin.address(), "--fence");
                try (PersistentWriters second = new PersistentWriters("vedette", vedetteNodes)) {
                    move(second, "export", vedette.address(), "--to", back.address(), "--fence");
                    Awaitility.await("neither source fails over")
                            .dontCatchUncaughtExceptions()
                            .during(AFTER_CUT_OVER)
                            .atMost(AFTER_CUT_OVER.plus(Eventually.LIMIT))
                            .until(() -> origin.equals(Side.mastersAmong(originNodes))
                                    && vedette.equals(Side.mastersAmong(vedetteNodes)));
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
    private static List<Node> sentinelGroup(Deployment group) throws IOException {
        group.withPeer(Peer.REDIS8).startGroup(1, SAVE_POINTS);
        group.startSentinels(1, 1, "sentinel down-after-milliseconds mymaster " + FAILURE_TIMEOUT_MILLIS);
        group.awaitHealthy();
        return group.servers();
    }

    private static List<Node> valkeyCluster(Deployment servers) throws IOException {
        List<Node> nodes = servers.withPeer(Peer.VALKEY9)
                .startClusterNodes(6, "cluster-node-timeout " + FAILURE_TIMEOUT_MILLIS, SAVE_POINTS);
        Side.cluster(nodes, 1).awaitServing();
        return nodes;
    }
}
