package dev.vedette.vertx.impl;

import static dev.vedette.vertx.impl.QuorumDeployment.send;
import static dev.vedette.vertx.impl.QuorumDeployment.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real stores and voters whose directories are moved or rolled back, and whose copies are all interrupted at once. */
class QuorumDisksIT {
    private static final String AOF = "write-quorum majority\nappendonly yes";

    @TempDir
    Path directory;

    private int copies;

    private Path backUp(QuorumDeployment group, DeployedNode node) {
        group.await("the directory is copied while no file is being replaced", () -> {
            Path copy = directory.resolve("copy" + ++copies);
            for (Path file : QuorumDeployment.files(node.directory())) {
                Files.copy(file, copy.resolve(node.directory().relativize(file)));
            }
        });
        return directory.resolve("copy" + copies);
    }

    private void putInPlace(Path backup, DeployedNode node) throws IOException {
        Files.move(node.directory(), directory.resolve("old" + ++copies));
        Files.move(backup, node.directory());
    }

    private static void crashAll(QuorumDeployment group) throws IOException {
        group.kill(group.servers.toArray(DeployedNode[]::new));
        for (DeployedNode server : group.servers) {
            group.start(server);
        }
    }

    private static void awaitBlocked(QuorumDeployment group, String advice) {
        for (DeployedNode sentinel : group.sentinels) {
            group.await("the status is blocked", () -> {
                Map<String, String> status = status(sentinel);
                assertEquals("blocked", status.get("state"));
                assertTrue(String.valueOf(status.get("advice")).contains(advice), status.toString());
            });
        }
    }

    private static List<DeployedNode> replicas(QuorumDeployment group) {
        DeployedNode master = group.awaitHealthy(3);
        return group.servers.stream().filter(server -> !server.equals(master)).toList();
    }

    private static void awaitClaims(QuorumDeployment group) {
        group.awaitHealthy(3);
        for (DeployedNode server : group.servers) {
            group.await(
                    "the claim",
                    () -> assertTrue(
                            Files.size(server.directory().resolve("quorum-" + server.port() + ".json.copy")) > 0));
        }
    }

