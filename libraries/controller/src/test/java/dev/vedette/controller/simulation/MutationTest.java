package dev.vedette.controller.simulation;

import dev.vedette.testkit.Mutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the simulation finds bugs: compiles a production class without one safeguard, and requires a seed that then fails. */
class MutationTest {
    private static final int SEEDS = Integer.getInteger("vedette.mutation.seeds", 10_000);
    private static final Path[] SOURCES = {Path.of("src/main/java"), Path.of("../topology/src/main/java")};

    @Test
    void everySafeguardIsStillInTheSource() throws IOException {
        for (Mutation mutation : Mutation.all()) {
            mutation.apply(SOURCES);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.vedette.testkit.Mutation#all")
    void theSimulationFailsWithout(Mutation mutation, @TempDir Path classes)
            throws IOException, ReflectiveOperationException {
        mutation.compile(classes, SOURCES);
        if (mutation.invariant().equals("Node")) {
            LongStream seeds = LongStream.concat(LongStream.of(mutation.firstSeed()), LongStream.range(0, 60));
            mutation.assertDetected(classes, NodeSimulation.class, "AssertionError: Safety", seeds);
            return;
        }
        boolean scripted = mutation.invariant().equals("Scenario");
        String failure = "AssertionError: " + (scripted ? "" : mutation.invariant());
        mutation.assertDetected(
                classes, scripted ? Scenario.class : Simulation.class, failure, seeds(mutation.firstSeed(), scripted));
    }

    /** Returns the seeds to try, starting with the given one and the others of its scenario. */
    private static LongStream seeds(long first, boolean scripted) {
        int count = scripted ? ControllerSimulationTest.DEFAULT_SEEDS : SEEDS;
        LongStream likely = scripted
                ? LongStream.range(first, count)
                        .filter(seed -> Scenario.of(seed).equals(Scenario.of(first)))
                : LongStream.of(first);
        return LongStream.concat(likely, LongStream.range(0, count));
    }
}
