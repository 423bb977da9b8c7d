package dev.vedette.sentinel.decide;

import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The complete, immutable state of a sentinel. {@link Sentinel#step} produces the next state.
 *
 * @param myId this sentinel's 40-character run ID
 * @param currentEpoch the highest epoch seen; persisted, and never decreases
 * @param masters the monitored masters, by name
 * @param peers the other sentinels of all masters, by run ID
 * @param tilt true in TILT mode, in which the sentinel monitors but does not act
 * @param tiltSinceMs when TILT mode was entered
 * @param tickMs the time of the last tick; NEVER before {@link Event.Started}
 * @param simulatedFailures the failures requested by SENTINEL SIMULATE-FAILURE
 * @param unsaved the reason why the config file cannot be written, or null. While it is set, this sentinel does not
 *     vote or start failovers, because a restart would lose the vote and allow a second vote in the same epoch
 */
public record State(
        String myId,
        long currentEpoch,
        Roster<String, Master> masters,
        Roster<String, Peer> peers,
        boolean tilt,
        long tiltSinceMs,
        long tickMs,
        Set<SimulatedFailure> simulatedFailures,
        @Nullable String unsaved) {

    /** The crash points of SENTINEL SIMULATE-FAILURE. */
    public enum SimulatedFailure {
        /** Crash right after +elected-leader. */
        CRASH_AFTER_ELECTION,
        /** Crash right after +promoted-slave. */
        CRASH_AFTER_PROMOTION
    }

    State at(long epoch) {
        return with(d -> d.currentEpoch = epoch);
    }

    State with(Master master) {
        return with(d -> d.masters = masters.with(master));
    }

    State without(Master master) {
        return with(d -> d.masters = masters.without(master.name()));
    }

    State with(Peer peer) {
        return with(d -> d.peers = peers.with(peer));
    }

    State without(Peer peer) {
        return with(d -> d.peers = peers.without(peer.runId()));
    }

    State tilted(boolean now, long sinceMs) {
        return with(d -> {
            d.tilt = now;
            d.tiltSinceMs = sinceMs;
        });
    }

    /** Returns true if a process pause that is long enough for TILT mode has ended within this time, even if no step has noticed it yet. */
    public boolean wasPausedWithin(long ms, Rules rules, long nowMs) {
        return (tilt && nowMs - tiltSinceMs < ms)
                || (tickMs != Moment.NEVER && nowMs - tickMs > rules.ms(Timer.TILT_TRIGGER));
    }

    State ticked(long nowMs) {
        return with(d -> d.tickMs = nowMs);
    }

    State failing(Set<SimulatedFailure> failures) {
        return with(d -> d.simulatedFailures = failures);
    }

    State unsaved(@Nullable String reason) {
        return with(d -> d.unsaved = reason);
    }

    private State with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.done();
    }

    /** Mutable builder for modified copies of this record. */
    private final class Draft {
        final String myId = myId();
        long currentEpoch = currentEpoch();
        Roster<String, Master> masters = masters();
        Roster<String, Peer> peers = peers();
        boolean tilt = tilt();
        long tiltSinceMs = tiltSinceMs();
        long tickMs = tickMs();
        Set<SimulatedFailure> simulatedFailures = simulatedFailures();

        @Nullable
        String unsaved = unsaved();

        State done() {
            return new State(myId, currentEpoch, masters, peers, tilt, tiltSinceMs, tickMs, simulatedFailures, unsaved);
        }
    }
}