    @Test
    void movedDirectoriesServeAgainAndATotalCrashNeedsTheDirective() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, AOF, "voter-election-timeout 600")) {
            group.awaitHealthy(3);
            group.write();
            List<DeployedNode> all = Stream.concat(group.sentinels.stream(), group.servers.stream())
                    .toList();
            group.stop(all.toArray(DeployedNode[]::new));
            for (DeployedNode node : all) {
                putInPlace(backUp(group, node), node);
                group.start(node);
            }
            group.awaitHealthy(3);
            group.write();
            assertFalse(group.log().contains("RECOVER-"), group::log);

            crashAll(group);
            awaitBlocked(group, "RECOVER-SHARD");
            for (DeployedNode server : group.servers) {
                assertEquals("OK", send(server, "CONFIG SET write-quorum-auto-recover yes"));
            }
            group.write();
            assertTrue(group.log().contains("Confirmed writes may be missing"), group::log);
        }
    }

    @Test
    void aRolledBackReplicaIsNotPromotedButFsyncedCopiesSurviveATotalCrash() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, AOF + "\nappendfsync always", "")) {
            awaitClaims(group);
            group.write();
            crashAll(group);
            group.write();

            awaitClaims(group);
            DeployedNode rolledBack = replicas(group).getFirst();
            DeployedNode intact = replicas(group).getLast();
            Path snapshot = backUp(group, rolledBack);
            DeployedNode master = group.write();
            group.kill(master);
            group.kill(rolledBack, intact);
            putInPlace(snapshot, rolledBack);
            group.start(rolledBack);
            awaitBlocked(group, "rolled-back disk");
            group.start(intact);
            group.start(master);
            assertNotEquals(rolledBack, group.write());
        }
    }

    /**
     * The power fails after the master has sent a write, but before its disk has it.
     *
     * @param aheadReturnsLate whether the others first write different data at the same offsets
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatIsAheadOfTheMastersDiskEndsWithTheSameData(boolean aheadReturnsLate) throws IOException {
        String durable = AOF + "\nappendfsync always\nenable-debug-command yes\nwrite-quorum-timeout 600000";
        try (QuorumDeployment group = new QuorumDeployment(directory, durable, "")) {
            awaitClaims(group);
            DeployedNode ahead = replicas(group).getFirst();
            DeployedNode behind = replicas(group).getLast();
            DeployedNode master = group.write();
            Map<Path, byte[]> disk = new HashMap<>();
            assertEquals("OK", send(master, "DEBUG AOF-FLUSH-SLEEP 2000000"));
            try (Socket writer = new Socket(InetAddress.getLoopbackAddress(), master.port())) {
                for (Path file : QuorumDeployment.files(master.directory().resolve("appendonlydir"))) {
                    if (Files.isRegularFile(file)) {
                        disk.put(file, Files.readAllBytes(file));
                    }
                }
                group.partitions.separate(master.port(), behind.port());
                new TestClient(writer).send("SET", "key0", "unconfirmed");
                group.await("the write is sent", () -> assertEquals("unconfirmed", send(ahead, "GET key0")));
                assertEquals(0, writer.getInputStream().available());
                group.kill(master, ahead, behind);
            }
            for (Map.Entry<Path, byte[]> file : disk.entrySet()) {
                Files.write(file.getKey(), file.getValue());
            }
            group.partitions.heal(master.port());

            if (!aheadReturnsLate) {
                group.start(ahead);
            }
            group.start(behind);
            group.start(master);
            for (int i = 0; i < 3; i++) {
                group.write();
            }
            if (aheadReturnsLate) {
                group.start(ahead);
            }
            DeployedNode successor = group.awaitHealthy(3);
            assertEquals(aheadReturnsLate ? "value" : "unconfirmed", send(successor, "GET key0"), group::log);
            for (DeployedNode server : group.servers) {
                assertEquals(send(successor, "DEBUG DIGEST"), send(server, "DEBUG DIGEST"), group::log);
            }
        }
    }

    /** A master that is behind a replica cannot resume after a crash, and this replica could not take over. */
    @Test
    void aReplicaWithPriorityZeroGetsAWriteOnlyAfterTheMastersDisk() throws IOException {
        String durable = AOF + "\nappendfsync always\nenable-debug-command yes";
        try (QuorumDeployment group = new QuorumDeployment(directory, durable, "")) {
            awaitClaims(group);
            DeployedNode standby = replicas(group).getFirst();
            assertEquals("OK", send(standby, "CONFIG SET replica-priority 0"));
            DeployedNode master = group.write();
            assertEquals("OK", send(master, "DEBUG AOF-FLUSH-SLEEP 300000"));
            try (TestClient writer = new TestClient(master.port())) {
                writer.send("SET", "key0", "ordered");
                group.await("the write is sent", () -> assertEquals("ordered", send(standby, "GET key0")));
            }
            StringBuilder disk = new StringBuilder();
            for (Path file : QuorumDeployment.files(master.directory().resolve("appendonlydir"))) {
                disk.append(Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
            }
            assertTrue(disk.toString().contains("ordered"));
        }
    }

    @Test
    void aCopyWithoutPersistenceThatMissedARecoveryIsSavedWhenItReturns() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, "write-quorum majority", "")) {
            List<DeployedNode> replicas = replicas(group);
            DeployedNode survivor = group.write();
            Stream.concat(replicas.stream(), group.sentinels.stream())
                    .forEach(other -> group.partitions.separate(survivor.port(), other.port()));
            group.kill(replicas.toArray(DeployedNode[]::new));
            for (DeployedNode replica : replicas) {
                Files.deleteIfExists(replica.directory().resolve("dump.rdb"));
                group.start(replica);
            }
            String recover = "SENTINEL QUORUM RECOVER-SHARD group 127.0.0.1 "
                    + replicas.getFirst().port() + " FORCE";
            group.await(
                    "the recovery",
                    () -> assertTrue(send(group.sentinels.getFirst(), recover).startsWith("OK")));
            group.await("the empty copy serves", () -> assertEquals("0", send(replicas.getFirst(), "DBSIZE")));
            group.partitions.heal(survivor.port());
            group.awaitHealthy(3);
            String file = String.valueOf(
                    TestClient.info(survivor.port(), "replication").get("replaced_data_file"));
            assertTrue(group.log().contains("saved to " + file), group::log);
            assertTrue(
                    Files.readString(Path.of(file), StandardCharsets.ISO_8859_1).contains("key0"));
        }
    }

    @Test
    void aCompleteSnapshotOutlivesItsMaster() throws IOException {
        try (QuorumDeployment group = new QuorumDeployment(directory, "write-quorum majority", "")) {
            List<DeployedNode> replicas = replicas(group);
            DeployedNode master = group.write();
            for (DeployedNode replica : replicas) {
                assertEquals("OK", send(replica, "CONFIG SET key-load-delay 4000000"));
                assertEquals("OK", send(replica, "CONFIG REWRITE"));
            }
            group.kill(replicas.toArray(DeployedNode[]::new));
            for (DeployedNode replica : replicas) {
                Files.deleteIfExists(replica.directory().resolve("dump.rdb"));
                group.start(replica);
            }
            for (DeployedNode replica : replicas) {
                group.await(
                        "the replica loads",
                        () -> assertTrue(send(replica, "INFO").matches("(?s).*\n(loading:1|master_link_status:up).*")));
            }
            group.kill(master);
            group.startEmpty(master);
            assertNotEquals(master, group.write());
        }
    }
}
