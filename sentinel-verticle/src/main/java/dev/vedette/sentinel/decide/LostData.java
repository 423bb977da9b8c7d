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
 * master before its restart takes the former history from a replica that has not synced with it.
 *
 * <p>Vedette servers refuse that sync until the failover, and a sentinel that has detected the loss holds it back where they cannot. If
 * there will be no failover, the sentinel ends the refusal.
 */
final class LostData {

    /**
     * How long to wait for INFO from all replicas before deciding with a subset. A master that was already down stays
     * down during this time.
     */
    private static final long REPLICA_WAIT_MS = 1000;

    /** How long a master keeps refusing a replica that is unreachable. It equals the time for which a Vedette replica resumes its own refusal. */
    private static final long RETURN_MS = 600_000;

    private LostData() {}

    // ------------------------------------------------------------------ INFO from the master

    /** Starts the data-loss check after the master's run_id has changed. */
    static Master restarted(StepContext t, Master master) {
        MasterRestart earlier = master.restart();
        DatasetSummary before = earlier != null && isChecking(master)
                ? earlier.before()
                : master.node().contents();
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
        if (restart == null || restart.stage() == Stage.DELETED) {
            return reportedByReplica(t, master);
        }
        if (restart.stage() == Stage.LOADING) {
            return master;
        }
        if (!master.settings().failoverEmptied() || master.quorum() != null) {
            return master.withRestart(null);
        }
        boolean answersMissing = answersMissing(master, restart);
        if (answersMissing && restart.stage() == Stage.EMPTY && t.at.since(restart.sinceMs()) <= REPLICA_WAIT_MS) {
            return master;
        }
        Replica holder = holder(t, master, restart);
        if (holder != null) {
            holdSyncs(t, master, restart);
            return restart.stage() == Stage.LOST ? master : lost(t, master, restart, holder);
        }
        if (answersMissing && t.at.since(restart.sinceMs()) <= master.settings().downAfterMs()) {
            return restart.stage() == Stage.EMPTY ? master : master.withRestart(restart.to(Stage.EMPTY));
        }
        MasterRestart deletion = deletion(master, restart);
        if (restart.before().keys() > 0 && deletion == null) {
            t.log("The " + t.name(master) + " was restarted without its data, and no promotable replica"
                    + " still has the data; not starting a failover");
        }
        return master.withRestart(deletion);
    }

    /** Checks a master whose restart this sentinel has missed, or whose replica has returned after the check. */
    private static Master reportedByReplica(StepContext t, Master master) {
        MonitoredServer server = master.node();
        if (server.contents().replid().isEmpty() || server.role() != Role.MASTER || master.quorum() != null) {
            return master;
        }
        Replica witness = null;
        for (Replica replica : master.replicas()) {
            if (isWitness(master, replica) && (witness == null || isFurther(replica, witness))) {
                witness = replica;
            }
        }
        if (witness == null || !master.settings().failoverEmptied()) {
            endRefusals(t, master);
            return master;
        }
        MasterRestart restart = new MasterRestart(witness.node().contents(), Stage.EMPTY, server.roleSinceMs());
        if (answersMissing(master, restart)) {
            return master;
        }
        Replica holder = holder(t, master, restart);
        return holder == null ? master.withRestart(deletion(master, restart)) : lost(t, master, restart, holder);
    }

    /** Returns true if the replica shows that the master has restarted without the group's data, and can replace it. */
    private static boolean isWitness(Master master, Replica replica) {
        DatasetSummary masters = master.node().contents();
        DatasetSummary its = replica.node().contents();
        if (its.keys() <= 0
                || its.offset() <= masters.sharedWith(its.replid())
                || replica.node().role() != Role.REPLICA
                || replica.node().health().down()
                || replica.reported().linkUp()
                || replica.reported().priority() == 0
                || hasMissedDeletion(master, its)) {
            return false;
        }
        boolean knownFromStart = replica.node().roleSinceMs() <= master.node().roleSinceMs();
        if (its.refusedReplid().equals(masters.replid()) || its.hasId(masters.refusedReplid())) {
            // The sync of a server that has just joined with unrelated data is refused too.
            return knownFromStart
                    || replica.reported().linkDownMs() >= 0
                    || its.hasId(replica.lastSync().replid());
        }
        // Redis reports no refusal, and neither does a server that may not read the other's INFO.
        return knownFromStart
                && replica.lastSync().replid().isEmpty()
                && masters.young()
                && masters.loadedNothing()
                && masters.replid2().isEmpty()
                && !its.hasId(masters.replid())
                && master.node().address().equals(replica.reported().master());
    }

