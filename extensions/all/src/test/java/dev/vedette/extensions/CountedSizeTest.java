package dev.vedette.extensions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.DataTypes;
import dev.vedette.testkit.LiveHeap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.JMException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Compares the heap memory that the store counts for each type with the objects that really stay on the heap. */
class CountedSizeTest {

    /** Covers the constants and caches that the first use of a command leaves behind, and the store's reusable buffers. */
    private static final long SLACK_BYTES = 96 << 10;

    /** The queues of a search index keep the capacity of their longest backlog, which backpressure bounds. It is not counted. */
    private static final long QUEUE_BYTES_PER_DOCUMENT = 16;

    private static final double REAL_TO_COUNTED_MAX = 1.12;
    private static final double COUNTED_TO_REAL_MAX = 1.5;

    private static final List<BundledServer> SERVERS = new ArrayList<>();

    /**
     * Commands are separated by semicolons. In them, {@code @} is the number of the key, {@code #} the number of the step, and {@code %} that number in four digits, and {@code ~} 100
     * bytes of text.
     *
     * @param type the reply to TYPE for the key {@code k0}
     * @param first runs once for each key
     * @param step runs {@code steps} times for each key
     */
    record Shape(String type, String name, int keys, String first, int steps, String step) {
        boolean hasIndex() {
            return first.startsWith("FT.CREATE");
        }

        @Override
        public String toString() {
            return type + ", " + name;
        }
    }

    private static Shape small(String type, String name, String commands) {
        return new Shape(type, name, 3000, commands, 0, "");
    }

    private static Shape medium(String type, String name, String first, int steps, String step) {
        return new Shape(type, name, 10_000 / steps, first, steps, step);
    }

    private static Shape large(String type, String name, String first, String step) {
        return new Shape(type, name, 2, first, 4000, step);
    }

    private static final String GROUP = "XGROUP CREATE k@ g 0 MKSTREAM";
    private static final String VECTOR = "VADD k@ VALUES 4 # 1.# 7 -#.5 e#";
    private static final String INDEX = "FT.CREATE i@ PREFIX 1 k SCHEMA t TEXT g TAG n NUMERIC SORTABLE";

