package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a failover that this sentinel leads or is a candidate for, and the earliest time for the next attempt.
 * The package documentation has the transition table.
 *
 * @param state the current phase
 * @param epoch the epoch of the election
 * @param startedMs when the latest attempt started, or NEVER
 * @param stateSinceMs when {@link #state} was entered
 * @param forced true if SENTINEL FAILOVER requested the failover
 * @param coordinated true if a forced failover has the COORDINATED option: a majority must see the master as up, and only the master's
 *     FAILOVER command may promote the replica
 * @param targets the replicas among which a forced failover must select; empty for all
 * @param promoted the selected replica; set from {@link State#SEND_SLAVEOF_NOONE} onwards
 * @param notBeforeMs the earliest time at which this sentinel may start a failover
 * @param attempts the number of consecutive lost elections; it widens the random retry delay
 * @param orderedMs when SLAVEOF NO ONE or FAILOVER was last sent
 * @param handover the status of the FAILOVER command in a planned failover
 * @param pausedOffset the master's offset since it paused its writes for {@link Handover#PAUSED}, or -1 until that is known
 * @param delayLogged true once the delay until {@link #notBeforeMs} has been logged
 * @param blockedReasons the last reported reasons why no replica is worth promoting, or null
 */
public record Failover(
        State state,
        long epoch,
        long startedMs,
        long stateSinceMs,
        boolean forced,
        boolean coordinated,
        List<Address> targets,
        @Nullable Address promoted,
        long notBeforeMs,
        int attempts,
        long orderedMs,
        Handover handover,
        long pausedOffset,
        boolean delayLogged,
        @Nullable String blockedReasons) {

    /** No failover is in progress, and one may start immediately. */
    public static final Failover NONE = new Failover(
            State.NONE,
            0,
            NEVER,
            NEVER,
            false,
            false,
            List.of(),
            null,
            NEVER,
            0,
            NEVER,
            Handover.NOT_ASKED,
            -1,
            false,
            null);

    /** The status of the FAILOVER command, which a planned failover sends to a live master to avoid losing writes. */
    public enum Handover {
        /** FAILOVER was not sent: the master is down, or no replica has been selected yet. */
        NOT_ASKED,
        /** No failover is in progress, but a requested one starts when the replica has built its search indexes. */
        POSTPONED,
        /** FAILOVER was sent, or was already running. */
        ASKED,
        /** FAILOVER cannot reach the replica, so the master pauses its writes instead; see {@link PausedPromotion}. */
        PAUSED,
        /** The master does not offer FAILOVER, so the replica is promoted with SLAVEOF NO ONE, as in Redis. */
        REFUSED
    }

    /** The phases of a failover, in order. */
    public enum State {
        /** No failover is in progress. */
        NONE("none"),
        /** This sentinel is a candidate and waits for votes. */
        WAIT_START("wait_start"),
        /** This sentinel is the leader. It collects fresh INFO replies and selects a replica. */
        SELECT_SLAVE("select_slave"),
        /** Waiting for a connection to the selected replica, to send SLAVEOF NO ONE. */
        SEND_SLAVEOF_NOONE("send_slaveof_noone"),
        /** Waiting for the selected replica's INFO to report role:master. */
        WAIT_PROMOTION("wait_promotion"),
        /** The replica was promoted. The other replicas are being reconfigured to follow it. */
        RECONF_SLAVES("reconf_slaves"),
        /** The failover is finished. The master's address is updated in the same step. */
        UPDATE_CONFIG("update_config");

        private final String word;

        State(String word) {
            this.word = word;
        }

        /** Returns the name shown in the failover-state field of SENTINEL MASTER. */
        public String word() {
            return word;
        }
    }

    public boolean inProgress() {
        return state != State.NONE;
    }

    /** Returns true if the master has been told to stop its writes for this failover. */
    boolean involvesMaster() {
        return handover == Handover.ASKED || handover == Handover.PAUSED;
    }

    static Failover start(long epoch, boolean forced, int attempts, long nowMs) {
        return NONE.to(State.WAIT_START, nowMs).with(d -> {
            d.epoch = epoch;
            d.startedMs = nowMs;
            d.forced = forced;
            d.attempts = attempts;
        });
    }

    Failover to(State next, long nowMs) {
        return with(d -> {
            d.state = next;
            d.stateSinceMs = nowMs;
        });
    }

    Failover promoting(@Nullable Address chosen) {
        return with(d -> d.promoted = chosen);
    }

    Failover ordered(long nowMs) {
        return with(d -> d.orderedMs = nowMs);
    }

    Failover handingOver(Handover how) {
        return with(d -> d.handover = how);
    }

    /** Returns a copy with the options of SENTINEL FAILOVER. */
    Failover requested(boolean required, List<Address> named) {
        return with(d -> {
            d.coordinated = required;
            d.targets = named;
        });
    }

    Failover pausedAt(long offset) {
        return with(d -> d.pausedOffset = offset);
    }

    Failover logged() {
        return with(d -> d.delayLogged = true);
    }

    Failover blockedReasons(@Nullable String reasons) {
        return with(d -> d.blockedReasons = reasons);
    }

    /** Returns a copy marked as forced by SENTINEL FAILOVER, which skips some checks of an automatic failover. */
    Failover ordered() {
        return with(d -> d.forced = true);
    }

    /** Returns a copy that prevents this sentinel from starting a failover before {@code ms}. */
    Failover notBefore(long ms) {
        return with(d -> {
            d.notBeforeMs = ms;
            d.delayLogged = false;
        });
    }

    /** Returns the aborted state; the next attempt may start at {@code nextMs}. */
    Failover aborted(long nextMs, int lost, long nowMs) {
        return NONE.with(d -> {
            d.epoch = epoch;
            d.startedMs = startedMs;
            d.stateSinceMs = nowMs;
            d.notBeforeMs = nextMs;
            d.attempts = lost;
            d.blockedReasons = blockedReasons;
        });
    }

    private Failover with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.done();
    }

    /** Mutable builder for modified copies of this record. */
    private final class Draft {
        State state = state();
        long epoch = epoch();
        long startedMs = startedMs();
        long stateSinceMs = stateSinceMs();
        boolean forced = forced();
        boolean coordinated = coordinated();
        List<Address> targets = targets();
        long pausedOffset = pausedOffset();

        @Nullable
        Address promoted = promoted();

        long notBeforeMs = notBeforeMs();
        int attempts = attempts();
        long orderedMs = orderedMs();
        Handover handover = handover();
        boolean delayLogged = delayLogged();

        @Nullable
        String blockedReasons = blockedReasons();

        Failover done() {
            return new Failover(
                    state,
                    epoch,
                    startedMs,
                    stateSinceMs,
                    forced,
                    coordinated,
                    targets,
                    promoted,
                    notBeforeMs,
                    attempts,
                    orderedMs,
                    handover,
                    pausedOffset,
                    delayLogged,
                    blockedReasons);
        }
    }
}
