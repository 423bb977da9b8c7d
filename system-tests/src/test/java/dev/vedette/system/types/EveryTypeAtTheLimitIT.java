package dev.vedette.system.types;

import static dev.vedette.system.types.LargeValue.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.RegisteredTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.system.resharding.ClusterTool;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Sampled;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A server can keep any value that it accepts. One value of each type takes most of {@code maxmemory}, and is then read,
 * modified during saves, loaded, replicated and migrated.
 */
@CpuHeavy
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryTypeAtTheLimitIT {

    private static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:MaxRAM=384m -Dvedette.audit=true";

    /** Leaves space for copies of the value, which MIGRATE sends as one request. */
    private static final int HEAP_BYTES = 8 * LargeValue.BYTES;

    /** Too small for two copies of the value, so the replica must load and save it in pieces. */
    private static final int REPLICA_HEAP_BYTES = 2 * LargeValue.BYTES;

    private static final int MAX_MEMORY_BYTES = LargeValue.BYTES + (10 << 20);
    private static final int ELEMENTS_PER_BATCH = 500;

    /** One round of writes modifies every n-th element, and so nearly every page. */
    private static final int WRITE_STRIDE = 16;

    private final SplittableRandom random = new SplittableRandom(Long.getLong("vedette.sim.seed", 1));
    private final List<Node> nodes = new ArrayList<>();
    private Node master;
    private Node replica;
    private List<Node> shards;

    @BeforeAll
    void startServers(@TempDir Path directory) throws IOException {
        master = start(directory, HEAP_BYTES);
        replica = start(directory, REPLICA_HEAP_BYTES);
        shards = List.of(
                start(directory, HEAP_BYTES, "cluster-enabled yes", "cluster-port " + Ports.reserve()),
                start(directory, HEAP_BYTES, "cluster-enabled yes", "cluster-port " + Ports.reserve()));
        nodes.forEach(Node::awaitServing);
        new ClusterTool().expect(0, "Created", "create", "--replicas", 0, shards);
    }

    private Node start(Path directory, int heapBytes, String... more) throws IOException {
        Node node =
                new Node(Maker.VEDETTE, Node.Kind.SERVER, directory.resolve("node" + nodes.size()), Ports.reserve());
        nodes.add(node);
        List<String> lines = new ArrayList<>(List.of(
                "maxmemory " + MAX_MEMORY_BYTES,
                "save \"\"",
                "enable-debug-command local",
                "repl-diskless-sync-delay 0"));
        lines.addAll(List.of(more));
        node.configure(lines);
        node.setVariable("VEDETTE_JAVA_OPTS", JAVA_OPTIONS + " -Xmx" + heapBytes);
        node.start();
        return node;
    }

    /** Also recovers from a failed case, so that each type has its own result. */
    @BeforeEach
    void emptyServers() throws IOException {
        for (Node node : nodes) {
            if (!node.isAlive()) {
                node.start();
                node.awaitServing();
            }
        }
        run(replica, "REPLICAOF", "NO", "ONE");
        run(master, "CONFIG", "SET", "rdb-key-save-delay", "0");
        nodes.forEach(node -> run(node, "FLUSHALL"));
    }

    @AfterAll
    void stopServers() throws IOException {
        nodes.forEach(Node::close);
        for (Node node : nodes) {
            assertEquals("", node.standardError(), node.toString());
        }
    }

    @Test
    void everyRegisteredTypeHasACase() {
        assertEquals(
                RegisteredTypes.names(),
                Stream.of(LargeValue.values()).map(value -> value.type).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @EnumSource
    @Sampled(oneIn = 4)
    void anAcceptedValueCanBeKept(LargeValue value) throws IOException {
        int elements = fill(value);
        readWhenFull(value);
        String saved = digest(master);
        writeDuringSaves(value, elements);

        master.signal("KILL");
        master.awaitExit();
        master.start();
        master.awaitServing();
        assertEquals(saved, digest(master), "after the restart");

        replica.follow(master);
        send(writes(value, elements, 1));
        replica.awaitUp();
        replica.awaitSynced(master);
        String modified = digest(master);
        assertNotEquals(saved, modified);
        assertEquals(modified, digest(replica), "on the replica");
        run(replica, "SAVE");

        migrate(modified);
    }

    /** Builds the value, and returns its number of elements. */
    private int fill(LargeValue value) throws IOException {
        send(List.<byte[][]>of(value.command(value.create, 0, random)));
        int elements = 0;
        while ((elements + ELEMENTS_PER_BATCH) * LargeValue.ELEMENT_BYTES < LargeValue.BYTES
                && (!value.grows() || valueBytes() < LargeValue.BYTES)) {
            send(IntStream.rangeClosed(elements + 1, elements + ELEMENTS_PER_BATCH)
                    .mapToObj(element -> value.command(value.fill, element, random))
                    .toList());
            elements += ELEMENTS_PER_BATCH;
        }
        assertEquals(value.type, run(master, "TYPE", KEY));
        assertTrue(
                valueBytes() > LargeValue.BYTES * (value == LargeValue.T_DIGEST ? 0.4 : 0.95), "size " + valueBytes());
        return elements;
    }

    private long valueBytes() {
        return Long.parseLong(run(master, "MEMORY", "USAGE", KEY));
    }

    /** Uses up the remaining memory in another database. */
    private void readWhenFull(LargeValue value) throws IOException {
        try (TestClient filler = master.connect();
                TestClient reader = master.connect()) {
            filler.text("SELECT", "1");
            Reply reply;
            int keys = 0;
            do {
                reply = filler.call("SETRANGE", "filler" + keys++, "200000", "x");
            } while (!reply.isError());
            assertTrue(String.valueOf(reply.text()).startsWith("OOM"), reply::toString);
            Sample.succeed(reader, value.read.split(" ", -1));
            filler.text("FLUSHDB");
        }
    }

    /** The first save races with the writes. The second one never finishes, so it holds the value during all writes. */
    private void writeDuringSaves(LargeValue value, int elements) throws IOException {
        List<byte[][]> racing = writes(value, elements, 1);
        racing.addFirst(ByteText.bytes(List.of("BGSAVE")));
        send(racing);
        master.awaitInfo("persistence", "rdb_bgsave_in_progress", "0");
        assertEquals("ok", master.info("persistence", "rdb_last_bgsave_status"));

        run(master, "CONFIG", "SET", "rdb-key-save-delay", Integer.toString(Integer.MAX_VALUE));
        run(master, "BGSAVE");
        send(writes(value, elements, 2));
        assertEquals("1", master.info("persistence", "rdb_bgsave_in_progress"));
    }

    private List<byte[][]> writes(LargeValue value, int elements, int first) {
        // An observation moves all larger centroids, so a few touch every page.
        int stride = value == LargeValue.T_DIGEST ? elements / 10 : WRITE_STRIDE;
        List<byte[][]> commands = new ArrayList<>();
        for (int element = first; element <= elements; element += stride) {
            commands.add(value.command(value.write, element, random));
        }
        return commands;
    }

    /** Moves the value into the cluster with MIGRATE, and then to the other shard with its slot. */
    private void migrate(String expected) throws IOException {
        List<Node> route = ownsKey(shards.getFirst()) ? shards : shards.reversed();
        Node source = route.getFirst();
        Node target = route.getLast();
        assertEquals("OK", run(master, "MIGRATE", "127.0.0.1", Integer.toString(source.port()), KEY, "0", "20000"));
        assertEquals(expected, digest(source), "after MIGRATE");

        String slot = Integer.toString(HashSlot.of(ByteText.bytes(KEY)));
        run(source, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", slot, slot, "NODE", run(target, "CLUSTER", "MYID"));
        Map<String, String> migration = Eventually.match(
                "the slot migration has ended",
                () -> TestClient.fieldsOfEach(source.port(), "CLUSTER", "GETSLOTMIGRATIONS")
                        .getFirst(),
                task -> List.of("success", "failed").contains(task.get("state")));
        assertEquals("success", migration.get("state"), migration::toString);
        Eventually.equal("the target owns the slot", true, () -> ownsKey(target));
        assertEquals(expected, digest(target), "after the slot migration");
    }

    private static boolean ownsKey(Node shard) throws IOException {
        try (TestClient client = shard.connect()) {
            return !client.call("EXISTS", KEY).isError();
        }
    }

    private void send(List<byte[][]> commands) throws IOException {
        try (TestClient client = master.connect()) {
            for (Reply reply : client.pipeline(commands)) {
                assertFalse(reply.isError() || reply.elements().stream().anyMatch(Reply::isError), reply::toString);
            }
        }
    }

    private static String digest(Node node) {
        return TestClient.list(node.port(), "DEBUG", "DIGEST-VALUE", KEY).getFirst();
    }

    private static String run(Node node, String... command) {
        return TestClient.text(node.port(), command);
    }
}
