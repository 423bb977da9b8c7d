package dev.vedette.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.store.type.hash.HashValue;
import dev.vedette.testkit.Round;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the visibility of expired hash fields, and their removal by the expiry cycle, in each mode. */
class FieldExpiryTest {

    private static final long START = 1_000_000;

    private final Keyspace keyspace = Keyspace.of(1);
    private final Database database = keyspace.database(0);
    private final List<String> events = new ArrayList<>();

    @BeforeEach
    void listen() {
        keyspace.setNowMillis(START);
        keyspace.setListener(new KeyspaceListener() {
            @Override
            public void fieldsExpired(Database from, byte[] key, List<byte[]> parts, boolean emptied) {
                events.add(text(key) + " -" + parts.size() + (emptied ? " gone" : ""));
            }
        });
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }

    private static HashValue hash(int fields, long expireAt) {
        HashValue hash = new HashValue();
        for (int i = 0; i < fields; i++) {
            byte[] field = bytes("f" + i);
            hash.set(field, 0, field.length, field, 0, field.length, 512);
            hash.setExpireAt(field, 0, field.length, expireAt);
        }
        return hash;
    }

    private void put(String key, HashValue hash) {
        database.put(bytes(key), 0, key.length(), hash, -1);
    }

    private long sizeShown(String key) {
        Object entry = database.lookup(bytes(key), 0, key.length());
        Value value = entry == null ? null : Entries.value(entry);
        return value == null ? 0 : value.size();
    }

    @Test
    void aReplicaHidesWhatItsMasterWillRemove() {
        put("h", hash(2, START + 10));
        keyspace.setExpiryMode(ExpiryMode.HIDE);
        keyspace.setNowMillis(START + 10);
        assertNull(database.lookup(bytes("h"), 0, 1));
        assertEquals(List.of(), events);
        keyspace.setExpiryMode(ExpiryMode.IGNORE);
        assertEquals(2, sizeShown("h"));
    }

    @Test
    void theCycleRemovesWhatNobodyAsksFor() {
        put("large", hash(2500, START + 10));
        put("small", hash(1, START + 20));
        keyspace.setNowMillis(START + 10);
        database.expireDue(System.nanoTime() + 60_000_000_000L);
        assertEquals(List.of("large -1000", "large -1000", "large -500 gone"), events);
        keyspace.setNowMillis(START + 20);
        database.expireDue(System.nanoTime() + 60_000_000_000L);
        assertEquals(0, database.size());
    }

    @Test
    void aSnapshotStillHasThem() {
        put("h", hash(2, START + 10));
        List<Long> sizes = new ArrayList<>();
        KeyspaceSnapshot snapshot = keyspace.beginSnapshot((number, entries) -> {
            HeldEntries.Reader held = entries.reader();
            for (Object entry = held.next(); entry != null; entry = held.next()) {
                Value value = Entries.value(entry);
                assertNotNull(value);
                sizes.add(value.size());
            }
            entries.release();
        });
        keyspace.setNowMillis(START + 10);
        assertNull(database.lookup(bytes("h"), 0, 1));
        snapshot.end();
        assertEquals(List.of(2L), sizes);
    }

    @Test
    void anyOrderOfChangesLeavesWhatAModelHas() {
        long seed = Round.seed();
        Random random = new Random(seed);
        long[] times = new long[40];
        put("h", hash(0, 0));
        HashValue hash = new HashValue();
        put("h", hash);
        long now = START;
        for (int step = 0; step < 3000; step++) {
            int i = random.nextInt(times.length);
            byte[] field = bytes("f" + i);
            switch (random.nextInt(4)) {
                case 0 -> {
                    hash.set(field, 0, field.length, field, 0, field.length, 512);
                    times[i] = Long.MAX_VALUE;
                }
                case 1 -> {
                    if (times[i] != 0) {
                        times[i] = now + 1 + random.nextInt(50);
                        hash.setExpireAt(field, 0, field.length, times[i]);
                    }
                }
                case 2 -> {
                    hash.remove(field, 0, field.length);
                    times[i] = 0;
                }
                default -> {
                    now += random.nextInt(10);
                    hash.expireFields(now, Integer.MAX_VALUE);
                    for (int k = 0; k < times.length; k++) {
                        times[k] = times[k] <= now ? 0 : times[k];
                    }
                }
            }
            long live = 0;
            long first = Long.MAX_VALUE;
            for (int k = 0; k < times.length; k++) {
                live += times[k] == 0 ? 0 : 1;
                first = Math.min(first, times[k] == 0 ? Long.MAX_VALUE : times[k]);
            }
            assertEquals(live, hash.size(), () -> "seed " + seed);
            assertEquals(first, hash.nextFieldExpiryMillis(), () -> "seed " + seed);
        }
    }
}
