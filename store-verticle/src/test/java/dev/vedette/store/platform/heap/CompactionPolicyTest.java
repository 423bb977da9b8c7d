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
    private int expansions;
    private final CompactionPolicy watch = new CompactionPolicy(asked::add, () -> result, () -> expansions++);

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
    void asksAgainOnlyWhenOneIsOverAndASecondHasPassed() {
        busy(1400, 1000);
        busy(1400, 1000);
        finishOne(1010, 1100);
        busy(1400, 1000);
        assertEquals(0, asked.size(), "too soon");
        busy(1400, 1000);
        assertEquals(1, asked.size());
    }

    /** Returns the seconds of load until a compaction is requested, with a young collection every third second. */
    private int secondsToCompaction(long used, long data) {
        int seconds = 0;
        for (; asked.isEmpty() && seconds < 1000; seconds++) {
            commands += 10_000;
            watch.look((used + seconds % 3) << 20, (used + 30) << 20, data << 20, commands);
        }
        return seconds;
    }

    @Test
    void compactsALittleGarbageWhenItLingersAndALargeHeapLater() {
        assertEquals(15, secondsToCompaction(330, 300));
        finishOne(315, 340);
        assertEquals(1000, secondsToCompaction(320, 300), "what the compaction left is no garbage");
        assertEquals(15, secondsToCompaction(340, 300));
        finishOne(315, 340);
        busy(340, 300);
        assertEquals(300, secondsToCompaction(6400, 6000));
    }

    @Test
    void aYoungGenerationThatFillsSlowlyIsNoLingeringGarbage() {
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

    @Test
    void expandsASmallHeapOnceWhenLoadReturns() {
        rest(20, 32, 0);
        finishOne(10, 12);
        rest(10, 12, 0);
        assertEquals(0, asked.size());
        busy(11, 0);
        busy(11, 0);
        asked.forEach(Runnable::run);
        assertEquals(1, expansions);
    }
}
