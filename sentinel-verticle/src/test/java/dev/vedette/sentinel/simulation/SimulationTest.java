package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs thousands of seeded scenarios. {@code -Dvedette.sim.seeds=100000} sets their number, and
 * {@code -Dvedette.sim.first=N} the first seed. {@code -Dvedette.sim.seed=N} or {@code make sim SEED=N} replays one
 * seed and prints its transcript.
 */
@Execution(ExecutionMode.SAME_THREAD)
class SimulationTest {

    private static final int FAILURES_SHOWN_MAX = 20;

    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final LongAdder elections = new LongAdder();
    private final LongAdder promotions = new LongAdder();
    private final LongAdder losses = new LongAdder();
    private final LongAdder fullDisks = new LongAdder();
    private final LongAdder writes = new LongAdder();
    private final LongAdder checkedWrites = new LongAdder();
    private final LongAdder checkedAcrossPromotions = new LongAdder();

    @Test
    void everyLifeKeepsTheInvariantsAndComesToRest() {
        Long one = Long.getLong("vedette.sim.seed");
        if (one != null) {
            replay(one);
            return;
        }
        long first = Long.getLong("vedette.sim.first", 1);
        long seeds = Long.getLong("vedette.sim.seeds", 10_000);
        LongStream.range(first, first + seeds).parallel().forEach(this::run);
        assertTrue(
                failures.isEmpty(),
                failures.size() + " of " + seeds + " lives failed; replay one with make sim SEED=N\n"
                        + String.join(
                                "\n",
                                failures.stream().limit(FAILURES_SHOWN_MAX).toList()));
        // Guards against a simulation that passes because nothing happens, or because the checker excuses everything.
        assertMoreThan(seeds / 4, elections, "elections");
        assertMoreThan(seeds / 4, promotions, "promotions");
        assertMoreThan(seeds / 4, losses, "losses of data");
        assertMoreThan(seeds / 200, fullDisks, "masters replaced for a full disk");
        assertMoreThan(writes.sum() * 6 / 10, checkedWrites, "checked writes of " + writes);
        assertMoreThan(seeds * 20, checkedAcrossPromotions, "checked writes that had to survive a promotion");
    }

    private static void assertMoreThan(long minimum, LongAdder count, String what) {
        assertTrue(count.sum() > minimum, "only " + count + " " + what);
    }

    private void run(long seed) {
        Chaos chaos = new Chaos(seed, false);
        try {
            chaos.run();
        } catch (AssertionError | RuntimeException broken) {
            failures.add("seed " + seed + ": " + broken);
        }
        World world = chaos.world();
        elections.add(world.invariants.elections);
        promotions.add(world.invariants.promotions);
        losses.add(world.invariants.losses);
        fullDisks.add(world.invariants.complaints);
        writes.add(world.writes.count());
        checkedWrites.add(world.writes.checked);
        checkedAcrossPromotions.add(world.writes.checkedAcrossPromotions);
    }

    private static void replay(long seed) {
        Chaos chaos = new Chaos(seed, true);
        try {
            chaos.run();
        } finally {
            System.out.println(chaos.transcript());
        }
    }
}
