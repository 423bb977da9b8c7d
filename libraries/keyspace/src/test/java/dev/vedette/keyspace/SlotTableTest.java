package dev.vedette.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SlotTableTest {

    private static final int TAGGED = slot("{tag}");

    private final Keyspace keyspace = Keyspace.bySlot(type -> {
        throw new AssertionError("only strings are stored, not " + type);
    });
    private final Database db = keyspace.database(0);
    private final Map<String, String> model = new HashMap<>();

    @AfterEach
    void release() {
        keyspace.release();
    }

    @Test
    void slotsAreThoseOfRedis() {
        assertEquals(0x31c3, slot("123456789"));
        assertEquals(12182, slot("foo"));
        assertEquals(0, slot(""));
        Random random = new Random(41);
        for (int run = 0; run < 20_000; run++) {
            byte[] padded = new byte[random.nextInt(40) + 6];
            for (int i = 0; i < padded.length; i++) {
                padded[i] = (byte) (random.nextInt(8) == 0 ? "{}z".charAt(random.nextInt(3)) : random.nextInt());
            }
            String key = new String(padded, 3, padded.length - 6, ISO_8859_1);
            assertEquals(bitwiseSlot(key), HashSlot.of(padded, 3, key.length()), key);
        }
    }

    private static int bitwiseSlot(String key) {
        int open = key.indexOf('{');
        int close = open < 0 ? -1 : key.indexOf('}', open + 1);
        int crc = 0;
        for (byte next : bytes(close > open + 1 ? key.substring(open + 1, close) : key)) {
            crc ^= (next & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : crc << 1 ^ 0x1021;
            }
        }
        return crc & 16383;
    }

    @Test
    void countsListsAndRemovesTheKeysOfASlot() {
        fill(5000);
        long expected =
                model.keySet().stream().filter(key -> slot(key) == TAGGED).count();
        assertEquals(expected, db.slotSize(TAGGED));
        List<String> listed = new ArrayList<>();
        long cursor = 0;
        do {
            cursor = db.scanSlot(TAGGED, cursor, 100, entry -> listed.add(name(entry)));
        } while (cursor != 0);
        assertEquals(expected, listed.size());

        Set<String> removed = new HashSet<>();
        assertEquals(700, db.removeSlotKeys(TAGGED, 700, key -> removed.add(text(key))));
        assertEquals(expected - 700, db.removeSlotKeys(TAGGED, 1 << 20, key -> removed.add(text(key))));
        assertEquals(new HashSet<>(listed), removed);
        model.keySet().removeAll(removed);
        assertEquals(0, db.slotSize(TAGGED));
        assertEquals(model.size(), db.size());
        model.keySet().forEach(key -> assertNotNull(db.peek(bytes(key), 0, key.length()), key));
    }

    @Test
    void aScanReturnsEveryKeyOnceWhileTheTableGrows() {
        fill(3000);
        Set<String> missing = new HashSet<>(model.keySet());
        Set<String> seen = new HashSet<>();
        long cursor = 0;
        int added = 0;
        do {
            cursor = db.scan(cursor, 10, entry -> assertTrue(seen.add(name(entry))));
            for (int i = 0; i < 5; i++) {
                set("{tag}new" + added++, "v", -1);
            }
        } while (cursor != 0);
        missing.removeAll(seen);
        assertEquals(Set.of(), missing);
    }

    @Test
    void hiddenKeysAreNeitherListedNorSampledNorExpired() {
        db.setHiddenSlots(only(TAGGED));
        db.clear();
        keyspace.setNowMillis(1000);
        for (int i = 0; i < 1000; i++) {
            set("{tag}" + i, "v", 1500);
        }
        assertNull(db.random());
        assertFalse(db.sample(new Random(1), 5, true, entry -> {}));
        set("plain", "v", 9000);
        keyspace.setNowMillis(2000);
        assertTrue(db.expireDue(System.nanoTime() + 60_000_000_000L));
        assertNotNull(db.lookup(bytes("{tag}1"), 0, 6));

        List<String> seen = new ArrayList<>();
        assertEquals(0, db.scan(0, 100, entry -> seen.add(name(entry))));
        db.forEachVisible(entry -> seen.add(name(entry)));
        db.sample(new Random(1), 5, false, entry -> seen.add(name(entry)));
        seen.add(name(Objects.requireNonNull(db.random())));
        assertEquals(List.of("plain", "plain", "plain", "plain"), seen);
        assertEquals(List.of(1001L, 1L, 1L), List.of(db.size(), db.visibleSize(), db.visibleTtlCount()));

        db.setHiddenSlots(new BitSet());
        assertTrue(db.expireDue(System.nanoTime() + 60_000_000_000L));
        assertEquals(1, db.size());
    }

    @Test
    void overlappingSnapshotsOfSlotsAndOfAllKeysSeeTheirOwnPoint() {
        for (long seed = 0; seed < 6; seed++) {
            Random random = new Random(seed);
            fill(1500);
            BitSet slots = only(TAGGED);
            slots.set(4000, 9000);
            Map<String, String> expectedInSlots = new HashMap<>(model);
            expectedInSlots.keySet().removeIf(key -> !slots.get(slot(key)));
            List<HeldEntries> inSlots = new ArrayList<>();
            KeyspaceSnapshot ofSlots = keyspace.beginSnapshot((database, entries) -> inSlots.add(entries), slots);
            assertEquals(expectedInSlots.size(), ofSlots.size());
            churn(random, 200);
            Map<String, String> expectedInAll = new HashMap<>(model);
            List<HeldEntries> inAll = new ArrayList<>();
            KeyspaceSnapshot ofAll = keyspace.beginSnapshot((database, entries) -> inAll.add(entries));
            boolean done = false;
            for (int step = 0; !done; step++) {
                churn(random, 2);
                if (step == 100 && seed % 2 == 0) {
                    db.clear();
                    model.clear();
                }
                done = ofSlots.walk(System.nanoTime() - 1);
                done &= ofAll.walk(System.nanoTime() - 1);
            }
            assertEquals(expectedInSlots, read(inSlots), "seed " + seed);
            ofSlots.end();
            churn(random, 200);
            assertEquals(expectedInAll, read(inAll), "seed " + seed);
            ofAll.end();
            assertEquals(model.size(), db.size());
            assertNull(db.checkInvariants());
        }
    }

    private void churn(Random random, int changes) {
        for (int i = 0; i < changes; i++) {
            String key = (random.nextBoolean() ? "{tag}" : "key") + random.nextInt(2000);
            if (random.nextInt(10) == 0) {
                db.removeSlotKeys(slot(key), 3, removed -> model.remove(text(removed)));
            } else {
                set(key, "v" + random.nextInt(), -1);
            }
        }
    }

    private static Map<String, String> read(List<HeldEntries> batches) {
        Map<String, String> found = new HashMap<>();
        for (HeldEntries batch : batches) {
            HeldEntries.Reader reader = batch.reader();
            for (Object entry = reader.next(); entry != null; entry = reader.next()) {
                assertNull(found.put(name(entry), text(Entries.stringBytes(entry))));
            }
            batch.release();
        }
        return found;
    }

    private void fill(int count) {
        for (int i = 0; i < count; i++) {
            set("key" + i, "value" + i, -1);
            set("{tag}" + i, "value" + i, -1);
        }
    }

    private void set(String key, String value, long expireAt) {
        db.setString(bytes(key), 0, key.length(), bytes(value), 0, value.length(), expireAt);
        model.put(key, value);
    }

    private static BitSet only(int slot) {
        BitSet slots = new BitSet();
        slots.set(slot);
        return slots;
    }

    private static int slot(String key) {
        return HashSlot.of(bytes(key));
    }

    private static String name(Object entry) {
        return text(Entries.key(entry));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }
}
