package dev.vedette.store.replication.role;

import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.instance.ServerClock;
import java.lang.System.Logger.Level;

/**
 * Briefly holds writes after a process pause (SIGSTOP, swapping, VM migration), because Sentinel may have replaced this
 * master meanwhile. Commands that clients sent during the pause are still in the sockets. Executing them would
 * acknowledge writes that the demotion then discards, and would force a full sync. PINGs to replicas are held too.
 *
 * <pre>
 *   replicas still connected after {@value #LOOK_AFTER_MILLIS} ms   writes resume
 *   a replica connects                    writes resume
 *   the server is demoted                 held writes get READONLY
 *   none of these within {@value #HOLD_MILLIS} ms         writes resume
 * </pre>
 *
 * <p>A master without replicas holds nothing. Runs on the event loop.
 */
public final class ProcessPauseGuard {

    /** Enough time to notice connections that were closed during the pause. */
    static final long LOOK_AFTER_MILLIS = 100;

    /** Enough time for a sentinel to demote this server. */
    static final long HOLD_MILLIS = 1000;

    private final ReplicationState replication;
    private final Pauses pauses;
    private final ServerClock clock;
    private final System.Logger log;
    private boolean holding;

    /** The caller must register {@link #noticed} with {@link ServerClock#onGap}. */
    public ProcessPauseGuard(ReplicationState replication, Pauses pauses, ServerClock clock, System.Logger log) {
        this.replication = replication;
        this.pauses = pauses;
        this.clock = clock;
        this.log = log;
    }

    /** Returns whether writes are being held. */
    boolean holds() {
        return holding;
    }

    /** Called when the process was paused for the given time. */
    public void noticed(long gapMillis) {
        if (holding || replication.isReplica() || replication.replicas().isEmpty()) {
            return;
        }
        log.log(
                Level.WARNING,
                "This master was paused for " + gapMillis
                        + " ms. Holding writes briefly in case it has been replaced.");
        holding = true;
        pauses.begin(Pauses.Purpose.PROCESS_PAUSE, clock.nowMillis() + HOLD_MILLIS, false);
        clock.after(LOOK_AFTER_MILLIS, this::replicasLookedAt);
        clock.after(HOLD_MILLIS, this::end);
    }

    /** Resumes writes if any replica is connected. */
    void replicasLookedAt() {
        if (!replication.replicas().isEmpty()) {
            end();
        }
    }

    /** Resumes writes. */
    void end() {
        if (holding) {
            holding = false;
            pauses.end(Pauses.Purpose.PROCESS_PAUSE);
        }
    }
}
