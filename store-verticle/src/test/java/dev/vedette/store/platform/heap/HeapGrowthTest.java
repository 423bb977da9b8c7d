package dev.vedette.store.platform.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class HeapGrowthTest {

    private long liveMegabytes = 20;
    private long deadMegabytes;
    private int collections;

    private final HeapGrowth garbage = new HeapGrowth(360 << 20, () -> (liveMegabytes + deadMegabytes) << 20, () -> {
        deadMegabytes = 0;
        collections++;
    });

    @Test
    void deadArraysStayBoundedAfterTheHeapHasShrunk() {
        liveMegabytes = 200;
        garbage.collectIfDue();
        liveMegabytes = 20;
        for (int i = 0; i < 100; i++) {
            garbage.collectIfDue();
            assertTrue(deadMegabytes <= 32);
            deadMegabytes += 10;
        }
    }

    @Test
    void freeMemoryPostponesTheCollection() {
        garbage.collectIfScarce(0);
        deadMegabytes = 100;
        garbage.collectIfScarce(200 << 20);
        assertEquals(0, collections);
        garbage.collectIfScarce(100 << 20);
        assertEquals(1, collections);
    }

    @Test
    void liveDataCausesOneCollectionAndTheYoungGenerationNone() {
        garbage.collectIfDue();
        liveMegabytes += 100;
        for (int i = 0; i < 100; i++) {
            deadMegabytes = i % 25;
            garbage.collectIfDue();
        }
        assertEquals(1, collections);
    }
}
