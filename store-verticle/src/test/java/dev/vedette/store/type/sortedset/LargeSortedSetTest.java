package dev.vedette.store.type.sortedset;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.StoredValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sorted sets whose blobs are off-heap: content under pinned readers, leaks and memory use. */
class LargeSortedSetTest {

    private static final int PACKED_MAX = 128;

    private record Pair(String member, double score) {}

    @ParameterizedTest(name = "seed {0}")
    @CsvSource({"1, 50000, 4, 1000000", "2, 40000, 1, 3", "3, 3000, 4000, 500", "4, 128, 60, 100000", "5, 40, 300000, 2"
    })
    void everyReaderSeesItsVersionWhileTheSetGrowsAndShrinks(int seed, int members, int lengths, int scores) {
        Random random = new Random(seed);
        Map<String, Double> model = new HashMap<>();
        try (StoredValue<SortedSetValue> stored = empty()) {
            for (int addedPercent : new int[] {100, 100, 90, 50, 0, 0, 0, 0, 0, 0, 80}) {
                for (int step = 0; step < members / 2 + 50; step++) {
                    int number = random.nextInt(members);
                    String member = "x".repeat(number * 7919 % lengths) + number;
                    if (random.nextInt(100) < addedPercent) {
                        double score = random.nextInt(scores) / 2.0;
                        put(stored.forWrite(), member, score);
                        model.put(member, score);
                    } else {
                        assertEquals(
                                model.remove(member) != null,
                                stored.forWrite().remove(bytes(member), 0, member.length()));
                    }
                }
                List<Pair> pairs = model.entrySet().stream()
                        .map(entry -> new Pair(entry.getKey(), entry.getValue()))
                        .sorted(Comparator.comparingDouble(Pair::score).thenComparing(Pair::member))
                        .toList();
                stored.readLater(set -> check(pairs, set));
                int from = random.nextInt(pairs.size() + 1);
                int to = Math.min(pairs.size(), from + random.nextInt(pairs.size() / 8 + 1));
                SortedSetValue set = stored.forWrite();
                set.removeRange(from, to);
                pairs.subList(from, to).forEach(pair -> model.remove(pair.member));
                SortedSetValue copy = set.copy();
                if (set.encoding().equals("skiplist")) {
                    assertEquals(copy.blobBytes(), set.blobBytes(), "unreachable blobs");
                }
                if (random.nextInt(4) == 0) {
                    stored.replace(copy);
                }
            }
        }
    }

    private static void check(List<Pair> pairs, SortedSetValue set) {
        MemberCursor cursor = set.ranked(0, false);
        for (int rank = 0; rank < pairs.size(); rank++) {
            assertTrue(cursor.next());
            byte[] member = cursor.toArray();
            assertEquals(pairs.get(rank), new Pair(new String(member, ISO_8859_1), cursor.score()));
            assertEquals(rank, set.rank(member, 0, member.length));
        }
        assertFalse(cursor.next());
    }

    /** 800,000 members need three levels of branches. */
    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void memoryFollowsTheSizeWhenScatteredMembersRemain(int direction) {
        int size = 800_000;
        try (StoredValue<SortedSetValue> stored = empty()) {
            for (int i = 0; i < size; i++) {
                put(stored.forWrite(), "m" + i, direction * i);
            }
            SortedSetValue set = stored.forWrite();
            assertTrue(set.memoryBytes() < 60L * size, set.memoryBytes() + " bytes");
            assertTrue(stored.offHeapBytes() > 0.97 * set.memoryBytes());
            for (int kept = 1; kept < set.size(); kept++) {
                set.removeRange(kept, kept + 199);
            }
            for (int rank = 0; rank < size / 200; rank++) {
                int number = direction > 0 ? 200 * rank : size - 1 - 200 * rank;
                byte[] member = bytes("m" + number);
                assertEquals(rank, set.rank(member, 0, member.length));
                assertEquals(rank, set.countBelow(direction * number, false));
            }
            assertTrue(set.memoryBytes() < 200 * set.size(), set.memoryBytes() + " bytes");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 5000})
    void aPriorityQueueOfSteadyLengthKeepsItsSize(int size) {
        Random random = new Random(size);
        try (StoredValue<SortedSetValue> stored = empty()) {
            for (int i = 0; i < 60_000; i++) {
                put(stored.forWrite(), "x".repeat(100 + random.nextInt(200)) + i, i + random.nextInt(2 * size));
                if (i >= size) {
                    stored.forWrite().removeRange(0, 1);
                }
            }
            long bytes = stored.forWrite().memoryBytes();
            assertTrue(bytes < 2000 + 330L * size, bytes + " bytes");
        }
    }

    private static StoredValue<SortedSetValue> empty() {
        return new StoredValue<>(SortedSetValue.class, SortedSetValue.forMember(1, PACKED_MAX, 64));
    }

    private static void put(SortedSetValue set, String member, double score) {
        set.put(bytes(member), 0, member.length(), score, 0, PACKED_MAX, 64);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
