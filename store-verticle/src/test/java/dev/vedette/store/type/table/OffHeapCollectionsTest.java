package dev.vedette.store.type.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.store.type.set.SetValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares stored hashes and sets with a map, in every encoding, while pinned readers and copies keep older content. */
class OffHeapCollectionsTest {

    private static final byte[] KEY = {'k'};
    private static final Stored MEMBER = new Stored("", -1);
    private static final int STEPS = 24_000;

    private record Stored(String value, long expireAt) {}

    private record Reader(Value value, Map<String, Stored> expected, Runnable close) {}

    private final Keyspace keyspace = Keyspace.of(1);
    private final Database database = keyspace.database(0);
    private final Map<String, Stored> model = new HashMap<>();
    private final List<Reader> readers = new ArrayList<>();
    private long peakBytes;

    @AfterEach
    void nothingLeaks() {
        keyspace.setExpiryMode(ExpiryMode.IGNORE);
        while (!readers.isEmpty()) {
            finishReader(0);
        }
        Value value = writable();
        assertEquals(model, content(value));
        model.keySet().forEach(name -> assertTrue(remove(value, name)));
        assertTrue(value.blobBytes() < 160, "an empty value keeps one short blob at most: " + value.blobBytes());
        database.remove(KEY, 0, 1);
        reclaim();
        assertEquals(0, keyspace.allocatedBlobBytes());
        keyspace.release();
    }

    @ParameterizedTest(name = "seed {0}, {1} fields, values below {2} bytes, listpack up to {3}, TTLs {4}")
    @CsvSource({
        "1, 400, 300, 1000, false",
        "2, 900, 40, 512, false",
        "3, 3000, 400, 0, true",
        "4, 200, 6000, 0, true",
        "5, 12, 9000, 0, true",
        "6, 5000, 8, 0, true"
    })
    void aHashBehavesAsAMap(long seed, int fields, int valueBytes, int listpackMax, boolean ttls) {
        Random random = new Random(seed);
        keyspace.setExpiryMode(ExpiryMode.IGNORE);
        database.put(KEY, 0, 1, new HashValue(), -1);
        for (int step = 0; step < STEPS; step++) {
            HashValue hash = (HashValue) writable();
            int number = random.nextInt(fields);
            String name =
                    number < 3 ? "\377".repeat(number) : "f".repeat(number % 13 == 0 ? 120 + number % 9 : 1) + number;
            Stored before = model.get(name);
            Slice found = new Slice();
            assertEquals(
                    before,
                    hash.get(bytes(name), 0, name.length(), found)
                            ? new Stored(text(found), hash.expireAt(bytes(name), 0, name.length()))
                            : null);
            if (!adds(random, step)) {
                assertEquals(model.remove(name) != null, remove(hash, name));
            } else if (ttls && before != null && random.nextBoolean()) {
                long expireAt = random.nextInt(8) == 0 ? -1 : step + random.nextInt(3000) & -16;
                hash.setExpireAt(bytes(name), 0, name.length(), expireAt);
                model.put(name, new Stored(before.value, expireAt));
            } else {
                byte[] value = new byte[random.nextBoolean() ? valueBytes / 2 : random.nextInt(valueBytes)];
                random.nextBytes(value);
                set(hash, name, value, listpackMax, random.nextBoolean());
            }
            if (ttls && step % 200 == 0) {
                expire(hash, step);
            }
            disturb(random, hash);
        }
        assertTrue(peakBytes > 4096);
    }

    @ParameterizedTest(name = "seed {0}, {1} members, prefixes of up to {2} bytes, intset up to {3}")
    @CsvSource({"1, 4000, 0, 10000", "2, 4000, 0, 1500", "3, 3000, 200, 512", "4, 150, 6000, 512"})
    void aSetBehavesAsASet(long seed, int members, int prefixBytes, int intsetMax) {
        Random random = new Random(seed);
        database.put(KEY, 0, 1, new SetValue(), -1);
        for (int step = 0; step < STEPS; step++) {
            SetValue set = (SetValue) writable();
            int number = random.nextInt(members);
            String name = "m".repeat(number * 37 % (prefixBytes + 1)) + ((long) number << (step == 5000 ? 40 : 4));
            if (adds(random, step)) {
                assertEquals(model.put(name, MEMBER) == null, set.add(bytes(name), 0, name.length(), intsetMax));
            } else {
                assertEquals(model.remove(name) != null, remove(set, name));
            }
            if (step % 1000 == 0) {
                set.rebuild(intsetMax);
            }
            disturb(random, set);
        }
        assertTrue(peakBytes > 4096);
    }

    @Test
    void aWriteToAPinnedHashCopiesOneBucketAndOnePage() {
        HashValue hash = storeLargeHash();
        long before = keyspace.allocatedBlobBytes();
        assertTrue(hash.memoryBytes() < 5000 * 1070);
        assertTrue(hash.memoryBytes() - before < 5000 * 5, "entries share their handles");
        pin(hash, model);
        set((HashValue) writable(), "7", bytes("x".repeat(1000)), 0, false);
        assertTrue(keyspace.allocatedBlobBytes() - before < 40_000);
    }

