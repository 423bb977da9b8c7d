package dev.vedette.keyspace;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the pages of a long string: spare capacity, reuse and copy-on-write. */
class StringValueTest {

    private static final byte[] KEY = {'k'};

    private final Keyspace keyspace = Keyspace.of(1);
    private final Database database = keyspace.database(0);
    private final StringValue string = new StringValue(new byte[8000]);

    @Test
    void oneAppendDoesNotDoubleIt() {
        append();
        assertTrue(capacity() < 9000, capacity() + " bytes");
    }

    @Test
    void compactionCopiesItOnlyForMuchSpareRoom() {
        append();
        int room = capacity();
        string.compact();
        assertEquals(room, capacity());
        string.ensureLength(room + 1);
        string.compact();
        assertEquals(room + 1, capacity());
    }

    @Test
    void manyAppendsCopyItRarely() {
        int copies = 0;
        while (string.length() < 1_000_000) {
            int room = capacity();
            append();
            copies += capacity() == room ? 0 : 1;
        }
        assertTrue(copies <= 12, copies + " copies");
    }

    @Test
    void anOverwriteReusesTheValueUnlessItIsPinned() {
        StringValue first = set(new byte[20_000], -1);
        assertSame(first, set(new byte[600_000], Long.MAX_VALUE));
        assertEquals(1, database.ttlCount());
        assertSame(first, set(new byte[30_000], -1));
        assertEquals(0, database.ttlCount());
        assertEquals(30_000, keyspace.allocatedBlobBytes());
        assertEquals(30_000, (double) database.dataBytes(), 500);
        try (ValueMemory.Pin _ = first.pin()) {
            assertNotSame(first, set(new byte[30_000], -1));
        }
    }

    @Test
    void aRemovedStringIsRecycledUnlessItIsPinned() {
        StringValue first = set(new byte[20_000], -1);
        database.remove(KEY, 0, 1);
        keyspace.writeBack();
        assertEquals(0, keyspace.allocatedBlobBytes());
        assertThrows(IndexOutOfBoundsException.class, () -> first.get(0));
        assertSame(first, set(new byte[9000], -1));
        Runnable reader = reader(first, new byte[9000]);
        database.remove(KEY, 0, 1);
        keyspace.writeBack();
        assertNotSame(first, set(new byte[7000], -1));
        reader.run();
        reclaim();
        assertEquals(7000, keyspace.allocatedBlobBytes());
    }

    @Test
    void aWriteUnderAPinCopiesOnePage() {
        int length = 40 * StringValue.PAGE_BYTES;
        try (ValueMemory.Pin _ = set(new byte[length], -1).pin()) {
            Entries.setStringByte(database.stringForChange(KEY, 0, 1, 0), length / 2, (byte) 1);
            assertEquals(length + StringValue.PAGE_BYTES, keyspace.allocatedBlobBytes());
            database.stringForChange(KEY, 0, 1, length + 1);
            assertTrue(keyspace.allocatedBlobBytes() <= length + 2L * StringValue.PAGE_BYTES);
        }
    }

    @Test
    void readersKeepTheirBytesAndNothingLeaks() {
        Random random = new Random(1);
        List<Runnable> readers = new ArrayList<>();
        byte[] model = new byte[5000];
        set(model, -1);
        for (int step = 0; step < 1000; step++) {
            byte[] bytes = new byte[5000 + random.nextInt(1 << random.nextInt(21))];
            random.nextBytes(bytes);
            switch (random.nextInt(7)) {
                case 0 -> {
                    if (random.nextBoolean()) {
                        database.remove(KEY, 0, 1);
                        keyspace.writeBack();
                    }
                    model = bytes;
                    set(bytes, -1);
                }
                case 1, 2 -> {
                    int at = random.nextInt(model.length + 20_000);
                    model = Arrays.copyOf(model, Math.max(model.length, at + bytes.length));
                    System.arraycopy(bytes, 0, model, at, bytes.length);
                    Entries.writeString(database.stringForChange(KEY, 0, 1, model.length), at, bytes, 0, bytes.length);
                }
                case 3 -> readers.add(reader(stored(), model));
                case 4 -> database.put(KEY, 0, 1, stored().copy(), -1);
                default -> {
                    if (!readers.isEmpty()) {
                        readers.remove(random.nextInt(readers.size())).run();
                    }
                    stored().compact();
                }
            }
            reclaim();
            assertArrayEquals(model, stored().toArray(0, stored().length()), "step " + step);
            long pages = Math.ceilDiv(model.length, StringValue.PAGE_BYTES);
            assertTrue(stored().blobBytes() <= pages * (StringValue.PAGE_BYTES + Blob.OVERHEAD_BYTES));
        }
        readers.forEach(Runnable::run);
        database.remove(KEY, 0, 1);
        reclaim();
        assertEquals(0, keyspace.allocatedBlobBytes());
    }

    private static Runnable reader(StringValue value, byte[] expected) {
        ValueMemory.Pin pin = value.pin();
        return () -> {
            assertArrayEquals(expected, value.toArray(0, value.length()));
            pin.close();
        };
    }

    private void reclaim() {
        keyspace.defragment(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
    }

    private StringValue set(byte[] value, long expireAt) {
        database.setString(KEY, 0, 1, value, 0, value.length, expireAt);
        keyspace.writeBack();
        return stored();
    }

    private StringValue stored() {
        return (StringValue) requireNonNull(Entries.value(requireNonNull(database.peek(KEY, 0, 1))));
    }

    private int capacity() {
        return (int) string.blobBytes() - Blob.OVERHEAD_BYTES;
    }

    private void append() {
        string.write(string.length(), new byte[20], 0, 20);
    }
}
