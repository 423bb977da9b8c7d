package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The masters on one side of a transfer. Each method opens new connections, so it also works after a fault.
 *
 * @param entry the node that the tool is given: a master, a replica or a sentinel
 */
record Side(List<Node> masters, Node entry) {
    private static final long DISTANT_EXPIRY_MILLIS = 4_000_000_000_000L;

    Side(List<Node> masters) {
        this(masters, masters.getFirst());
    }

    static Side of(Node master) {
        return new Side(List.of(master));
    }

    /** Forms a cluster of these empty nodes. */
    static Side cluster(List<Node> nodes, int replicasPerShard) throws IOException {
        ToolRun.succeed(
                "cluster",
                "create",
                "--replicas",
                replicasPerShard,
                nodes.stream().map(Node::address).toList());
        return mastersAmong(nodes);
    }

    static Side mastersAmong(List<Node> nodes) {
        return new Side(Deployment.mastersAmong(nodes));
    }

    String address() {
        return entry.address();
    }

    int port() {
        return masters.getFirst().port();
    }

    void sendToAll(String... command) {
        masters.forEach(master -> TestClient.text(master.port(), command));
    }

    /** Waits until every master has loaded its data and serves its slots. */
    void awaitServing() {
        masters.forEach(Node::awaitServing);
        if ("1".equals(TestClient.info(port(), "cluster").get("cluster_enabled"))) {
            // A master with an older epoch may still learn of another's outage.
            Eventually.match(
                    "the masters serve their slots in one epoch",
                    this::clusterStates,
                    states -> states.size() == 2 && states.contains("cluster_state:ok"));
        }
        if (hasReplicaAsEntry()) {
            entry.awaitSynced(masters.getFirst());
        }
    }

    private Set<String> clusterStates() {
        return masters.stream()
                .flatMap(master ->
                        TestClient.text(master.port(), "CLUSTER", "INFO").lines())
                .filter(line -> line.startsWith("cluster_state:") || line.startsWith("cluster_current_epoch:"))
                .collect(Collectors.toSet());
    }

    boolean hasReplicaAsEntry() {
        return entry.kind() == Node.Kind.SERVER && !masters.contains(entry);
    }

    /** Sends the commands to every master, of which only the slot's owner accepts each. Returns the number accepted. */
    long write(List<String> commands) throws IOException {
        long accepted = 0;
        for (Node master : masters) {
            try (TestClient client = master.connect()) {
                accepted += pipeline(client, commands.stream()).stream()
                        .filter(reply -> !reply.isError())
                        .count();
            }
        }
        return accepted;
    }

    void clear() {
        sendToAll("FLUSHALL");
        sendToAll("FUNCTION", "FLUSH");
    }

    /** Replaces the data by a library and keys of random types. Every tenth key's name does not depend on the label. */
    void fill(String label, int keys, Random random) throws IOException {
        clear();
        sendToAll(
                "FUNCTION",
                "LOAD",
                "#!lua name=%1$s\nredis.register_function('%1$s', function() return 1 end)".formatted(label));
        List<String> commands = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
            String key = (i % 10 == 0 ? "shared" : label) + ":" + i;
            String value = label + random.nextInt();
            commands.add(
                    switch (random.nextInt(6)) {
                        case 0 -> "RPUSH " + key + " first " + value;
                        case 1 -> "SADD " + key + " " + value;
                        case 2 -> "HSET " + key + " " + label + " " + value;
                        case 3 -> "ZADD " + key + " " + i + " " + value;
                        case 4 -> "XADD " + key + " 1-1 field " + value;
                        default -> "SET " + key + " " + value;
                    });
            if (random.nextInt(4) == 0) {
                commands.add("PEXPIREAT " + key + " " + (DISTANT_EXPIRY_MILLIS + random.nextInt()));
            }
        }
        assertEquals(commands.size(), write(commands), "accepted writes");
    }

    /** Reads all libraries and the keys of all databases with ordinary commands. */
    Contents contents() throws IOException {
        Map<String, String> entries = new HashMap<>();
        for (Node master : masters) {
            try (TestClient client = master.connect()) {
                for (String database : client.info("keyspace").keySet()) {
                    client.text("SELECT", database.substring("db".length()));
                    readKeys(client, database, entries);
                }
            }
        }
        masters.stream()
                .flatMap(master -> TestClient.fieldsOfEach(master.port(), "FUNCTION", "LIST", "WITHCODE").stream())
                .collect(Collectors.groupingBy(
                        library -> "library " + library.get("library_code"), Collectors.counting()))
                .forEach((library, copies) ->
                        entries.put(library, "missing on " + (masters.size() - copies) + " masters"));
        return new Contents(entries);
    }

    private static void readKeys(TestClient client, String database, Map<String, String> entries) throws IOException {
        List<String> keys = client.call("KEYS", "*").elements().stream()
                .map(key -> String.valueOf(key.text()))
                .toList();
        List<Reply> types = pipeline(client, keys.stream().map(key -> "TYPE " + key));
        List<Reply> expiries = pipeline(client, keys.stream().map(key -> "PEXPIRETIME " + key));
        List<Reply> values =
                pipeline(client, IntStream.range(0, keys.size()).mapToObj(i -> readCommand(keys.get(i), types.get(i))));
        for (int i = 0; i < keys.size(); i++) {
            entries.put(
                    database + " " + keys.get(i),
                    types.get(i).text() + " " + values.get(i) + " "
                            + expiries.get(i).text());
        }
    }

    /** The tests' sets and hashes have one element, so their order does not matter. */
    private static String readCommand(String key, Reply type) {
        return switch (String.valueOf(type.text())) {
            case "string" -> "GET " + key;
            case "list" -> "LRANGE " + key + " 0 -1";
            case "set" -> "SMEMBERS " + key;
            case "hash" -> "HGETALL " + key;
            case "zset" -> "ZRANGE " + key + " 0 -1 WITHSCORES";
            case "stream" -> "XRANGE " + key + " - +";
            default -> throw new AssertionError("TYPE " + key + ": " + type);
        };
    }

    private static List<Reply> pipeline(TestClient client, Stream<String> commands) throws IOException {
        return client.pipeline(
                commands.map(line -> ByteText.bytes(List.of(line.split(" ")))).toList());
    }

    void assertNoImportMode() {
        for (Node master : masters) {
            assertFalse(
                    TestClient.list(master.port(), "CONFIG", "GET", "import-mode")
                            .contains("yes"),
                    master + " is still in import mode");
        }
    }
}
