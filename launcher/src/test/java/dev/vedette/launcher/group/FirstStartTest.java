package dev.vedette.launcher.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts groups in seeded orders, with crashes, one-way partitions and lost disks. {@code -Dvedette.sim.seed} replays one seed. */
class FirstStartTest {

    private static final int SEEDS = 400;

    @ParameterizedTest
    @ValueSource(strings = {"- - -", "- - a", "- a witness", "witness - -", "- - - a -", "witness - a - witness"})
    void oneGroupFormsWithTheData(String disks) {
        simulate(disks, false, hosts -> {
            assertTrue(hosts.stream().allMatch(SimulatedHost::serves));
            List<SimulatedHost> servers =
                    hosts.stream().filter(host -> !host.witness).toList();
            assertTrue(servers.stream().allMatch(host -> host.writes.startsWith(disks.contains("a") ? "aw" : "w")));
            assertTrue(servers.stream()
                    .allMatch(host -> host.group != null && host.group.writeQuorum() == (servers.size() >= 3)));
        });
    }

    @Test
    void theLatestOfRelatedDataWins() {
        simulate("a aaa aa", false, hosts -> assertTrue(hosts.get(1).isMaster()));
        List<SimulatedHost> hosts = hosts("a aaa aaa");
        settle(hosts, new Random(1));
        assertTrue(hosts.stream().allMatch(host -> host.writes.startsWith("aaaw")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"- - -", "- - a", "a - aa", "a b -", "- a witness", "a - - aa -"})
    void aLostDiskFoundsNoSecondGroupAndEmptiesNoOtherNode(String disks) {
        simulate(disks, true, hosts -> {
            // Otherwise the sentinels' failover or the operator must act, which this test does not simulate.
            assertTrue(hosts.stream().anyMatch(host -> !host.writes.isEmpty()), "an empty group must start");
        });
    }

    @Test
    void unrelatedDataIsAnErrorThatNamesItsHosts() {
        simulate("a - b", false, hosts -> assertConflict(hosts, "h0, h2 have unrelated data"));
    }

    @Test
    void differingPeerListsAreAnErrorThatNamesThem() {
        List<SimulatedHost> hosts = hosts("- a -");
        hosts.getLast().settings = "other";
        settle(hosts, new Random(1));
        assertConflict(hosts, "h1 has 'common'; h2 has 'other'");
    }

    @Test
    void aNodeWithForeignDataDoesNotJoin() {
        List<SimulatedHost> hosts = hosts("a - -");
        settle(hosts, new Random(1));
        hosts.set(2, new SimulatedHost("h2", false, "b"));
        settle(hosts, new Random(1));
        assertConflict(hosts.subList(2, 3), "h2 has data");
    }

    @Test
    void aNodeNamesThePeerThatItWaitsFor() {
        List<SimulatedHost> hosts = hosts("- - -");
        hosts.forEach(host -> host.unreachable.add(hosts.getLast()));
        settle(hosts, new Random(1));
        assertEquals(new StartRules.Wait("h2 to choose the first master"), hosts.getFirst().last);
        assertTrue(hosts.stream().allMatch(host -> host.group == null));
    }

    private static void assertConflict(List<SimulatedHost> hosts, String text) {
        for (SimulatedHost host : hosts) {
            assertTrue(
                    host.last instanceof StartRules.Conflict(String message) && message.contains(text), host::toString);
            assertNull(host.group);
        }
    }

    /** @param disks each host's writes, "-" for none, or "witness" */
    private static List<SimulatedHost> hosts(String disks) {
        List<SimulatedHost> hosts = new ArrayList<>();
        for (String disk : disks.split(" ")) {
            hosts.add(new SimulatedHost("h" + hosts.size(), disk.equals("witness"), disk.replaceAll("-|witness", "")));
        }
        return hosts;
    }

    private static void simulate(String disks, boolean wipes, Consumer<List<SimulatedHost>> outcome) {
        Long only = Long.getLong("vedette.sim.seed");
        long first = Long.getLong("vedette.sim.first", 0);
        (only == null ? LongStream.range(first, first + SEEDS) : LongStream.of(only)).forEach(seed -> {
            List<SimulatedHost> hosts = hosts(disks);
            Random random = new Random(seed);
            try {
                for (int phase = random.nextInt(40); phase > 0; phase--) {
                    runWithPausedHost(hosts, random);
                    injectFault(hosts, wipes, random);
                }
                hosts.forEach(host -> host.unreachable.clear());
                settle(hosts, random);
                outcome.accept(hosts);
            } catch (AssertionError failure) {
                throw new AssertionError(
                        "-Dvedette.sim.seed=" + seed + ": " + failure.getMessage() + " " + hosts, failure);
            }
        });
    }

    private static void runWithPausedHost(List<SimulatedHost> hosts, Random random) {
        int paused = random.nextInt(hosts.size() + 1);
        random.ints(random.nextInt(8 * hosts.size() * hosts.size()), 0, hosts.size())
                .filter(i -> i != paused)
                .forEach(i -> step(hosts.get(i), hosts, random));
    }

    private static void injectFault(List<SimulatedHost> hosts, boolean wipes, Random random) {
        SimulatedHost host = hosts.get(random.nextInt(hosts.size()));
        switch (random.nextInt(wipes ? 7 : 4)) {
            case 0 -> host.running = false;
            case 1 -> host.unreachable.add(hosts.get(random.nextInt(hosts.size())));
            case 2, 3 -> hosts.forEach(each -> each.unreachable.clear());
            default ->
                hosts.stream()
                        .filter(each -> each.group != null)
                        .findFirst()
                        .orElse(host)
                        .wipe();
        }
    }

    private static void settle(List<SimulatedHost> hosts, Random random) {
        for (int round = 0; round < 250; round++) {
            hosts.forEach(host -> step(host, hosts, random));
        }
    }

    private static void step(SimulatedHost host, List<SimulatedHost> hosts, Random random) {
        host.step(hosts, random);
        for (SimulatedHost other : hosts) {
            assertTrue(host.group == null || other.group == null || host.group.equals(other.group), "two groups");
            assertFalse(other != host && other.isMaster() && host.isMaster(), "two masters");
        }
    }
}
