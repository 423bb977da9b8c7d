package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.agent.SlotSteps;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.SlotMark;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the commits and requests that {@code redis-cli --cluster reshard} causes for each empty slot. */
@NullUnmarked
class ReshardingCostTest {
    private static final int SLOT = 0;
    private static final int MOVES = 40;
    private static final int COMMITS_PER_MOVE = 3;
    private static final double REQUESTS_PER_COMMIT_AND_SERVER_MAX = 2.1;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aSlotCostsThreeCommitsWhichMostlyTheLeaderDelivers(long seed) {
        World world = new World(seed);
        world.writeQuorum = false;
        Deployment cluster = new ClusterDeployment(world, new Setup(true, 2, false, false, FeatureLevel.LATEST));
        cluster.create();
        cluster.requireAllInSync();
        world.run(Setup.DOWN_AFTER_MS);
        List<Machine> masters = List.of(cluster.master(SLOT), cluster.master(History.SLOTS - 1));

        long version = world.ledger.map.version();
        long requests = world.requests;
        for (int move = 0; move < MOVES; move++) {
            move(world, masters.get(move % 2), masters.get(1 - move % 2));
        }
        long commits = world.ledger.map.version() - version;
        double each = (double) (world.requests - requests) / commits / cluster.servers.size();
        assertEquals(MOVES * COMMITS_PER_MOVE, commits);
        assertTrue(each < REQUESTS_PER_COMMIT_AND_SERVER_MAX, each + " requests per commit and server");
    }

    private static void move(World world, Machine source, Machine target) {
        String from = source.agent().state().shard().id();
        String to = target.agent().state().shard().id();
        setSlot(world, target, (steps, done) -> steps.mark(new SlotMark(SLOT, to, true, from), done));
        setSlot(world, source, (steps, done) -> steps.mark(new SlotMark(SLOT, from, false, to), done));
        setSlot(world, target, (steps, done) -> steps.assign(SLOT, to, () -> true, done));
        // A later request could reach the source before the map, and would then cost a commit of its own.
        while (source.agent().map().version() < world.ledger.map.version()) {
            world.run(1);
        }
        setSlot(world, source, (steps, done) -> steps.assign(SLOT, to, () -> true, done));
    }

    private static void setSlot(World world, Machine server, BiConsumer<SlotSteps, Consumer<String>> step) {
        CompletableFuture<String> error = new CompletableFuture<>();
        step.accept(new SlotSteps(server.agent(), _ -> false), error::complete);
        // Any longer, and the step has waited for a timer.
        for (int waitedMs = 0; !error.isDone() && waitedMs < 50; waitedMs++) {
            world.run(1);
        }
        assertNull(error.getNow("SETSLOT has not replied"));
    }
}
