package dev.vedette.store.family.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Tests INFO's estimate of the resident part of the heap. Sizes are in megabytes. */
class MemoryMetricsTest {

    private static long residentHeap(long used, long size, long resident, long outside) {
        return MemoryMetrics.residentHeap(used << 20, size << 20, resident << 20, outside << 20) >> 20;
    }

    @Test
    void aHeapThatWasDoubledCountsNoMoreThanTheProcessHas() {
        long heap = residentHeap(300, 1200, 750, 230);
        assertTrue(heap > 400 && heap < 750 - 230, heap + " MB");
    }

    @Test
    void aTightHeapCountsWhole() {
        assertEquals(305, residentHeap(300, 305, 640, 230));
    }

    @Test
    void neverCountsLessThanIsInUse() {
        assertEquals(12, residentHeap(12, 32, 70, 0));
    }

    @Test
    void countsTheSizeWhereTheSystemDoesNotTell() {
        assertEquals(1200, residentHeap(300, 1200, 0, 230));
    }
}
