package dev.vedette.sentinel.decide;

/**
 * Handles pauses of this process (SIGSTOP, swapping, CPU starvation). A paused sentinel cannot know whether other
 * instances were responsive, so the pause is excluded from their down-after timers.
 *
 * <p>A long pause also triggers TILT mode, as in Redis: the sentinel monitors, replies and votes, but marks no instance
 * as down and reconfigures no server. Redis stays in TILT for 30 s because it does not correct its timers. Here one
 * second is enough to probe every instance again, so a master that fails right after the pause is replaced in the usual
 * time.
 *
 * <p>Unlike in Redis, a pause is detected at the first event after it, not at the first tick, so a reply that was
 * buffered in a socket is never evaluated against stale timers. Deadlines use the monotonic clock, so wall-clock jumps
 * do not trigger TILT.
 */
final class Tilt {

    /** A tick that is late by at most this much does not count as a pause. */
    private static final long LATE_TICK_MS = 2 * Rules.TICK_MS;

    private Tilt() {}

    static void notice(StepContext t) {
        State state = t.state;
        if (state.tickMs() == Moment.NEVER) {
            return;
        }
        long sinceMs = t.at.since(state.tickMs());
        long gap = t.resting && sinceMs > 0 ? Math.max(0, sinceMs - Resting.TICK_MS + Rules.TICK_MS) : sinceMs;
        if (gap >= 0 && gap <= Math.min(t.rules.ms(Timer.TILT_TRIGGER), Rules.TICK_MS + LATE_TICK_MS)) {
            return;
        }
        excludePauseFromAll(t, Math.max(0, gap));
        t.state = t.state.ticked(t.now());
        if (gap < 0 || gap > t.rules.ms(Timer.TILT_TRIGGER)) {
            t.state = t.state.tilted(true, t.now());
            t.report("+tilt", "#tilt mode entered");
        }
    }

    private static void excludePauseFromAll(StepContext t, long gapMs) {
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            master = master.with(excludePause(t, master.node(), gapMs));
            for (int j = 0; j < master.replicas().size(); j++) {
                Replica replica = master.replicas().at(j);
                master = master.with(replica.with(excludePause(t, replica.node(), gapMs)));
            }
            t.put(master);
        }
        for (int i = 0; i < t.state.peers().size(); i++) {
            Peer peer = t.state.peers().at(i);
            t.state = t.state.with(peer.with(peer.link().excludePause(gapMs, t.now())));
        }
    }

    private static MonitoredServer excludePause(StepContext t, MonitoredServer server, long gapMs) {
        return server.with(server.link().excludePause(gapMs, t.now()));
    }

    static void leaveIfOver(StepContext t) {
        if (t.state.tilt() && t.at.since(t.state.tiltSinceMs()) >= t.rules.ms(Timer.TILT_PERIOD)) {
            t.state = t.state.tilted(false, Moment.NEVER);
            t.report("-tilt", "#tilt mode exited");
        }
    }
}
