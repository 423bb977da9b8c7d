package dev.vedette.system.sharding;

import static dev.vedette.testkit.Deployment.awaitAgreement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.net.URI;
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
        try (Deployment cluster = new Deployment(directory)) {
            List<Node> nodes = new ArrayList<>(RedisCli.create(cluster.startClusterNodes(6), 3));
            Node seed = nodes.getFirst();
            URI url = URI.create("redis://" + seed.address());
            writers.add(new VerifyingWriter(ClusterClient.jedis(url)));
            writers.add(new VerifyingWriter(ClusterClient.refreshingLettuce(seed.port())));
            writers.add(new VerifyingWriter(ClusterClient.vertx(seed.port())));
            writers.add(new VerifyingWriter(ClusterClient.ioredis(url)));
            writers.forEach(VerifyingWriter::awaitProgress);

            // redis-cli does not wait until the cluster can lose a voter.
            seed.awaitInfo("cluster", "cluster_voters", "5");
            Node killed = nodes.get(1);
            cluster.setFailureTimeout(5000);
            killed.signal("KILL");
            killed.awaitExit();
            writers.forEach(VerifyingWriter::awaitProgress);
            killed.start();
            killed.awaitServing();
            cluster.setFailureTimeout(15_000);
            killed.awaitUp();
            writers.forEach(VerifyingWriter::awaitProgress);

            List<Node> added = cluster.startClusterNodes(2);
            nodes.addAll(added);
            manage(
                    "add-shard",
                    seed.address(),
                    added.getFirst().address(),
                    added.getLast().address());
            awaitAgreement(nodes);
            String share = slotsOf(added.getFirst());
            assertNotEquals("0", share);
            expectNoErrors("adding a shard");

            manage("rebalance", seed.address(), "--weight", added.getFirst().address() + "=2");
            assertNotEquals(share, slotsOf(added.getFirst()));
            expectNoErrors("rebalancing");

            manage("remove-shard", seed.address(), nodes.get(2).address());
            assertEquals("0", slotsOf(nodes.get(2)));
            expectNoErrors("removing a shard");

            for (VerifyingWriter writer : writers) {
                writer.verifyAll();
            }
        }
    }

    private static void manage(Object... arguments) throws IOException {
        Program.bin("vedette", "cluster", arguments).output();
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
