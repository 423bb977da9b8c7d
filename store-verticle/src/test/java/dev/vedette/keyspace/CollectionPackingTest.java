package dev.vedette.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.store.type.list.ListValue;
import dev.vedette.store.type.set.SetValue;
import dev.vedette.store.type.sortedset.SortedSetValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a keyspace that packs collections with one that keeps objects. Reads and snapshots must be identical. */
class CollectionPackingTest {

    private static final byte[] KEY = bytes("key");
    private static final long MINUTE_NANOS = 60_000_000_000L;

    private final Keyspace packed = Keyspace.of(2, DataTypes::emptyPackable);
    private final Keyspace model = Keyspace.of(2);
    private final Database database = packed.database(0);

    /** A snapshot whose reader lags behind, as the thread that writes a dump does. */
    private static final class LateReader implements SegmentVisitor {
        private record Visit(int database, HeldEntries entries) {}

        private final Deque<Visit> visits = new ArrayDeque<>();
        private final Map<String, String> seen = new TreeMap<>();
        private long finished;

        @Override
        public void visit(int database, HeldEntries entries) {
            visits.add(new Visit(database, entries));
        }

        @Override
        public long finishedVisits() {
            return finished;
        }

        boolean readOne() {
            Visit visit = visits.poll();
            if (visit == null) {
                return false;
            }
            HeldEntries.Reader reader = visit.entries.reader();
            for (Object entry = reader.next(); entry != null; entry = reader.next()) {
                assertNull(seen.put(name(visit.database, entry), describe(entry)));
            }
            visit.entries.release();
            finished++;
            return true;
        }
    }

    private record Cut(KeyspaceSnapshot snapshot, LateReader reader, Map<String, String> expected) {}

    @ParameterizedTest(name = "seed {0}, {1} keys")
    @CsvSource({"1, 3", "2, 12", "3, 40", "4, 200", "5, 1500"})
    void isIndistinguishableFromObjects(long seed, int keys) {
        Random random = new Random(seed);
        // A separate generator, because a snapshot's duration depends on the process's hash seed, and the commands must
        // not.
        Random pace = new Random(-seed);
        List<Cut> cuts = new ArrayList<>();
        int checkedCuts = 0;
        for (int step = 0; step < 12_000; step++) {
            packed.setNowMillis(3L * step);
            model.setNowMillis(3L * step);
            int operations = random.nextInt(30) == 0 ? 4 * OpenCollections.OPEN_MAX : 1 + random.nextInt(2);
            for (int i = 0; i < operations; i++) {
                long own = random.nextLong();
                assertEquals(
                        operate(model, new Random(own), keys), operate(packed, new Random(own), keys), "step " + step);
            }
            if (random.nextInt(700) == 0) {
                LateReader reader = new LateReader();
                cuts.add(new Cut(packed.beginSnapshot(reader), reader, contents(model)));
            }
            packed.writeBack();
            packed.defragment(System.nanoTime() + MINUTE_NANOS);
            if (step % 10 == 0) {
                database.content().trimming.begin(database);
                packed.trim(System.nanoTime() + MINUTE_NANOS);
            }
            if (!cuts.isEmpty() && pace.nextInt(40) == 0) {
                int which = pace.nextInt(cuts.size());
                Cut cut = cuts.get(which);
                boolean walked = cut.snapshot.walk(System.nanoTime());
                if (!cut.reader.readOne() && walked) {
                    assertEquals(cut.expected, cut.reader.seen, "the snapshot that ended at step " + step);
                    cuts.remove(which).snapshot.end();
                    checkedCuts++;
                }
            }
        }
        cuts.forEach(cut -> cut.snapshot.end());
        assertTrue(checkedCuts > 0);
        assertEquals(contents(model), contents(packed));
        for (int i = 0; i < packed.databaseCount(); i++) {
            Database one = packed.database(i);
            assertEquals(model.database(i).ttlCount(), one.ttlCount());
            List<byte[]> names = new ArrayList<>();
            one.forEach(entry -> names.add(Entries.key(entry)));
            names.forEach(name -> one.remove(name, 0, name.length));
            assertNull(one.checkInvariants());
            assertEquals(0, one.dataBytes(), "no cell is leaked");
        }
    }

