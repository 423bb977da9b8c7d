package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.Sharding;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** {@code make sim-sharding} runs 2,000 new seeds, and {@code make sim-sharding SEED=42} prints the transcript of one. */
@NullUnmarked
class ShardingSimulationTest {
    private static final int SEEDS = Integer.getInteger("vedette.sharding.seeds", 40);
    private static final long FIRST = Long.getLong("vedette.sim.first", 0);

    @Test
    void everyChangeFinishesThroughFaultsAndNoAcknowledgedWriteIsLost() {
        Long only = Long.getLong("vedette.sim.seed");
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        LongAdder migrations = new LongAdder();
        LongAdder replies = new LongAdder();
        LongAdder remedies = new LongAdder();
        (only != null ? LongStream.of(only) : LongStream.range(FIRST, FIRST + SEEDS))
                .parallel()
                .forEach(seed -> {
                    ShardingSimulation simulation = new ShardingSimulation(seed);
                    try {
                        simulation.run();
                    } catch (AssertionError | RuntimeException failed) {
                        failures.add(
                                "make sim-sharding SEED=" + seed + ": " + failed + " at " + failed.getStackTrace()[0]);
                    }
                    migrations.add(simulation.world.ledger.migrations);
                    replies.add(simulation.world.ledger.replies);
                    remedies.add(simulation.remedies);
                    if (only != null) {
                        simulation.world.transcript.forEach(System.out::println);
                    }
                });
        assertEquals("", String.join("\n", failures));
        String totals = SEEDS + " seeds: " + replies + " checked replies, " + migrations + " migrations, " + remedies
                + " recoveries by an operator";
        System.out.println(totals);
        assertTrue(
                only != null
                        || (replies.sum() > 100L * SEEDS
                                && migrations.sum() > 2L * SEEDS
                                && remedies.sum() <= SEEDS / 100),
                totals);
    }

    private static ShardedGroup settled(int hosts, int shards, int zones) {
        World world = new World(1);
        world.timerSlackMs = 50;
        ShardedGroup group = new ShardedGroup(world, hosts, shards, zones);
        group.requireSettled();
        return group;
    }

    /** Returns the requests per second that each host sends and receives, sorted. */
    private static List<Long> traffic(int hosts) {
        ShardedGroup group = settled(hosts, hosts / Sharding.COPIES, 0);
        group.world.run(5000);
        group.hosts.forEach(host -> host.machine.requests = 0);
        group.world.run(10_000);
        return group.hosts.stream()
                .map(host -> host.machine.requests / 10)
                .sorted()
                .toList();
    }

    /** The five voters watch all hosts, so theirs grows in proportion, and no faster. */
    @Test
    void theControlTrafficPerHostStaysFlatUpToAHundredHosts() {
        List<Long> few = traffic(20);
        List<Long> many = traffic(100);
        String rates = "requests per second: " + few + " and " + many;
        System.out.println(rates);
        assertTrue(many.get(94) <= 1.1 * few.get(14), rates);
        assertTrue(
                many.stream().mapToLong(rate -> rate).average().orElseThrow()
                        <= 1.1 * few.stream().mapToLong(rate -> rate).average().orElseThrow(),
                rates);
        assertTrue(many.getLast() <= 6 * few.getLast(), rates);
    }

    @Test
    void aLostHostsShardsResumeWithinASecondAndItsMastersReturnWithIt() {
        for (int lost = 0; lost < 3; lost++) {
            ShardedGroup group = settled(3, 3, 0);
            group.runClients();
            group.world.run(5000);
            ShardedHost host = group.hosts.get(lost);
            host.pause(true);
            assertTrue(group.world.await(
                    1000,
                    () -> group.map().shards().values().stream()
                            .noneMatch(shard ->
                                    group.hostOf(group.map().masterOf(shard)).equals(host))));
            group.requireWrites();
            host.pause(false);
            group.requireSettled();
        }
    }

    @Test
    void aHostThatIsLostForGoodCanBeRemovedOnceAnotherHasJoined() {
        ShardedGroup group = settled(3, 4, 3);
        group.runClients();
        ShardedHost lost = group.hosts.getFirst();
        lost.crash();
        group.world.run(5000);
        assertTrue(group.world.reply(group.remove(lost)).contains("Each shard needs three hosts"));
        assertTrue(group.world.reply(group.setShards(5)).contains("These hosts are down: " + lost.machine.host));
        group.join();
        group.world.run(3000);
        assertFalse(group.world.reply(group.remove(lost)).startsWith("ERR"));
        group.world.require("the host is removed", () -> !group.members().contains(lost));
        group.requireSettled();
        group.requireWrites();
    }

    @Test
    void aChangeThatWouldOverfillAHostIsRefused() {
        ShardedGroup group = settled(4, 4, 0);
        group.hosts.forEach(host -> host.limitBytes = 40L << 20);
        String refusal = "A host would need about 40 MiB, but";
        assertTrue(group.world.reply(group.remove(group.hosts.getLast())).contains(refusal));
        assertTrue(group.world.reply(group.setShards(1)).contains(refusal));
        assertTrue(group.world.reply(group.setShards(43)).contains("43 shards need 5 hosts"));
        assertFalse(group.world.reply(group.setShards(8)).startsWith("ERR"));
    }
}
