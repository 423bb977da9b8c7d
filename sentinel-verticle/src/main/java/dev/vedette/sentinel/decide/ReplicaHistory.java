package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Info.Role;
import dev.vedette.sentinel.decide.Replica.LastSync;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a replica's data may replace the master's, which a returning master discards in a full sync.
 *
 * <p>As in Redis, a replica is outdated if it lost its link ten down-after periods before the master went down. Redis
 * accepts any server that reports no link-down time, as after a restart. Here, {@link LastSync} supplies that time, and
 * the server must also have the group's replication history.
 */
final class ReplicaHistory {

    private static final long OUTDATED_DOWN_AFTERS = 10;

    /** The uncertainty of the link-down time, which INFO reports in whole seconds. */
    private static final long ROUNDING_MS = 2000;

    private ReplicaHistory() {}

    /** Updates {@link Replica#lastSync} from the replica's states before and after an INFO reply. */
    static Replica informed(StepContext t, Master master, Replica before, Replica replica) {
        String replid = replica.node().contents().replid();
        boolean promoted = before.node().role() == Role.REPLICA
                && replica.node().role() == Role.MASTER
                && Objects.equals(before.node().runId(), replica.node().runId());
        if (promoted && master.node().health().down()) {
            // An operator or another sentinel has chosen this server's data.
            return replica.with(new LastSync(replid, t.now(), false));
        }
        boolean related = isRelated(master, replica) || hasSyncedWithMaster(t, master, replica);
        long atMs = before.lastSync().atMs();
        if (related && reportsLink(replica)) {
            atMs = t.now() - replica.reported().linkDownMs();
        } else if (isLinked(before) && isRelated(master, before)) {
            long downSinceMs = before.node().health().downSinceMs();
            atMs = downSinceMs > before.node().infoMs() ? downSinceMs : t.now();
        }
        LastSync last = before.lastSync();
        return warn(t, master, replica.with(new LastSync(related ? replid : last.replid(), atMs, last.warned())));
    }

    /** Logs once, while the master is healthy, that the replica could not replace it. A new replica first gets time to sync. */
    private static Replica warn(StepContext t, Master master, Replica replica) {
        boolean isNew = !reportsLink(replica)
                && t.at.since(replica.node().roleSinceMs())
                        < OUTDATED_DOWN_AFTERS * master.settings().downAfterMs();
        if (isNew || !FailureDetection.looksSane(t, master)) {
            return replica;
        }
        String reason = reasonAgainst(t, master, replica);
        LastSync sync = replica.lastSync();
        if (reason != null && !sync.warned()) {
            t.log("Failover check of " + master.name() + ": " + replica.address() + " " + reason
                    + ", so it would not be promoted. Check its log, its masterauth and the network");
        }
        return replica.with(new LastSync(sync.replid(), sync.atMs(), reason != null));
    }

    /** Returns why the replica's data must not replace the master's, or null. In quorum mode, the in-sync set decides. */
    static @Nullable String reasonAgainst(StepContext t, Master master, Replica replica) {
        if (master.quorum() != null || replica.node().info() == null) {
            return null;
        }
        boolean nothingToProtect = hasNoDataElsewhere(master, replica);
        // Redis's own rule applies in any case.
        if (isOutdated(t, master, replica) && (reportsLink(replica) || !nothingToProtect)) {
            return "has been disconnected from the master for too long";
        }
        boolean nothingToLose =
                master.node().role() == Role.REPLICA && master.node().contents().keys() == 0;
        if (isBlank(master, replica)) {
            return nothingToLose || nothingToProtect ? null : "is empty and has not completed a sync";
        }
        return isForeign(master, replica) || isRivalOfSuccessor(master, replica)
                ? "has an unrelated replication history"
                : null;
    }

    /** Returns true if no other server of the group can return with data, which a sync with this replica would discard. */
    private static boolean hasNoDataElsewhere(Master master, Replica replica) {
        for (Replica other : master.replicas()) {
            boolean empty =
                    other.node().link().connected() && other.node().contents().keys() == 0;
            if (!other.address().equals(replica.address()) && !empty && !hasLostItsData(other.node())) {
                return false;
            }
        }
        return hasLostItsData(master.node());
    }

