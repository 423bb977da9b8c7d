package dev.vedette.store.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The limit on free heap, in the JVM of the test. */
class FreeHeapTest {

    private static List<Integer> percents() {
        return List.of(FreeHeap.get("MinHeapFreeRatio"), FreeHeap.get("MaxHeapFreeRatio"));
    }

    @Test
    void theOptionsComeBackAfterAnyNumberOfLimits() {
        List<Integer> given = percents();
        try {
            FreeHeap.limit(1);
            FreeHeap.limit(5);
            assertEquals(List.of(0, 5), percents());
        } finally {
            FreeHeap.restore();
        }
        assertEquals(given, percents());
    }
}
