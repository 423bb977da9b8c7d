package dev.vedette.system.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The control plane of cluster mode, with real servers. */
@CpuHeavy
class ClusterFailoverIT {

    /** A key in slot 0. */
    private static final String KEY = "{06S}";

    @Test
    void aKilledMasterIsReplacedAndTheClusterSurvivesAPlannedFailoverAndARestart(@TempDir Path home)
            throws IOException {
        try (Deployment cluster = new Deployment(home)) {
            List<Node> nodes = RedisCli.create(cluster.startClusterNodes(6, "appendonly yes"), 3);
            Node master = nodes.getFirst();
            Node replica = replicaOf(master, nodes);
            nodes.getLast().awaitInfo("cluster", "cluster_voters", "5");
            try (TestClient client = master.connect()) {
                client.call("SET", KEY, "a");
                assertEquals("1", client.text("WAIT", "1", "60000"));
            }

            try (TestClient subscriber = replica.connect()) {
                subscriber.call("SUBSCRIBE", "news");
                cluster.setFailureTimeout(5000);
                master.signal("KILL");
                reply(nodes.get(1), "PUBLISH", "news", "before the failover");
                assertEquals(
                        "before the failover",
                        subscriber.read().elements().get(2).text());
            }
            Eventually.equal("a write on the replica", "2", () -> reply(replica, "APPEND", KEY, "b"));
            awaitRedirect(nodes.get(1), replica);

            master.start();
            master.awaitServing();
            master.awaitInfo("replication", "role", "slave");
            master.awaitSynced(replica);
            Eventually.holds("the planned failover", () -> {
                if (!master.info("replication", "role").equals("master")) {
                    reply(master, "CLUSTER", "FAILOVER");
                }
                assertEquals("ab", reply(master, "GET", KEY));
            });
            awaitRedirect(replica, master);

            for (Node node : nodes) {
                node.signal("KILL");
            }
            for (Node node : nodes) {
                node.start();
            }
            Deployment.awaitAgreement(nodes);
            Eventually.equal(
                    "the value after the restart",
                    "ab",
                    () -> Program.of("redis-cli", "-c", "-p", nodes.get(1).port(), "GET", KEY)
                            .output()
                            .strip());
            for (Node node : nodes) {
                assertEquals("", node.standardError());
                assertTrue(!node.log().contains("org.apache.ratis"), node.log());
            }
        }
    }

    @Test
    void withAWriteQuorumAConfirmedWriteSurvivesAndAShardWithoutACopyWaitsForRecovery(@TempDir Path home)
            throws IOException {
        try (Deployment cluster = InProcess.deployment(home)) {
            List<Node> nodes =
                    cluster.startClusterNodes(3, "cluster-node-timeout 5000", "write-quorum majority", "save \"\"");
            Node master = nodes.getFirst();
            assertEquals("OK", reply(master, "CLUSTER", "ADDSLOTSRANGE", "0", "16383"));
            for (Node other : nodes.subList(1, 3)) {
                assertEquals("OK", meet(other, master));
                assertEquals("OK", reply(other, "CLUSTER", "REPLICATE", RedisCli.id(master)));
            }
            awaitVoters(master, 3);
            master.awaitInfo("replication", "quorum_in_sync_count", "3");
            assertEquals("OK", reply(master, "SET", KEY, "confirmed"));
            String needless = reply(master, "CLUSTER", "RECOVER-SHARD");
            assertTrue(needless.contains("no recovery is needed"), needless);

            Node successor = nodes.getLast();
            assertEquals("OK", reply(successor, "ACL", "SETUSER", "default", "-replconf"));
            assertEquals("OK", reply(successor, "CLUSTER", "FAILOVER"));
            successor.awaitLog("it could not query this replica");
            assertEquals("OK", reply(successor, "ACL", "SETUSER", "default", "+replconf"));

            master.signal("KILL");
            Eventually.match(
                    "the confirmed write on a new master",
                    () -> nodes.subList(1, 3).stream()
                            .map(node -> reply(node, "GET", KEY))
                            .toList(),
                    replies -> replies.contains("confirmed"));

            nodes.get(1).signal("KILL");
            nodes.get(2).signal("KILL");
            for (Node node : nodes) {
                node.start();
            }
            Eventually.match(
                    "the shard is marked as failed",
                    () -> reply(master, "CLUSTER", "INFO"),
                    info -> info.contains("cluster_slots_fail:16384"));
            Eventually.match(
                    "the recovery",
                    () -> reply(master, "CLUSTER", "RECOVER-SHARD"),
                    reply -> reply.startsWith("Promoted"));
            Deployment.awaitAgreement(nodes);
        }
    }

