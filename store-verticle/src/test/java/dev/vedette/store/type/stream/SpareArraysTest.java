package dev.vedette.store.type.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each returned array is reused at most once, and the pool is bounded. */
class SpareArraysTest {

    private final SpareArrays spare = new SpareArrays();

    @Test
    void handsAnArrayOutOnceForAnyLengthOfItsSize() {
        for (int length = 1; length <= SpareArrays.BYTES_MAX; length++) {
            byte[] array = spare.take(length);
            assertTrue(array.length >= length && array.length < length + SpareArrays.STEP_BYTES, "for " + length);
            spare.give(array);
            assertSame(array, spare.take(length));
            assertNotSame(array, spare.take(length));
        }
    }

    @Test
    void keepsNoArrayOfAnotherLength() {
        int large = SpareArrays.BYTES_MAX + SpareArrays.STEP_BYTES;
        for (int length : new int[] {0, 1, SpareArrays.STEP_BYTES + 1, large}) {
            byte[] array = new byte[length];
            spare.give(array);
            assertNotSame(array, spare.take(Math.max(1, length)));
            assertNotSame(array, spare.take(SpareArrays.STEP_BYTES));
        }
    }

    @Test
    void keepsFewOfASize() {
        Set<byte[]> given = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int i = 0; i < 100; i++) {
            byte[] array = new byte[SpareArrays.STEP_BYTES];
            given.add(array);
            spare.give(array);
        }
        int reused = 0;
        for (int i = 0; i < 100; i++) {
            reused += given.remove(spare.take(SpareArrays.STEP_BYTES)) ? 1 : 0;
        }
        assertEquals(SpareArrays.KEPT_OF_A_SIZE, reused);
    }
}