    private static boolean hasMissedDeletion(Master master, DatasetSummary its) {
        MasterRestart deletion = master.restart();
        boolean missed = deletion != null
                && deletion.stage() == Stage.DELETED
                && its.isOfHistory(deletion.before())
                && its.offset() <= deletion.before().offset();
        for (Replica other : master.replicas()) {
            missed |= other.node().contents().showsDeletionOf(its);
        }
        return missed || master.node().contents().showsDeletionOf(its);
    }

    /** Keeps the replicas that have the lost data from syncing with the master. Acts once per INFO reply of the server that can do so. */
    private static void holdSyncs(StepContext t, Master master, MasterRestart restart) {
        MonitoredServer emptied = master.node();
        Replica unguarded = null;
        for (Replica replica : master.replicas()) {
            MonitoredServer server = replica.node();
            if (server.role() != Role.REPLICA || !holds(t, master, restart, replica)) {
                continue;
            }
            if (!server.isVedette()) {
                unguarded = unguarded == null || isFurther(replica, unguarded) ? replica : unguarded;
            } else if (server.infoMs() == t.now()
                    && server.contents().refusedReplid().isEmpty()) {
                t.act(new Effect.RefuseSync(
                        master.linkTo(server.address()), emptied.contents().replid()));
            }
        }
        if (unguarded == null || emptied.infoMs() != t.now()) {
            return;
        }
        LinkId.ToNode link = master.linkTo(emptied.address());
        if (!emptied.isVedette() && !isOutvoted(master)) {
            t.act(new Effect.DisconnectReplicas(link));
        } else if (emptied.isVedette() && emptied.contents().refusedReplid().isEmpty()) {
            t.act(new Effect.RefuseSync(link, unguarded.node().contents().replid()));
        }
    }

    /** Returns true if enough sentinels for a failover run, but have not agreed within the master's first minute. Redis's never do. */
    private static boolean isOutvoted(Master master) {
        int running = 1;
        for (KnownSentinel sentinel : master.sentinels()) {
            running += sentinel.health().down() ? 0 : 1;
        }
        return !master.node().contents().young()
                && !master.down().down()
                && running >= Math.max(master.majority(), master.settings().quorum());
    }

    /** Lets the refused syncs start, once a replica with the lost data has had a minute to return. Acts once per INFO reply. */
    private static void endRefusals(StepContext t, Master master) {
        if (!master.node().contents().young() && FailureDetection.looksSane(t, master)) {
            if (!awaitsRefusedReplica(t, master)) {
                endRefusal(t, master, master.node());
            }
            master.replicas().forEach(replica -> endRefusal(t, master, replica.node()));
        }
    }

    /** Returns true if the replica that the master refuses may be restarting, or has not replied to this sentinel yet. */
    private static boolean awaitsRefusedReplica(StepContext t, Master master) {
        String refused = master.node().contents().refusedReplid();
        for (Replica replica : master.replicas()) {
            MonitoredServer server = replica.node();
            boolean mayBeRefused = server.contents().keys() == DatasetSummary.KEYS_UNKNOWN
                    || (server.health().down() && server.contents().hasId(refused));
            if (mayBeRefused && t.at.since(Math.max(server.infoMs(), server.roleSinceMs())) < RETURN_MS) {
                return true;
            }
        }
        return false;
    }

    private static void endRefusal(StepContext t, Master master, MonitoredServer server) {
        if (server.infoMs() == t.now()
                && !server.health().down()
                && !server.contents().refusedReplid().isEmpty()) {
            t.act(new Effect.AcceptMaster(
                    master.linkTo(server.address()), master.node().contents().replid()));
        }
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

    /** Returns true from a restart of the master until it is replaced, or known not to have lost data. */
    static boolean isChecking(Master master) {
        MasterRestart restart = master.restart();
        return restart != null && restart.stage() != Stage.DELETED;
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
        if (deletion(master, restart) != null) {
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
                && !hasMissedDeletion(master, its)
                && (its.offset() >= before.offset() || !ReplicaHistory.isOutdated(t, master, replica))
                && its.offset() > master.node().contents().sharedWith(its.replid())
                && (before.keys() != 0 || its.offset() > before.offset());
    }

    /** Returns the result of the check if the most up-to-date replica has no keys, so the data was deleted before the restart. */
    private static @Nullable MasterRestart deletion(Master master, MasterRestart restart) {
        Replica furthest = null;
        for (Replica replica : master.replicas()) {
            if (hasReported(restart, replica)
                    && replica.node().contents().isOfHistory(restart.before())
                    && (furthest == null || isFurther(replica, furthest))) {
                furthest = replica;
            }
        }
        return furthest != null && furthest.node().contents().keys() == 0
                ? new MasterRestart(furthest.node().contents(), Stage.DELETED, restart.sinceMs())
                : null;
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
