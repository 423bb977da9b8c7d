package dev.vedette.tools.transfer.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class WriteMinimumTest {

    @Test
    void aFenceEncodesThePreviousSettings() {
        for (int replicas : new int[] {0, 1, 999_999}) {
            for (int lag : new int[] {0, 1, 10, Integer.MAX_VALUE}) {
                WriteMinimum before = new WriteMinimum(replicas, lag);
                assertFalse(before.isFence(), before::toString);
                assertTrue(before.fenced().isFence(), before::toString);
                assertEquals(before, before.fenced().fenced().unfenced());
            }
        }
    }
}
