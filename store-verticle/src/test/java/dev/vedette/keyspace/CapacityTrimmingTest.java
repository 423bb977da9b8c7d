package dev.vedette.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.list.ListValue;
import java.util.BitSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which memory an idle keyspace releases, and when. The model tests check that the data survives. */
class CapacityTrimmingTest {

    /** This number of keys leaves the table half full. */
    private static final int KEYS = 1 << 16;

    private static final long MINUTE_NANOS = 60_000_000_000L;

    private final Keyspace keyspace = Keyspace.of(1);
    private final Database database = keyspace.database(0);

    @AfterEach
    void release() {
        keyspace.release();
    }

    @Test
    void theTableShrinksAndThenGrowsAndEmptiesAsEver() {
        set(0, KEYS);
        long before = database.tableBytes();
        trim();
        assertTrue(database.tableBytes() < before * 3 / 4, database.tableBytes() + " of " + before);
        set(KEYS, 4 * KEYS);
        trim();
        for (int i = 1; i < 4 * KEYS; i++) {
            byte[] key = key(i);
            assertTrue(database.remove(key, 0, key.length));
        }
        assertNull(database.checkInvariants());
        assertArrayEquals(key(0), Entries.key(requireNonNull(database.random())));
    }

    @Test
    void aScanMissesNoKeyWhenTheTableIsTrimmedMeanwhile() {
        set(0, KEYS);
        BitSet seen = new BitSet();
        long cursor = 0;
        do {
            cursor = database.scan(
                    cursor, 100, entry -> seen.set(Integer.parseInt(new String(Entries.key(entry), ISO_8859_1))));
            if (seen.cardinality() > KEYS / 3) {
                trim();
            }
        } while (cursor != 0);
        assertEquals(KEYS, seen.cardinality());
    }

    @Test
    void isDueOnlyAfterManyChanges() {
        set(0, CapacityTrimming.CHANGES_MIN - 1);
        assertFalse(hasWork());
        set(0, CapacityTrimming.CHANGES_MIN);
        assertTrue(hasWork());
        trim();
        set(0, CapacityTrimming.CHANGES_MIN + 100);
        assertFalse(hasWork());
    }

    @Test
    void aPassThatManyWritesInterruptBeginsAnew() {
        set(0, KEYS);
        long untrimmed = database.tableBytes();
        while (database.tableBytes() > untrimmed * 7 / 8) {
            assertTrue(keyspace.trim(System.nanoTime() + 10_000));
        }
        set(KEYS, 2 * KEYS);
        long before = database.tableBytes();
        trim();
        assertTrue(database.tableBytes() < before * 3 / 4, database.tableBytes() + " of " + before);
    }

    @Test
    void waitsForTheEndOfASnapshot() {
        set(0, KEYS);
        long before = database.tableBytes();
        KeyspaceSnapshot snapshot = keyspace.beginSnapshot((_, entries) -> entries.release());
        trim();
        assertEquals(before, database.tableBytes());
        snapshot.end();
        assertTrue(hasWork());
    }

    @Test
    void aValueGivesBackItsSpareRoomUnlessItIsLarge() {
        ListValue small = pushed(key(0), 1100);
        ListValue large = pushed(key(1), CapacityTrimming.VALUE_BYTES_MAX / 4);
        long smallBefore = small.memoryBytes();
        long largeBefore = large.memoryBytes();
        long dataBefore = keyspace.dataBytes();
        trim();
        assertTrue(small.memoryBytes() < smallBefore);
        assertEquals(largeBefore, large.memoryBytes());
        assertEquals(smallBefore - small.memoryBytes(), dataBefore - keyspace.dataBytes());
        assertFalse(hasWork(), "its own changes do not count");
    }

    @Test
    void freePagesAreGivenBackAndUsedAgain() {
        int keys = 4 * KEYS;
        set(0, keys);
        long before = keyspace.gapBytes();
        trim();
        assertTrue(keyspace.gapBytes() < before, keyspace.gapBytes() + " of " + before);
        set(keys, 2 * keys);
        for (int i = 0; i < 2 * keys; i++) {
            byte[] key = key(i);
            assertNotNull(database.peek(key, 0, key.length));
        }
    }

    private ListValue pushed(byte[] key, int elements) {
        ListValue list = new ListValue(-2);
        database.put(key, 0, key.length, list, -1);
        for (int i = 0; i < elements; i++) {
            Object entry = requireNonNull(database.lookupForWrite(key, 0, key.length));
            assertInstanceOf(ListValue.class, Entries.value(entry)).pushLast(new byte[8], 0, 8);
        }
        return list;
    }

    private void set(int from, int to) {
        for (int i = from; i < to; i++) {
            byte[] key = key(i);
            database.setString(key, 0, key.length, key, 0, key.length, -1);
        }
    }

    private boolean hasWork() {
        return keyspace.trim(System.nanoTime());
    }

    private void trim() {
        assertFalse(keyspace.trim(System.nanoTime() + MINUTE_NANOS));
    }

    private static byte[] key(int number) {
        return Integer.toString(number).getBytes(ISO_8859_1);
    }
}
