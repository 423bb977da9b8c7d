package dev.vedette.system.sharding;

import static dev.vedette.system.sharding.RedisCli.id;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same commands to a cluster of two Redis nodes and to one of ours, and compares the replies. */
class ClusterRepliesIT {

    @Test
    void theRepliesAreThoseOfRedis(@TempDir Path directory) throws IOException {
        List<String> expected = replies(directory.resolve("redis"), Maker.REDIS);
        List<String> actual = replies(directory.resolve("vedette"), Maker.VEDETTE);
        List<String> differing = new ArrayList<>();
        for (int i = 0; i < expected.size(); i++) {
            if (!expected.get(i).equals(actual.get(i))) {
                differing.add("Redis:   " + expected.get(i) + "\nVedette: " + actual.get(i));
            }
        }
        assertEquals("", String.join("\n", differing));
    }

    private static List<String> replies(Path directory, Maker maker) throws IOException {
        try (Deployment cluster = InProcess.deployment(directory).withMaker(maker)) {
            List<Node> nodes = cluster.startClusterNodes(2);
            Node a = nodes.getFirst();
            Node b = nodes.getLast();
            TestClient.text(a.port(), "CLUSTER", "ADDSLOTSRANGE", "0", "8191");
            TestClient.text(b.port(), "CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
            String clusterPort =
                    TestClient.list(b.port(), "CONFIG", "GET", "cluster-port").getLast();
            assertEquals("OK", TestClient.text(a.port(), "CLUSTER", "MEET", "127.0.0.1", "" + b.port(), clusterPort));
            Deployment.awaitAgreement(nodes);
            String idOfA = id(a);
            String idOfB = id(b);
            // Leaves out the cluster port, and the times and the epoch in the lines of CLUSTER NODES.
            UnaryOperator<String> neutral = text -> text.replace(idOfA, "$A")
                    .replace(idOfB, "$B")
                    .replaceAll("@\\d+", "@")
                    .replaceAll(" \\d+ \\d+ \\d+ connected", " connected")
                    .replaceAll("\\b" + a.port() + "\\b", "port-A")
                    .replaceAll("\\b" + b.port() + "\\b", "port-B");
            List<String> replies = new ArrayList<>();
            try (TestClient client = a.connect()) {
                for (String line : Files.readAllLines(Path.of("src/test/resources/cluster-commands.txt"))) {
                    if (!line.startsWith("#")) {
                        Reply reply = client.call(
                                line.replace("$A", idOfA).replace("$B", idOfB).split(" "));
                        replies.add(line + ": " + show(line, reply, neutral));
                    }
                }
            }
            return replies;
        }
    }

    /** Sorts the replies that list nodes or shards in no particular order. */
    private static String show(String command, Reply reply, UnaryOperator<String> neutral) {
        Stream<String> parts = switch (command) {
            case "CLUSTER NODES" -> String.valueOf(reply.text()).lines();
            case "CLUSTER SHARDS" -> reply.elements().stream().map(ClusterRepliesIT::typed);
            case "HELLO 3" -> Stream.of(typed(reply.elements().get(9)));
            default -> Stream.of(typed(reply));
        };
        return reply.getClass().getSimpleName() + " "
                + parts.map(neutral).sorted().toList();
    }

    private static String typed(Reply reply) {
        return reply.getClass().getSimpleName()
                + switch (reply) {
                    case Reply.Int number -> "(" + number.value() + ")";
                    case Reply.Error error -> "(" + error.value() + ")";
                    default ->
                        reply.text() != null
                                ? "(" + reply.text() + ")"
                                : reply.elements().stream()
                                        .map(ClusterRepliesIT::typed)
                                        .collect(Collectors.joining(" ", "(", ")"));
                };
    }
}
