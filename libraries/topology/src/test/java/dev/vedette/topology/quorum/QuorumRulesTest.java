package dev.vedette.topology.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.WriteQuorum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The timing and fencing details that the simulation's invariants do not pin down. */
class QuorumRulesTest {

    private static final Leader M = new Leader("m", "s", "c");
    private static final Copy P = new Copy("p", "c");
    private static final Copy Q = new Copy("q", "c");

    private ClusterMap map =
            ClusterMap.ofGroup("g", WriteQuorum.MAJORITY, M, new Endpoint("m", 1, 0, 0, ""), false, 3, 5);
    private QuorumState state = QuorumState.start(M, new Endpoint("m", 1, 0, 0, ""), null, 0);
    private long nowMs;
    private ReplicaLimits limits = ReplicaLimits.DEFAULT;
    private long streamEnd = 100;
    private long requested;
    private final Map<Long, List<QuorumEvent>> inFlight = new HashMap<>();

    private void handle(QuorumEvent event) {
        state = QuorumRules.step(state, event, nowMs, new Mark(streamEnd, requested), limits)
                .state();
    }

    private void commitProposals() {
        state.proposals().forEach(change -> map = MapRules.apply(map, change).map());
        handle(new QuorumEvent.MapReceived(map));
    }

    private void leadThreeCopies() {
        commitProposals();
        assertEquals(Blocker.TOO_FEW_COPIES, state.blocker());
        for (Copy copy : List.of(P, Q)) {
            handle(new QuorumEvent.Acked(copy, 5, 100));
            commitProposals();
        }
        assertEquals(List.of(M.copy(), P, Q), map.onlyShard().inSync());
        assertEquals(100, state.committed());
        streamEnd = 200;
        handle(new QuorumEvent.Tick());
    }

    @Test
    void quickConfirmationsDoNotShortenTheDeadlineOfEquallySlowDisks() {
        leadThreeCopies();
        for (int write = 0; write < 4; write++) {
            nowMs += 1200;
            handle(new QuorumEvent.Acked(P, 5, new Mark(streamEnd, requested)));
            requested++;
            handle(new QuorumEvent.Tick());
            handle(new QuorumEvent.Acked(P, 5, new Mark(streamEnd, requested)));
            nowMs += 20;
            handle(new QuorumEvent.Tick());
            assertEquals(List.of(), state.proposals());
            handle(new QuorumEvent.Acked(Q, 5, new Mark(streamEnd, requested)));
            assertEquals(requested, state.leadership().confirmed());
            streamEnd += 100;
            handle(new QuorumEvent.Tick());
        }
    }

    @Test
    void anUnresponsiveReplicaIsRemovedAfterHalfASecond() {
        leadThreeCopies();
        handle(new QuorumEvent.Acked(P, 5, 200));
        nowMs = 499;
        handle(new QuorumEvent.Tick());
        assertEquals(List.of(), state.proposals());
        nowMs = 500;
        handle(new QuorumEvent.Tick());
        assertEquals(Blocker.WAITING_FOR_VOTERS, state.blocker());
        assertEquals(100, state.committed());
        commitProposals();
        assertEquals(200, state.committed());
        assertNull(state.blocker());
    }

    @Test
    void theTimeoutForRemovalStartsWhenTheOtherReplicaHasAcknowledged() {
        leadThreeCopies();
        nowMs = 600;
        handle(new QuorumEvent.Acked(P, 5, 200));
        nowMs = 1099;
        handle(new QuorumEvent.Tick());
        assertEquals(List.of(), state.proposals());
        nowMs = 1100;
        handle(new QuorumEvent.Tick());
        commitProposals();
        assertEquals(List.of(M.copy(), P), map.onlyShard().inSync());
    }

    @Test
    void aClosedLinkIsRemovedAtOnce() {
        leadThreeCopies();
        handle(new QuorumEvent.LinkClosed(Q));
        commitProposals();
        assertEquals(List.of(M.copy(), P), map.onlyShard().inSync());
    }

    @Test
    void aMasterThatReachesNoReplicaKeepsThemAllListed() {
        leadThreeCopies();
        nowMs = 600;
        handle(new QuorumEvent.Tick());
        assertEquals(List.of(), state.proposals());
        assertEquals(Blocker.REPLICAS_UNRESPONSIVE, state.blocker());
        assertEquals(400, state.blockedMs(1000));
    }

