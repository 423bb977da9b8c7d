package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.local.ToVoter;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code make sim-controller} runs 10,000 new seeds, and {@code make sim-controller SEED=42} prints the transcripts of one. */
@NullUnmarked
class ControllerSimulationTest {
    static final int DEFAULT_SEEDS = 300;

    private static final int SEEDS = Integer.getInteger("vedette.controller.seeds", DEFAULT_SEEDS);
    private static final long FIRST = Long.getLong("vedette.sim.first", 0);
    private static final String REPLAY = "make sim-controller SEED=";

    private record Result(
            long replies, long promotions, long migrations, boolean lossless, boolean unaided, String failure) {}

    private static Result run(long seed, boolean print) {
        Simulation simulation = new Simulation(seed);
        String failure = null;
        try {
            simulation.run();
        } catch (AssertionError | RuntimeException failed) {
            failure = REPLAY + seed + ": " + failed + " at " + failed.getStackTrace()[0];
        }
        if (print) {
            simulation.world.transcript.forEach(System.out::println);
        }
        Ledger ledger = simulation.world.ledger;
        return new Result(
                ledger.replies,
                ledger.promotions,
                ledger.migrations,
                !ledger.lossAnnounced,
                simulation.remedies == 0,
                failure);
    }

    @Test
    void noAcknowledgedWriteIsLostAndWritesResume() {
        Long only = Long.getLong("vedette.sim.seed");
        if (only != null) {
            assertNull(run(only, true).failure);
            return;
        }
        List<Result> results = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(seed -> run(seed, false))
                .toList();
        long replies = results.stream().mapToLong(Result::replies).sum();
        long promotions = results.stream().mapToLong(Result::promotions).sum();
        long migrations = results.stream().mapToLong(Result::migrations).sum();
        long lossless = results.stream().filter(Result::lossless).count();
        long unaided = results.stream().filter(Result::unaided).count();
        String totals =
                "%d seeds: %d checked replies, %d promotions, %d migrations; %d without a lossy command, %d resumed unaided"
                        .formatted(SEEDS, replies, promotions, migrations, lossless, unaided);
        System.out.println(totals);
        assertEquals(
                "",
                results.stream()
                        .map(Result::failure)
                        .filter(Objects::nonNull)
                        .limit(20)
                        .collect(Collectors.joining("\n")));
        // A simulation in which nothing happens would satisfy every invariant.
        assertTrue(replies > 30L * SEEDS && promotions > SEEDS && migrations > SEEDS / 20, totals);
        assertTrue(lossless > 0.7 * SEEDS && unaided > 0.7 * SEEDS && unaided < SEEDS, totals);
    }

    @Test
    void aFencedNodeThatFindsNoLeaderAdvisesToRepeatTheRecovery() {
        World world = new World(1);
        Deployment cluster = new ClusterDeployment(world, new Setup(true, 3, false, false, FeatureLevel.LATEST));
        cluster.createUnderLoad();
        Machine leader = new Observer(world, cluster).raftLeader();
        Machine node = world.any(cluster.servers.stream()
                .filter(server -> !server.equals(leader))
                .toList());
        node.agent().fence(1, _ -> {});
        Faults faults = new Faults(cluster);
        faults.isolate(node, List.of(leader));
        String status = world.reply(node.process.cluster.execute(new ToVoter.Status()));
        assertTrue(status.contains("no-leader") && status.contains("Repeat CLUSTER RECOVER-VOTERS"), status);
        faults.heal();
        String reply = world.reply(cluster.recoverVoters(false));
        assertTrue(reply.startsWith("Founded"), reply);
        cluster.requireWrites("after the recovery");
    }

    /** The map that lists new voters reaches no node, because they lose their majority first. */
    @Test
    void anOutdatedListOfVotersDoesNotHideTheRemedy() {
        Result result = run(5_074_381, false);
        assertNull(result.failure);
        assertFalse(result.unaided, "this seed no longer needs a recovery");
    }

    /** In seed 5,034,267, an operator forgets servers on the old voters' side of a partition. */
    @ParameterizedTest
    @ValueSource(longs = {5_034_267, 13_058_066, 82_006_835, 82_011_294, 83_067_229, 83_094_363, 83_171_665})
    void seedsThatHaveFoundABugPass(long seed) {
        assertNull(run(seed, false).failure);
    }

    /** A failover at that moment would promote a replica that has just started a full sync. */
    @ParameterizedTest
    @ValueSource(longs = {83_000_022, 83_006_448, 83_010_822})
    void aBlockedMasterIsNotReplacedWhenItsReplicasReturn(long seed) {
        Scenario.of(seed).run(new World(seed));
    }

    @Test
    void everyScenarioHasItsOutcomeWhileItsFaultsLast() {
        assertAllPass(SEEDS, seed -> Scenario.of(seed).name(), seed -> Scenario.of(seed)::run);
    }

    @Test
    void shardsSurviveALostZoneALostVolumeAndShrinking() {
        assertAllPass(SEEDS / 8, _ -> "member changes", _ -> world -> new MemberChanges(world).run());
        new MemberChanges(new World(83_070_502)).run();
    }

    private static void assertAllPass(int count, LongFunction<String> name, LongFunction<Consumer<World>> script) {
        Long only = Long.getLong("vedette.sim.seed");
        LongStream seeds = only != null ? LongStream.of(only) : LongStream.range(FIRST, FIRST + count);
        assertEquals(
                "",
                seeds.parallel()
                        .mapToObj(seed -> runScenario(seed, name.apply(seed), script.apply(seed), only != null))
                        .filter(Objects::nonNull)
                        .limit(100)
                        .collect(Collectors.joining("\n")));
    }

    /** Returns the failure, or null. */
    private static String runScenario(long seed, String name, Consumer<World> script, boolean print) {
        World world = new World(seed);
        try {
            script.accept(world);
            return null;
        } catch (AssertionError | RuntimeException failed) {
            return REPLAY + seed + ": " + name + ": " + failed;
        } finally {
            if (print) {
                world.transcript.forEach(System.out::println);
            }
        }
    }

    @Test
    void aSeedReplaysExactly() {
        for (long seed = 0; seed < 10; seed++) {
            Simulation first = new Simulation(seed);
            Simulation second = new Simulation(seed);
            first.run();
            second.run();
            assertEquals(first.world.transcript, second.world.transcript);
        }
    }
}