    @Test
    void aHotKeyIsAnObjectForAWhileAndCountsTheSame() {
        putList(10);
        assertInstanceOf(PackedString.class, stored());
        long bytes = packed.dataBytes();
        for (int i = 0; i < CollectionPacking.HOT_OPENS; i++) {
            database.lookup(KEY, 0, KEY.length);
            packed.writeBack();
        }
        assertInstanceOf(Entry.class, stored());
        assertEquals(bytes, packed.dataBytes());
        assertEquals(bytes, Entries.memoryBytes(stored()));
        passAPeriod();
        assertInstanceOf(PackedString.class, stored());
        assertEquals(bytes, packed.dataBytes());
    }

    @Test
    void aCollectionThatHasShrunkReturnsToACell() {
        putList(5000);
        passAPeriod();
        assertInstanceOf(Entry.class, stored());
        Object entry = requireNonNull(database.lookupForWrite(KEY, 0, KEY.length));
        assertInstanceOf(ListValue.class, Entries.value(entry)).removeFirst(4300);
        String before = describe(entry);
        passAPeriod();
        assertInstanceOf(PackedString.class, stored());
        assertEquals(before, describe(stored()));
    }

    private void putList(int elements) {
        ListValue list = new ListValue(-2);
        database.put(KEY, 0, KEY.length, list, -1);
        for (int i = 0; i < elements; i++) {
            list.pushLast(bytes(Integer.toString(1000 + i)), 1, 3);
        }
        packed.writeBack();
    }

    private Object stored() {
        return requireNonNull(database.peekRaw(KEY, 0, KEY.length));
    }

    private void passAPeriod() {
        packed.setNowMillis(packed.nowMillis() + CollectionPacking.PERIOD_MILLIS);
        assertFalse(packed.defragment(System.nanoTime() + MINUTE_NANOS));
    }

    /** Runs one random operation, and returns its result. */
    private static String operate(Keyspace keyspace, Random random, int keys) {
        Database one = keyspace.database(random.nextInt(2));
        byte[] key = key(random, keys);
        long expireAt = random.nextInt(3) == 0 ? keyspace.nowMillis() + 1 + random.nextInt(20_000) : -1;
        switch (random.nextInt(60)) {
            case 0 -> one.remove(key, 0, key.length);
            case 1 -> one.setString(key, 0, key.length, new byte[64], 0, random.nextInt(64), expireAt);
            case 2, 3, 4 -> one.setExpireAt(key, 0, key.length, expireAt);
            case 5, 6 -> renameOrCopy(one, key, keyspace.database(random.nextInt(2)), key(random, keys), random);
            case 7 -> {
                switch (random.nextInt(200)) {
                    case 0 -> one.clear();
                    case 1, 2, 3, 4 -> keyspace.swap(0, 1);
                    default -> {
                        keyspace.writeBack();
                        one.expireDue(System.nanoTime() + MINUTE_NANOS);
                    }
                }
            }
            case 8, 9, 10, 11, 12, 13 -> {
                return describe(one.lookup(key, 0, key.length));
            }
            case 14 -> {
                return describe(one.peek(key, 0, key.length));
            }
            default -> write(one, key, random, expireAt);
        }
        return Long.toString(one.size());
    }

    /** Some keys nearly fill a cell, or do not fit in one. */
    private static byte[] key(Random random, int keys) {
        int number = random.nextInt(keys);
        return bytes("k".repeat(number % 20 == 11 ? 4500 + number % 200 : number % 7) + number);
    }

    private static void renameOrCopy(Database from, byte[] key, Database to, byte[] name, Random random) {
        Object entry = from.lookupForWrite(key, 0, key.length);
        Value value = entry == null ? null : Entries.value(entry);
        if (entry == null || value == null || from == to && Arrays.equals(key, name)) {
            return;
        }
        if (random.nextBoolean()) {
            to.put(name, 0, name.length, value.copy(), -1);
        } else {
            to.putEntry(name, 0, name.length, entry, Entries.expireAt(entry));
            from.remove(key, 0, key.length);
        }
    }

