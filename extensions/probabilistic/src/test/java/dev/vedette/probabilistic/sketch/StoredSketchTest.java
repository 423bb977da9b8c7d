package dev.vedette.probabilistic.sketch;

import static dev.vedette.probabilistic.sketch.SketchServer.serialized;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored forms of the probabilistic types: round trips, snapshots and corrupt input. */
class StoredSketchTest {

    /** Commands for the key {@code k}. Items are appended to {@code add} and {@code query}. */
    private record Kind(String create, String add, String query, String other) {}

    private static final Map<String, Kind> KINDS = Map.of(
            "BF", new Kind("BF.RESERVE k 0.01 8", "BF.MADD k", "BF.MEXISTS k", "BF.INFO k"),
            "CF", new Kind("CF.RESERVE k 16 EXPANSION 2", "CF.INSERT k ITEMS", "CF.MEXISTS k", "CF.COMPACT k"),
            "CMS", new Kind("CMS.INITBYDIM k 5 3", "CMS.INCRBY k", "CMS.QUERY k", "CMS.MERGE k 2 k k"),
            "TOPK", new Kind("TOPK.RESERVE k 3 4 2 0.9", "TOPK.ADD k", "TOPK.COUNT k", "TOPK.LIST k WITHCOUNT"),
            "TDIGEST",
                    new Kind(
                            "TDIGEST.CREATE k COMPRESSION 3", "TDIGEST.ADD k", "TDIGEST.CDF k", "TDIGEST.MERGE k 1 k"));

    private static final byte[] REPLACE = ByteText.bytes("REPLACE");
    private static final int FOOTER_BYTES = 10;

    private final Random random = new Random(SketchServer.SEED);
    private final SketchServer server = new SketchServer("rdbcompression no", "maxmemory 3mb");
    private final SketchServer copy = new SketchServer();

    private Kind filled(String family) {
        Kind kind = Objects.requireNonNull(KINDS.get(family));
        assertEquals(SketchServer.OK, server.run(kind.create));
        assertFalse(server.run(kind.add + SketchServer.items(0, 40)).isError());
        return kind;
    }

