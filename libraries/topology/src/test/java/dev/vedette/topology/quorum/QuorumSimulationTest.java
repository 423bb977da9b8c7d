package dev.vedette.topology.quorum;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the data node's rules together with the map's. {@code -Dvedette.sim.seed=42} replays one seed. */
class QuorumSimulationTest {

    private static final int SEEDS = Integer.getInteger("vedette.sim.seeds", 10_000);

    @Test
    void noConfirmedWriteIsLostAndNoReadIsStale() {
        Long only = Long.getLong("vedette.sim.seed");
        if (only != null) {
            Simulation simulation = new Simulation(only, null);
            run(simulation, only);
            System.out.println(simulation.transcript());
            return;
        }
        long recovered = 0;
        long failovers = 0;
        long confirmed = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulation simulation = new Simulation(seed, null);
            recovered += run(simulation, seed) ? 1 : 0;
            failovers += simulation.epoch() - 1;
            confirmed += simulation.invariants.confirmed().offset;
        }
        String totals = "%d seeds: %d recovered, %d failovers, %d confirmed commands"
                .formatted(SEEDS, recovered, failovers, confirmed);
        System.out.println(totals);
        // A simulation in which nothing happens would satisfy every invariant.
        assertTrue(recovered > SEEDS * 0.8 && failovers > SEEDS && confirmed > SEEDS * 20L, totals);
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsNeeded(Rule rule) {
        for (long seed = 0; seed < 10_000; seed++) {
            try {
                new Simulation(seed, rule).run();
            } catch (Invariants.Violation violation) {
                // Only a loss or a contradiction counts, not a group that fails to recover.
                if (String.valueOf(violation.getMessage()).matches(".*(lacks|diverged).*")) {
                    System.out.println("without " + rule + ", seed " + seed + ": " + violation.getMessage());
                    return;
                }
            }
        }
        throw new AssertionError("No seed loses a write without " + rule);
    }

    private static boolean run(Simulation simulation, long seed) {
        try {
            return simulation.run();
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + simulation.transcript(), e);
        }
    }
}
