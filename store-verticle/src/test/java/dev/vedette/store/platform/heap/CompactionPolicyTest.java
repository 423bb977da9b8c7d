package dev.vedette.store.platform.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.platform.heap.HeapCompaction.Result;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** Tests when the heap is compacted. Sizes are in megabytes. */
class CompactionPolicyTest {

    private final Deque<Runnable> asked = new ArrayDeque<>();
    private Result result = new Result(0, 0);
    private long commands;

    private final CompactionPolicy watch = new CompactionPolicy(asked::add, () -> result);

    private void busy(long used, long data) {
        commands += 10_000;
        watch.look(used << 20, used << 20, data << 20, commands);
    }

    private void rest(long used, long committed, long data) {
        for (int second = 0; second < 10; second++) {
            watch.look(used << 20, committed << 20, data << 20, ++commands);
        }
    }

    private void finishOne(long used, long committed) {
        assertEquals(1, asked.size());
        result = new Result(used << 20, committed << 20);
        asked.remove().run();
    }

    @Test
    void leavesABusyHeapOfDataAlone() {
        for (int i = 0; i < 10; i++) {
            busy(1150, 1000);
        }
        busy(40, 0);
        assertEquals(0, asked.size());
    }

    @Test
    void aBusyHeapThatIsMostlyFreeIsShrunkUnlessThatHasFailed() {
        watch.look(30 << 20, 120 << 20, 0, 10_000);
        assertEquals(0, asked.size());
        watch.look(30 << 20, 600 << 20, 0, 20_000);
        finishOne(20, 600); // as with -Xms600m
        for (long second = 3; second < 10; second++) {
            watch.look(30 << 20, 600 << 20, 0, second * 10_000);
        }
        assertEquals(0, asked.size());
    }

    @Test
    void asksAgainOnlyWhenOneIsOverAndASecondHasPassed() {
        busy(1400, 1000);
        busy(1400, 1000);
        finishOne(1010, 1100);
        busy(1400, 1000);
        assertEquals(0, asked.size(), "too soon");
        busy(1400, 1000);
        assertEquals(1, asked.size());
    }

    @Test
    void aYoungGenerationThatFillsSlowlyIsLeftAlone() {
        for (int second = 0; second < 1000; second++) {
            busy(30 + second / 4 % 24, 30);
        }
        assertEquals(0, asked.size());
    }

    @Test
    void aFewCommandsAreNoLoad() {
        busy(40, 10);
        assertTrue(watch.isBusy(commands));
        rest(40, 40, 10);
        assertFalse(watch.isBusy(commands + 1));
        assertTrue(watch.isBusy(commands + 1000), "before the next look");
    }

    @Test
    void waitsAtRestWhileMoreGarbageIsExpected() {
        for (int second = 0; second < 10; second++) {
            watch.expectGarbage();
            watch.look(130 << 20, 150 << 20, 100 << 20, commands);
        }
        assertEquals(0, asked.size());
        rest(130, 150, 100);
        assertEquals(1, asked.size());
    }

    @Test
    void compactsOnceAtRestEvenIfTheHeapCannotShrink() {
        rest(40, 4096, 10);
        finishOne(40, 4096);
        rest(40, 4096, 10);
        assertEquals(0, asked.size());
    }

    @Test
    void theGarbageOfAnIdleServersTimersIsRarelyCollected() {
        int compactions = 0;
        long garbage = 0;
        for (int second = 0; second < 1800; second++) {
            garbage = (garbage + (300 << 10)) % (24 << 20);
            watch.look((40 << 20) + garbage, 70 << 20, 0, ++commands);
            if (!asked.isEmpty()) {
                finishOne(40, 70);
                compactions++;
                garbage = 0;
            }
        }
        assertEquals(5, compactions);
    }

    @Test
    void compactsAtRestWhenTheHeapHasGrownOrDataHasGone() {
        rest(130, 150, 100);
        finishOne(110, 120);
        rest(110, 120, 100);
        assertEquals(0, asked.size());
        rest(110, 150, 100);
        finishOne(110, 120);
        rest(110, 120, 100);
        assertEquals(0, asked.size());
        rest(110, 120, 0);
        finishOne(10, 14);
        rest(10, 14, 0);
        assertEquals(0, asked.size());
    }
}
