package dev.vedette.system.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Three servers and three sentinels in quorum mode. */
record GroupProcedures(Fleet fleet) implements Procedures {

    @Override
    public void create() throws IOException {
        Node master = fleet.add(Node.Kind.SERVER);
        fleet.startEmpty(master);
        start(fleet.add(Node.Kind.SERVER), master);
        start(fleet.add(Node.Kind.SERVER), master);
        Node first = fleet.add(Node.Kind.SENTINEL);
        fleet.deployment.servers().forEach(Node::awaitServing);
        start(first, master);
        first.awaitServing();
        assertEquals(1, fleet.probe(first).status(), "a sentinel that does not vote is not ready");
        start(fleet.add(Node.Kind.SENTINEL), master);
        start(fleet.add(Node.Kind.SENTINEL), master);
    }

    private void start(Node node, Node master) throws IOException {
        String address = "127.0.0.1 " + fleet.tlsPort(master);
        if (node.kind() == Node.Kind.SERVER) {
            fleet.startEmpty(node, "replicaof " + address);
        } else {
            fleet.startEmpty(
                    node,
                    "sentinel monitor mymaster " + address + " 2",
                    "sentinel auth-pass mymaster " + fleet.password,
                    "sentinel down-after-milliseconds mymaster 5000",
                    "sentinel failover-timeout mymaster 10000");
        }
    }

    @Override
    public void checkVoters() throws IOException {
        int count = fleet.deployment.sentinels().size();
        for (Node sentinel : fleet.deployment.sentinels()) {
            String status = fleet.call(sentinel, "SENTINEL", "QUORUM", "STATUS", "mymaster");
            assertTrue(
                    Stream.of("|state|ok|", "|voters|" + count + "|", "|voters-reachable|" + count + "|")
                            .allMatch(status::contains),
                    status);
        }
    }

    @Override
    public void requestFailover(Node master) throws IOException {
        fleet.send(fleet.deployment.sentinels().getFirst(), "SENTINEL", "FAILOVER", "mymaster");
    }

    @Override
    public void join(Node node) throws IOException {
        start(
                node,
                Eventually.match("one master", fleet::masters, masters -> masters.size() == 1)
                        .getFirst());
    }

    @Override
    public void remove(Node node) throws IOException {
        fleet.remove(node);
        Eventually.holds(
                node + " is forgotten",
                () -> fleet.call(
                        fleet.deployment.sentinels().getFirst(),
                        "SENTINEL",
                        "QUORUM",
                        "FORGET",
                        "mymaster",
                        "127.0.0.1",
                        fleet.tlsPort(node)));
        for (Node sentinel : fleet.deployment.sentinels()) {
            fleet.call(sentinel, "SENTINEL", "RESET", "mymaster");
        }
    }

    @Override
    public void grow() throws IOException {
        join(fleet.add(Node.Kind.SENTINEL));
    }

    @Override
    public void shrink() throws IOException {
        remove(fleet.deployment.sentinels().getFirst());
    }

    @Override
    public void backUp(Path destination) throws IOException {
        fleet.tool("backup", destination, target());
    }

    @Override
    public List<String> target() {
        return List.of(
                "--sentinel",
                fleet.address(fleet.deployment.sentinels().getFirst()),
                "--master-name",
                "mymaster",
                "--sentinel-password",
                fleet.password);
    }
}
