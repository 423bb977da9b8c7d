package dev.vedette.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.wire.resp.HashSlot;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SlotCountsTest {

    @Test
    void theSumOfAnySlotsEqualsTheirSingleCounts() {
        Random random = new Random(61);
        SlotCounts counts = new SlotCounts();
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            counts.add(slot, 1 + random.nextInt(1000));
        }
        for (int run = 0; run < 500; run++) {
            BitSet slots = new BitSet();
            for (int ranges = random.nextInt(5); ranges > 0; ranges--) {
                int from = Math.max(0, 128 * random.nextInt(128) + random.nextInt(3) - 1);
                slots.set(
                        from,
                        Math.clamp(from + 128L * random.nextInt(40) + random.nextInt(3) - 1, from, HashSlot.COUNT));
            }
            assertEquals(slots.stream().mapToLong(counts::get).sum(), counts.sum(slots), "run " + run);
        }
    }
}
