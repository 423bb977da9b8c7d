package dev.vedette.health.view;

import dev.vedette.messages.Message;
import java.util.List;
import java.util.Map;

/**
 * One failover, from the first SDOWN to its end, with the related events.
 *
 * @param number a sequence number, starting at 1
 * @param master the master name that sentinels use, or a shard's slots
 * @param oldMaster ID of the master at the start
 * @param newMaster ID of the selected replica; empty until it is known
 * @param leader ID of the leading sentinel; empty until it is known
 * @param milestones when each step was first observed, on the console's clock, in the order of {@link Step}
 * @param startedMillis time of the first event
 * @param lastMillis time of the latest event
 * @param cause a short reason for the failover
 * @param lostWrites writes that only the old master had and that it reported as discarded
 * @param events oldest first; their number is limited
 */
public record FailoverRecord(
        long number,
        String master,
        String oldMaster,
        String newMaster,
        String leader,
        Phase phase,
        Map<Step, Long> milestones,
        long startedMillis,
        long lastMillis,
        Message cause,

        long lostWrites,
        List<SeenEvent> events) {

    /** Starts the name of a shard. Sentinels allow no space in a master name. */
    public static final String SHARD_PREFIX = "slots ";

    /** Returns whether this is a failover in cluster mode, which has only the steps SDOWN, PROMOTED and SWITCHED. */
    public boolean isOfShard() {
        return master.startsWith(SHARD_PREFIX);
    }

    /** The progress of a failover. */
    public enum Phase {
        /** At least one sentinel cannot reach the master (SDOWN). */
        SUSPECTED,
        /** A quorum of sentinels agrees that the master is down (ODOWN). */
        AGREED,
        /** The sentinels are electing a leader. */
        ELECTING,
        /** The leader is selecting and promoting a replica. */
        PROMOTING,
        /** The replica is promoted, and the other replicas are being reconfigured. */
        RECONFIGURING,
        /** The new master has been announced and the failover is complete. */
        DONE,
        /** The attempt failed; the sentinels may retry. */
        ABORTED,
        /** The master recovered before anything was changed. */
        CLEARED;

        public boolean isRunning() {
            return ordinal() < DONE.ordinal();
        }
    }

    /** The milestones whose times are recorded. */
    public enum Step {
        SDOWN,
        ODOWN,
        TRY,
        ELECTED,
        SELECTED,
        PROMOTED,
        SWITCHED,
        END
    }

    /**
     * Returns the time from the first event to the announcement of the new master, or to the latest event if there was
     * no announcement.
     */
    public long durationMillis() {
        Long switched = milestones.get(Step.SWITCHED);
        return (switched == null ? lastMillis : switched) - startedMillis;
    }
}
