package dev.vedette.system.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Performs the operations of the runbook. None may lose an acknowledged write or need a RECOVER command. */
record Drill(Fleet fleet, Procedures procedures, Ledger ledger, Random random) {

    enum Operation {
        STOP_AND_START,
        ROLLING_RESTART,
        PASSWORD,
        CERTIFICATES,
        FULL_DISK,
        REPLACED_DISK,
        REPLICAS,
        GROW_AND_SHRINK,
        QUORUM_OFF_AND_ON,
        RESTORE
    }

    void perform(Operation operation) throws Exception {
        switch (operation) {
            case STOP_AND_START -> stopAndStart();
            case ROLLING_RESTART -> rollingRestart();
            case PASSWORD -> fleet.rotatePassword();
            case CERTIFICATES -> fleet.rotateCertificates();
            case FULL_DISK -> fillDisk();
            case REPLACED_DISK -> replaceDisks();
            case REPLICAS -> addAndRemoveReplica();
            case GROW_AND_SHRINK -> {
                procedures.grow();
                awaitHealthy();
                procedures.shrink();
            }
            case QUORUM_OFF_AND_ON -> switchQuorum();
            case RESTORE -> restore();
        }
        awaitHealthy();
    }

    void awaitHealthy() {
        ledger.awaitWrites();
        Eventually.holds("every member is in sync and ready", () -> {
            long inSync = 0;
            for (Node server : fleet.deployment.servers()) {
                InfoFields info = fleet.info(server);
                boolean master = info.text("role").equals("master");
                assertEquals(
                        master ? "ok" : "up",
                        info.text(master ? "quorum_status" : "master_link_status"),
                        server.toString());
                inSync += master ? info.number("quorum_in_sync_count", 0) : 0;
            }
            assertEquals(fleet.deployment.servers().size(), inSync);
            procedures.checkVoters();
            for (Node node : fleet.deployment.nodes()) {
                Program.Result probe = fleet.probe(node);
                assertEquals(0, probe.status(), probe.output());
            }
        });
    }

    private List<Node> shuffled(List<Node> nodes) {
        List<Node> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        return order;
    }

    private Node anyMaster() {
        return shuffled(Eventually.match("a master", fleet::masters, masters -> !masters.isEmpty()))
                .getFirst();
    }

    private void stopAndStart() throws IOException {
        Fleet.stop(fleet.deployment.sentinels());
        Fleet.stop(fleet.masters());
        Fleet.stop(fleet.deployment.servers().stream().filter(Node::isAlive).toList());
        Path data = fleet.deployment.servers().getFirst().file("data");
        Program.Result offline = Program.bin("vedette", "restore", data.resolve("appendonlydir"), "--dir", data)
                .run();
        assertTrue(offline.status() == 4 && offline.err().contains("quorum mode"), offline.output());
        for (Node node : shuffled(fleet.deployment.nodes())) {
            node.start();
        }
        fleet.deployment.nodes().forEach(Node::awaitServing);
    }

    private void rollingRestart() throws IOException {
        for (Node node : shuffled(fleet.deployment.nodes())) {
            demote(node);
            Fleet.stop(List.of(node));
            node.start();
            node.awaitServing();
            awaitHealthy();
        }
    }

    private void demote(Node node) {
        Eventually.holds(node + " is not a master", () -> {
            if (fleet.masters().contains(node)) {
                procedures.requestFailover(node);
                Eventually.holds(
                        Duration.ofSeconds(10),
                        "the failover",
                        () -> assertFalse(fleet.masters().contains(node)));
                awaitHealthy();
            }
        });
    }

    private void fillDisk() throws IOException {
        Node master = anyMaster();
        Path filler = master.file("data/filler");
        Program.shell("! head -c 64M /dev/zero > $1", filler).output();
        Eventually.equal("the AOF status", "err", () -> fleet.info(master).text("aof_last_write_status"));
        Files.delete(filler);
    }

    private void replaceDisks() throws IOException {
        for (Node node : Stream.concat(
                        Stream.of(anyMaster()),
                        shuffled(fleet.deployment.sentinels()).stream().limit(1))
                .toList()) {
            node.signal("KILL");
            ledger.awaitWrites();
            procedures.join(node);
            awaitHealthy();
        }
    }

    private void addAndRemoveReplica() throws IOException {
        Node added = fleet.add(Node.Kind.SERVER);
        procedures.join(added);
        awaitHealthy();
        demote(added);
        for (Node server : shuffled(fleet.deployment.servers())) {
            if (!server.equals(added)
                    && fleet.info(server)
                            .text("master_port")
                            .equals(fleet.info(added).text("master_port"))) {
                procedures.remove(server);
                return;
            }
        }
        throw new AssertionError("the new replica's shard has no other");
    }

    private void switchQuorum() throws IOException {
        fleet.call(anyMaster(), "CONFIG", "SET", "write-quorum", "off");
        for (Node server : fleet.deployment.servers()) {
            Eventually.equal(
                    "the quorum status of " + server,
                    "",
                    () -> fleet.info(server).text("quorum_status"));
        }
        ledger.awaitWrites();
        fleet.call(anyMaster(), "CONFIG", "SET", "write-quorum", "2");
    }

    private void restore() throws IOException {
        Path backup = Files.createTempDirectory(fleet.directory, "backup").resolve("backup");
        long position = ledger.position();
        procedures.backUp(backup);
        int written = 0;
        for (Node master : fleet.masters()) {
            fleet.call(master, "FLUSHALL");
            written += fleet.send(master, "SET", "unwanted", "x").isError() ? 0 : 1;
        }
        assertEquals(1, written);
        // The ledger keeps writing, so its keys cannot be compared with the backup.
        fleet.tool(
                "restore", backup, "--yes", "--allow-incomplete", "--backup-dir", fleet.directory, procedures.target());
        for (Node server : fleet.deployment.servers()) {
            assertEquals(new Reply.Array(List.of()), fleet.send(server, "KEYS", "unwanted"));
        }
        ledger.forgetSince(position);
    }
}
