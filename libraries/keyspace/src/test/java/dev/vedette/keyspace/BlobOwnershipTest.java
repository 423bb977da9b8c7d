package dev.vedette.keyspace;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rule of {@link ValueMemory} and the allocator below it. Every test ends with a leak check. */
class BlobOwnershipTest {

    private Keyspace keyspace = Keyspace.of(1);
    private final Map<Integer, List<byte[]>> model = new HashMap<>();

    /** A list of blobs, which its successor shares. */
    private static final class Parts extends Value {
        final List<Blob> parts = new ArrayList<>();

        @Override
        public Value successor() {
            Parts next = new Parts();
            next.inheritMemory(this);
            next.parts.addAll(parts);
            return next;
        }

        @Override
        public Parts copy() {
            Parts copy = new Parts();
            copy.allocateLike(this);
            parts.forEach(part -> copy.parts.add(copy.memory().copyOf(part, part.length())));
            return copy;
        }

        @Override
        public ValueType type() {
            return ValueType.LIST;
        }

        @Override
        public void digest(ValueDigest digest) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String encoding() {
            return "raw";
        }

        @Override
        public long size() {
            return parts.size();
        }

        @Override
        public long memoryBytes() {
            return blobBytes();
        }
    }

    @AfterEach
    void nothingLeaks() {
        keyspace.release();
        assertEquals(0, keyspace.allocatedBlobBytes());
        assertEquals(0, keyspace.blobs().liveBytes());
        assertEquals(0, keyspace.gapBytes());
    }

    @Test
    void aRemovedValueIsReadableUntilTheCommandEndsAndThenThrows() {
        append(2, new byte[9000]);
        Blob blob = append(1, new byte[5000]);
        MemorySegment stale = blob.view(100, 1);
        remove(1);
        assertEquals(0, blob.get(100));
        reclaim();
        assertThrows(IndexOutOfBoundsException.class, () -> blob.get(100));
        assertThrows(IllegalStateException.class, blob::free);
        assertEquals(BlobAllocator.POISON, stale.get(ValueLayout.JAVA_BYTE, 0));
    }

    @Test
    void aPinFreezesOnlyTheBlobsThatItsReaderCanSee() {
        Blob seen = append(1, new byte[5000]);
        try (ValueMemory.Pin _ = value(1).pin()) {
            assertThrows(IllegalStateException.class, () -> seen.set(0, (byte) 1));
            append(1, new byte[7000]).free();
            seen.free();
            reclaim();
            assertEquals(5000, keyspace.allocatedBlobBytes());
        }
        reclaim();
        assertEquals(0, keyspace.allocatedBlobBytes());
    }

    @Test
    void overlappingReadersRetainOnlyTheirOwnVersions() {
        append(1, new byte[5000]);
        Runnable stuck = slowReader(1);
        Runnable previous = slowReader(1);
        for (int i = 0; i < 100; i++) {
            resizeLast(1, 5000, (byte) i);
            Runnable next = slowReader(1);
            previous.run();
            previous = next;
            reclaim();
            assertEquals(2 * 5000, keyspace.allocatedBlobBytes());
        }
        previous.run();
        stuck.run();
    }

    @Test
    void aSnapshotIsChargedOnlyForTheBlobsThatWereReplaced() {
        append(1, new byte[1_000_000]);
        append(1, new byte[5000]);
        Runnable snapshot = snapshot(false);
        resizeLast(1, 5000, (byte) 1);
        assertEquals(5000.0, (double) keyspace.copyOnWriteBytes(), 500);
        assertEquals(1_010_000, keyspace.occupiedOffHeapBytes());
        snapshot.run();
        assertEquals(1_005_000, keyspace.occupiedOffHeapBytes());
        assertEquals(0, keyspace.heapCopyOnWriteBytes());
    }

