package dev.vedette.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
                    .allMatch(host -> host.last instanceof StartRules.Serve serve
                            && serve.writeQuorum().enabled() == (servers.size() >= 3)));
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

    /** The fourth host lists one founder, and the fifth lists the fourth and another. Both start during the founding. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterHostsJoinThroughAnyMemberAndFoundNoGroup(boolean wipes) {
        Supplier<List<SimulatedHost>> create = () -> {
            List<SimulatedHost> hosts = hosts("- a - - -");
            hosts.forEach(host -> host.peers = List.of("h0", "h1", "h2"));
            hosts.get(3).peers = List.of("h2", "h3");
            hosts.get(4).peers = List.of("h0", "h3", "h4");
            return hosts;
        };
        simulate(
                create,
                wipes,
                hosts -> assertTrue(wipes || hosts.stream().allMatch(host -> host.writes.startsWith("aw"))));
    }

    @Test
    void twoHostsFoundNoGroup() {
        List<SimulatedHost> hosts = hosts("- -");
        settle(hosts, new Random(1));
        assertConflict(hosts, "at least three");
    }

    @Test
    void unrelatedDataIsAnErrorThatNamesItsHosts() {
        simulate("a - b", false, hosts -> assertConflict(hosts, "h0, h2 have unrelated data"));
    }

    @Test
    void differingPeerListsAreAnErrorThatNamesThem() {
        List<SimulatedHost> hosts = hosts("- a -");
        hosts.getLast().options = "other";
        settle(hosts, new Random(1));
        assertConflict(hosts, "h1 has '--peers h0,h1,h2 common'; h2 has '--peers h0,h1,h2 other'");
    }

    @Test
    void aNodeWithForeignDataDoesNotJoin() {
        List<SimulatedHost> hosts = hosts("a - -");
        settle(hosts, new Random(1));
        hosts.set(2, hosts("- - b").getLast());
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
        hosts.forEach(host -> host.peers = hosts.stream().map(peer -> peer.name).toList());
        return hosts;
    }

    private static void simulate(String disks, boolean wipes, Consumer<List<SimulatedHost>> outcome) {
        simulate(() -> hosts(disks), wipes, outcome);
    }

    private static void simulate(
            Supplier<List<SimulatedHost>> create, boolean wipes, Consumer<List<SimulatedHost>> outcome) {
        Long only = Long.getLong("vedette.sim.seed");
        long first = Long.getLong("vedette.sim.first", 0);
        (only == null ? LongStream.range(first, first + SEEDS) : LongStream.of(only)).forEach(seed -> {
            List<SimulatedHost> hosts = create.get();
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
                        .or(() -> Optional.of(host))
                        .filter(each -> !isLastLinkToLaterHosts(each, hosts))
                        .ifPresent(SimulatedHost::wipe);
        }
    }

    /** Founders that have all lost their disks learn of a later host only from its status, which the NodeSimulation covers. */
    private static boolean isLastLinkToLaterHosts(SimulatedHost host, List<SimulatedHost> hosts) {
        List<SimulatedHost> members = hosts.stream()
                .filter(each -> each != host && each.group != null)
                .toList();
        return !members.isEmpty() && members.stream().noneMatch(each -> each.peers.equals(hosts.getFirst().peers));
    }

    private static void settle(List<SimulatedHost> hosts, Random random) {
        for (int round = 0; round < 250; round++) {
            hosts.forEach(host -> step(host, hosts, random));
        }
    }

    private static void step(SimulatedHost host, List<SimulatedHost> hosts, Random random) {
        host.step(hosts, random);
        for (SimulatedHost other : hosts) {
            assertTrue(
                    host.group == null
                            || other.group == null
                            || host.group
                                    .group()
                                    .id()
                                    .equals(other.group.group().id()),
                    "two groups");
            assertFalse(other != host && other.isMaster() && host.isMaster(), "two masters");
        }
    }
}
