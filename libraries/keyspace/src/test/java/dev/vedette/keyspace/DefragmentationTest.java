package dev.vedette.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values of many sizes, of which some sizes become rarer while others have no free cell. */
class DefragmentationTest {

    private static final int KEYS = 40_000;
    private static final int LENGTH_MAX = 4000;
    private static final long MINUTE_NANOS = 60_000_000_000L;

    private final Keyspace keyspace = Keyspace.of(1);
    private final Database database = keyspace.database(0);
    /** The value's length for each key, or -1 if the key does not exist. */
    private final int[] lengths = new int[KEYS];

    @AfterEach
    void release() {
        keyspace.release();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void freeCellsOfSomeSizesGoBackAlthoughOtherSizesAreFull(long seed) {
        thinOutTheShorterValues(new Random(seed));
        assertTrue(keyspace.gapBytes() > 16 << 20, keyspace.gapBytes() + " bytes are free");
        settle();
        assertTrue(keyspace.gapBytes() < 6 << 20, keyspace.gapBytes() + " bytes are still free");
        checkContent();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void writesAndSnapshotsMayComeBetweenAnyTwoSteps(long seed) {
        Random random = new Random(seed);
        thinOutTheShorterValues(random);
        int steps = 0;
        while (keyspace.defragment(System.nanoTime())) {
            KeyspaceSnapshot snapshot =
                    random.nextInt(10) == 0 ? keyspace.beginSnapshot((_, entries) -> entries.release()) : null;
            for (int i = 0; i < 10; i++) {
                set(random.nextInt(KEYS), random.nextInt(LENGTH_MAX));
                remove(random.nextInt(KEYS));
            }
            if (snapshot != null) {
                snapshot.end();
            }
            assertNull(database.checkInvariants(), "seed " + seed);
            assertTrue(++steps < 100_000, "no end, seed " + seed);
        }
        assertTrue(steps > 100, "only " + steps + " steps");
        settle();
        checkContent();
    }

    private void thinOutTheShorterValues(Random random) {
        for (int number = 0; number < KEYS; number++) {
            set(number, random.nextInt(LENGTH_MAX));
        }
        for (int number = 0; number < KEYS; number++) {
            if (lengths[number] < LENGTH_MAX * 3 / 4 && random.nextBoolean()) {
                remove(number);
            }
        }
    }

    /** The second pass finds the data unchanged, and leaves nothing to do. */
    private void settle() {
        for (int look = 0; look < 2; look++) {
            assertFalse(keyspace.defragment(System.nanoTime() + MINUTE_NANOS));
        }
        assertFalse(keyspace.defragment(System.nanoTime()));
    }

    private void checkContent() {
        assertNull(database.checkInvariants());
        assertEquals(Arrays.stream(lengths).filter(length -> length >= 0).count(), database.size());
        for (int number = 0; number < KEYS; number++) {
            byte[] key = key(number);
            if (lengths[number] >= 0) {
                assertArrayEquals(
                        value(number), Entries.stringBytes(requireNonNull(database.peek(key, 0, key.length))));
            }
        }
    }

    private void set(int number, int length) {
        lengths[number] = length;
        byte[] key = key(number);
        database.setString(key, 0, key.length, value(number), 0, length, -1);
    }

    private void remove(int number) {
        lengths[number] = -1;
        byte[] key = key(number);
        database.remove(key, 0, key.length);
    }

    private byte[] value(int number) {
        byte[] value = new byte[lengths[number]];
        Arrays.fill(value, (byte) ('a' + number % 26));
        return value;
    }

    private static byte[] key(int number) {
        return Integer.toString(number).getBytes(ISO_8859_1);
    }
}
