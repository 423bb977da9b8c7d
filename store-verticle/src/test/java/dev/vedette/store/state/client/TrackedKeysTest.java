package dev.vedette.store.state.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrackedKeysTest {

    private static List<Long> ids(TrackedKeys.@Nullable Readers readers) {
        return readers == null
                ? List.of()
                : Arrays.stream(readers.ids()).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void behavesLikeAnOrderedMapOfSets(int seed) {
        Random random = new Random(seed);
        TrackedKeys table = new TrackedKeys(_ -> true);
        LinkedHashMap<String, Set<Long>> model = new LinkedHashMap<>();
        for (int step = 0; step < 200_000 || !model.isEmpty(); step++) {
            int number = random.nextInt(random.nextBoolean() ? 5 : 20_000);
            String key = number == 0 ? "" : "k".repeat(number % 23) + number;
            // Phases of growth alternate with phases of shrinking.
            int addPercent = step >= 200_000 ? 0 : step / 50_000 % 2 == 0 ? 90 : 30;
            if (random.nextInt(100) < addPercent) {
                long id = 1L << random.nextInt(40);
                table.add(ByteText.bytes(key), id);
                model.computeIfAbsent(key, _ -> new TreeSet<>()).add(id);
            } else if (random.nextBoolean() || model.isEmpty()) {
                Set<Long> expected = Objects.requireNonNullElse(model.remove(key), Set.of());
                assertEquals(List.copyOf(expected), ids(table.remove(ByteText.bytes(key))));
            } else {
                Map.Entry<String, Set<Long>> expected = model.pollFirstEntry();
                TrackedKeys.Readers oldest = table.removeOldest();
                assertArrayEquals(ByteText.bytes(expected.getKey()), oldest.key());
                assertEquals(List.copyOf(expected.getValue()), ids(oldest));
            }
            assertEquals(model.size(), table.size());
        }
        assertEquals(0, table.items());
        assertEquals(0, table.heapBytes());
    }

    @Test
    void aKeyThatNeverChangesDropsItsDisconnectedReaders() {
        long[] newest = {0};
        TrackedKeys table = new TrackedKeys(id -> id == 1 || id == newest[0]);
        byte[] key = {'k'};
        while (newest[0] < 10_000) {
            table.add(key, ++newest[0]);
        }
        assertTrue(table.items() < 100, table.items() + " readers");
        assertTrue(ids(table.remove(key)).containsAll(List.of(1L, 10_000L)));
    }
}
