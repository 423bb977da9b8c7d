package dev.vedette.topology.migration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the migration rules with the map's and the data node's. {@code -Dvedette.sim.seed=42} replays one seed. */
class MigrationSimulationTest {

    private static final int SEEDS = Integer.getInteger("vedette.sim.seeds", 2000);

    @Test
    void oneNodeWritesEachSlotAndHasEveryKeyMovedToIt() {
        Long only = Long.getLong("vedette.sim.seed");
        if (only != null) {
            Simulation simulation = new Simulation(only, null);
            run(simulation, only);
            System.out.println(simulation.transcript());
            return;
        }
        long recovered = 0;
        long commits = 0;
        long aborts = 0;
        long failovers = 0;
        long replies = 0;
        long first = Long.getLong("vedette.sim.first", 0);
        for (long seed = first; seed < first + SEEDS; seed++) {
            Simulation simulation = new Simulation(seed, null);
            recovered += run(simulation, seed) ? 1 : 0;
            commits += simulation.commits;
            aborts += simulation.aborts;
            failovers += simulation.failovers;
            replies += simulation.replies;
        }
        String totals = "%d seeds: %d recovered, %d commits, %d aborts, %d failovers, %d replies"
                .formatted(SEEDS, recovered, commits, aborts, failovers, replies);
        System.out.println(totals);
        // A simulation in which nothing happens would satisfy every invariant.
        assertTrue(
                recovered > SEEDS * 0.8
                        && commits > SEEDS
                        && aborts > SEEDS
                        && failovers > SEEDS
                        && replies > SEEDS * 20L,
                totals);
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsNeeded(Rule rule) {
        // Only about one schedule in 50,000 needs this rule.
        long first = rule == Rule.PROMOTE_ONLY_FROM_CURRENT_HISTORY ? 156_172 : 0;
        for (long seed = first; seed < first + 20_000; seed++) {
            try {
                new Simulation(seed, rule).run();
            } catch (Promises.Violation violation) {
                System.out.println("without " + rule + ", seed " + seed + ": " + violation.getMessage());
                return;
            } catch (IllegalStateException stuck) {
                // Only a loss or a contradiction counts.
            }
        }
        throw new AssertionError("No seed breaks an invariant without " + rule);
    }

    private static boolean run(Simulation simulation, long seed) {
        try {
            return simulation.run();
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + simulation.transcript(), e);
        }
    }
}
