package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon a group of three nodes acts on a lost host, in virtual time. A timeout of the simulated Raft takes {@link SimulatedRaft#ELECTION_MS}. */
class HostLossTest {
    private World world = new World(0);
    private NodeSimulation group = new NodeSimulation(world);

    private void found(long seed) {
        world = new World(seed);
        world.timerSlackMs = 50;
        group = new NodeSimulation(world);
        group.foundQuietly();
        world.run(10_000);
    }

    private void rest(long seed) {
        found(seed);
        group.clientsResumeMs = Long.MAX_VALUE;
        world.run(NodeSimulation.TO_REST_MS);
        assertEquals(3, restingNodes());
    }

    private long restingNodes() {
        return group.all.stream()
                .filter(node -> node.sentinel.isUp() && node.sentinel.process.log.resting)
                .count();
    }

    private SimulatedNode master() {
        String address = world.ledger
                .map
                .masterOf(world.ledger.map.onlyShard())
                .endpoint()
                .toString();
        return group.all.stream()
                .filter(node -> node.server.address.equals(address))
                .findAny()
                .orElseThrow();
    }

    private List<SimulatedNode> leaders() {
        return group.all.stream()
                .filter(node -> node.sentinel.isUp() && node.sentinel.process.group.controller.isLeading())
                .toList();
    }

    private long epoch() {
        return world.ledger.map.onlyShard().epoch();
    }

    private void assertWithin(long limitMs, String expectation, BooleanSupplier condition) {
        assertTrue(world.await(limitMs, condition), expectation + " within " + limitMs + " ms");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void theLeaderLeavesEachNewMastersHostSoThatNoFailoverWaitsForAnElection(long seed) {
        found(seed);
        for (int round = 0; round < 3; round++) {
            assertNotEquals(List.of(master()), leaders());
            long before = epoch();
            master().end(Machine::crash);
            assertWithin(620, "a promotion", () -> epoch() > before);
            group.heal();
            group.awaitWhole();
            world.run(35_000);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aMastersHostIsLostAfterOneMissedHeartbeat(long seed) {
        found(seed);
        long before = epoch();
        group.isolate(List.of(master()));
        world.run(280);
        assertEquals(before, epoch());
        assertWithin(340, "a promotion", () -> epoch() > before);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aLostLeaderIsReplacedBeforeTheElectionTimeoutByTheOtherReplica(long seed) {
        found(seed);
        SimulatedNode lost = leaders().getFirst();
        long before = epoch();
        group.isolate(List.of(lost));
        assertWithin(650, "another leader", () -> leaders().stream().anyMatch(node -> !node.equals(lost)));
        assertFalse(leaders().contains(master()));
        assertEquals(before, epoch());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void oneVoterThatCannotReachTheLeaderStartsNoElection(long seed) {
        found(seed);
        SimulatedNode leader = leaders().getFirst();
        long term = leader.sentinel.process.log.status().term();
        Machine other = group.all.stream()
                .filter(node -> !node.equals(leader) && !node.equals(master()))
                .findAny()
                .orElseThrow()
                .sentinel;
        other.unreachable.add(leader.sentinel);
        world.run(5000);
        assertEquals(List.of(leader), leaders());
        assertEquals(term, leader.sentinel.process.log.status().term());
    }

    /** In ten seconds, these are forty heartbeats, nine polls and six statuses. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRestingGroupSendsLittleMoreThanItsHeartbeats(long seed) {
        rest(seed);
        long before = world.requests;
        world.run(60_000);
        assertTrue(world.requests - before <= 6 * 60, world.requests - before + " requests in a minute");
        assertEquals(3, restingNodes());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aClientWakesAllNodes(long seed) {
        rest(seed);
        group.clientsResumeMs = 0;
        assertWithin(650, "the end of the rest", () -> restingNodes() == 0);
        world.run(1100);
        long before = epoch();
        group.isolate(List.of(master()));
        assertWithin(620, "a promotion", () -> epoch() > before);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRestingGroupLosesItsMastersHostAfterOneSlowHeartbeat(long seed) {
        rest(seed);
        long before = epoch();
        group.isolate(List.of(master()));
        assertWithin(1450, "a promotion", () -> epoch() > before);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theLossOfAnyHostEndsTheRestUntilItReturns(long seed) {
        for (int i = 0; i < 3; i++) {
            rest(seed);
            group.isolate(List.of(group.all.get(i)));
            assertWithin(4000, "the end of the rest", () -> restingNodes() == 0);
            world.run(20_000);
            assertEquals(0, restingNodes());
            group.heal();
            assertWithin(60_000, "another rest", () -> restingNodes() == 3);
        }
    }
}
