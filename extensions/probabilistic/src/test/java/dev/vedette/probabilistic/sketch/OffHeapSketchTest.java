package dev.vedette.probabilistic.sketch;

import static dev.vedette.probabilistic.sketch.SketchServer.serialized;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.state.memory.MemoryHeadroom;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded tests of large values: pinned readers, copy-on-write and leaks. */
class OffHeapSketchTest {

    private record Reader(Value value, ValueMemory.Pin pin, ByteBuffer expected) {
        void finish() throws IOException {
            assertEquals(expected, ByteBuffer.wrap(serialized(value)), "seed " + SketchServer.SEED);
            pin.close();
        }
    }

    private final Random random = new Random(SketchServer.SEED);
    private final SketchServer server = new SketchServer();

    /** The model is a server that has no readers, and reloads its value in each round. */
    @ParameterizedTest
    @CsvSource({
        "BF.RESERVE k 1e-9 50, BF.MADD k, BF.ADD k x",
        "CF.RESERVE k 512 EXPANSION 4, CF.INSERT k ITEMS, CF.COMPACT k",
        "CMS.INITBYDIM k 9001 3, CMS.INCRBY k, CMS.MERGE k 2 k k",
        "TOPK.RESERVE k 1500 2000 3 0.9, TOPK.ADD k, TOPK.LIST k WITHCOUNT",
        "TDIGEST.CREATE k COMPRESSION 500, TDIGEST.ADD k, TDIGEST.MERGE k 1 k"
    })
    void readersKeepTheirContentAndNothingLeaks(String create, String add, String other) throws IOException {
        SketchServer model = new SketchServer();
        assertEquals(model.run(create), server.run(create));
        Deque<Reader> readers = new ArrayDeque<>();
        for (int round = 1; round < 40; round++) {
            if (random.nextBoolean()) {
                Value value = server.value("k");
                readers.add(new Reader(value, value.pin(), ByteBuffer.wrap(serialized(value))));
            }
            int from = random.nextInt(50_000);
            String command = round % 15 == 0 ? other : add + SketchServer.items(from, from + 300);
            assertEquals(model.run(command), server.run(command));
            assertEquals(SketchServer.OK, model.run("RESTORE k 0", model.dump("k"), ByteText.bytes("REPLACE")));
            assertEquals(model.digest("k"), server.digest("k"));
            assertAllBlobsReachable();
            server.offHeapBytes();
            if (readers.size() > 2) {
                readers.remove().finish();
            }
        }
        assertTrue(model.offHeapBytes() > model.value("k").memoryBytes() / 2);
        server.run("DEL k");
        assertTrue(server.offHeapBytes() > 0);
        for (Reader reader : readers) {
            reader.finish();
        }
        assertEquals(0, server.offHeapBytes());
    }

    /** A copy receives only the blobs that the value's structure refers to. */
    private void assertAllBlobsReachable() {
        server.run("COPY k duplicate");
        assertEquals(server.value("duplicate").blobBytes(), server.value("k").blobBytes());
        assertTrue(server.value("k").memoryBytes() >= server.value("k").blobBytes());
        server.run("DEL duplicate");
    }

