package dev.vedette.system.sharding;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.util.List;

/** Manages a cluster with {@code redis-cli --cluster}. */
final class RedisCli {

    private RedisCli() {}

    /** Joins empty nodes to a cluster, and returns them. The first ones become the masters. */
    static List<Node> create(List<Node> nodes, int masters) throws IOException {
        List<String> addresses = nodes.stream().map(Node::address).toList();
        redisCli("create", addresses, "--cluster-replicas", nodes.size() / masters - 1);
        Deployment.awaitAgreement(nodes);
        nodes.subList(masters, nodes.size()).forEach(Node::awaitUp);
        return nodes;
    }

    /** Runs {@code redis-cli --cluster}, which must succeed, and returns its output. */
    static String redisCli(Object... arguments) throws IOException {
        return Program.of("redis-cli", "--cluster-yes", "--cluster", arguments)
                .input("yes\n")
                .output();
    }

    static String id(Node node) {
        return TestClient.text(node.port(), "CLUSTER", "MYID");
    }
}
