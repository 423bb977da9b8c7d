package dev.vedette.controller;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The behaviour that the controller relies on. It runs against Ratis and against the simulation's log. */
public abstract class LogContract {
    private static final ClusterMap FIRST = ClusterMap.ofLoneNode(
            "cluster",
            "shard",
            WriteQuorum.OFF,
            new Leader("node", "start", "copy"),
            new Endpoint("host", 1, 0, 0, ""),
            1);

    /** Starts a member, with the files of its last run. */
    protected abstract void start(int member);

    protected abstract void stop(int member);

    protected abstract void isolate(int member);

    /** Calls a member on its thread, and waits until the future has succeeded. */
    protected abstract <T> T call(int member, Function<Log, Future<T>> action);

    protected abstract void await(String expectation, BooleanSupplier condition);

    private <T> T get(int member, Function<Log, T> query) {
        return call(member, log -> Future.succeededFuture(query.apply(log)));
    }

    private boolean succeeds(int member, Function<Log, Future<?>> action) {
        return call(member, log -> action.apply(log).map(true).otherwise(false));
    }

    private static MapChange addSlot(int slot) {
        return new MapChange.AddSlots("shard", SlotSet.of(slot, slot));
    }

    private void commit(int member, int slot) {
        await("slot " + slot + " is committed", () -> succeeds(member, log -> log.propose(addSlot(slot))));
    }

    private void awaitSlots(int member, int last) {
        await(
                "the map arrives",
                () -> get(
                        member,
                        log -> log.map() != null
                                && requireNonNull(log.map()).onlyShard().slots().equals(SlotSet.of(0, last))));
    }

    private Founding founding(ClusterMap map, Integer... members) {
        return new Founding(
                Stream.of(members)
                        .map(member -> get(member, Log::identity).voter())
                        .collect(Collectors.toMap(Voter::id, Voter::address)),
                map);
    }

    /** Founds a group of three, of which the last misses the founding, and returns its leader. */
    private int found() {
        IntStream.range(0, 3).forEach(this::start);
        Founding founding = founding(FIRST, 0, 1, 2);
        IntStream.range(0, 2).forEach(member -> call(member, log -> log.found(founding)));
        commit(0, 0);
        awaitSlots(2, 0);
        List<Integer> leaders = new ArrayList<>();
        await(
                "a member leads",
                () -> leaders.addAll(Stream.of(0, 1, 2)
                        .filter(member -> get(member, Log::status).role() == VoterStatus.Role.LEADER)
                        .toList()));
        return leaders.getFirst();
    }

    @Test
    void onlyAMajorityCommitsAndARestartForgetsNothing() {
        int leader = found();
        int other = (leader + 1) % 3;
        assertEquals(
                "Slot 0 is already busy",
                call(other, log -> log.propose(addSlot(0))).refusal());
        isolate(leader);
        assertFalse(succeeds(leader, log -> log.propose(addSlot(9))));
        await("the isolated leader resigns", () -> get(leader, Log::status).leader() == null);
        Identity before = get(other, Log::identity);
        stop(other);
        start(other);
        commit(other, 1);
        awaitSlots(other, 1);
        assertEquals(before, get(other, Log::identity));
    }

    @Test
    void aSuspendedLeaderIsReplacedAndLaterCatchesUp() {
        int leader = found();
        assertEquals(
                "stalled",
                get(leader, log -> {
                            log.suspend("stalled");
                            return log.status();
                        })
                        .error());
        commit((leader + 1) % 3, 1);
        assertNull(get(leader, log -> {
                    log.suspend(null);
                    return log.status();
                })
                .error());
        awaitSlots(leader, 1);
    }

    @Test
    void aReplacedVoterBecomesASpareAndOnlyANewerGenerationReplacesAGroup() {
        int leader = found();
        int other = (leader + 1) % 3;
        start(3);
        Voter removed = get(other, Log::identity).voter();
        String address = get(3, Log::identity).voter().address();
        Voter spare = call(leader, log -> log.identify(address)).voter();
        await("the voter is replaced", () -> succeeds(leader, log -> log.changeVoters(spare, removed.id())));
        awaitSlots(3, 0);
        await(
                "the map lists the new voter",
                () -> get(3, log -> requireNonNull(log.map()).voters().contains(address)));
        await("the old voter leaves", () -> get(other, Log::status).role() == VoterStatus.Role.SPARE);
        assertNotEquals(removed, get(other, Log::identity).voter());

        Founding same = founding(FIRST, 3);
        Founding newer = founding(FIRST.refounded(1), 3);
        assertFalse(succeeds(3, log -> log.found(same)));
        assertTrue(succeeds(3, log -> log.found(newer)));
        assertEquals(1, get(3, Log::identity).generation());
    }
}
