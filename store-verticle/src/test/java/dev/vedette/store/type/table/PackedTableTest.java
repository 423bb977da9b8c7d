package dev.vedette.store.type.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.hash.HashValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the table with a map, with entries on both sides of the inline limit and with copies that diverge. */
class PackedTableTest {

    private record Pair(HashValue owner, PackedTable table, Map<String, String> model) {}

    @ParameterizedTest(name = "seed {0}, {1} keys, values below {2} bytes")
    @CsvSource({"1, 12, 400", "2, 200, 4", "3, 200, 300", "4, 3000, 20", "5, 3000, 400", "6, 60, 250"})
    void behavesAsAMap(long seed, int keys, int valueBytes) {
        Random random = new Random(seed);
        HashValue first = new HashValue();
        List<Pair> pairs = new ArrayList<>(List.of(new Pair(first, new PackedTable(first), new HashMap<>())));
        for (int step = 0; step < 60_000; step++) {
            Pair pair = pairs.get(random.nextInt(4) == 0 ? random.nextInt(pairs.size()) : 0);
            int number = random.nextInt(keys);
            String name = number == 0 ? "" : "k".repeat(number % 11 == 0 ? 250 + number % 7 : 1) + number;
            byte[] key = ("-" + name).getBytes(ISO_8859_1);
            assertEquals(pair.model.containsKey(name), pair.table.contains(key, 1, name.length()));
            boolean growing = step / 15_000 % 2 == 0;
            if (random.nextInt(20) < (growing ? 16 : 1)) {
                // Often the same length as before, so that the value is overwritten in place.
                byte[] value = new byte[random.nextBoolean() ? valueBytes - 1 : random.nextInt(valueBytes)];
                random.nextBytes(value);
                assertEquals(
                        pair.model.put(name, new String(value, ISO_8859_1)) == null,
                        pair.table.set(key, 1, name.length(), value, 0, value.length, false));
            } else {
                assertEquals(pair.model.remove(name) != null, pair.table.remove(key, 1, name.length()));
            }
            if (random.nextInt(5000) == 0) {
                pair.table.compact();
                HashValue owner = new HashValue();
                pairs.add(new Pair(owner, pair.table.copyFor(owner), new HashMap<>(pair.model)));
            }
        }
        for (Pair pair : pairs) {
            Map<String, String> walked = new HashMap<>();
            pair.table.forEach(into(walked));
            assertEquals(pair.model, walked);
            Map<String, String> scanned = new HashMap<>();
            long cursor = 0;
            do {
                cursor = pair.table.scan(cursor, 10, into(scanned));
            } while (cursor != 0);
            assertEquals(pair.model, scanned);
            assertEquals(pair.model.size(), pair.table.size());

            walked.keySet().forEach(name -> pair.table.remove(name.getBytes(ISO_8859_1), 0, name.length()));
            assertTrue(pair.table.isContiguous(), "an emptied table has merged all its buckets");
            assertTrue(pair.table.heapBytes() + pair.owner.blobBytes() <= new PackedTable(first).heapBytes() + 64);
            pair.table.free();
            assertEquals(0, pair.owner.blobBytes(), "the table reaches all blobs of its owner");
        }
    }

    /** A large table has the most spare capacity just after its buckets have split. */
    @ParameterizedTest(name = "{0} members take at most {1} bytes each")
    @CsvSource({"20000, 21", "100000, 21", "150000, 22"})
    void takesFewBytesBesideItsMembers(int members, int bytesMax) {
        HashValue owner = new HashValue();
        PackedTable table = new PackedTable(owner);
        for (int i = 100_000; i < 100_000 + members; i++) {
            table.add(("member" + i).getBytes(ISO_8859_1), 0, 12);
        }
        long each = (table.heapBytes() + owner.blobBytes()) / table.size();
        assertTrue(each >= 12 + 4 && each <= bytesMax, each + " bytes a member");
    }

    private static PairVisitor into(Map<String, String> map) {
        return (key, value, _) ->
                assertNull(map.put(new String(key.toArray(), ISO_8859_1), new String(value.toArray(), ISO_8859_1)));
    }
}
