package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs the {@link NodeSimulation}. {@code -Dvedette.sim.seed} replays one seed, and prints its transcript. */
class NodeSimulationTest {
    private static final int SEEDS =
            Integer.getInteger("vedette.controller.seeds", ControllerSimulationTest.DEFAULT_SEEDS) / 10;

    @Test
    void aGroupOfNodesKeepsItsWritesSettingsAndIdentity() {
        Long only = Long.getLong("vedette.sim.seed");
        long first = Long.getLong("vedette.sim.first", 0);
        List<String> failures = (only == null ? LongStream.range(first, first + SEEDS) : LongStream.of(only))
                .parallel()
                .mapToObj(seed -> failure(seed, only != null))
                .flatMap(Optional::stream)
                .toList();
        assertEquals(List.of(), failures);
    }

    private static Optional<String> failure(long seed, boolean print) {
        World world = new World(seed);
        try {
            new NodeSimulation(world).run();
            return Optional.empty();
        } catch (AssertionError failure) {
            if (print) {
                world.transcript.forEach(System.out::println);
            }
            return Optional.of("-Dvedette.sim.seed=" + seed + ": " + failure.getMessage());
        }
    }
}
