package dev.vedette.controller.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.controller.Clock;
import dev.vedette.controller.agent.CatchUp.Source;
import dev.vedette.controller.agent.Siblings.Position;
import dev.vedette.net.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** The replica is at offset 100 of history "own", and is promoted in epoch 5. */
@NullUnmarked
class CatchUpTest {

    private static final Source MASTER = new Source(new HostPort("master", 1), false, true);
    private static final Source MEMBER = new Source(new HostPort("member", 1), true, false);
    private static final Source OUTSIDER = new Source(new HostPort("outsider", 1), false, false);

    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
    private final Map<HostPort, Consumer<Position>> queries = new HashMap<>();
    private final List<Consumer<Runnable>> fetches = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private long nowMs;

    @Test
    void aPlannedFailoverWaitsOnlyForTheFormerMaster() {
        begin(MASTER, MEMBER);
        reply(MASTER, own(5, 100));
        assertEvents("done at 0");
    }

    @Test
    void aCrashedMasterCostsNoTime() {
        begin(MASTER, MEMBER);
        reply(MASTER, null);
        reply(MASTER, null);
        reply(MEMBER, own(5, 100));
        assertEvents("done at 0");
    }

    @Test
    void anUnresponsiveMasterIsAwaitedBriefly() {
        begin(MASTER, MEMBER);
        reply(MEMBER, own(5, 90));
        assertEvents("done at 100");
    }

    @Test
    void anUnresponsiveMemberLeavesTimeToFetchFromAnotherNode() {
        begin(MEMBER, OUTSIDER);
        reply(OUTSIDER, own(5, 166));
        runUntil(400);
        completeFetch();
        assertEvents("fetch from outsider", "applied", "done at 400");
    }

    @Test
    void aPositionCountsOnlyOnceTheNodeHasTheNewMap() {
        begin(MASTER);
        reply(MASTER, own(4, 100));
        runUntil(200);
        reply(MASTER, own(5, 166));
        completeFetch();
        assertEvents("fetch from master", "applied", "done at 200");
    }

    @Test
    void theLongestStreamIsTriedFirstAndALateOneIsDropped() {
        begin(MEMBER, OUTSIDER);
        reply(OUTSIDER, own(5, 300));
        reply(MEMBER, own(5, 200));
        fetches.removeFirst().accept(null);
        runUntil(900);
        completeFetch();
        assertEvents("fetch from outsider", "fetch from member", "done at 800");
    }

    @Test
    void aLaterHistoryOutranksALongerAbandonedOne() {
        begin(MASTER, MEMBER);
        reply(MASTER, own(5, 900));
        reply(MEMBER, new Position(5, "later", 100, "own", 100));
        completeFetch();
        assertEvents("fetch from member", "applied", "done at 0");
    }

    @Test
    void unrelatedDivergedAndUntrustedHistoriesAreIgnored() {
        begin(MASTER, MEMBER, OUTSIDER);
        reply(MASTER, new Position(5, "later", 900, "unrelated", 500));
        reply(MEMBER, new Position(5, "later", 900, "own", 99));
        reply(OUTSIDER, new Position(5, "later", 900, "own", -1));
        assertEvents("done at 0");
    }

    private static Position own(long epoch, long offset) {
        return new Position(epoch, "own", offset, "", -1);
    }

    private void begin(Source... sources) {
        Environment environment = new Environment();
        CatchUp.Start start = new CatchUp.Start("cluster", 5, "own", 100);
        new CatchUp(environment, environment, Runnable::run, start, () -> events.add("done at " + nowMs))
                .begin(List.of(sources));
    }

    private void reply(Source source, Position position) {
        queries.remove(source.address()).accept(position);
    }

    private void completeFetch() {
        fetches.removeFirst().accept(() -> events.add("applied"));
    }

    private void runUntil(long endMs) {
        while (!timers.isEmpty() && timers.firstKey() <= endMs) {
            nowMs = timers.firstKey();
            timers.remove(nowMs).forEach(Runnable::run);
        }
        nowMs = endMs;
    }

    private void assertEvents(String... expected) {
        runUntil(10_000);
        assertEquals(List.of(expected), events);
    }

    private final class Environment implements Clock, Siblings {
        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public Runnable after(long delayMs, Runnable task) {
            List<Runnable> due = timers.computeIfAbsent(nowMs + delayMs, _ -> new ArrayList<>());
            due.add(task);
            return () -> due.remove(task);
        }

        @Override
        public long masterIdleMs() {
            return 0;
        }

        @Override
        public void postponeCommands(boolean postponed) {}

        @Override
        public void query(HostPort node, String clusterId, Consumer<Position> done) {
            queries.put(node, done);
        }

        @Override
        public void fetch(HostPort node, Position position, Consumer<Runnable> done) {
            events.add("fetch from " + node.host());
            fetches.add(done);
        }
    }
}
