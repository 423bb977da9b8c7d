package dev.vedette.system.nodes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.TestClient;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMemoryIT {

    private static final List<Integer> FOUNDERS = List.of(1, 2, 3);

    /** A plain server accepts more than this on the same machine. */
    private static final long ROOM_FOR_DATA = 250L << 20;

    @Test
    void aNodeLeavesMemoryForTheOtherPartsOfItsProcess(@TempDir Path root) throws Exception {
        try (NodeGroup group = new NodeGroup(root, "127.0.47")) {
            group.adjustment = program -> program.javaOptions("-XX:TieredStopAtLevel=1 -XX:MaxRAM=512m");
            for (int node : FOUNDERS) {
                group.start(node, FOUNDERS, "--maxmemory", "400mb", "--no-console");
            }
            group.awaitHealthy();
            try (TestClient client = new TestClient(new Socket(group.host(1), group.serverPort))) {
                client.call("AUTH", group.password);
                long effective = Long.parseLong(client.info("memory", "maxmemory_effective"));
                assertTrue(effective > ROOM_FOR_DATA / 2 && effective <= ROOM_FOR_DATA, effective + " bytes");
            }
        }
    }
}
