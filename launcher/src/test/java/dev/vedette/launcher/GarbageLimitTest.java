package dev.vedette.launcher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class GarbageLimitTest {

    private long liveMib = 10;
    private long garbageMib;
    private int collections;

    private final GarbageLimit limit = new GarbageLimit(() -> (liveMib + garbageMib) << 20, () -> {
        garbageMib = 0;
        collections++;
    });

    @Test
    void garbageDoesNotAccumulate() {
        for (int i = 0; i < 10_000; i++) {
            garbageMib++;
            limit.check();
            assertTrue(garbageMib < 50, garbageMib + " MiB of garbage");
        }
    }

    @Test
    void growingLiveDataCausesFewCollections() {
        for (int i = 0; i < 10_000; i++) {
            liveMib++;
            limit.check();
        }
        assertTrue(collections < 10, collections + " collections");
    }
}
