package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import dev.vedette.sentinel.decide.Info.Role;

/**
 * Reconfigures servers that contradict this sentinel's configuration: a replica that reports role:master, or one that
 * follows the wrong master.
 *
 * <p>Redis always waits first (8 s, or the failover-timeout), because a newer configuration may still arrive. This
 * sentinel skips the wait for the master that the current configuration replaced, if recent hellos from a majority of
 * sentinels show no newer epoch.
 *
 * <p>All sentinels see the mismatch at the same time, and each SLAVEOF transaction disconnects the server's clients. The
 * sentinels therefore act in staggered order, so that usually only the first sends the command.
 */
final class Reconciliation {

    /** The minimum interval between two SLAVEOF commands to the same server. */
    private static final long REPEAT_MS = 1000;

    private Reconciliation() {}

    static Master everyone(StepContext t, Master before) {
        Master master = before;
        for (Replica replica : before.replicas()) {
            if (replica.node().isInfoCurrent()) {
                master = replica(t, master, replica);
            }
        }
        return master;
    }

    static Master replica(StepContext t, Master master, Replica replica) {
        if (t.at.since(replica.roleOrderMs()) < REPEAT_MS
                || !FailureDetection.looksSane(t, master)
                || replica.reconf() != Replica.Reconf.NONE) {
            return master;
        }
        QuorumView view = master.quorum();
        if (view != null) {
            return view.leading() && view.needsReplicaOf(replica.address()) ? unlisted(t, master, replica) : master;
        }
        return switch (replica.node().role()) {
            case MASTER -> claimsToBeMaster(t, master, replica);
            case REPLICA -> follows(t, master, replica);
        };
    }

    /** Repoints a server that does not obey the map. The Raft leader need not wait for a newer configuration. */
    private static Master unlisted(StepContext t, Master master, Replica replica) {
        if (master.failover().inProgress()) {
            return master;
        }
        if (replica.node().role() == Role.MASTER) {
            return order(t, master, replica, "+convert-to-slave");
        }
        Address followed = replica.reported().master();
        return followed == null || followed.equals(master.node().address())
                ? master
                : order(t, master, replica, "+fix-slave-config");
    }

    private static Master claimsToBeMaster(StepContext t, Master master, Replica replica) {
        long waitMs = 4 * t.rules.ms(Timer.PUBLISH_PERIOD);
        boolean deposed = replica.address().equals(master.deposed());
        long claimedMs = t.at.since(replica.node().roleSinceMs());
        if (claimedMs < Election.staggerMs(t, master)) {
            return master;
        }
        boolean waited = upFor(t, replica, waitMs) && claimedMs > waitMs;
        if (!waited && !(deposed && sureOfConfiguration(t, master))) {
            return master;
        }
        return order(t, master, replica, "+convert-to-slave");
    }

    private static Master follows(StepContext t, Master master, Replica replica) {
        Address followed = replica.reported().master();
        if (followed == null
                || followed.equals(master.node().address())
                || master.failover().inProgress()) {
            return master;
        }
        // A replica whose link is up may be following a valid new master. If its link is down, wait less.
        long waitMs = master.settings().failoverTimeoutMs();
        if (!replica.reported().linkUp()) {
            waitMs = Math.min(waitMs, 4 * t.rules.ms(Timer.PUBLISH_PERIOD));
        }
        waitMs += Election.staggerMs(t, master);
        if (!upFor(t, replica, waitMs) || t.at.since(replica.reported().masterSinceMs()) <= waitMs) {
            return master;
        }
        return order(t, master, replica, "+fix-slave-config");
    }

    private static Master order(StepContext t, Master master, Replica replica, String type) {
        if (replica.node().isSameServer(master.node())) {
            return Discovery.forget(t, master, replica);
        }
        HandoverSteps.abortIfStuck(t, master, replica.node());
        t.slaveOf(master, replica.address(), master.node().address());
        t.note(type, master, replica);
        return master.with(
                replica.with(Probing.askInfo(t, master, replica.node())).ordered(t.now()));
    }

    private static boolean upFor(StepContext t, Replica replica, long ms) {
        long downSinceMs = replica.node().health().downSinceMs();
        return downSinceMs == NEVER || t.at.since(downSinceMs) > ms;
    }

    /** Returns true if a majority of sentinels recently reported no epoch newer than this configuration's. */
    private static boolean sureOfConfiguration(StepContext t, Master master) {
        if (t.state.currentEpoch() > master.configEpoch() || master.failover().inProgress()) {
            return false;
        }
        int sure = 1;
        for (KnownSentinel sentinel : master.sentinels()) {
            if (t.at.since(sentinel.heardMs()) <= 3 * t.rules.ms(Timer.PUBLISH_PERIOD)
                    && sentinel.heardCurrentEpoch() <= master.configEpoch()) {
                sure++;
            }
        }
        return sure >= master.majority();
    }

    /** Clears {@link Master#deposed} once the former master reports role:slave. */
    static Master seen(Master master, Replica replica) {
        return replica.node().role() == Role.REPLICA && replica.address().equals(master.deposed())
                ? master.deposing(null)
                : master;
    }
}
