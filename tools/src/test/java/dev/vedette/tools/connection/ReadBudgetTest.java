package dev.vedette.tools.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadBudgetTest {

    private static InfoFields info(String fields) {
        return InfoFields.parse("# All\r\n" + fields.replace(" ", "\r\n") + "\r\n");
    }

    @Test
    void batchesKeepTheOrderAndTheLimits() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<String> keys =
                    IntStream.range(0, 100).mapToObj(Integer::toString).toList();
            List<ValueSize> sizes = keys.stream()
                    .map(_ -> 1L << random.nextInt(13))
                    .map(bytes -> new ValueSize(bytes, bytes << random.nextInt(3)))
                    .toList();
            List<String> seen = new ArrayList<>();
            for (ReadBudget.Batch batch : ReadBudget.divide(keys, sizes, 1000, 2000)) {
                List<ValueSize> own =
                        sizes.subList(seen.size(), seen.size() + batch.keys().size());
                long likely = own.stream().mapToLong(ValueSize::likelyBytes).sum();
                long worst = own.stream().mapToLong(ValueSize::worstBytes).sum();
                assertTrue(own.size() == 1 || (likely <= 1000 && worst <= 2000), "seed " + seed);
                assertEquals(worst > 2000, batch.oversized(), "seed " + seed);
                seen.addAll(batch.keys());
            }
            assertEquals(keys, seen, "seed " + seed);
        }
    }

    @Test
    void onlyAnEvictingServerLimitsAnIndivisibleValue() {
        String full = "maxmemory:100000000 used_memory:100000000 maxmemory_policy:";
        assertFalse(Headroom.of(info(full + "allkeys-lru")).tolerates(2_000_000));
        assertTrue(Headroom.of(info(full + "allkeys-lru")).tolerates(1_000_000));
        assertTrue(Headroom.of(info(full + "allkeys-lru mem_not_counted_for_evict:3000000"))
                .tolerates(2_000_000));
        assertTrue(Headroom.of(info(full + "noeviction")).tolerates(2_000_000));
        assertTrue(Headroom.of(info("maxmemory:0")).valueBytes() > Integer.MAX_VALUE);
        assertTrue(Headroom.of(InfoFields.EMPTY).valueBytes() < 10_000_000, "a hidden limit may be close");
    }

    @Test
    void pagesGrowForShortElementsAndShrinkForLongOnes() {
        PageSize size = new PageSize(1000);
        int count = 0;
        for (int elementBytes : List.of(10, 10, 10, 10, 10, 10)) {
            count = size.next(100_000);
            size.record(count, count, new Reply.Bulk(new byte[count * elementBytes]));
        }
        assertEquals(1000, count);
        size.record(count, 10, new Reply.Bulk(new byte[300_000]));
        assertEquals(3, size.next(100_000));
    }

    @Test
    void evictionsAreCountedAcrossResetsButNotFromOverlappingSamples() {
        EvictionCount count = new EvictionCount();
        String roomy = "maxmemory:9000000 used_memory:1 ";
        count.sample(info(roomy + "run_id:a evicted_keys:500"), 0, 1);
        assertNull(count.describe(true));
        assertTrue(String.valueOf(count.describe(false)).contains("unknown"));
        count.sample(info(roomy + "run_id:a evicted_keys:503"), 2, 5);
        count.sample(info(roomy + "run_id:a evicted_keys:501"), 3, 6);
        count.sample(info(roomy + "run_id:a evicted_keys:4"), 7, 8);
        count.sample(info(roomy + "run_id:b evicted_keys:10"), 9, 10);
        assertTrue(String.valueOf(count.describe(true)).startsWith("evicted 17 keys"));
    }

    @Test
    void aServerThatCannotBeClearedIsReported() {
        for (String fields : List.of("role:master", "maxmemory:9000000 used_memory:9000000 evicted_keys:1")) {
            EvictionCount count = new EvictionCount();
            count.sample(info(fields), 0, 1);
            assertTrue(count.describe(true) != null, fields);
        }
    }
}
