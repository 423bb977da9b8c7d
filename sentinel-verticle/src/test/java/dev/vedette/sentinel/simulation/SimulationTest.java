package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** Rare schedules that a short run does not reach. */
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "6126, a planned failover outlasts a failed save",
        "6177, slow disks delay the hellos about two configurations of one epoch",
        "8993, a master and its deposed predecessor return together",
        "574020103, the selected replica restarts empty before the promotion command",
        "574013463, the selected replica restarts empty before the promotion command is repeated",
        "574021369, the target of a handover restarts empty",
        "574018981, a former master is promoted by the abort of its handover",
        "574016606, a delayed SLAVEOF arrives on a connection that the new master has closed",
        "574055015, the selected replica reports a failed save before the promotion command",
        "574024896, the successor of a handover crashes while an emptied former master is still a master",
        "574048240, a forced failover selects a server that an aborted one has promoted",
        "574056145, a forced failover selects such a server before its INFO shows that",
        "574087624, only a replica that was paused has not failed to save",
        "574090474, both servers of a handover crash without a disk",
        "574097845, a former master restarts empty behind a partition",
        "574101501, a forced failover follows a crash before the master is seen as down",
        "574127145, the selected replica aborts its own stuck handover",
        "725035456, a stalled disk delays SLAVEOF until its server has become the master",
        "541475574, a master refuses FAILOVER after a linked replica was preferred to one with more writes",
        "541468301, the successor of an unannounced handover restarts empty and takes writes",
        "73461059, a sentinel misses the promotion that replaces a master which has restarted empty",
        "700013446, the selected replica's stuck handover ends by itself",
        "700023108, a stuck handover ends after its target was promoted by a leader that crashed",
        "800038978, the target of a stuck handover restarts as a master while that handover is aborted",
        "800097828, a master restarts as a master before its handover is adopted",
        "1000024345, a master refuses FAILOVER after a concurrent forced failover has promoted a replica"
    })
    void aRareLifeKeepsTheInvariants(long seed, String schedule) {
        assertDoesNotThrow(() -> new Chaos(seed, false).run(), schedule);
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