    @Test
    void garbageStaysBoundedWhenValuesChangeTheirLength() {
        HashValue hash = storeLargeHash();
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            set(hash, "" + random.nextInt(5000), new byte[900 + random.nextInt(200)], 0, false);
            assertTrue(hash.memoryBytes() < 5000 * 1300);
        }
    }

    @Test
    void aReplicaHidesExpiredFieldsWithoutCopyingTheHash() {
        HashValue hash = storeLargeHash();
        for (int i = 0; i < 3000; i++) {
            String name = "" + i;
            hash.setExpireAt(bytes(name), 0, name.length(), 1000 + i);
            model.put(name, new Stored(requireNonNull(model.get(name)).value, 1000 + i));
        }
        database.scheduleFieldExpiry(KEY, 0, 1);
        keyspace.setExpiryMode(ExpiryMode.HIDE);
        keyspace.setNowMillis(3000);
        long before = keyspace.allocatedBlobBytes();
        HashValue view = (HashValue) requireNonNull(Entries.value(requireNonNull(database.peek(KEY, 0, 1))));
        assertEquals(before, keyspace.allocatedBlobBytes());

        Map<String, Stored> live = new HashMap<>(model);
        live.keySet().removeIf(name -> Integer.parseInt(name) <= 2000);
        assertEquals(live, content(view.copy()));
        assertEquals(3001, view.nextFieldExpiryMillis());
        assertFalse(view.contains(bytes("2000"), 0, 4));
        assertFalse(view.get(bytes("2000"), 0, 4, new Slice()));
        PairVisitor isLive = (field, _, _) -> assertTrue(live.containsKey(text(field)));
        view.scan(0, 100, isLive);
        for (int i = 0; i < 50; i++) {
            view.random(isLive);
        }
        pin(view, live);
        keyspace.setExpiryMode(ExpiryMode.IGNORE);
        set((HashValue) writable(), "4000", bytes("newer"), 0, false);
    }

    private HashValue storeLargeHash() {
        HashValue hash = new HashValue();
        keyspace.attach(hash);
        for (int i = 0; i < 5000; i++) {
            set(hash, "" + i, new byte[1000], 0, false);
        }
        database.put(KEY, 0, 1, hash, -1);
        return hash;
    }

    /** The value grows, shrinks and grows again. */
    private static boolean adds(Random random, int step) {
        return random.nextInt(20) < (3 * step / STEPS == 1 ? 1 : 17);
    }

    private void set(HashValue hash, String name, byte[] value, int listpackMax, boolean keepTtl) {
        boolean added = keepTtl
                ? hash.setKeepingTtl(bytes(name), 0, name.length(), value, 0, value.length, listpackMax)
                : hash.set(bytes(name), 0, name.length(), value, 0, value.length, listpackMax);
        long expireAt = keepTtl ? model.getOrDefault(name, MEMBER).expireAt : -1;
        assertEquals(model.put(name, new Stored(new String(value, ISO_8859_1), expireAt)) == null, added);
    }

    private void expire(HashValue hash, long now) {
        long previous = 0;
        for (byte[] field : hash.expireFields(now, Integer.MAX_VALUE)) {
            long expireAt = requireNonNull(model.remove(new String(field, ISO_8859_1))).expireAt;
            assertTrue(previous <= expireAt && expireAt <= now);
            previous = expireAt;
        }
        long next = model.values().stream()
                .mapToLong(Stored::expireAt)
                .filter(at -> at != -1)
                .min()
                .orElse(Long.MAX_VALUE);
        assertTrue(next > now);
        assertEquals(next, hash.nextFieldExpiryMillis());
    }

    private void disturb(Random random, Value value) {
        peakBytes = Math.max(peakBytes, keyspace.allocatedBlobBytes());
        switch (random.nextInt(1000)) {
            case 0, 1 -> pin(value, model);
            case 2 -> {
                Value copy = value.copy();
                copy.retain();
                readers.add(new Reader(copy, new HashMap<>(model), copy::release));
            }
            case 3 -> value.compact();
            case 4, 5, 6, 7, 8 -> {
                reclaim();
                if (!readers.isEmpty()) {
                    finishReader(random.nextInt(readers.size()));
                }
            }
            default -> keyspace.writeBack();
        }
    }

    private void pin(Value value, Map<String, Stored> expected) {
        ValueMemory.Pin pin = value.pin();
        readers.add(new Reader(value, new HashMap<>(expected), pin::close));
    }

    private void finishReader(int index) {
        Reader reader = readers.remove(index);
        assertEquals(reader.expected, content(reader.value));
        reader.close.run();
    }

    private void reclaim() {
        assertFalse(keyspace.defragment(System.nanoTime() + 60_000_000_000L));
    }

    private Value writable() {
        return requireNonNull(Entries.value(requireNonNull(database.lookupForWrite(KEY, 0, 1))));
    }

    private static boolean remove(Value value, String name) {
        return value instanceof HashValue hash
                ? hash.remove(bytes(name), 0, name.length())
                : ((SetValue) value).remove(bytes(name), 0, name.length());
    }

    private static Map<String, Stored> content(Value value) {
        Map<String, Stored> all = new HashMap<>();
        if (value instanceof HashValue hash) {
            hash.forEach(
                    (field, stored, expireAt) -> assertNull(all.put(text(field), new Stored(text(stored), expireAt))));
        } else {
            for (SetValue.Members at = ((SetValue) value).members(); at.next(); ) {
                assertNull(all.put(text(at.member()), MEMBER));
            }
        }
        assertEquals(all.size(), value.size());
        return all;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static String text(Slice slice) {
        return new String(slice.array(), slice.offset(), slice.length(), ISO_8859_1);
    }
}
