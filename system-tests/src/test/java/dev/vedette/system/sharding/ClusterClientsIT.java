package dev.vedette.system.sharding;

import static dev.vedette.system.sharding.ShardedCluster.address;
import static dev.vedette.system.sharding.ShardedCluster.awaitAgreement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four libraries write and verify through every change of a cluster's shape. No acknowledged write may be lost. */
@CpuHeavy
@Needs({Need.REDIS, Need.NODE})
class ClusterClientsIT {

    private final List<VerifyingWriter> writers = new ArrayList<>();

    @AfterEach
    void closeClients() {
        writers.forEach(VerifyingWriter::close);
    }

    @Test
    void clientsFollowAFailoverAndEveryMoveOfSlots(@TempDir Path directory) throws Exception {
        try (ShardedCluster cluster = new ShardedCluster(directory, Maker.VEDETTE)) {
            List<Node> nodes = new ArrayList<>(cluster.create(3, 1));
            Node seed = nodes.getFirst();
            writers.add(new VerifyingWriter(ClusterClient.jedis(seed.port())));
            writers.add(new VerifyingWriter(ClusterClient.lettuce(seed.port())));
            writers.add(new VerifyingWriter(ClusterClient.vertx(seed.port())));
            writers.add(new VerifyingWriter(ClusterClient.ioredis(seed.port())));
            writers.forEach(VerifyingWriter::awaitProgress);

            Node killed = nodes.get(1);
            ShardedCluster.setNodeTimeout(nodes, 5000);
            killed.signal("KILL");
            killed.awaitExit();
            writers.forEach(VerifyingWriter::awaitProgress);
            killed.start();
            killed.awaitServing();
            ShardedCluster.setNodeTimeout(nodes, 15_000);
            killed.awaitUp();
            writers.forEach(VerifyingWriter::awaitProgress);

            List<Node> added = cluster.start(2);
            nodes.addAll(added);
            manage("add-shard", address(seed), address(added.getFirst()), address(added.getLast()));
            awaitAgreement(nodes);
            String share = slotsOf(added.getFirst());
            assertNotEquals("0", share);
            expectNoErrors("adding a shard");

            manage("rebalance", address(seed), "--weight", address(added.getFirst()) + "=2");
            assertNotEquals(share, slotsOf(added.getFirst()));
            expectNoErrors("rebalancing");

            manage("remove-shard", address(seed), address(nodes.get(2)));
            assertEquals("0", slotsOf(nodes.get(2)));
            expectNoErrors("removing a shard");

            for (VerifyingWriter writer : writers) {
                writer.verifyAll();
            }
        }
    }

    private static void manage(Object... arguments) throws IOException {
        List<Object> line = new ArrayList<>(List.of(arguments));
        line.addFirst("cluster");
        Program.bin("vedette", line.toArray()).output();
    }

    private static String slotsOf(Node node) throws IOException {
        return node.info("cluster", "cluster_my_slots");
    }

    private void expectNoErrors(String step) {
        for (VerifyingWriter writer : writers) {
            assertEquals(List.of(), writer.awaitProgress(), writer + " while " + step);
        }
    }
}
