package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/** Keeps incrementing counters in many slots. An error, or a lost or repeated increment, fails {@link #stop}. */
final class Counters {

    static final int COUNT = 50;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final AtomicLong increments = new AtomicLong();

    Counters(ToLongFunction<String> increment) {
        var _ = thread.scheduleWithFixedDelay(() -> step(increment), 0, 2, TimeUnit.MILLISECONDS);
        awaitRound();
    }

    private void step(ToLongFunction<String> increment) {
        long done = increments.get();
        try {
            long value = increment.applyAsLong("counter:" + done % COUNT);
            assertEquals(done / COUNT + 1, value);
        } catch (RuntimeException | AssertionError failure) {
            problems.add(failure.toString());
        }
        increments.incrementAndGet();
    }

    /** Waits until every counter has been incremented again. */
    void awaitRound() {
        long goal = increments.get() + COUNT + 1;
        Eventually.match("the increments", increments::get, done -> done >= goal);
    }

    /** Returns the number of increments. */
    long stop() throws InterruptedException {
        awaitRound();
        thread.shutdown();
        assertTrue(thread.awaitTermination(1, TimeUnit.MINUTES));
        assertEquals(List.of(), problems.stream().limit(3).toList());
        return increments.get();
    }
}
