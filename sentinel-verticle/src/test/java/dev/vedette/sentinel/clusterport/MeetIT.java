package dev.vedette.sentinel.clusterport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.topology.local.ToVoter;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Founding, joining and recovering, with simulated stores. */
class MeetIT {

    private SimulatedCluster cluster;

    @BeforeEach
    void create(@TempDir Path home) {
        cluster = new SimulatedCluster(home, 60_000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static void awaitOneCluster(List<SimulatedNode> nodes, int members, int voters) {
        Eventually.holds("one cluster", () -> {
            for (SimulatedNode node : nodes) {
                assertEquals(nodes.getFirst().map, node.map);
                assertEquals(members, node.map.nodes().size());
                assertEquals(voters, node.map.voters().size());
            }
        });
    }

    private static void assertFails(String message, Future<String> reply) {
        String actual =
                String.valueOf(assertThrows(ReplyException.class, reply::await).getMessage());
        assertTrue(actual.contains(message), actual);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chain", "to one", "from one", "mutual"})
    void concurrentMeetsFoundOneCluster(String shape) {
        List<SimulatedNode> nodes = cluster.start(shape.equals("mutual") ? 2 : 4);
        cluster.await(() -> Future.all(IntStream.range(shape.equals("mutual") ? 0 : 1, nodes.size())
                .mapToObj(i -> switch (shape) {
                    case "chain" -> cluster.meet(nodes.get(i - 1), nodes.get(i));
                    case "to one" -> cluster.meet(nodes.get(i), nodes.getFirst());
                    case "from one" -> cluster.meet(nodes.getFirst(), nodes.get(i));
                    default -> cluster.meet(nodes.get(i), nodes.get(1 - i));
                })
                .toList()));
        awaitOneCluster(nodes, nodes.size(), nodes.size() - 1);
        assertEquals(0, nodes.getFirst().map.generation());
    }

    @Test
    void meetRepliesOnlyWhenTheClusterHasItsVoters() {
        List<SimulatedNode> nodes = cluster.start(3);
        cluster.meet(nodes.get(1), nodes.getFirst()).await();
        cluster.meet(nodes.getLast(), nodes.getFirst()).await();

        assertEquals(3, nodes.getLast().map.voters().size());
    }

    @Test
    void twoClustersNeverMerge() {
        List<SimulatedNode> nodes = cluster.start(4);
        cluster.meet(nodes.get(0), nodes.get(1)).await();
        cluster.meet(nodes.get(2), nodes.get(3)).await();
        assertFails("it belongs to cluster " + nodes.get(2).map.clusterId(), cluster.meet(nodes.get(1), nodes.get(2)));
        awaitOneCluster(nodes.subList(0, 2), 2, 1);
        awaitOneCluster(nodes.subList(2, 4), 2, 1);
    }

    @Test
    void aNodeThatStartsAfterTheMeetStillJoins() {
        SimulatedNode early = cluster.start(1).getFirst();
        SimulatedNode late = cluster.newNode();
        assertEquals("OK", cluster.meet(early, late).await());
        assertTrue(early.map.voters().isEmpty());
        cluster.start(late);
        awaitOneCluster(List.of(early, late), 2, 1);
    }

    @Test
    void recoveryNeedsALostMajorityAndOutbidsItsReturn() {
        List<SimulatedNode> nodes = cluster.start(3);
        SimulatedNode survivor = nodes.getFirst();
        cluster.meet(survivor, nodes.get(1)).await();
        cluster.meet(survivor, nodes.get(2)).await();
        awaitOneCluster(nodes, 3, 3);
        awaitStatus(survivor, "status:ok");
        assertFails("no recovery is needed", cluster.ask(survivor, new ToVoter.RecoverVoters(true)));

        nodes.subList(1, 3).forEach(cluster::stop);
        awaitStatus(survivor, "run CLUSTER RECOVER-VOTERS");
        assertFails("add FORCE", cluster.ask(survivor, new ToVoter.RecoverVoters(false)));
        cluster.ask(survivor, new ToVoter.RecoverVoters(true)).await();
        awaitStatus(survivor, "status:ok");

        nodes.subList(1, 3).forEach(cluster::start);
        awaitOneCluster(nodes, 3, 3);
        assertTrue(nodes.getLast().map.generation() > 0);
    }

    private void awaitStatus(SimulatedNode node, String text) {
        Eventually.match(text, () -> cluster.ask(node, new ToVoter.Status()).await(), status -> status.contains(text));
    }
}
