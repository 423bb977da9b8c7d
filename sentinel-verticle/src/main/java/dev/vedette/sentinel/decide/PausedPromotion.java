package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Failover.Handover;

/**
 * A planned failover to a replica that the master's FAILOVER cannot reach: a chained one, or one that the master lists under another
 * address. The master pauses its writes, the replica catches up and is promoted, and the master is demoted before the pause ends.
 */
final class PausedPromotion {

    /** Covers the catch-up and the promotion. The pause expires if this sentinel fails. */
    private static final long PAUSE_MS = HandoverSteps.TIMEOUT_MS + HandoverSteps.DEADLINE_MS;

    private PausedPromotion() {}

    /** Returns true if the replica receives the master's stream, by whatever route. */
    static boolean applies(Master master, Replica chosen) {
        return master.quorum() == null
                && !master.failover().coordinated()
                && master.node().role() == Info.Role.MASTER
                && ReplicaHistory.isLinked(chosen)
                && hasSameHistory(master, chosen);
    }

    private static boolean hasSameHistory(Master master, Replica chosen) {
        return chosen.node().contents().replid().equals(master.node().contents().replid());
    }

    static Master start(StepContext t, Master master, Replica chosen) {
        t.log("The master does not list " + chosen.address()
                + " as its replica. Pausing writes until that has caught up");
        t.act(new Effect.PauseWrites(master.linkTo(master.node().address()), PAUSE_MS));
        return master.with(master.failover().handingOver(Handover.PAUSED).ordered(t.now()));
    }

    static void paused(StepContext t, Event.WritesPaused event) {
        Master master = t.master(event.link().master());
        if (master != null
                && master.node().address().equals(event.link().address())
                && master.failover().handover() == Handover.PAUSED) {
            t.put(master.with(master.failover().pausedAt(event.offset())));
        }
    }

    /** Ends the pause of a failover that is being discarded, unless the replica may have been promoted already. */
    static void cancel(StepContext t, Master master) {
        if (master.failover().handover() == Handover.PAUSED
                && master.failover().state() == Failover.State.SEND_SLAVEOF_NOONE) {
            HandoverSteps.unpause(t, master);
        }
    }

    /** Promotes the replica once it has every write, or aborts if that takes too long. */
    static Master await(StepContext t, Master master, Replica chosen) {
        Failover failover = master.failover();
        if (t.at.since(failover.orderedMs()) > HandoverSteps.catchUpMs(master)) {
            t.warn("-failover-abort-slave-timeout", master);
            return FailoverSteps.abort(t, master, 0, 0);
        }
        boolean caughtUp = failover.pausedOffset() >= 0
                && hasSameHistory(master, chosen)
                && chosen.reported().offset() >= failover.pausedOffset();
        return caughtUp ? FailoverSteps.promote(t, master, chosen) : master;
    }
}
