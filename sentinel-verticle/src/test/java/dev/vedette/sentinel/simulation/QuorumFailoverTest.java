package dev.vedette.sentinel.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.Sentinel;
import dev.vedette.sentinel.decide.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state machine in quorum mode. It starts from a settled simulated sentinel, and the test plays the Raft group. */
class QuorumFailoverTest {

    private static final Address M = Address.of("127.0.0.1", 6379);
    private static final Address P = Address.of("127.0.0.1", 6380);
    private static final Address Q = Address.of("127.0.0.1", 6381);
    private static final List<Address> ALL = List.of(M, P, Q);

    private final Cluster cluster = Cluster.of(3, 2, 1, 5000).start();
    private final String peer = cluster.sentinel(2).id;
    private final List<Effect> effects = new ArrayList<>();
    private State state = cluster.sentinel(1).state;
    private long nowMs = state.tickMs() + Rules.TICK_MS;

    private void feed(Function<Moment, Event> event) {
        Decision decision = Sentinel.step(Rules.defaults(26379), state, event.apply(new Moment(nowMs, 0, 0)));
        state = decision.state();
        effects.addAll(decision.effects());
    }

    private void run(long ms) {
        for (long passed = 0; passed < ms; passed += 50) {
            feed(Event.Tick::new);
            nowMs += 50;
        }
    }

    private void view(@Nullable QuorumView view) {
        feed(at -> new Event.QuorumChanged(at, Cluster.GROUP, view));
    }

    private QuorumView map(boolean leading, Address master, long epoch, List<Address> listed, @Nullable String fault) {
        return new QuorumView(leading, true, peer, master, epoch, listed, List.of(Q), fault, true, false);
    }

    private void masterFails(QuorumView view) {
        view(view);
        feed(at -> new Event.OpinionReceived(at, Cluster.GROUP, peer, M, true));
        for (Address replica : List.of(P, Q)) {
            feed(at -> new Event.InfoArrived(
                    at, master().linkTo(replica), cluster.node(replica.port()).info()));
        }
        run(100);
    }

    private Master master() {
        return Objects.requireNonNull(state.masters().get(Cluster.GROUP));
    }

