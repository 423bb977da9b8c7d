package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Effect.Level;
import dev.vedette.sentinel.decide.Info.Role;
import dev.vedette.sentinel.decide.MasterRestart.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Detects a master that restarted without its data within down-after-milliseconds. Redis Sentinel treats such a master
 * as healthy, and its replicas then resync to the empty dataset. This sentinel marks the master as down once a replica
 * is known to have the lost data, and promotes only such a replica.
 *
 * <p>A replication group may be legitimately empty (new, or after FLUSHALL), so all these conditions must hold:
 *
 * <ul>
 *   <li>The master has a new run_id, has finished loading and started empty: it has no keys, or it reports that it
 *       loaded no keys and has an unrelated replication ID.
 *   <li>Since the restart, a promotable replica has reported keys from the master's former replication history
 *       (master_replid), at a higher offset than the master still has.
 *   <li>The replica with the highest offset in that history has keys; otherwise the data was deleted on purpose. If
 *       the master had no keys before the restart, a replica must also be ahead of the master's last known offset.
 * </ul>
 *
 * <p>Each sentinel decides from its own INFO replies, and the usual ODOWN quorum applies. A sentinel that did not know the
 * master before its restart relies on a replica that refuses the master for that reason.
 */
final class LostData {

    /**
     * How long to wait for INFO from all replicas before deciding with a subset. A master that was already down stays
     * down during this time.
     */
    private static final long REPLICA_WAIT_MS = 1000;

    private LostData() {}

    // ------------------------------------------------------------------ INFO from the master

    /** Starts the data-loss check after the master's run_id has changed. */
    static Master restarted(StepContext t, Master master) {
        MasterRestart earlier = master.restart();
        DatasetSummary before = earlier == null ? master.node().contents() : earlier.before();
        if (before.replid().isEmpty() || !master.settings().failoverEmptied() || master.quorum() != null) {
            return master;
        }
        return master.withRestart(new MasterRestart(before, Stage.LOADING, t.now()));
    }

    /** Advances the check after an INFO reply has been stored in the master's {@link MonitoredServer}. */
    static Master informed(StepContext t, Master master) {
        MasterRestart restart = master.restart();
        if (restart == null) {
            return master;
        }
        if (master.node().role() != Role.MASTER) {
            return master.withRestart(null);
        }
        DatasetSummary now = master.node().contents();
        if (restart.stage() != Stage.LOADING || now.keys() == DatasetSummary.KEYS_UNKNOWN) {
            return master;
        }
        boolean ofItsOwn = now.sharedWith(restart.before().replid()) < 0;
        if (now.keys() > 0 && !(ofItsOwn && now.loadedNothing())) {
            return master.withRestart(null);
        }
        return Probing.askReplicas(t, master.withRestart(new MasterRestart(restart.before(), Stage.EMPTY, t.now())));
    }

    // ------------------------------------------------------------------ INFO from the replicas

    /** Decides from the replicas' latest INFO replies whether the master lost data. */
    static Master evaluate(StepContext t, Master master) {
        MasterRestart restart = master.restart();
        if (restart == null) {
            return reportedByReplica(t, master);
        }
        if (restart.stage() == Stage.LOADING) {
            return master;
        }
        if (!master.settings().failoverEmptied()) {
            return master.withRestart(null);
        }
        boolean answersMissing = answersMissing(master, restart);
        if (answersMissing && restart.stage() == Stage.EMPTY && t.at.since(restart.sinceMs()) <= REPLICA_WAIT_MS) {
            return master;
        }
        Replica holder = holder(t, master, restart);
        if (holder != null) {
            return restart.stage() == Stage.LOST ? master : lost(t, master, restart, holder);
        }
        if (answersMissing && t.at.since(restart.sinceMs()) <= master.settings().downAfterMs()) {
            return restart.stage() == Stage.EMPTY ? master : master.withRestart(restart.to(Stage.EMPTY));
        }
        if (restart.before().keys() > 0 && !wasEmptied(master, restart)) {
            t.log("The " + t.name(master) + " was restarted without its data, and no promotable replica"
                    + " still has the data; not starting a failover");
        }
        return master.withRestart(null);
    }

