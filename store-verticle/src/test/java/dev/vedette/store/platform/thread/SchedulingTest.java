package dev.vedette.store.platform.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@Needs(Need.LINUX)
class SchedulingTest {

    @Test
    void whoAnswersSoonHasAShortSliceAndSoHaveItsThreads() throws Exception {
        Need.TIME_SLICES.require();
        long before = Scheduling.sliceNanos();
        List<Long> slices = new ArrayList<>();
        run(() -> {
            Scheduling.useShortTimeSlice();
            slices.add(Scheduling.sliceNanos());
            run(() -> {
                slices.add(Scheduling.sliceNanos());
                Scheduling.yieldToOthers();
                slices.add(Scheduling.sliceNanos());
            });
        });
        slices.add(Scheduling.sliceNanos());

        assertEquals(
                List.of(
                        Scheduling.SHORT_SLICE_NANOS,
                        Scheduling.SHORT_SLICE_NANOS,
                        Scheduling.LONG_SLICE_NANOS,
                        before),
                slices);
    }

    private static void run(Runnable work) {
        Thread thread = Thread.ofPlatform().start(work);
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