    @Test
    void pagesBehaveLikeOneArray() {
        int length = 4 * PagedBytes.PAGE_BYTES + 24;
        server.run("TDIGEST.CREATE k");
        for (int run = 0; run < 20; run++) {
            SketchBytes paged = ((SketchValue) server.value("k")).newArray(length, 0);
            SketchBytes flat = new SmallBytes(new byte[length]);
            for (int step = 0; step < 20; step++) {
                int at = random.nextInt(length);
                int from = random.nextInt(at + 1);
                byte[] bytes = new byte[random.nextInt(length - at)];
                int number = random.nextInt(3);
                Arrays.fill(bytes, (byte) number);
                int operation = random.nextInt(5);
                for (SketchBytes array : List.of(paged, flat)) {
                    switch (operation) {
                        case 0 -> array.set(at, (byte) number);
                        case 1 -> array.setWord(at / Integer.BYTES, number);
                        case 2 -> array.setLongWord(at / Long.BYTES, -number);
                        case 3 -> array.put(at, bytes, 0, bytes.length);
                        default -> array.moveUp(from, at, bytes.length);
                    }
                }
                assertArrayEquals(flat.range(from, length - from), paged.range(from, length - from));
                assertEquals(flat.nextNonZero(from), paged.nextNonZero(from));
                int end = random.nextInt(length / Integer.BYTES + 1);
                assertEquals(flat.lastIndexOfWord(number, end), paged.lastIndexOfWord(number, end));
            }
            paged.free();
        }
        assertEquals(0, server.value("k").blobBytes());
    }

    @Test
    void aTopListKeepsItemsOfAnyLength() {
        server.run("TOPK.RESERVE k 6 1000 4 0.9");
        List<String> expected = new ArrayList<>();
        int[] lengths = {0, 20, 1020, 1021, 65_532, 65_533, 200_000};
        for (int count = 100; count < 160; count++) {
            expected.addFirst(count + "x".repeat(lengths[random.nextInt(lengths.length)]));
            Reply expelled = server.run("TOPK.INCRBY k " + expected.getFirst() + " " + count)
                    .elements()
                    .getFirst();
            assertEquals(expected.size() > 6 ? expected.removeLast() : null, expelled.text());
            assertAllBlobsReachable();
            if (count % 5 == 0) {
                assertEquals(SketchServer.OK, server.run("RESTORE k 0", server.dump("k"), ByteText.bytes("REPLACE")));
            }
            assertEquals(
                    expected,
                    server.run("TOPK.LIST k").elements().stream()
                            .map(Reply::text)
                            .toList());
        }
    }

    @Test
    void shrinkingFreesPages() {
        server.run("CF.RESERVE k 64 EXPANSION 1024");
        server.run("CF.INSERT k ITEMS" + SketchServer.items(0, 200));
        server.run("TDIGEST.CREATE t");
        server.run("TDIGEST.ADD t" + SketchServer.items(0, 600));
        assertTrue(server.offHeapBytes() >= 64 << 10);
        for (int item = 0; item < 200; item++) {
            server.run("CF.DEL k " + item);
        }
        server.run("TDIGEST.RESET t");
        assertEquals(0, server.offHeapBytes());
    }

    @ParameterizedTest
    @CsvSource({
        "BF.RESERVE k 0.01 12000000, BF.MADD k",
        "CF.RESERVE k 16000000, CF.INSERT k ITEMS",
        "CMS.INITBYDIM k 1000000 4, CMS.INCRBY k",
        "TOPK.RESERVE k 3 500000 4 0.9, TOPK.ADD k"
    })
    void aWriteCopiesOnlyItsPagesAndIsRefusedIfTheyDoNotFit(String create, String add) {
        server.run(create);
        assertEquals(0, server.offHeapBytes());
        server.run(add + SketchServer.items(0, 5000));
        long allocated = server.offHeapBytes();
        MemoryHeadroom headroom = server.server.store.memory.headroom;
        long machineBytes = 0;
        do {
            machineBytes += 1 << 20;
            headroom.setBounds(new MemoryBounds(1L << 30, machineBytes));
        } while (!headroom.hasRoomForCopy(allocated / 2));

        ValueMemory.Pin pin = server.value("k").pin();
        assertFalse(server.run(add + " x 7").isError());
        assertTrue(server.offHeapBytes() - allocated <= 16 * PagedBytes.PAGE_BYTES);
        String scattered = add + SketchServer.items(5000, 7000);
        assertEquals(new Reply.Error(Errors.OOM), server.run(scattered));
        pin.close();
        server.offHeapBytes();
        assertFalse(server.run(scattered).isError());
    }
}
