package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All members restart at other loopback addresses, and only their names in a private hosts file lead to them. */
@CpuHeavy
class NewAddressesIT {

    @TempDir
    Path directory;

    private final List<Node> nodes = new ArrayList<>();
    private int subnet;

    @AfterEach
    void stopNodes() {
        nodes.forEach(Node::close);
    }

    @Test
    @LongRound("ConsensusMemberIT.aVoterIsFoundAtANewAddress, HostNamesIT")
    void aClusterFindsItsNodesWithoutMeet() throws IOException {
        List<Integer> clusterPorts = List.of(Ports.reserve(), Ports.reserve(), Ports.reserve());
        for (int clusterPort : clusterPorts) {
            Node node = add(Node.Kind.SERVER);
            configure(
                    node,
                    "cluster-enabled yes",
                    "cluster-port " + clusterPort,
                    "cluster-announce-hostname " + name(node));
        }
        Node master = nodes.getFirst();
        moveAll();
        assertEquals("OK", send(master, "CLUSTER ADDSLOTSRANGE 0 16383"));
        for (int i = 1; i < 3; i++) {
            String meet =
                    "CLUSTER MEET " + ip(nodes.get(i)) + " " + nodes.get(i).port() + " " + clusterPorts.get(i);
            Eventually.equal("the reply to MEET", "OK", () -> send(master, meet));
        }
        Eventually.equal(
                "the reply to REPLICATE",
                "OK",
                () -> send(nodes.get(1), "CLUSTER REPLICATE " + send(master, "CLUSTER MYID")));
        awaitCluster();
        assertEquals("OK", send(master, "SET k kept"));

        moveAll();

        awaitCluster();
        assertEquals("kept", send(master, "GET k"));
        assertEquals("MOVED 7629 " + ip(master) + ":" + master.port(), send(nodes.getLast(), "GET k"));
    }

    private void awaitCluster() {
        Eventually.holds("all nodes know the current addresses", () -> {
            for (Node node : nodes) {
                String state = send(node, "INFO") + send(node, "CLUSTER VOTERS") + send(node, "CLUSTER NODES");
                assertTrue(
                        Stream.of("cluster_state:ok", "cluster_voters:3", "\nstatus:ok", "unresponsive:\r")
                                .allMatch(state::contains),
                        state);
                assertTrue(
                        nodes.stream().allMatch(other -> state.contains(" " + ip(other) + ":" + other.port() + "@")),
                        state);
                assertFalse(state.contains("master_link_status:down"), state);
            }
        });
    }

    @Test
    @LongRound("ConsensusMemberIT.aVoterIsFoundAtANewAddress, HostNamesIT")
    void aQuorumGroupCommitsAndVotesAgain() throws IOException {
        Node master = add(Node.Kind.SERVER);
        Node replica = add(Node.Kind.SERVER);
        String address = name(master) + " " + master.port();
        configure(master, "write-quorum 2", "replica-announce-ip " + name(master));
        configure(replica, "write-quorum 2", "replica-announce-ip " + name(replica), "replicaof " + address);
        for (int i = 0; i < 3; i++) {
            Node sentinel = add(Node.Kind.SENTINEL);
            sentinel.configure(List.of(
                    "sentinel resolve-hostnames yes",
                    "sentinel announce-hostnames yes",
                    "sentinel announce-ip " + name(sentinel),
                    "sentinel monitor m " + address + " 2"));
        }
        moveAll();
        awaitHealthy();
        Eventually.equal("a write", "OK", () -> sendToMaster("SET k kept"));

        moveAll();

        awaitHealthy();
        Eventually.equal("a write", "OK", () -> sendToMaster("SET other x"));
        assertEquals("kept", sendToMaster("GET k"));
    }

    private void awaitHealthy() {
        Eventually.holds("all sentinels vote, and the master can commit", () -> {
            for (Node sentinel : nodes.subList(2, 5)) {
                String status = send(sentinel, "SENTINEL QUORUM STATUS m");
                assertTrue(status.contains("state ok") && status.contains("voters-reachable 3"), status);
            }
        });
    }

    private String sendToMaster(String command) throws IOException {
        return send(nodes.get(send(nodes.getFirst(), "ROLE").startsWith("master") ? 0 : 1), command);
    }

    private Node add(Node.Kind kind) {
        Node node = new Node(Maker.VEDETTE, kind, directory.resolve("node" + nodes.size()), Ports.reserve());
        node.setVariable(
                "VEDETTE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + directory.resolve("hosts"));
        nodes.add(node);
        return node;
    }

    private static void configure(Node server, String... lines) throws IOException {
        server.configure(Stream.concat(Stream.of("appendonly yes", "repl-diskless-sync-delay 0"), Stream.of(lines))
                .toList());
    }

    private String name(Node node) {
        return "node" + nodes.indexOf(node) + ".test";
    }

    private String ip(Node node) {
        return "127.0." + subnet + "." + (nodes.indexOf(node) + 1);
    }

    /** Stops any running nodes, last first, and starts all in the next subnet. */
    private void moveAll() throws IOException {
        for (Node node : nodes.reversed()) {
            if (node.isAlive()) {
                node.signal("TERM");
                assertEquals(0, node.awaitExit());
            }
        }
        subnet++;
        Files.write(
                directory.resolve("hosts"),
                Stream.concat(Stream.of("127.0.0.1 localhost"), nodes.stream().map(node -> ip(node) + " " + name(node)))
                        .toList());
        for (Node node : nodes) {
            // Connections on loopback come from 127.0.0.1, so a cluster node cannot learn its address from them.
            if (node.kind() == Node.Kind.SERVER) {
                node.start("--bind", ip(node), "--cluster-announce-ip", ip(node));
            } else {
                node.start("--bind", ip(node));
            }
        }
        for (Node node : nodes) {
            Eventually.equal("the reply of " + node, "PONG", () -> send(node, "PING"));
        }
    }

    /** Returns the text of the reply or error, or of an array's elements. */
    private String send(Node node, String command) throws IOException {
        try (TestClient client = new TestClient(new Socket(ip(node), node.port()))) {
            var reply = client.call(command.split(" ", -1));
            return reply.elements().isEmpty()
                    ? String.valueOf(reply.text())
                    : reply.elements().stream()
                            .map(each -> String.valueOf(each.text()))
                            .collect(Collectors.joining(" "));
        }
    }
}
