package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClusterClient;

/** Availability zones, {@code cluster-auto-rejoin}, and the runbook's procedures for shrinking a cluster. */
@CpuHeavy
class ZonesAndShrinkingIT {
    private static final int KEYS = 1000;

    /** {@code make test-drill} uses three, with which the first voters must be replaced. */
    private static final int SHARDS = Integer.getInteger("vedette.zones.shards", 2);

    @TempDir
    Path directory;

    private static String[] inZone(String zone) {
        return new String[] {
            "availability-zone " + zone, "write-quorum majority", "cluster-auto-rejoin yes", "cluster-node-timeout 5000"
        };
    }

    @Test
    @LongRound("QuorumOperationsIT, ControllerSimulationTest")
    void aClusterLosesAZoneWithItsVolumesAndThenShrinks() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = new Deployment(directory)) {
            List<Node> a = deployment.startClusterNodes(SHARDS, inZone("a"));
            deployment.withRunner(InProcess.RUNNER);
            List<Node> b = deployment.startClusterNodes(SHARDS, inZone("b"));
            List<Node> c = deployment.startClusterNodes(SHARDS, inZone("c"));
            Node seed = b.getFirst();
            cluster.expect(0, "would prevent failovers", "create", "--dry-run", a, b);
            // Without zones, this order would put two nodes of zone a in the first shard, and make all of them voters.
            List<Node> all =
                    new ArrayList<>(Stream.of(a, b, c).flatMap(List::stream).toList());
            Collections.swap(all, SHARDS - 1, SHARDS);
            cluster.expect(0, SHARDS + " shards", "create", "--replicas", 2, all);
            try (RedisClusterClient client = cluster.client(seed)) {
                ClusterTool.fill(client, KEYS, 0);
            }
            awaitHealthy(cluster, all);
            assertEquals("b", TestClient.fields(seed.port(), "HELLO").get("availability_zone"));
            for (String command : List.of("SHARDS", "SLOTS")) {
                Eventually.equal(
                        "the zones in " + command,
                        "a".repeat(SHARDS) + "b".repeat(SHARDS) + "c".repeat(SHARDS),
                        () -> zones(cluster.call(c.getLast(), "CLUSTER", command))
                                .sorted()
                                .collect(Collectors.joining()));
            }

            for (Node node : a) {
                node.signal("KILL");
            }
            assertServes(Stream.concat(b.stream(), c.stream()).toList());
            Eventually.holds(
                    "the warning", () -> cluster.expect(1, "Warning: Losing zone b would stop", "status", seed));
            for (Node node : a) {
                Program.shell("rm -rf $1/nodes.conf* $1/*.rdb", node.file(".")).output();
                node.start();
            }
            awaitHealthy(cluster, all);

            List<Node> five = List.of(seed, b.get(1), c.get(0), a.get(0), a.get(1));
            cluster.expect(4, "cannot be reached", "shrink", "--replicas", 0, b);
            cluster.expect(0, "1 shard on 5 nodes", "shrink", "--replicas", 4, five);
            Eventually.equal("the minimum", "3", () -> seed.info("replication", "quorum_min_in_sync"));
            List<Node> three = List.of(replicaAmong(a), replicaAmong(b), c.getFirst());
            cluster.expect(0, "1 shard on 3 nodes", "shrink", "--replicas", 2, three);
            awaitHealthy(cluster, three);
            assertEquals("2", three.getLast().info("replication", "quorum_min_in_sync"));
            assertEquals("3", three.getLast().info("cluster", "cluster_voters"));
            three.getFirst().signal("KILL");
            assertServes(three.subList(1, 3));
        }
    }

    @Test
    void slotsMoveOnlyWhenTheNumberOfShardsChanges() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            List<Node> nodes = deployment.startClusterNodes(4);
            Node seed = nodes.getFirst();
            Path state = directory.resolve("state");
            List<Object> reconcile = List.of("reconcile", "--rebalance-if-grown", "--state-file", state);
            cluster.expect(0, "1 shard on 2", reconcile, nodes.subList(0, 2));
            try (RedisClusterClient client = cluster.client(seed)) {
                ClusterTool.fill(client, KEYS, 4000);
            }
            cluster.call(nodes.get(2), "CONFIG", "SET", "maxmemory", "1");
            cluster.expect(3, "Run the command again", reconcile, nodes);
            cluster.call(nodes.get(2), "CONFIG", "SET", "maxmemory", "0");
            cluster.expect(0, "Moved 8192", reconcile, nodes);
            assertFalse(Files.exists(state));
            cluster.expect(0, "Moved 4096", "rebalance", "--weight", seed.address() + "=3", seed);
            cluster.expect(0, "no slots move", reconcile, nodes);
            cluster.expect(0, "2 shards on 4", "shrink", "--replicas", 1, nodes);
            assertEquals("12288", seed.info("cluster", "cluster_my_slots"));

            List<Node> replicas = List.of(nodes.get(1), nodes.get(3));
            cluster.expect(4, "vedette cluster shrink", reconcile, replicas);
            cluster.call(replicas.getFirst(), "CONFIG", "SET", "maxmemory", "3500000");
            cluster.expect(4, "raise maxmemory", "shrink", "--replicas", 1, replicas);
            cluster.call(replicas.getFirst(), "CONFIG", "SET", "maxmemory", "0");
            cluster.expect(0, "1 shard on 2", "shrink", "--replicas", 1, replicas);
            assertEquals(2 * KEYS, cluster.keys(nodes));
            assertServes(replicas);
            cluster.expect(0, "2 shards on 4", reconcile, nodes);

            // Both servers that stay are in one shard, so one of them must take over the other shard.
            cluster.expect(0, "2 shards on 2", "shrink", "--replicas", 0, replicas);
            assertServes(replicas);
        }
    }

    private static Node replicaAmong(List<Node> zone) throws IOException {
        return zone.get(zone.getFirst().info("replication", "role").equals("master") ? 1 : 0);
    }

    /** Returns the value of every {@code availability-zone} field in a nested reply. */
    private static Stream<String> zones(Reply reply) {
        List<Reply> elements = reply.elements();
        int field = elements.indexOf(Reply.Bulk.of("availability-zone"));
        return field >= 0
                ? Stream.of(String.valueOf(elements.get(field + 1).text()))
                : elements.stream().flatMap(ZonesAndShrinkingIT::zones);
    }

    private static void awaitHealthy(ClusterTool cluster, List<Node> nodes) {
        Eventually.holds("any zone may fail", () -> {
            for (Node node : nodes) {
                assertEquals(String.valueOf(nodes.size()), node.info("cluster", "cluster_known_nodes"));
                assertEquals("3", node.info("replication", "quorum_in_sync_count"));
                assertEquals("1", node.info("replication", "quorum_in_sync_self"));
                String voters = cluster.text(node, "CLUSTER", "VOTERS");
                assertTrue(
                        voters.contains("status:ok")
                                && !voters.contains("zone_warning")
                                && !voters.contains("spreading"),
                        voters);
            }
        });
    }

    /** Waits until these nodes have every key, and confirm a write to each. */
    private static void assertServes(List<Node> nodes) {
        List<byte[][]> writes = IntStream.range(0, KEYS)
                .mapToObj(i -> ByteText.bytes(List.of("SET", "key:" + i, "" + i, "XX")))
                .toList();
        Eventually.equal("the confirmed writes", (long) KEYS, () -> {
            long confirmed = 0;
            for (Node node : nodes) {
                try (TestClient client = node.connect()) {
                    confirmed += client.pipeline(writes).stream()
                            .filter(reply -> "OK".equals(reply.text()))
                            .count();
                }
            }
            return confirmed;
        });
    }
}
