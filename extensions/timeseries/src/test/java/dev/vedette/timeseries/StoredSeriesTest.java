package dev.vedette.timeseries;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.ContentDigest;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.resp.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored form of a series: round trips, snapshots and corrupt input. */
class StoredSeriesTest {

    private static final int FOOTER_BYTES = 10;

    private final Random random = new Random(SeriesServer.SEED);
    private final SeriesServer server = new SeriesServer("rdbcompression no", "ts-duplicate-policy last");
    private final SeriesServer copy = new SeriesServer();

    private void fill(String encoding, String aggregator, int samples) {
        server.run("TS.CREATE k CHUNK_SIZE 64 ENCODING " + encoding + " LABELS a b");
        server.run("TS.CREATE d");
        assertEquals(SeriesServer.OK, server.run("TS.CREATERULE k d AGGREGATION " + aggregator + " 10"));
        IntStream.range(0, samples).forEach(i -> server.run("TS.ADD k " + i * 3 + " " + random.nextInt(1000)));
    }

    private static byte[] serialized(Value value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter out = new RdbWriter(bytes::write, false, false);
        DataTypes.of(value).write(value, out);
        out.flush();
        return bytes.toByteArray();
    }

    private Value value(String key) {
        return Objects.requireNonNull(Entries.value(server.entry(key)));
    }

    private Reply restore(byte[] bytes) {
        return server.send("RESTORE", "k", "0", ByteText.of(DumpPayload.wrap(bytes, 10)), "REPLACE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"min", "max", "sum", "avg", "first", "last", "range", "std.s", "twa", "countnan"})
    void aRestoredRuleContinuesInMidBucket(String aggregator) {
        fill("COMPRESSED", aggregator, 0);
        for (int time = 0; time < 900; time += random.nextInt(1, 8)) {
            for (String key : random.nextBoolean() ? List.of("k", "d") : List.of("d", "k")) {
                assertEquals(SeriesServer.OK, copy.send("RESTORE", key, "0", server.dump(key), "REPLACE"));
            }
            String add = "TS.ADD k " + time + " " + (random.nextInt(4) == 0 ? "nan" : random.nextInt(-50, 50));
            assertEquals(server.run(add), copy.run(add));
            for (String key : List.of("k", "d")) {
                assertEquals(ContentDigest.exact(server.entry(key)), ContentDigest.exact(copy.entry(key)), add);
            }
        }
        assertTrue(copy.rows("TS.RANGE d - +").size() > 10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMPRESSED", "UNCOMPRESSED"})
    void writesLeaveAPinnedValueUnchanged(String encoding) throws IOException {
        fill(encoding, "twa", 400);
        for (String write : List.of(
                "TS.ADD k 2000 1",
                "TS.ADD k 500 0.5",
                "TS.DEL k 900 +;TS.ADD k 901 7",
                "TS.ALTER k LABELS c d",
                "RENAME k other")) {
            List<Value> originals = List.of(value("k"), value("d"));
            List<ValueMemory.Pin> pins = originals.stream().map(Value::pin).toList();
            byte[][] before = {serialized(originals.getFirst()), serialized(originals.getLast())};
            Stream.of(write.split(";", -1))
                    .forEach(command -> assertFalse(server.run(command).isError(), command));
            assertArrayEquals(
                    before, new byte[][] {serialized(originals.getFirst()), serialized(originals.getLast())}, write);
            pins.forEach(ValueMemory.Pin::close);
        }
    }

    @Test
    void theDumpCommandOmitsRules() {
        fill("COMPRESSED", "sum", 10);
        assertEquals(
                SeriesServer.OK,
                server.send(
                        "RESTORE", "k", "0", String.valueOf(server.run("DUMP k").byteText()), "REPLACE"));
        assertEquals(10, server.rows("TS.RANGE k - +").size());
        assertEquals(new Reply.Error("ERR TSDB: compaction rule does not exist"), server.run("TS.DELETERULE k d"));
    }

    @Test
    void aNewerVersionStaysOpaque() throws IOException {
        fill("COMPRESSED", "sum", 10);
        byte[] bytes = serialized(value("k"));
        bytes[9] = (byte) (bytes[9] + 2); // the low byte of the type ID
        assertEquals(SeriesServer.OK, restore(bytes));
        assertArrayEquals(bytes, serialized(assertInstanceOf(OpaqueValue.class, value("k"))));
        assertTrue(server.run("TS.GET k").isError());
    }

    @ParameterizedTest
    @CsvSource({"COMPRESSED, twa", "COMPRESSED, countall", "UNCOMPRESSED, avg"})
    void aDamagedPayloadIsRefusedOrUsable(String encoding, String aggregator) {
        fill(encoding, aggregator, 40);
        byte[] payload = ByteText.bytes(server.dump("k"));
        int accepted = 0;
        for (int run = 0; run < 2000; run++) {
            byte[] damaged = Arrays.copyOf(payload, payload.length - FOOTER_BYTES);
            random.ints(random.nextInt(1, 4), FOOTER_BYTES, damaged.length)
                    .forEach(at ->
                            damaged[at] = (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 3)));
            if (!restore(damaged).isError()) {
                accepted++;
                List.of(
                                "TS.ADD k 500 1",
                                "TS.ADD k 5 1",
                                "TS.REVRANGE k - + AGGREGATION twa 7",
                                "TS.DEL k 9 50",
                                "TS.INFO k DEBUG")
                        .forEach(server::run);
                for (String key : List.of("k", "d")) {
                    assertEquals(
                            SeriesServer.OK,
                            copy.send("RESTORE", key, "0", server.dump(key), "REPLACE"),
                            "seed " + SeriesServer.SEED);
                }
            }
        }
        assertTrue(accepted > 0 && accepted < 2000, "accepted " + accepted);
    }
}