    @Test
    void memoryIsReusedWhenSizesShiftAndReturnedAfterDeletes() {
        Random random = new Random(1);
        List<Integer> keys = new ArrayList<>();
        int next = 0;
        for (int size : new int[] {5000, 600_000, 20_000, 1_800_000}) {
            byte[] content = new byte[size];
            for (long written = 0; written < 256 << 20; written += size) {
                keys.add(next);
                append(next++, content);
                while (keyspace.dataBytes() > 128 << 20) {
                    remove(keys.remove(/* index */ random.nextInt(keys.size())));
                }
                reclaim();
                assertTrue(keyspace.gapBytes() < 48 << 20, () -> keyspace.gapBytes() + " at " + size);
            }
        }
        keys.stream().filter(key -> key % 20 != 0).forEach(this::remove);
        reclaim();
        assertTrue(keyspace.gapBytes() < 16 << 20, () -> keyspace.gapBytes() + " are free");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void everyReaderSeesTheBytesOfItsPointInTime(int seed) {
        keyspace = seed % 2 == 0 ? Keyspace.bySlot(null) : keyspace;
        Random random = new Random(seed);
        List<Runnable> readers = new ArrayList<>();
        for (int step = 0; step < 4000; step++) {
            int key = random.nextInt(30);
            int other = (key + 1 + random.nextInt(29)) % 30;
            switch (model.containsKey(key) ? random.nextInt(14) : 0) {
                case 0, 1, 2 -> {
                    byte[] content = new byte[length(random)];
                    random.nextBytes(content);
                    append(key, content);
                }
                case 3, 4 -> resizeLast(key, length(random), (byte) step);
                case 5 -> remove(key);
                case 6 -> {
                    put(other, value(key));
                    model.put(other, model.get(key));
                    remove(key);
                }
                case 7 -> {
                    put(other, value(key).copy());
                    model.put(other, model.get(key));
                }
                case 8 -> readers.add(random.nextInt(10) == 0 ? snapshot(random.nextBoolean()) : slowReader(key));
                case 9, 10 -> {
                    if (!readers.isEmpty()) {
                        readers.remove(random.nextInt(readers.size())).run();
                    }
                }
                case 11 -> keyspace.defragment(System.nanoTime() + random.nextInt(2_000_000));
                case 12 -> replaceRarely(random.nextInt(60));
                default -> check(requireNonNull(model.get(key)), value(key).copy());
            }
            keyspace.writeBack();
        }
        readers.forEach(Runnable::run);
        model.forEach((key, parts) -> check(parts, value(key)));
    }

    private static int length(Random random) {
        return 1 + random.nextInt(1 << random.nextInt(23));
    }

    private void replaceRarely(int choice) {
        if (choice == 0) {
            model.clear();
            keyspace.database(0).clear();
        } else if (choice == 1) {
            Keyspace serving = keyspace;
            keyspace = serving.isBySlot() ? Keyspace.bySlot(null) : Keyspace.of(1);
            model.clear();
            append(0, new byte[10_000]);
            serving.adopt(keyspace);
            keyspace = serving;
        }
    }

    private Runnable slowReader(int key) {
        Parts value = value(key);
        List<byte[]> expected = requireNonNull(model.get(key));
        ValueMemory.Pin pin = value.pin();
        return () -> {
            check(expected, value);
            pin.close();
        };
    }

    private Runnable snapshot(boolean cancelled) {
        Map<Integer, List<byte[]>> expected = new HashMap<>(model);
        List<HeldEntries> batches = new ArrayList<>();
        KeyspaceSnapshot snapshot = keyspace.beginSnapshot((_, entries) -> batches.add(entries));
        return cancelled
                ? snapshot::end
                : () -> {
                    assertTrue(snapshot.walk(System.nanoTime() + Long.MAX_VALUE / 2));
                    for (HeldEntries batch : batches) {
                        HeldEntries.Reader reader = batch.reader();
                        for (Object entry = reader.next(); entry != null; entry = reader.next()) {
                            check(requireNonNull(expected.remove((int) Entries.key(entry)[0])), (Parts)
                                    ((Entry) entry).value);
                        }
                        batch.release();
                    }
                    snapshot.end();
                    assertEquals(Map.of(), expected);
                };
    }

    private static void check(List<byte[]> expected, Parts actual) {
        assertEquals(expected.size(), actual.size());
        for (int i = 0; i < expected.size(); i++) {
            Blob part = actual.parts.get(i);
            assertArrayEquals(expected.get(i), part.toArray(0, part.length()));
        }
    }

    private Blob append(int key, byte[] content) {
        if (!model.containsKey(key)) {
            put(key, new Parts());
        }
        Parts value = forWrite(key);
        value.parts.add(value.memory().copyOf(content, 0, content.length));
        modelForWrite(key).add(content);
        keyspace.dataBytes();
        return value.parts.getLast();
    }

    private void resizeLast(int key, int length, byte last) {
        List<Blob> parts = forWrite(key).parts;
        parts.add(parts.removeLast().resized(length));
        parts.getLast().set(length - 1, last);
        List<byte[]> expected = modelForWrite(key);
        expected.add(Arrays.copyOf(expected.removeLast(), length));
        expected.getLast()[length - 1] = last;
    }

    private List<byte[]> modelForWrite(int key) {
        List<byte[]> copy = new ArrayList<>(model.getOrDefault(key, List.of()));
        model.put(key, copy);
        return copy;
    }

    private void put(int key, Parts value) {
        keyspace.database(0).put(key(key), 0, 3, value, -1);
    }

    private void remove(int key) {
        assertTrue(keyspace.database(0).remove(key(key), 0, 3));
        model.remove(key);
    }

    private Parts value(int key) {
        return (Parts) ((Entry) requireNonNull(keyspace.database(0).lookup(key(key), 0, 3))).value;
    }

    private Parts forWrite(int key) {
        keyspace.database(0).lookupForWrite(key(key), 0, 3);
        return value(key);
    }

    private void reclaim() {
        assertFalse(keyspace.defragment(System.nanoTime() + 60_000_000_000L));
    }

    private static byte[] key(int key) {
        return new byte[] {(byte) key, (byte) (key >> 8), (byte) (key >> 16)};
    }
}
