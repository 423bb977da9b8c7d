package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** Adds and removes hosts, and changes the group's settings, under crashes and partitions. {@code -Dvedette.sim.seed} replays one seed. */
@NullUnmarked
class GroupChangesTest {

    private static final int SEEDS =
            Integer.getInteger("vedette.controller.seeds", ControllerSimulationTest.DEFAULT_SEEDS) / 5;
    private static final String COUNTER = "counter";

    /** A node's server and sentinel. */
    private record Host(Machine server, Machine sentinel) {

        void each(Consumer<Machine> action) {
            List.of(server, sentinel).forEach(action);
        }
    }

    private static final class Run {

        final World world;
        final GroupDeployment group;
        final Faults faults;
        final List<Host> hosts = new ArrayList<>();
        final List<Host> removed = new ArrayList<>();
        final Set<Integer> acknowledged = new HashSet<>();

        Run(long seed) {
            world = new World(seed);
            world.featureLevel = FeatureLevel.LATEST;
            group = new GroupDeployment(world, new Setup(false, 3, true, false, FeatureLevel.LATEST));
            group.createUnderLoad();
            faults = new Faults(group);
            for (int i = 0; i < 3; i++) {
                hosts.add(new Host(group.servers.get(i), group.sentinels.get(i)));
            }
        }

        Run growAndShrink() {
            for (int i = 0; i < 2; i++) {
                hosts.add(new Host(group.newServer(), group.newSentinel()));
                hosts.getLast().each(Machine::start);
                disturb();
                awaitWhole();
            }
            for (int i = 0; i < 2; i++) {
                removed.add(hosts.remove(world.random.nextInt(hosts.size())));
                removed.getLast().each(world.chance(50) ? Machine::stop : Machine::cutPower);
                disturb();
                world.require(
                        "the host is forgotten", () -> world.reply(forget()).equals("OK"));
                awaitWhole();
            }
            int last = Collections.max(acknowledged);
            world.require(
                    "every member has the last change",
                    () -> hosts.stream().allMatch(host -> counter(host.sentinel.process) >= last));
            return this;
        }

        private void disturb() {
            for (int step = world.random.nextInt(3, 12); step > 0; step--) {
                Host host = world.any(hosts);
                switch (world.random.nextInt(6)) {
                    case 0 -> host.each(Machine::crash);
                    case 1 -> host.each(machine -> faults.isolate(machine, world.machines));
                    case 2 -> heal();
                    case 3 -> forget();
                    default -> increment();
                }
                increment();
                world.run(world.random.nextInt(1500));
            }
            heal();
        }

        private void heal() {
            world.machines.forEach(machine -> machine.unreachable.clear());
            hosts.forEach(host -> host.each(Machine::start));
        }

        private Future<String> forget() {
            if (removed.isEmpty()) {
                return Future.succeededFuture("OK");
            }
            Host host = removed.getLast();
            return group.send(
                    group.sentinels,
                    "forget " + host,
                    at -> at.group.commands.forgetHost(
                            voter -> voter.host().equals(host.sentinel.host),
                            server -> server.host().equals(host.server.host)));
        }

        /** Two changes that start from the same value must not both succeed. */
        private Future<String> increment() {
            return group.send(group.sentinels, "increment", at -> {
                int before = counter(at);
                return at.group
                        .commands
                        .define(
                                Map.of(COUNTER, before == 0 ? "" : "" + before),
                                Map.of(COUNTER, "" + (before + 1), "by", at.platform.newId()))
                        .onSuccess(_ -> {
                            if (!acknowledged.add(before + 1)) {
                                world.violated("two changes started from " + before);
                            }
                        });
            });
        }

        private static int counter(SimulatedProcess sentinel) {
            ClusterMap map = sentinel.group.map();
            return map == null
                    ? 0
                    : Integer.parseInt(map.definitions().entries().getOrDefault(COUNTER, "0"));
        }

        private void awaitWhole() {
            requireAllMembers();
            group.requireWrites("after the change");
            world.require("a change commits", () -> world.reply(increment()).startsWith("Changed"));
            // A late failover can shrink the in-sync set to two. Losing one and crashing the other needs RECOVER-SHARD.
            requireAllMembers();
        }

        private void requireAllMembers() {
            world.require(
                    "exactly the members vote and are in sync",
                    () -> world.ledger.map.voters().size() == hosts.size()
                            && world.ledger.map.nodes().size() == hosts.size()
                            && hosts.stream().allMatch(host -> group.isInSync(host.server)));
        }
    }

    @Test
    void threeHostsGrowToFiveAndShrinkWithoutLosingAWriteOrAChange() {
        Long only = Long.getLong("vedette.sim.seed");
        long first = Long.getLong("vedette.sim.first", 0);
        (only == null ? LongStream.range(first, first + SEEDS) : LongStream.of(only))
                .parallel()
                .forEach(seed -> {
                    Run run = new Run(seed);
                    try {
                        assertTrue(run.growAndShrink().acknowledged.size() >= 4);
                    } catch (AssertionError failure) {
                        if (only != null) {
                            run.world.transcript.forEach(System.out::println);
                        }
                        throw new AssertionError("-Dvedette.sim.seed=" + seed + ": " + failure.getMessage(), failure);
                    }
                });
    }
}
