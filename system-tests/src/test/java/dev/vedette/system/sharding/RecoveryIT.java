package dev.vedette.system.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A power loss truncates the AOFs of the two current copies, while the third server has an intact but outdated one. */
@CpuHeavy
class RecoveryIT {
    @TempDir
    Path home;

    private static String send(Node node, String command) throws IOException {
        try (TestClient client = node.connect()) {
            return String.valueOf(client.call(command.split(" ", -1)).text());
        }
    }

    private static void await(Node node, String command, String part) {
        Eventually.holds(command + " on " + node, () -> {
            String reply = send(node, command);
            assertTrue(reply.contains(part), reply);
        });
    }

    /** Stops all servers. The last lacks the key "paid", and the others lose the end of their AOFs. */
    private static void cutPower(List<Node> nodes) throws IOException {
        Node master = nodes.getFirst();
        write(master, "old", 2);
        nodes.getLast().signal("KILL");
        write(master, "paid", 1);
        write(master, "last", 1);
        nodes.get(1).signal("KILL");
        master.signal("KILL");
        for (Node node : nodes.subList(0, 2)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(node.file("appendonlydir"), "*.incr.aof")) {
                for (Path file : files) {
                    truncateAtLastKey(file);
                }
            }
        }
    }

    private static void truncateAtLastKey(Path file) throws IOException {
        int length = Files.readString(file).indexOf("last");
        if (length >= 0) {
            try (RandomAccessFile aof = new RandomAccessFile(file.toFile(), "rw")) {
                aof.setLength(length);
            }
        }
    }

    private static void write(Node master, String key, int replicas) {
        Eventually.holds(key + " is fsynced", () -> {
            try (TestClient client = master.connect()) {
                assertEquals("OK", client.call("SET", key, "value").text());
                assertEquals(
                        new Reply.Array(List.of(new Reply.Int(1), new Reply.Int(replicas))),
                        client.call("WAITAOF", "1", "" + replicas, "5000"));
            }
        });
    }

    private static void start(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            node.start();
        }
    }

    private static Path keptFile(Node loser) {
        loser.awaitUp();
        return Path.of(Objects.requireNonNull(
                TestClient.info(loser.port(), "replication").get("replaced_data_file")));
    }

    /** Checks that the outdated copy ranks last, and then promotes it by name. */
    private static void promoteOutdated(Node voter, String command, Node outdated) {
        await(voter, command + " DRYRUN", "copy2:address=" + outdated.address() + ",in_sync=no,evidence=history");
        await(voter, command + " 127.0.0.1 1", "That server is not ready");
        await(voter, command + " 127.0.0.1 " + outdated.port(), "Promoted " + outdated.address());
        Eventually.holds("the named copy serves", () -> assertEquals("0", send(outdated, "EXISTS paid")));
    }

    @Test
    void aGroupRanksTruncatedCopiesFirstAndKeepsThemIfAnotherIsNamed() throws IOException {
        try (Deployment group = InProcess.deployment(home)) {
            Node master = group.startGroup(2, "write-quorum majority", "appendonly yes");
            List<Node> nodes = group.servers();
            List<Node> sentinels = group.startSentinels(3, 2);
            master.awaitInfo("replication", "quorum_in_sync_count", "3");
            cutPower(nodes);
            start(nodes);

            // The evidence survives a second restart.
            await(sentinels.getFirst(), "SENTINEL QUORUM RECOVER-SHARD mymaster DRYRUN", "refusal:\r\n");
            master.signal("KILL");
            master.start();

            // A directory in the place of its file makes one loser's save fail.
            Node blocked = nodes.get(1);
            Map<String, String> position = TestClient.info(blocked.port(), "replication");
            Path obstacle = Files.createDirectory(blocked.file(
                    "replaced-" + position.get("master_replid") + "-" + position.get("master_repl_offset") + ".rdb"));
            Node outdated = nodes.getLast();
            promoteOutdated(sentinels.getFirst(), "SENTINEL QUORUM RECOVER-SHARD mymaster", outdated);
            await(blocked, "INFO replication", "replaced_data_error:Full resync refused");
            await(blocked, "INFO keyspace", "keys=2");
            Files.delete(obstacle);
            assertEquals(obstacle, keptFile(blocked));

            Program.bin("vedette", "restore", keptFile(master), "--yes", "--allow-memory-only", "-p", outdated.port())
                    .in(home)
                    .output();
            assertEquals("value", send(outdated, "GET paid"));
        }
    }

    @Test
    @LongRound("the same for a group, ClusterFailoverIT")
    void aClusterDoesTheSameAndNeedsNoOperatorWithoutAWriteQuorum() throws IOException {
        try (Deployment cluster = new Deployment(home)) {
            List<Node> nodes = cluster.startClusterNodes(3, "appendonly yes", "cluster-node-timeout 120000");
            Node first = nodes.getFirst();
            assertEquals("OK", send(first, "CLUSTER ADDSLOTSRANGE 0 16383"));
            String clusterPort = TestClient.list(first.port(), "CONFIG", "GET", "cluster-port")
                    .getLast();
            for (Node other : nodes.subList(1, 3)) {
                assertEquals("OK", send(other, "CLUSTER MEET 127.0.0.1 " + first.port() + " " + clusterPort));
                await(other, "CLUSTER REPLICATE " + RedisCli.id(first), "OK");
            }
            first.awaitInfo("cluster", "cluster_voters", "3");
            cutPower(nodes);
            start(nodes);
            await(first, "GET paid", "value");

            assertEquals("OK", send(first, "FLUSHALL"));
            assertEquals("OK", send(first, "CONFIG SET write-quorum majority"));
            first.awaitInfo("replication", "quorum_in_sync_count", "3");
            cutPower(nodes);
            start(nodes);
            Node outdated = nodes.getLast();
            promoteOutdated(first, "CLUSTER RECOVER-SHARD", outdated);

            Path scratch = Files.createDirectory(home.resolve("scratch"));
            Files.copy(keptFile(first), scratch.resolve("dump.rdb"));
            Deployment.awaitAgreement(nodes);
            nodes.get(1).awaitUp();
            try (Node source = InProcess.server(Maker.VEDETTE, scratch)) {
                await(source, "GET paid", "value");
                RedisCli.redisCli(
                        "import",
                        outdated.address(),
                        "--cluster-from",
                        source.address(),
                        "--cluster-copy",
                        "--cluster-replace");
            }
            assertEquals("value", send(outdated, "GET paid"));
        }
    }
}