    static final List<Shape> SHAPES = List.of(
            new Shape("string", "small", 20_000, "SET k@ v@", 0, ""),
            new Shape("string", "with a TTL", 20_000, "SET k@ v@ EX 1000", 0, ""),
            small("string", "too long for a cell", "SETRANGE k@ 9000 x"),
            small("string", "with a long key", "SET k0 v;SET " + "~".repeat(50) + "@ v"),
            small("string", "HyperLogLog", "PFADD k@ a b c"),
            large("string", "large", "", "APPEND k@ ~~~~"),
            small("list", "small", "RPUSH k@ a b c"),
            small("list", "one long element", "RPUSH k@ " + "~".repeat(90)),
            medium("list", "medium", "", 60, "RPUSH k@ ~#"),
            large("list", "large", "", "RPUSH k@ ~# ~ ~ ~"),
            small("hash", "small", "HSET k@ a 1 b 2"),
            small("hash", "long values", "HSET k@ a ~ b " + "~".repeat(50)),
            small("hash", "small with field TTLs", "HSET k@ a 1 b 2;HEXPIRE k@ 1000 FIELDS 1 a"),
            medium("hash", "medium", "", 50, "HSET k@ f# ~"),
            large("hash", "large", "", "HSET k@ f# ~ g# 1 h# 2"),
            large("hash", "large values", "", "HSET k@ f# " + "~".repeat(20)),
            large("hash", "large with field TTLs", "", "HSETEX k@ EX 1# FIELDS 2 f# v g# v"),
            small("set", "small", "SADD k@ a b c"),
            small("set", "few integers", "SADD k@ 1 2 3"),
            medium("set", "medium", "", 50, "SADD k@ ~#"),
            medium("set", "integers", "", 250, "SADD k@ 1000000000# 2000000000#"),
            large("set", "large", "", "SADD k@ a# b# c# ~#"),
            small("zset", "small", "ZADD k@ 1 a 2 b"),
            small("zset", "a long member", "ZADD k@ 1 ~"),
            medium("zset", "medium", "", 50, "ZADD k@ # ~#"),
            large("zset", "large", "", "ZADD k@ # a# 1.# b# 2 ~#"),
            small("stream", "small", "XADD k@ * f v"),
            small("stream", "small with a group", GROUP + ";XADD k@ * f v;XREADGROUP GROUP g c STREAMS k@ >"),
            small("stream", "small with a producer", "XADD k@ IDMP p i * f v"),
            large("stream", "large", "", "XADD k@ * f ~"),
            large("stream", "pending entries", GROUP, "XADD k@ * f v;XREADGROUP GROUP g c STREAMS k@ >"),
            large("stream", "consumers", GROUP, "XADD k@ * f v;XREADGROUP GROUP g c# STREAMS k@ >"),
            large("stream", "groups", GROUP, "XGROUP CREATE k@ g# 0"),
            large("stream", "producers", "", "XADD k@ IDMP p# i# * f v"),
            large("stream", "idempotent IDs", GROUP + ";XCFGSET k@ IDMP-MAXSIZE 10000", "XADD k@ IDMP p i# * f v"),
            small("ReJSON-RL", "small", "JSON.SET k@ $ {\"a\":@,\"b\":[1,2]}"),
            small("ReJSON-RL", "medium", "JSON.SET k@ $ {\"a\":\"~~~~~~\"}"),
            small("ReJSON-RL", "a long string", "JSON.SET k@ $ {\"a\":\"" + "~".repeat(50) + "\"}"),
            large("ReJSON-RL", "large array", "JSON.SET k@ $ []", "JSON.ARRAPPEND k@ $ {\"a\":\"~\"}"),
            large("ReJSON-RL", "large object", "JSON.SET k@ $ {}", "JSON.SET k@ $.m# \"~\""),
            small("MBbloom--", "small", "BF.ADD k@ a"),
            medium("MBbloom--", "scaled", "BF.RESERVE k@ 0.01 1 EXPANSION 1", 20, "BF.ADD k@ #"),
            large("MBbloom--", "large", "BF.RESERVE k@ 0.001 10000000", "BF.ADD k@ #"),
            small("MBbloomCF", "small", "CF.ADD k@ a"),
            medium("MBbloomCF", "scaled", "CF.RESERVE k@ 4", 20, "CF.ADD k@ #"),
            large("MBbloomCF", "large", "CF.RESERVE k@ 10000000", "CF.ADD k@ #"),
            small("CMSk-TYPE", "small", "CMS.INITBYDIM k@ 10 2;CMS.INCRBY k@ a 1"),
            large("CMSk-TYPE", "large", "CMS.INITBYDIM k@ 1000000 4", "CMS.INCRBY k@ # 1"),
            small("TopK-TYPE", "small", "TOPK.RESERVE k@ 3;TOPK.ADD k@ a b c"),
            large("TopK-TYPE", "large", "TOPK.RESERVE k@ 10000 100000 4 0.9", "TOPK.ADD k@ ~#"),
            small("TDIS-TYPE", "small", "TDIGEST.CREATE k@;TDIGEST.ADD k@ 1 2 3"),
            large("TDIS-TYPE", "large", "TDIGEST.CREATE k@ COMPRESSION 10000", "TDIGEST.ADD k@ # -# 0.#"),
            small("TSDB-TYPE", "empty", "TS.CREATE k@"),
            small("TSDB-TYPE", "small", "TS.ADD k@ 1 1"),
            small("TSDB-TYPE", "unique labels", "TS.ADD k@ 1 1 LABELS job api host h@ pod p@ instance i@"),
            small("TSDB-TYPE", "shared labels", "TS.ADD k@ 1 1 LABELS job api zone a kind cpu unit percent"),
            small("TSDB-TYPE", "labels of pairs", "TS.ADD k@ 1 1 LABELS a @ b @;TS.ADD l@ 1 1 LABELS a @ b @"),
            small("TSDB-TYPE", "long labels", "TS.ADD k@ 1 1 LABELS a ~~@ b ~~"),
            small(
                    "TSDB-TYPE",
                    "rules",
                    "TS.CREATE k@;TS.CREATE ~a@;TS.CREATE ~b@;TS.CREATERULE k@ ~a@ AGGREGATION twa 10;"
                            + "TS.CREATERULE k@ ~b@ AGGREGATION max 10;TS.ADD k@ 1 1;TS.ADD k@ 20 1"),
            large("TSDB-TYPE", "large", "TS.CREATE k@", "TS.MADD k@ 1#1 0.# k@ 1#2 #.7"),
            large("TSDB-TYPE", "small chunks", "TS.CREATE k@ CHUNK_SIZE 48", "TS.ADD k@ # 0.#"),
            small("vectorset", "small", "VADD k@ VALUES 4 1 2 3 4 a"),
            medium("vectorset", "medium", "", 20, VECTOR),
            new Shape("vectorset", "large", 2, "", 1500, VECTOR + " EF 10"),
            new Shape("vectorset", "attributes", 2, "", 1500, VECTOR + " EF 10 SETATTR {\"a\":\"~~\"}"),
            small("array", "small", "ARSET k@ 0 a b c"),
            medium("array", "medium", "", 50, "ARSET k@ # ~"),
            large("array", "large", "", "ARSET k@ # ~"),
            large("array", "sparse", "", "ARSET k@ #000000 v"),
            small("trietype0", "small", "FT.SUGADD k@ hello 1"),
            large("trietype0", "large", "", "FT.SUGADD k@ word# 1 PAYLOAD ~"),
            new Shape("hash", "a large search index", 1, INDEX, 20_000, "HSET k# t word# g tag# n #"),
            new Shape("hash", "a search index with TTLs", 1, INDEX, 20_000, "HSET k# t word g tag n #;EXPIRE k# 1000#"),
            new Shape(
                    "hash",
                    "many search indexes",
                    60,
                    "FT.CREATE i@ PREFIX 1 d@: SCHEMA t TEXT g TAG n NUMERIC;HSET k@ a b",
                    5,
                    "HSET d@:# t word# g tag# n #"),
            new Shape(
                    "hash",
                    "a vector index",
                    1,
                    "FT.CREATE i@ SCHEMA v VECTOR HNSW 8 TYPE INT8 DIM 5 DISTANCE_METRIC L2 EF_CONSTRUCTION 10",
                    9000,
                    "HSET k0 a b;HSET d# v 1%"));

