package dev.vedette.search.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.syntax.ByteText;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExpiriesTest {

    private final MemoryBudget budget = new MemoryBudget();
    private final Expiries expiries = new Expiries(budget);

    @Test
    void eachKeyIsDueAtItsLatestTime() {
        Random random = new Random(1);
        Map<String, Long> model = new HashMap<>();
        for (long now = 0; now < 200; now++) {
            for (int i = 0; i < 300 && now < 100; i++) {
                String key = Integer.toString(random.nextInt(5000)).repeat(i == 0 ? 500 : i % 3);
                long at = random.nextInt(5) == 0 ? -1 : now + random.nextInt(100);
                expiries.set(ByteText.bytes(key), at);
                model.compute(key, (_, _) -> at < 0 ? null : at);
            }
            for (byte[] key = expiries.dueKey(now); key != null; key = expiries.dueKey(now)) {
                assertEquals(Long.valueOf(now), model.remove(ByteText.of(key)));
                expiries.set(key, -1);
            }
        }
        assertEquals(Map.of(), model);
        assertEquals(0, budget.heapBytes());
    }

    @Test
    void aTtlCostsLittleMoreThanItsKey() {
        for (int i = 0; i < 10_000; i++) {
            expiries.set(ByteText.bytes("key:" + i), i);
        }
        assertTrue(budget.bytes(Use.DOCUMENTS) < 30 * 10_000);
        expiries.clear();
        assertEquals(0, budget.bytes(Use.DOCUMENTS));
    }
}
