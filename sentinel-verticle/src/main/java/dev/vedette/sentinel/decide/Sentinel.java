package dev.vedette.sentinel.decide;

import org.jspecify.annotations.Nullable;

/** The entry point of the Sentinel state machine: dispatches each event to its rules. See the package documentation. */
public final class Sentinel {

    private Sentinel() {}

    /**
     * Applies one event. The function is deterministic and has no side effects.
     *
     * @param rules the current sentinel-wide options
     * @param state the result of the previous step or of {@link Persisted#restore}
     * @param event the next event; its time must not be earlier than the previous event's
     * @return the next state and the effects to execute
     */
    public static Decision step(Rules rules, State state, Event event) {
        StepContext t = new StepContext(rules, state, event.at());
        Tilt.notice(t);
        switch (event) {
            case Event.Started e -> {
                Discovery.started(t);
                tick(t);
            }
            case Event.Tick e -> tick(t);
            case Event.LinkUp e -> {
                Probing.linkUp(t, e);
                reevaluate(t, masterOf(e.link()));
            }
            case Event.LinkDown e -> Probing.linkDown(t, e);
            case Event.MemberLeft e -> Probing.memberLeft(t, e);
            case Event.HostMoved e -> AddressChanges.moved(t, e);
            case Event.Ponged e -> {
                Probing.ponged(t, e);
                recheckAfterPong(t, masterOf(e.link()));
            }
            case Event.InfoArrived e -> {
                Discovery.info(t, e);
                reevaluate(t, e.link().master());
            }
            case Event.HelloPublished e -> Probing.helloPublished(t, e);
            case Event.HelloReceived e -> {
                Hellos.hello(t, e);
                reevaluate(t, e.hello().master());
            }
            case Event.PubsubHeard e -> Probing.otherMessageReceived(t, e.link());
            case Event.MasterDownAnswered e -> {
                FailureDetection.answered(t, e);
                reevaluate(t, e.master());
            }
            case Event.HandoverRefused e -> {
                HandoverSteps.refused(t, e);
                reevaluate(t, e.link().master());
            }
            case Event.WritesPaused e -> {
                PausedPromotion.paused(t, e);
                reevaluate(t, e.link().master());
            }
            case Event.MasterDownAsked e -> FailureDetection.answer(t, e);
            case Event.BallotSeen e -> {
                Election.ballot(t, e);
                reevaluate(t, e.master());
            }
            case Event.SwitchAnnounced e -> {
                Hellos.switchAnnounced(t, e);
                reevaluate(t, e.master());
            }
            case Event.QuorumChanged e -> {
                QuorumFailover.viewChanged(t, e);
                reevaluate(t, e.master());
            }
            case Event.OpinionReceived e -> {
                QuorumFailover.opinion(t, e);
                reevaluate(t, e.master());
            }
            case Event.Monitor e -> Commands.monitor(t, e);
            case Event.Remove e -> Commands.remove(t, e);
            case Event.SetOptions e -> {
                Commands.setOptions(t, e);
                reevaluate(t, e.name());
            }
            case Event.Reset e -> Commands.reset(t, e);
            case Event.HostRemoved e -> Commands.removeHost(t, e);
            case Event.FailoverRequested e -> {
                Commands.failover(t, e);
                reevaluate(t, e.name());
            }
            case Event.SimulateFailure e -> Commands.simulateFailure(t, e);
            case Event.FlushConfig e -> Commands.flushConfig(t, e);
            case Event.SaveFailed e -> Commands.saveFailed(t, e);
            case Event.SaveWorks e -> Commands.saveWorks(t);
            case Event.PeerCredentialsChanged e -> Commands.peerCredentialsChanged(t);
        }
        if (t.resting && !Resting.applies(t.state)) {
            t.resting = false;
            Resting.end(t);
            tick(t);
        }
        return t.decision();
    }

    /** Returns true while heartbeats show that all groups are healthy, and the probes run rarely. */
    public static boolean isResting(State state) {
        return Resting.applies(state);
    }

    /** Runs the periodic probes and timeouts, then schedules the next tick. */
    private static void tick(StepContext t) {
        t.state = t.state.ticked(t.now());
        Tilt.leaveIfOver(t);
        Probing.everyone(t);
        if (!t.state.tilt()) {
            for (int i = 0; i < t.state.masters().size(); i++) {
                Master master = t.state.masters().at(i);
                t.put(FailureDetection.ask(t, act(t, FailureDetection.members(t, master)), false));
            }
        }
        long usualMs = t.resting ? Resting.TICK_MS : Rules.TICK_MS / 2 + t.at.random(Rules.TICK_MS / 2 + 1);
        t.act(new Effect.ScheduleTick(Math.min(usualMs, FailureDetection.msUntilNextSdown(t))));
    }

    /** Re-evaluates a master's health, election and failover after new information. Does nothing in TILT mode. */
    private static void reevaluate(StepContext t, @Nullable String name) {
        Master master = name == null ? null : t.master(name);
        if (master != null && !t.state.tilt()) {
            t.put(act(t, master));
        }
    }

    private static Master act(StepContext t, Master before) {
        Master master = FailureDetection.master(t, Discovery.recall(t, before));
        QuorumView view = master.quorum();
        master = view == null ? Election.startIfNeeded(t, master) : QuorumFailover.startIfNeeded(t, master, view);
        return FailoverSteps.advance(t, master);
    }

    /**
     * Re-evaluates a replication group after a PING reply. The reply can only clear SDOWN, so healthy groups are
     * skipped.
     */
    private static void recheckAfterPong(StepContext t, @Nullable String name) {
        Master master = name == null ? null : t.master(name);
        if (master != null && !t.state.tilt() && anyoneDown(master)) {
            t.put(act(t, FailureDetection.members(t, master)));
        }
    }

    private static boolean anyoneDown(Master master) {
        if (master.node().health().down()) {
            return true;
        }
        for (Replica replica : master.replicas()) {
            if (replica.node().health().down()) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable String masterOf(LinkId link) {
        return switch (link) {
            case LinkId.ToNode id -> id.master();
            case LinkId.ToPeer id -> null;
        };
    }
}
