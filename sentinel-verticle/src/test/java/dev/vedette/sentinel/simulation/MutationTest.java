package dev.vedette.sentinel.simulation;

import dev.vedette.testkit.Mutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the simulation finds bugs: compiles a production class without one safeguard, and requires a seed that then fails. */
class MutationTest {
    private static final int SEEDS = Integer.getInteger("vedette.mutation.seeds", 10_000);
    private static final Path SOURCES = Path.of("src/main/java");

    /** A part of the message with which each check fails. */
    private static final Map<String, String> FAILURES = Map.of(
            "Writes", "lacks writes that Redis's rules keep",
            "Leaders", "has two leaders",
            "Majority", "leads without a majority",
            "Votes", "voted twice",
            "Durability", "a vote that is not on its disk",
            "Selection", "Redis would",
            "Handover", "bypassed a master",
            "Data", "has lost the data",
            "Disks", "cannot save either",
            "Convergence", "no rest");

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
        mutation.assertDetected(
                classes,
                Chaos.class,
                Objects.requireNonNull(FAILURES.get(mutation.invariant())),
                LongStream.concat(LongStream.of(mutation.firstSeed()), LongStream.rangeClosed(1, SEEDS)));
    }
}