    @Test
    @LongRound("the other methods, ControllerSimulationTest")
    void forceNeedsNoMasterTakeoverNeedsNoMajorityAndALoadingNodeIsNotOnline(@TempDir Path home) throws IOException {
        // The timeout is so long that no automatic failover can explain a promotion.
        try (Deployment cluster = new Deployment(home)) {
            List<Node> nodes = cluster.startClusterNodes(3, "cluster-node-timeout 900000");
            Node first = nodes.get(0);
            Node second = nodes.get(1);
            Node third = nodes.get(2);
            Program.bin(
                            "vedette",
                            "cluster",
                            "create",
                            "--replicas",
                            2,
                            nodes.stream().map(Node::address).toList())
                    .output();
            // At 30 ms per key, the load outlasts any wait, until the test removes the delay.
            String fill = "for i = 1, 10000 do redis.call('SET', '{filler}' .. i, i) end return redis.call('PING')";
            assertEquals("PONG", reply(first, "EVAL", fill, "1", "{filler}"));
            assertEquals("OK", reply(first, "SET", KEY, "a"));
            third.awaitSynced(first);
            assertEquals("OK", reply(third, "SAVE"));
            third.signal("KILL");
            third.start("--key-load-delay", "30000", "--loading-process-events-interval-bytes", "1024");
            third.awaitInfo("persistence", "loading", "1");
            assertEquals("loading", health(third, third));
            Eventually.equal("the health on another node", "loading", () -> health(first, third));
            assertEquals("OK", reply(third, "CONFIG", "SET", "key-load-delay", "0"));
            Eventually.equal("the health after loading", "online", () -> health(first, third));
            second.awaitSynced(first);
            third.awaitSynced(first);
            // FORCE needs the restarted node's vote, and its voter starts later than its store.
            awaitVoters(third, 3);

            first.signal("STOP");
            promote(second, "FORCE");
            Eventually.equal("a write after FORCE", "2", () -> reply(second, "APPEND", KEY, "b"));
            third.awaitSynced(second);

            second.signal("STOP");
            promote(third, "TAKEOVER");
            Eventually.equal("a write after TAKEOVER", "3", () -> reply(third, "APPEND", KEY, "c"));
            for (Node node : List.of(first, second)) {
                node.signal("CONT");
                awaitRedirect(node, third);
                node.awaitSynced(third);
            }
        }
    }

    /** An attempt gives up after some seconds, which an election on a busy machine may exceed. */
    private static void promote(Node replica, String mode) {
        Eventually.holds(mode, () -> {
            reply(replica, "CLUSTER", "FAILOVER", mode);
            Eventually.holds(
                    Duration.ofSeconds(20),
                    "the promotion",
                    () -> assertEquals("master", replica.info("replication", "role")));
        });
    }

    private static String health(Node asked, Node node) throws IOException {
        try (TestClient client = asked.connect()) {
            return client.call("CLUSTER", "SHARDS").elements().stream()
                    .flatMap(shard -> shard.elements().getLast().elements().stream())
                    .filter(fields -> fields.elements().get(3).equals(new Reply.Int(node.port())))
                    .map(fields -> String.valueOf(fields.elements().getLast().text()))
                    .findAny()
                    .orElseThrow();
        }
    }

    @Test
    void theClusterPortRequiresThePasswordAndSpeaksTls(@TempDir Path home) throws Exception {
        List<String> config = new ArrayList<>(Certificates.in(Files.createDirectories(home.resolve("tls")))
                .issue("node")
                .directives("node"));
        config.addAll(List.of("tls-cluster yes", "requirepass secret"));
        try (Deployment cluster = InProcess.deployment(home)) {
            List<Node> nodes = cluster.startClusterNodes(2, config.toArray(String[]::new));
            try (TestClient first = nodes.getFirst().connect();
                    TestClient second = nodes.getLast().connect()) {
                first.call("AUTH", "secret");
                second.call("AUTH", "secret");
                String port = Files.readAllLines(nodes.getLast().file("node.conf")).stream()
                        .filter(line -> line.startsWith("cluster-port "))
                        .findAny()
                        .orElseThrow()
                        .replaceAll("\\D", "");
                String[] meet = {
                    "CLUSTER",
                    "MEET",
                    "127.0.0.1",
                    String.valueOf(nodes.getLast().port()),
                    port
                };

                first.call("CONFIG", "SET", "masterauth", "wrong");
                String refused = String.valueOf(first.call(meet).text());
                assertTrue(refused.contains("WRONGPASS"), refused);
                first.call("CONFIG", "SET", "masterauth", "secret");
                assertEquals("OK", first.text(meet));
                assertEquals(2, second.text("CLUSTER", "NODES").lines().count());

                try (TestClient plain = new TestClient(Integer.parseInt(port))) {
                    plain.send("AUTH", "secret");
                    assertTrue(!plain.readToEnd().contains("OK"));
                }
            }
        }
    }

    /** Returns the text of the reply, also of an error. */
    private static String reply(Node node, String... command) {
        try (TestClient client = node.connect()) {
            return String.valueOf(client.call(command).text());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String meet(Node node, Node other) {
        String clusterPort =
                TestClient.list(other.port(), "CONFIG", "GET", "cluster-port").getLast();
        return reply(node, "CLUSTER", "MEET", "127.0.0.1", String.valueOf(other.port()), clusterPort);
    }

    private static Node replicaOf(Node master, List<Node> nodes) {
        return nodes.stream()
                .filter(node -> String.valueOf(master.port())
                        .equals(TestClient.info(node.port(), "replication").get("master_port")))
                .findAny()
                .orElseThrow();
    }

    private static void awaitVoters(Node node, int count) {
        Eventually.match(
                count + " responsive voters",
                () -> reply(node, "CLUSTER", "VOTERS"),
                status -> status.contains("status:ok")
                        && status.contains("unresponsive:\r\n")
                        && status.lines()
                                .anyMatch(line -> line.startsWith("voters:") && line.split(" ", -1).length == count));
    }

    private static void awaitRedirect(Node from, Node to) {
        Eventually.equal("the redirection", "MOVED 0 " + to.address(), () -> reply(from, "GET", KEY));
    }
}
