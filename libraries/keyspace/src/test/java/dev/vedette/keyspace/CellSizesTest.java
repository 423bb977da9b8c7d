package dev.vedette.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Internal fragmentation is small, both within a cell and at the end of a page. */
class CellSizesTest {

    @Test
    void anEntryGetsTheSmallestCellThatHoldsIt() {
        for (int bytes = 1; bytes <= CellSizes.BYTES_MAX; bytes++) {
            int sizeClass = CellSizes.classOf(bytes);
            assertTrue(CellSizes.bytes(sizeClass - 1) < bytes && bytes <= CellSizes.bytes(sizeClass), "for " + bytes);
            assertTrue(CellSizes.rounded(bytes) - bytes < Math.max(8, bytes / 10), "for " + bytes);
        }
        assertEquals(CellSizes.BYTES_MAX, CellSizes.bytes(CellSizes.CLASSES - 1));
    }

    @Test
    void cellsFillTheirPage() {
        for (int sizeClass = 1; sizeClass < CellSizes.CLASSES; sizeClass++) {
            int left = CellSizes.PAGE_BYTES - CellSizes.capacity(sizeClass) * CellSizes.bytes(sizeClass);
            assertTrue(left >= 0 && left < CellSizes.PAGE_BYTES / 100, left + " bytes in class " + sizeClass);
        }
    }
}