    /** An unresponsive server may still run, so only a closed port counts. */
    private static boolean hasLostItsData(MonitoredServer server) {
        return server.persistence().diskless()
                && !server.link().connected()
                && server.link().refused();
    }

    static boolean isOutdated(StepContext t, Master master, Replica replica) {
        DownState health = master.node().health();
        long limitMs = OUTDATED_DOWN_AFTERS * master.settings().downAfterMs()
                + (health.down() ? t.at.since(health.downSinceMs()) : 0);
        if (reportsLink(replica)) {
            return replica.reported().linkDownMs() > limitMs;
        }
        DatasetSummary masters = master.node().contents();
        return knowsHistory(master)
                && replica.node().contents().sharedWith(masters.replid()) < masters.offset()
                && t.at.since(replica.lastSync().atMs()) > limitMs;
    }

    /** Returns true if the server started empty, or discarded its data for a full sync that did not finish. */
    private static boolean isBlank(Master master, Replica replica) {
        DatasetSummary its = replica.node().contents();
        if (its.keys() != 0 || isLinked(replica)) {
            return false;
        }
        if (reportsLink(replica)) {
            return replica.reported().offset() == 1; // After a sync with a new master, the offset is 0.
        }
        return its.replid2().isEmpty() && !isRelated(master, replica);
    }

    private static boolean isForeign(Master master, Replica replica) {
        if (isRelated(master, replica)) {
            return false;
        }
        if (!knowsHistory(master)) {
            Address followed = replica.reported().master();
            return isLinked(replica) && followed != null && master.nodeAt(followed) == null;
        }
        // Redis loads an AOF without its replication ID and offset. Only the time of the last sync applies then.
        return reportsLink(replica) || !hasNoOffset(replica);
    }

    /**
     * Returns true for a master with another history, while the group's master has stepped down with its data and follows a third server.
     * {@link LastSync} does not help here: a deposed master may have restarted empty before it was replaced.
     */
    private static boolean isRivalOfSuccessor(Master master, Replica replica) {
        Info former = master.node().info();
        return former != null
                && former.role() == Role.REPLICA
                && former.contents().keys() > 0
                && replica.node().role() == Role.MASTER
                && !replica.address().equals(former.master())
                && !sharesHistory(master, replica);
    }

    private static boolean isRelated(Master master, Replica replica) {
        return sharesHistory(master, replica)
                || replica.node().contents().hasId(replica.lastSync().replid());
    }

    private static boolean sharesHistory(Master master, Replica replica) {
        DatasetSummary its = replica.node().contents();
        DatasetSummary masters = master.node().contents();
        return its.hasId(masters.replid()) || its.hasId(masters.replid2());
    }

    /** Returns true if the link was up while the replica followed this master, whose current ID may be unknown. */
    private static boolean hasSyncedWithMaster(StepContext t, Master master, Replica replica) {
        Replica.Reported reported = replica.reported();
        return reportsLink(replica)
                && master.node().address().equals(reported.master())
                && (reported.linkUp() || t.at.since(reported.masterSinceMs()) > reported.linkDownMs() + ROUNDING_MS);
    }

    private static boolean knowsHistory(Master master) {
        return master.node().role() == Role.MASTER
                && !master.node().contents().replid().isEmpty();
    }

    static boolean isLinked(Replica replica) {
        return replica.node().role() == Role.REPLICA && replica.reported().linkUp();
    }

    /** Returns true if INFO shows a link that is up, or the time when it was lost. */
    private static boolean reportsLink(Replica replica) {
        return replica.node().role() == Role.REPLICA && replica.reported().linkDownMs() >= 0;
    }

    /** A server without a replication history reports offset 0 or 1. */
    private static boolean hasNoOffset(Replica replica) {
        return replica.reported().offset() <= 1;
    }
}
