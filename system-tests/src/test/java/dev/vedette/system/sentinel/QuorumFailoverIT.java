package dev.vedette.system.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Quorum mode with real processes, beside a Redis replica and a Redis sentinel, with the event bus as the only carrier. */
class QuorumFailoverIT {

    private static final int WRITES = 200;

    @TempDir
    Path directory;

    @Test
    void noWriteIsLostWhenTheMasterAndTheRaftLeaderDieTogether() throws IOException {
        try (Deployment group = new Deployment(directory)) {
            Node master = group.startGroup(2);
            String follow = "replicaof 127.0.0.1 " + master.port();
            Node redisReplica = group.withMaker(Maker.REDIS).startServer(follow, "replica-priority 1");
            redisReplica.awaitUp();
            List<Node> voters = startVoters(group.withMaker(Maker.VEDETTE));
            Node redisSentinel = sentinel(group.withMaker(Maker.REDIS));
            redisSentinel.start();
            for (Node voter : voters) {
                Eventually.equal(
                        "the other sentinels", "3", () -> describe(voter).getOrDefault("num-other-sentinels", ""));
                assertEquals("off", status(voter).get("state"));
                assertFalse(loadedRaft(voter));
            }

            assertEquals("OK", TestClient.text(master.port(), "CONFIG", "SET", "write-quorum", "majority"));
            master.awaitInfo("replication", "quorum_in_sync_count", "3");
            for (Node voter : voters) {
                Eventually.match(
                        voter + " reaches all voters",
                        () -> voter.info("sentinel", "quorum0"),
                        line -> line.contains("voters=3,voters_reachable=3,majority=1"));
                assertTrue(loadedRaft(voter));
            }
            try (TestClient client = master.connect()) {
                for (int i = 0; i < WRITES; i++) {
                    client.text("INCR", "counter");
                }
            }
            Node leader = Eventually.match(
                            "one voter leads",
                            () -> voters.stream()
                                    .filter(voter ->
                                            "leader".equals(describe(voter).get("quorum-role")))
                                    .toList(),
                            leaders -> leaders.size() == 1)
                    .getFirst();
            for (Node sentinel : group.sentinels()) {
                assertEquals(
                        "OK",
                        TestClient.text(
                                sentinel.port(), "SENTINEL", "SET", "group", "down-after-milliseconds", "2000"));
            }
            leader.signal("KILL");
            master.signal("KILL");

            voters.remove(leader);
            for (Node voter : voters) {
                voter.awaitLog("+switch-master group 127.0.0.1 " + master.port());
                Eventually.match(
                        "the script has run", () -> Files.readString(voter.file("switched")), text -> !text.isEmpty());
                assertFalse(voter.log().contains("+vote-for-leader"), voter.log());
            }
            String port = TestClient.list(voters.getFirst().port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "group")
                    .getLast();
            assertNotEquals(String.valueOf(redisReplica.port()), port);
            Eventually.equal(
                    "the counter", "" + WRITES, () -> TestClient.text(Integer.parseInt(port), "GET", "counter"));
            redisReplica.awaitInfo("replication", "master_port", port);
            Eventually.equal(
                    "the Redis sentinel's master",
                    port,
                    () -> describe(redisSentinel).getOrDefault("port", ""));
        }
    }

    private List<Node> startVoters(Deployment group) throws IOException {
        Path cluster = Checkout.clusterConfig(
                directory, "quorum-" + ProcessHandle.current().pid());
        Path secret = Files.writeString(directory.resolve("secret"), "a secret that only this test's members have");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        Path script = Files.writeString(directory.resolve("reconfig.sh"), "#!/bin/sh\necho \"$@\" >> switched\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        List<Node> voters = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Node voter = sentinel(
                    group,
                    "sentinel client-reconfig-script group " + script,
                    "user default on nopass &* +@all -sentinel|voter -sentinel|is-master-down-by-addr");
            voter.setVariable("VEDETTE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=classes");
            voter.start("--cluster-config", cluster.toString(), "--cluster-secret-file", secret.toString());
            voters.add(voter);
        }
        return voters;
    }

    private static Node sentinel(Deployment group, String... more) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "sentinel monitor group 127.0.0.1 " + group.first().port() + " 2",
                // Lowered just before the kill, so that a master which is short of CPU is not replaced earlier.
                "sentinel down-after-milliseconds group 60000"));
        lines.addAll(List.of(more));
        return group.add(Node.Kind.SENTINEL, lines.toArray(String[]::new));
    }

    private static boolean loadedRaft(Node sentinel) throws IOException {
        String classes = Files.readString(sentinel.file("classes"));
        assertTrue(classes.contains("dev.vedette.sentinel.decide.Sentinel "));
        return classes.contains("org.apache.ratis") || classes.contains("dev.vedette.consensus");
    }

    private static Map<String, String> describe(Node sentinel) {
        return TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", "group");
    }

    private static Map<String, String> status(Node sentinel) {
        return TestClient.fields(sentinel.port(), "SENTINEL", "QUORUM", "STATUS", "group");
    }
}
