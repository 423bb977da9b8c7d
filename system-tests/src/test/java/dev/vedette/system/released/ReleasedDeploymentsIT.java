package dev.vedette.system.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts stopped deployments from their state files, copy files, Raft logs and snapshots. The logs contain the nodes'
 * addresses, so the ports are fixed. They are below the ephemeral range.
 */
@Needs(Need.REDIS)
class ReleasedDeploymentsIT {

    private static final List<Integer> CLUSTER = List.of(12371, 12372, 12373);
    private static final List<Integer> CLUSTER_BUS = List.of(12471, 12472, 12473);
    private static final List<Integer> GROUP = List.of(25374, 25375, 25376);
    private static final List<Integer> SENTINELS = List.of(25384, 25385, 25386);
    private static final int KEYS = 300;

    @TempDir
    Path home;

    private final List<RunningProgram> nodes = new ArrayList<>();

    @BeforeEach
    void unpack() throws IOException {
        Release.unpack("44afb3a", home);
    }

    @AfterEach
    void stop() {
        nodes.forEach(RunningProgram::close);
    }

    @Test
    void aClusterServesItsKeysAndRestoresItsBackup() throws IOException {
        requireFree(CLUSTER);
        requireFree(CLUSTER_BUS);
        for (int port : CLUSTER) {
            nodes.add(RunningProgram.server(home.resolve("cluster/" + port), "node.conf"));
        }
        for (int port : CLUSTER) {
            Eventually.holds("node " + port + " serves", () -> assertHasTheKeys(port));
        }
        CLUSTER.forEach(port -> TestClient.text(port, "FLUSHALL"));

        Program.bin("vedette", "cluster", "restore", "127.0.0.1:" + CLUSTER.getFirst(), home.resolve("cluster-backup"))
                .in(home)
                .output();
        assertHasTheKeys(CLUSTER.getFirst());
    }

    @Test
    void aQuorumGroupResumesWithoutAnOperator() throws IOException {
        requireFree(GROUP);
        requireFree(SENTINELS);
        for (int port : GROUP) {
            nodes.add(RunningProgram.server(home.resolve("quorum/" + port), "redis.conf"));
        }
        for (int port : SENTINELS) {
            nodes.add(RunningProgram.sentinel(home.resolve("quorum/" + port), "sentinel.conf"));
        }
        Eventually.holds("the master has the keys and accepts writes", () -> {
            int master =
                    Integer.parseInt(TestClient.list(SENTINELS.getFirst(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "m")
                            .get(1));
            TestClient.text(master, "SET", "added", "1");
            assertHasTheKeys(master);
        });
    }

    /** Throws if a port is in use, before any node can connect to the program that has it. */
    private static void requireFree(List<Integer> ports) {
        for (int port : ports) {
            assertTrue(Ports.isFree(port), "port " + port + " is in use");
        }
    }

    private static void assertHasTheKeys(int port) throws IOException {
        TestClient.text(port, "PING");
        String commands =
                IntStream.rangeClosed(1, KEYS).mapToObj(i -> "GET k" + i + "\n").collect(Collectors.joining());
        String replies =
                Program.of("redis-cli", "-c", "-p", port).input(commands).output();
        assertEquals(
                IntStream.rangeClosed(1, KEYS).mapToObj(Integer::toString).toList(),
                replies.lines()
                        .filter(line -> !line.startsWith("-> Redirected"))
                        .toList());
    }
}