    @ParameterizedTest
    @ValueSource(strings = {"BF", "CF", "CMS", "TOPK", "TDIGEST"})
    void aRestoredValueContinuesLikeTheOriginal(String family) {
        Kind kind = filled(family);
        for (int round = 0; round < 100; round++) {
            assertEquals(SketchServer.OK, copy.run("RESTORE k 0", server.dump("k"), REPLACE));
            int from = random.nextInt(500);
            String items = SketchServer.items(from, from + 2 * random.nextInt(1, 10));
            // A read must not influence later results.
            server.run(kind.query + items);
            assertEquals(server.run(kind.add + items), copy.run(kind.add + items));
            assertEquals(server.run(kind.query + items), copy.run(kind.query + items));
            assertEquals(server.digest("k"), copy.digest("k"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BF", "CF", "CMS", "TOPK", "TDIGEST"})
    void copiesAndSuccessorsLeaveTheOriginalUnchanged(String family) throws IOException {
        Kind kind = filled(family);
        Value original = server.value("k");
        byte[] before = serialized(original);
        server.run("COPY k duplicate");
        ValueMemory.Pin pin = original.pin();
        for (String key : List.of("duplicate", "k")) {
            assertArrayEquals(before, serialized(server.value(key)));
            server.run(kind.add.replace(" k", " " + key) + SketchServer.items(40, 100));
            assertFalse(Arrays.equals(before, serialized(server.value(key))));
            assertArrayEquals(before, serialized(original));
        }
        pin.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"BF", "CF", "CMS", "TOPK", "TDIGEST"})
    void anotherVersionStaysOpaque(String family) throws IOException {
        Kind kind = filled(family);
        byte[] bytes = serialized(server.value("k"));
        bytes[9]++; // the low byte of the type ID
        assertEquals(SketchServer.OK, server.run("RESTORE k 0", DumpPayload.wrap(bytes, 10), REPLACE));
        assertArrayEquals(bytes, serialized(assertInstanceOf(OpaqueValue.class, server.value("k"))));
        assertEquals(new Reply.Error(Errors.WRONGTYPE), server.run(kind.add + " 1 1"));
    }

    private byte[] damaged(byte[] bytes, int from) {
        byte[] damaged = bytes.clone();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            int at = from
                    + random.nextInt(random.nextBoolean() ? Math.min(40, bytes.length - from) : bytes.length - from);
            damaged[at] = (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 3));
        }
        return damaged;
    }

    /** Any value that is accepted must work, and must remain loadable after it has changed. */
    private void use(Kind kind) {
        server.run(kind.query + SketchServer.items(0, 10));
        server.run(kind.add + SketchServer.items(30, 70));
        server.run(kind.other);
        server.server.takeChanges();
        byte[] payload = server.dump("k");
        assertEquals(
                SketchServer.OK,
                copy.run("RESTORE k 0", payload, REPLACE),
                () -> HexFormat.of().formatHex(payload));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BF", "CF", "CMS", "TOPK", "TDIGEST"})
    void aDamagedPayloadIsRefusedOrUsable(String family) {
        Kind kind = filled(family);
        byte[] payload = server.dump("k");
        byte[] bytes = Arrays.copyOf(payload, payload.length - FOOTER_BYTES);
        int accepted = 0;
        for (int run = 0; run < 1000; run++) {
            if (!server.run("RESTORE k 0", DumpPayload.wrap(damaged(bytes, 10), 10), REPLACE)
                    .isError()) {
                accepted++;
                use(kind);
            }
        }
        assertTrue(accepted > 0 && accepted < 1000, "accepted " + accepted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BF", "CF"})
    void aDamagedChunkIsRefusedOrUsable(String family) {
        Kind kind = filled(family);
        byte[] header =
                ((Reply.Bulk) server.run(family + ".SCANDUMP k 0").elements().getLast()).bytes();
        int accepted = 0;
        for (int run = 0; run < 1000; run++) {
            if (!server.run(family + ".LOADCHUNK k 1", damaged(header, 0)).isError()) {
                accepted++;
                byte[] chunk = new byte[random.nextInt(20)];
                random.nextBytes(chunk);
                long iterator = random.nextInt(8) == 0 ? random.nextLong() : random.nextInt(2, 60);
                server.run(family + ".LOADCHUNK k " + iterator, chunk);
                server.run(family + ".SCANDUMP k " + iterator);
                use(kind);
            }
        }
        assertTrue(accepted > 0 && accepted < 1000, "accepted " + accepted);
    }

    /** The sparse filters are compressed page by page, and the dense one is not compressed. */
    @ParameterizedTest
    @ValueSource(
            strings = {"BF.RESERVE k 0.01 3500000", "BF.RESERVE k 1e-100 20000", "CF.RESERVE k 5000000 BUCKETSIZE 3"})
    void aLargeFilterSurvivesChunksAndDumps(String create) {
        String family = create.substring(0, 2);
        SketchServer large = new SketchServer();
        large.run(create);
        large.run(family + ".INSERT k ITEMS" + SketchServer.items(0, 5000));
        for (long iterator = 0; ; ) {
            List<Reply> reply = large.run(family + ".SCANDUMP k " + iterator).elements();
            iterator = ((Reply.Int) reply.getFirst()).value();
            if (iterator == 0) {
                break;
            }
            assertEquals(
                    SketchServer.OK,
                    large.run(family + ".LOADCHUNK chunks " + iterator, ((Reply.Bulk) reply.getLast()).bytes()));
        }
        large.run("RESTORE dump 0", large.dump("k"));
        for (String key : List.of("chunks", "dump")) {
            large.run("RENAME k original");
            large.run("RENAME " + key + " k");
            long digest = large.digest("k");
            large.run("RENAME original k");
            assertEquals(large.digest("k"), digest, key);
        }
    }
}