    @Test
    void everyTypeHasManySmallValuesAndAFewLargeOnes() {
        for (boolean many : List.of(true, false)) {
            assertEquals(
                    new TreeSet<>(DataTypes.names()),
                    SHAPES.stream()
                            .filter(shape -> many ? shape.keys() > 1000 : shape.keys() == 2)
                            .map(Shape::type)
                            .collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    @ParameterizedTest
    @FieldSource("SHAPES")
    void theCountIsCloseToTheRealHeap(Shape shape) throws JMException {
        // Initializes the classes that the commands need. Closing this server now would free memory during the
        // measurement.
        fill(emptyServer(), shape, 1, Math.min(shape.steps(), 3));
        BundledServer server = emptyServer();
        Sizes before = measure();
        fill(server, shape, shape.keys(), shape.steps());
        Sizes after = measure();
        LiveHeap grown = after.real().minus(before.real());
        long counted = after.counted() - before.counted();
        // The threads of a closed index hold its memory for a while, which would distort the next measurement.
        if (!shape.hasIndex()) {
            closeServers();
        }
        long real = grown.bytes();
        long units = shape.keys() > 2 ? shape.keys() : (long) shape.keys() * shape.steps();
        String sizes =
                "counted " + counted / units + ", real " + real / units + " bytes each: " + grown.largestPer(units);
        long queueBytes = shape.hasIndex() ? QUEUE_BYTES_PER_DOCUMENT * shape.steps() : 0;
        assertTrue(real <= counted * REAL_TO_COUNTED_MAX + SLACK_BYTES + queueBytes, sizes);
        assertTrue(counted <= real * COUNTED_TO_REAL_MAX + SLACK_BYTES, sizes);
    }

    private record Sizes(long counted, LiveHeap real) {}

    /** Measures all open servers, at a time when no index is flushing or merging. */
    private static Sizes measure() throws JMException {
        for (int attempt = 0; attempt < 20; attempt++) {
            SERVERS.getLast().await(() -> !isIndexing());
            Sizes sizes = new Sizes(countedBytes(), LiveHeap.now());
            if (!isIndexing() && sizes.counted() == countedBytes()) {
                return sizes;
            }
        }
        throw new AssertionError("the search indexes never become idle");
    }

    private static boolean isIndexing() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> name.startsWith("org.apache.lucene.") || name.endsWith(".engine.Indexer"));
    }

    private static long countedBytes() {
        return SERVERS.stream()
                .map(server -> server.store.dataset)
                .mapToLong(
                        data -> data.keyspace.dataBytes() - data.keyspace.offHeapBytes() + data.extensions.heapBytes())
                .sum();
    }

    @AfterAll
    static void closeServers() {
        SERVERS.forEach(BundledServer::close);
        SERVERS.clear();
    }

    private static BundledServer emptyServer() {
        SERVERS.add(new BundledServer("save \"\"", "slowlog-log-slower-than -1", "latency-tracking no"));
        return SERVERS.getLast();
    }

    private static void fill(BundledServer server, Shape shape, int keys, int steps) {
        for (int key = 0; key < keys; key++) {
            run(server, shape.first(), key, 0);
            for (int step = 0; step < steps; step++) {
                run(server, shape.step(), key, step);
            }
        }
        assertEquals(shape.type(), server.run("TYPE k0").text());
        server.settle();
    }

    private static void run(BundledServer server, String commands, int key, int step) {
        for (String command : commands.split(";", -1)) {
            if (!command.isEmpty()) {
                server.run(command.replace("@", Integer.toString(key))
                        .replace("#", Integer.toString(step))
                        .replace("%", Integer.toString(1000 + step))
                        .replace("~", "t".repeat(100)));
            }
        }
    }
}
