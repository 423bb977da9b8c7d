package dev.vedette.system.sharding;

import static dev.vedette.system.sharding.RedisCli.id;
import static dev.vedette.system.sharding.RedisCli.redisCli;
import static dev.vedette.testkit.Deployment.awaitAgreement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Takes one cluster through every change that {@code redis-cli --cluster} offers. */
@CpuHeavy
class RedisCliIT {

    private static final int KEYS = 1000;

    /** The slot of the hash tag {b}, which the first master gets. */
    private static final String SLOT = "3300";

    @Test
    void everySubcommandWorksAndKeepsTheKeys(@TempDir Path directory) throws IOException {
        try (Deployment cluster = new Deployment(directory)) {
            List<Node> nodes = new ArrayList<>(RedisCli.create(cluster.startClusterNodes(3, "appendonly yes"), 3));
            Node first = nodes.getFirst();
            String seed = first.address();
            try (RedisClusterClient client = RedisClusterClient.create(HostAndPort.from(seed))) {
                for (int i = 0; i < KEYS; i++) {
                    client.set(key(i), "value" + i);
                }
                assertTrue(redisCli("info", seed).contains(KEYS + " keys in 3 masters"));

                Node added = cluster.startClusterNodes(1, "appendonly yes").getFirst();
                redisCli("add-node", added.address(), seed);
                nodes.add(added);
                awaitAgreement(nodes);
                reshard(first, added, 20);

                String weight = id(added) + "=0.005";
                redisCli("rebalance", seed, "--cluster-threshold", "0.01", "--cluster-weight", weight);
                assertTrue(Integer.parseInt(added.info("cluster", "cluster_my_slots")) > 20);

                splitSlotAndFix(first, nodes.get(1), 2);
                splitSlotAndFix(first, nodes.get(1), 8);

                reshard(added, first, Integer.parseInt(added.info("cluster", "cluster_my_slots")));
                added.awaitInfo("replication", "role", "slave");
                added.awaitUp(); // as in Redis, CLUSTER RESET is refused while a node loads
                publishReachesEveryNode(nodes);
                redisCli("del-node", seed, id(added));
                nodes.remove(added);
                awaitAgreement(nodes);
                assertEquals("1", added.info("cluster", "cluster_known_nodes"));

                reshardAndCrash(nodes);
                assertTrue(check(first).contains(KEYS + " keys in 3 masters"));
                for (int i = 0; i < KEYS; i++) {
                    assertEquals("value" + i, client.get(key(i)));
                }
            }
        }
    }

    /** Kills all nodes right after the last reply. */
    private static void reshardAndCrash(List<Node> nodes) throws IOException {
        Node to = nodes.getLast();
        int slots = Integer.parseInt(to.info("cluster", "cluster_my_slots")) + 30;
        redisCli(
                "reshard",
                to.address(),
                "--cluster-from",
                id(nodes.getFirst()),
                "--cluster-to",
                id(to),
                "--cluster-slots",
                30);
        for (Node node : nodes.reversed()) {
            node.signal("KILL");
        }
        for (Node node : nodes) {
            node.start();
        }
        awaitAgreement(nodes);
        to.awaitInfo("cluster", "cluster_my_slots", Integer.toString(slots));
    }

    private static String key(int number) {
        return (number < 10 ? "{b}" : "key") + number;
    }

    private static String check(Node node) {
        return Eventually.match(
                "the check passes", () -> redisCli("check", node.address()), output -> !output.contains("[ERR]"));
    }

    private static void reshard(Node from, Node to, int slots) throws IOException {
        check(from);
        redisCli(
                "reshard",
                from.address(),
                "--cluster-from",
                id(from),
                "--cluster-to",
                id(to),
                "--cluster-slots",
                slots);
        check(from);
    }

    /** Leaves the slot as an interrupted reshard would, with some of its ten keys moved. */
    private static void splitSlotAndFix(Node from, Node to, int moved) throws IOException {
        check(from);
        assertEquals("OK", TestClient.text(to.port(), "CLUSTER", "SETSLOT", SLOT, "IMPORTING", id(from)));
        assertEquals("OK", TestClient.text(from.port(), "CLUSTER", "SETSLOT", SLOT, "MIGRATING", id(to)));
        for (int i = 0; i < moved; i++) {
            assertEquals(
                    "OK", TestClient.text(from.port(), "MIGRATE", "127.0.0.1", "" + to.port(), key(i), "0", "60000"));
        }
        redisCli("fix", from.address());
        assertFalse(check(from).contains("[WARNING]"));
        Node withMostKeys = moved > 5 ? to : from;
        assertEquals("10", TestClient.text(withMostKeys.port(), "CLUSTER", "COUNTKEYSINSLOT", SLOT));
    }

    /** Each node publishes once, and each must get each message exactly once. */
    private static void publishReachesEveryNode(List<Node> nodes) throws IOException {
        List<TestClient> subscribers = new ArrayList<>();
        for (Node node : nodes) {
            subscribers.add(node.connect());
            subscribers.getLast().call("SUBSCRIBE", "news");
        }
        for (Node node : nodes) {
            assertEquals("1", TestClient.text(node.port(), "PUBLISH", "news", node.address()));
            for (TestClient subscriber : subscribers) {
                assertEquals(
                        Reply.Bulk.of(node.address()),
                        subscriber.read().elements().get(2));
            }
        }
        for (TestClient subscriber : subscribers) {
            subscriber.close();
        }
    }
}