    /**
     * Takes the lost dataset from a replica that refuses the master. A master that another replica has accepted stays, unless that
     * replica has just restarted too, and so may have had nothing to protect.
     */
    private static Master reportedByReplica(StepContext t, Master master) {
        String replid = master.node().contents().replid();
        Replica witness = null;
        for (Replica replica : master.replicas()) {
            DatasetSummary its = replica.node().contents();
            if (its.replid().equals(replid) && !its.young()) {
                return master;
            }
            // A server that has just joined with unrelated data refuses a new master too.
            boolean member = replica.reported().linkDownMs() >= 0
                    || replica.node().roleSinceMs() <= master.node().roleSinceMs();
            if (member && its.refusedReplid().equals(replid) && (witness == null || isFurther(replica, witness))) {
                witness = replica;
            }
        }
        if (witness == null
                || replid.isEmpty()
                || master.node().role() != Role.MASTER
                || !master.settings().failoverEmptied()
                || master.quorum() != null) {
            return master;
        }
        MasterRestart restart = new MasterRestart(
                witness.node().contents(), Stage.EMPTY, master.node().roleSinceMs());
        Replica holder = answersMissing(master, restart) ? null : holder(t, master, restart);
        return holder == null ? master : lost(t, master, restart, holder);
    }

    private static Master lost(StepContext t, Master master, MasterRestart restart, Replica holder) {
        String host = holder.address().shown(t.rules);
        t.report(
                Level.WARNING,
                "+lost-data",
                master,
                t.name(master) + " #restarted without its data; replica " + host + ":"
                        + holder.address().port() + " still has "
                        + holder.node().contents().keys() + " keys");
        return master.withRestart(restart.to(Stage.LOST));
    }

    /** Returns true if data loss is confirmed, which makes the master subjectively down. */
    static boolean isCertain(Master master) {
        MasterRestart restart = master.restart();
        return restart != null && restart.stage() == Stage.LOST;
    }

    /** Returns true while the check waits for the replicas. A master that is down must stay down during this time. */
    static boolean isAwaitingReplicas(StepContext t, Master master) {
        MasterRestart restart = master.restart();
        return restart != null && restart.stage() == Stage.EMPTY && t.at.since(restart.sinceMs()) <= REPLICA_WAIT_MS;
    }

    /** Returns false if the master lost data and this replica does not have that data. */
    static boolean mayBePromoted(StepContext t, Master master, Replica replica) {
        MasterRestart restart = master.restart();
        return restart == null || restart.stage() != Stage.LOST || holds(t, master, restart, replica);
    }

    /**
     * Returns the promotable replica with the most of the lost data, or null if no data was lost or no replica has it.
     */
    private static @Nullable Replica holder(StepContext t, Master master, MasterRestart restart) {
        if (wasEmptied(master, restart)) {
            return null;
        }
        Replica best = null;
        for (Replica replica : master.replicas()) {
            if (replica.reported().priority() != 0
                    && holds(t, master, restart, replica)
                    && (best == null || isFurther(replica, best))) {
                best = replica;
            }
        }
        return best;
    }

    private static boolean holds(StepContext t, Master master, MasterRestart restart, Replica replica) {
        DatasetSummary its = replica.node().contents();
        DatasetSummary before = restart.before();
        if (replica.node().role() == Role.MASTER) {
            // If another sentinel has promoted it, this one must not make it follow the empty master.
            return hasReported(restart, replica.node())
                    && its.keys() > 0
                    && before.keys() != 0
                    && its.replid2().equals(before.replid())
                    && its.sharedOffset() > master.node().contents().sharedWith(before.replid());
        }
        return hasReported(restart, replica)
                && its.keys() > 0
                && its.isOfHistory(before)
                && (its.offset() >= before.offset() || !ReplicaHistory.isOutdated(t, master, replica))
                && its.offset() > master.node().contents().sharedWith(its.replid())
                && (before.keys() != 0 || its.offset() > before.offset());
    }

    /** Returns true if the most up-to-date replica has no keys, so the data was deleted before the master's restart. */
    private static boolean wasEmptied(Master master, MasterRestart restart) {
        Replica furthest = null;
        for (Replica replica : master.replicas()) {
            if (hasReported(restart, replica)
                    && replica.node().contents().isOfHistory(restart.before())
                    && (furthest == null || isFurther(replica, furthest))) {
                furthest = replica;
            }
        }
        return furthest != null && furthest.node().contents().keys() == 0;
    }

    private static boolean isFurther(Replica a, Replica b) {
        return a.node().contents().offset() > b.node().contents().offset();
    }

    /** Returns true if the replica is up and has reported its key count since the restart. */
    private static boolean hasReported(MasterRestart restart, Replica replica) {
        return replica.node().role() == Role.REPLICA && hasReported(restart, replica.node());
    }

    private static boolean hasReported(MasterRestart restart, MonitoredServer server) {
        return !server.health().down()
                && server.infoMs() >= restart.sinceMs()
                && server.contents().keys() != DatasetSummary.KEYS_UNKNOWN;
    }

    private static boolean answersMissing(Master master, MasterRestart restart) {
        for (Replica replica : master.replicas()) {
            if (!replica.node().health().down() && !hasReported(restart, replica)) {
                return true;
            }
        }
        return false;
    }
}