    @Test
    void acknowledgementsOfAnotherEpochOrCopyDoNotCount() {
        leadThreeCopies();
        handle(new QuorumEvent.Acked(P, 5, 200));
        handle(new QuorumEvent.Acked(Q, 4, 200));
        handle(new QuorumEvent.Acked(new Copy("q", "new"), 5, 200));
        assertEquals(100, state.committed());
    }

    @Test
    void foreignAndFencedMapsAreIgnored() {
        leadThreeCopies();
        assertFalse(state.accepts(
                ClusterMap.ofGroup("other", WriteQuorum.MAJORITY, M, new Endpoint("m", 1, 0, 0, ""), false, 3, 5)
                        .refounded(1)));
        ClusterMap next =
                MapRules.apply(map, new MapChange.SetVoters(List.of("v"))).map();
        assertTrue(state.accepts(next));
        handle(new QuorumEvent.Fenced(1));
        assertFalse(state.accepts(next));
        assertTrue(state.accepts(map.refounded(1)));
    }

    /** Runs one client against replicas with these delays, and returns its number of writes. A delay of 0 stops the replica. */
    private int write(long durationMs, long pDelayMs, long qDelayMs) {
        int writes = 0;
        for (long endMs = nowMs + durationMs; nowMs < endMs; nowMs++) {
            inFlight.getOrDefault(nowMs, List.of()).forEach(this::handle);
            if (writes == 0 || state.committed() == streamEnd) {
                writes++;
                streamEnd++;
                acknowledgeAfter(P, pDelayMs);
                acknowledgeAfter(Q, qDelayMs);
            }
            commitProposals();
        }
        return writes;
    }

    private void acknowledgeAfter(Copy copy, long delayMs) {
        inFlight.computeIfAbsent(nowMs + delayMs, _ -> new ArrayList<>())
                .add(new QuorumEvent.Acked(copy, 5, streamEnd));
    }

    @Test
    void aSlowReplicaStaysOutUntilItHasPassedItsProbation() {
        leadThreeCopies();
        for (long delayMs : List.of(20L, 100L, 490L, 700L, 2000L)) {
            write(8000, 2, delayMs);
            assertEquals(List.of(Q), state.leadership().slowReplicas(), delayMs + " ms");
            assertEquals(10_000, write(20_000, 2, delayMs), delayMs + " ms");
            write(4000, 2, 2);
            assertEquals(List.of(M.copy(), P), map.onlyShard().inSync());
            write(2000, 2, 2);
            assertEquals(List.of(M.copy(), P, Q), map.onlyShard().inSync());
        }
    }

    @Test
    void aSlowReplicaReturnsAtOnceWhenTheQuorumNeedsIt() {
        leadThreeCopies();
        write(5000, 2, 100);
        assertTrue(write(1500, 0, 100) > 5);
        assertEquals(List.of(M.copy(), Q), map.onlyShard().inSync());
    }

    @Test
    void aSlowReplicaStaysIfNoQuorumWouldRemain() {
        leadThreeCopies();
        map = map.after(new MapChange.SetWriteQuorum(new WriteQuorum(3)));
        assertEquals(25, write(10_000, 2, 400));
        assertEquals(3, map.onlyShard().inSync().size());
    }

    @Test
    void onePauseCostsNoProbation() {
        leadThreeCopies();
        write(20_000, 2, 0);
        write(10, 2, 2);
        assertEquals(3, map.onlyShard().inSync().size());
    }

    @Test
    void replicasThatAreAllSlowStayAndDoNotBlockTheMaster() {
        leadThreeCopies();
        write(10_000, 1200, 1900);
        long version = map.version();
        assertTrue(write(19_000, 1200, 1900) >= 10);
        assertEquals(version, map.version());
        assertEquals(3, map.onlyShard().inSync().size());
        assertNull(state.blocker());
    }

    @Test
    void theLimitsCanKeepADistantReplica() {
        limits = new ReplicaLimits(1000, 0);
        leadThreeCopies();
        assertEquals(20, write(16_000, 2, 800));
    }
}
