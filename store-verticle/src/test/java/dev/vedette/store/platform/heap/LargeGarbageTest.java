package dev.vedette.store.platform.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LargeGarbageTest {

    private long liveMegabytes = 20;
    private long deadMegabytes;
    private int collections;

    private final LargeGarbage garbage =
            new LargeGarbage(360 << 20, () -> (liveMegabytes + deadMegabytes) << 20, () -> {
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