    private static void write(Database one, byte[] key, Random random, long expireAt) {
        Object entry = one.lookupForWrite(key, 0, key.length);
        Value value = entry == null || Entries.isString(entry) ? null : Entries.value(entry);
        if (value == null) {
            value = switch (random.nextInt(4)) {
                case 0 -> new ListValue(new int[] {-2, -1, -5, 0, 5, 250, 251}[random.nextInt(7)]);
                case 1 -> new HashValue();
                case 2 -> new SetValue();
                default -> SortedSetValue.forMember(0, 128, 64);
            };
            one.put(key, 0, key.length, value, expireAt);
        }
        boolean add = random.nextInt(3) > 0;
        for (int left = random.nextInt(30) == 0 ? random.nextInt(300) : 1; left > 0; left--) {
            change(value, add, word(random, key.length % 2 == 0), random);
        }
        if (value instanceof HashValue hash && random.nextInt(5) == 0) {
            hash.set(KEY, 0, KEY.length, KEY, 0, 1, 128);
            hash.setExpireAt(KEY, 0, KEY.length, one.keyspace().nowMillis() + 1 + random.nextInt(500));
            one.scheduleFieldExpiry(key, 0, key.length);
        }
        if (value.size() == 0) {
            one.remove(key, 0, key.length);
        }
    }

    private static byte[] word(Random random, boolean number) {
        int n = random.nextInt(160);
        if (number) {
            return bytes(Long.toString(n < 3 ? -1L << 20 * n : n));
        }
        return bytes("w".repeat(n == 0 ? 300 : n == 1 ? 100 : n % 50) + n);
    }

    private static void change(Value value, boolean add, byte[] word, Random random) {
        switch (value) {
            case ListValue list
            when add -> {
                switch (random.nextInt(list.size() == 0 ? 2 : 4)) {
                    case 0 -> list.pushFirst(word, 0, word.length);
                    case 1 -> list.pushLast(word, 0, word.length);
                    case 2 -> list.set(random.nextLong(list.size()), word, 0, word.length);
                    default -> list.insert(random.nextBoolean(), word, 0, word.length, KEY, 0, KEY.length);
                }
            }
            case ListValue list -> {
                switch (random.nextInt(3)) {
                    case 0 -> list.removeFirst(1);
                    case 1 -> list.removeLast(2);
                    default -> list.removeEqual(word, 0, word.length, 2, random.nextBoolean());
                }
            }
            case HashValue hash
            when add -> {
                hash.admit(word.length, 64);
                hash.set(word, 0, word.length, word, 0, random.nextInt(word.length), 128);
            }
            case HashValue hash -> hash.remove(word, 0, word.length);
            case SetValue set when add -> set.add(word, 0, word.length, 100);
            case SetValue set -> set.remove(word, 0, word.length);
            case SortedSetValue sorted
            when add -> {
                double[] edges = {32_767, 32_768, -32_769, 0x1p31, -0x1p31, 0.5, Double.NEGATIVE_INFINITY};
                int n = random.nextInt(100);
                double score = n < edges.length ? edges[n] : n;
                sorted.put(word, 0, word.length, score, 0, 128, 64);
                assertEquals(score, sorted.score(word, 0, word.length));
            }
            case SortedSetValue sorted -> sorted.remove(word, 0, word.length);
            default -> throw new AssertionError(value);
        }
    }

    private static Map<String, String> contents(Keyspace keyspace) {
        Map<String, String> contents = new TreeMap<>();
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            int number = i;
            keyspace.database(i).forEach(entry -> contents.put(name(number, entry), describe(entry)));
        }
        return contents;
    }

    private static String name(int database, Object entry) {
        return database + ":" + text(Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry));
    }

    private static String describe(@Nullable Object entry) {
        if (entry == null) {
            return "none";
        }
        List<String> parts = new ArrayList<>();
        switch (Entries.value(entry)) {
            case ListValue list -> {
                ListValue.Cursor cursor = list.forward(0);
                while (cursor.next()) {
                    parts.add(parts.size() + ":" + text(cursor.array(), cursor.offset(), cursor.length()));
                }
            }
            case SetValue set -> set.scan(0, Long.MAX_VALUE, (array, at, length) -> parts.add(text(array, at, length)));
            case HashValue hash ->
                hash.forEach((field, value, expireAt) -> parts.add(text(field.array(), field.offset(), field.length())
                        + "=" + text(value.array(), value.offset(), value.length()) + "@" + expireAt));
            case SortedSetValue sorted ->
                sorted.scan(
                        0,
                        Long.MAX_VALUE,
                        (array, at, length, score) -> parts.add(text(array, at, length) + "=" + score));
            case null, default -> parts.add(Arrays.toString(Entries.stringBytes(entry)));
        }
        Collections.sort(parts);
        return Entries.type(entry) + " " + Entries.encoding(entry) + " " + Entries.expireAt(entry) + " " + parts;
    }

    private static String text(byte[] array, int offset, int length) {
        return new String(array, offset, length, ISO_8859_1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