    private <T> List<T> effects(Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private long reports(String type) {
        return effects(Effect.Report.class).stream()
                .filter(report -> report.type().equals(type))
                .count();
    }

    @Test
    void theLeaderPromotesAnInSyncReplicaWithoutAnElection() {
        masterFails(map(true, M, 1, ALL, "cannot commit writes"));
        assertEquals(List.of(new Effect.Promote(Cluster.GROUP, Q, 2)), effects(Effect.Promote.class));
        assertEquals(M, master().currentAddress());

        view(map(true, Q, 2, ALL, null));
        assertEquals(Q, master().currentAddress());
        run(700);
        assertEquals(Q, master().node().address());
        assertEquals(2, master().configEpoch());
        for (String type : List.of("+odown", "+selected-slave", "+promoted-slave", "+switch-master", "+failover-end")) {
            assertEquals(1, reports(type), type);
        }
        assertEquals(List.of(), effects(Effect.SlaveOf.class));
        assertEquals(List.of(), effects(Effect.CastBallot.class));
        assertTrue(effects(Effect.AskMasterDown.class).stream().allMatch(ask -> ask.candidate() == null));
    }

    @Test
    void aLostProposalIsRepeatedUntilLeadershipIsLost() {
        masterFails(map(true, M, 1, ALL, "cannot commit writes"));
        run(200);
        assertEquals(2, effects(Effect.Promote.class).size());
        view(map(false, M, 1, ALL, "cannot commit writes"));
        run(500);
        assertEquals(2, effects(Effect.Promote.class).size());
        assertFalse(master().failover().inProgress());
    }

    @Test
    void aFollowerOnlyFollowsTheMap() {
        masterFails(map(false, M, 1, ALL, "cannot commit writes"));
        assertTrue(master().down().down());
        assertEquals(0, reports("+try-failover"));
        view(map(false, Q, 2, ALL, null));
        assertEquals(Q, master().node().address());
        assertEquals(1, reports("+switch-master"));
    }

    @Test
    void aFollowerProposesIfTheLeaderDoesNot() {
        masterFails(map(false, M, 1, ALL, "cannot commit writes"));
        run(1300);
        assertEquals(List.of(), effects(Effect.Promote.class));
        run(500);
        assertEquals(
                new Effect.Promote(Cluster.GROUP, Q, 2),
                effects(Effect.Promote.class).getFirst());
    }

    @Test
    void onlyAReplicaOutsideTheMapGetsReplicaOf() {
        masterFails(map(true, M, 1, List.of(M, Q), "cannot commit writes"));
        view(map(true, Q, 2, List.of(M, Q), null));
        assertEquals(List.of(new Effect.SlaveOf(master().linkTo(P), Q)), effects(Effect.SlaveOf.class));
    }

    @Test
    void withoutAnInSyncReplicaNothingIsPromoted() {
        masterFails(new QuorumView(true, true, peer, M, 1, ALL, List.of(), "cannot commit writes", true, false));
        assertEquals(1, reports("-failover-abort-no-good-slave"));
        assertEquals(List.of(), effects(Effect.Promote.class));
    }

    @Test
    void aSentinelWithoutAMapTakesNoPartInAClassicFailover() {
        view(QuorumView.NO_MAP);
        feed(at -> new Event.MasterDownAsked(at, 1, M, 7, peer));
        assertNull(effects(Effect.AnswerMasterDown.class).getFirst().leader());
        Address sender = Address.of("127.0.0.1", 26380);
        feed(at -> new Event.HelloReceived(at, null, new Hello(sender, peer, 7, Cluster.GROUP, P, 7)));
        feed(at -> new Event.SwitchAnnounced(at, Cluster.GROUP, 8, peer, P));
        assertEquals(M, master().currentAddress());
        feed(at -> new Event.FailoverRequested(at, 2, Cluster.GROUP));
        assertTrue(effects(Effect.Reply.class).getFirst().outcome().toString().contains("NOQUORUM"));
        run(6000);
        feed(at -> new Event.OpinionReceived(at, Cluster.GROUP, peer, M, true));
        run(1000);
        assertTrue(master().down().down());
        assertEquals(0, reports("+try-failover") + reports("+vote-for-leader"));
    }

    @Test
    void theClassicPromotionOfAnUnlistedReplicaIsOverruled() {
        view(map(false, M, 1, List.of(M, Q), null));
        Address sender = Address.of("127.0.0.1", 26380);
        feed(at -> new Event.HelloReceived(at, null, new Hello(sender, peer, 7, Cluster.GROUP, P, 7)));
        assertEquals(M, master().currentAddress());
        assertEquals(8, master().configEpoch());
        view(map(false, Q, 2, List.of(M, Q), null));
        assertEquals(Q, master().currentAddress());
        assertEquals(9, master().configEpoch());
    }

    @Test
    void resetKeepsTheModeAndTheListedNodes() {
        view(map(false, M, 1, List.of(M, Q), null));
        feed(at -> new Event.Reset(at, 1, List.of(Cluster.GROUP)));
        assertEquals(map(false, M, 1, List.of(M, Q), null), master().quorum());
        assertTrue(master().replicas().has(Q));
        assertFalse(master().replicas().has(P));
    }

    @Test
    void aForgottenNodeIsNoLongerMonitored() {
        view(map(false, M, 1, ALL, null));
        view(map(false, M, 1, List.of(M, Q), null));
        assertFalse(master().replicas().has(P));
    }

    @Test
    void classicVotesResumeWhenTheModeEnds() {
        view(map(false, M, 1, ALL, null));
        view(null);
        feed(at -> new Event.MasterDownAsked(at, 1, M, 7, peer));
        assertEquals(peer, effects(Effect.AnswerMasterDown.class).getFirst().leader());
    }

    private void infoArrives(Address server) {
        feed(at -> new Event.InfoArrived(
                at, master().linkTo(server), cluster.node(server.port()).info()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPlannedFailoverWaitsBrieflyForAReplicaThatReconnects(boolean returns) {
        view(map(true, M, 1, ALL, null));
        cluster.node(Q.port()).linkUp = false;
        feed(at -> new Event.FailoverRequested(at, 1, Cluster.GROUP));
        ALL.forEach(this::infoArrives);
        run(500);
        assertEquals(List.of(), effects(Effect.Promote.class));

        cluster.node(Q.port()).linkUp = returns;
        infoArrives(M);
        run(600);
        assertEquals(returns ? 1 : 0, effects(Effect.Handover.class).size());
        assertEquals(returns, effects(Effect.Promote.class).isEmpty());
    }

    private QuorumView resting() {
        return new QuorumView(true, true, peer, M, 1, ALL, List.of(Q), null, true, true);
    }

    /** Runs the ticks that the sentinel schedules, and replies to its probes. */
    private void runScheduled(long ms, boolean masterReplies) {
        for (long endMs = nowMs + ms; nowMs < endMs; ) {
            int first = effects.size();
            feed(Event.Tick::new);
            for (Effect effect : List.copyOf(effects.subList(first, effects.size()))) {
                if (effect instanceof Effect.SendPing(var link)
                        && (masterReplies || !link.equals(master().linkTo(M)))) {
                    feed(at -> new Event.Ponged(at, link, Event.Pong.PONG));
                } else if (effect instanceof Effect.PublishHello hello) {
                    feed(at -> new Event.HelloPublished(at, hello.link(), Cluster.GROUP, true));
                }
            }
            nowMs += effects(Effect.ScheduleTick.class).getLast().afterMs();
        }
    }

    @Test
    void aRestingSentinelProbesRarelyAndKeepsItsConnections() {
        view(resting());
        runScheduled(20_000, true);
        assertEquals(20, effects(Effect.ScheduleTick.class).size());
        assertTrue(effects(Effect.SendPing.class).size() <= 20 + 4 * 5);
        assertEquals(List.of(), effects(Effect.PublishHello.class));

        view(map(true, M, 1, ALL, null));
        assertEquals(5, effects(Effect.PublishHello.class).size());
        assertTrue(effects(Effect.ScheduleTick.class).getLast().afterMs() <= Rules.TICK_MS);
        assertEquals(List.of(), effects(Effect.Disconnect.class));
        assertEquals(0, reports("+tilt"));
    }

    @Test
    void aMasterThatHangsDuringARestIsDownAfterTheUsualTime() {
        view(resting());
        runScheduled(3000, true);
        runScheduled(4900, false);
        assertEquals(0, reports("+sdown"));
        runScheduled(100, false);
        assertEquals(1, reports("+sdown"));
        assertFalse(Sentinel.isResting(state));
    }

    @Test
    void aPauseDuringARestStillCausesTilt() {
        view(resting());
        runScheduled(3000, true);
        nowMs += 2000;
        feed(Event.Tick::new);
        assertEquals(1, reports("+tilt"));
    }
}
