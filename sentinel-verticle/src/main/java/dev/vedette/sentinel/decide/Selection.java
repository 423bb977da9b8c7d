package dev.vedette.sentinel.decide;

import org.jspecify.annotations.Nullable;

/**
 * Selects the replica to promote. Candidates must be up and connected, have a recent INFO reply and pass {@link
 * FailoverViability}. They are ranked by lowest priority number, then highest offset, then working persistence, then smallest
 * run ID. Offset ranks above persistence because lost writes cannot be recovered, but a full disk can be fixed.
 */
final class Selection {

    /** How long the master must report role:slave before the change is treated as a completed FAILOVER. */
    static final long HANDOVER_SETTLED_MS = 300;

    private Selection() {}

    /** Returns true if the replica can be promoted, ignoring the age of its last INFO reply. */
    private static boolean eligible(StepContext t, Master master, Replica replica) {
        MonitoredServer server = replica.node();
        return !server.health().down()
                && server.link().connected()
                && t.at.since(server.link().availableMs()) <= 5 * t.rules.ms(Timer.PING_PERIOD)
                && FailoverViability.reasonAgainst(t, master, replica) == null;
    }

    /** Returns true if there are eligible replicas and all of them have replied to INFO since {@code sinceMs}. */
    static boolean complete(StepContext t, Master master, long sinceMs) {
        boolean any = false;
        for (Replica replica : master.replicas()) {
            if (eligible(t, master, replica)) {
                if (replica.node().infoMs() < sinceMs) {
                    return false;
                }
                any = true;
            }
        }
        return any;
    }

    /**
     * Returns the replica that became master through a FAILOVER command issued without Sentinel: the old master is now
     * a live replica, and this server is the only master and its successor. Returns null if there is no such replica, or if the role change
     * is so recent that another sentinel may still announce it as its own failover.
     */
    static @Nullable Replica handedOverTo(StepContext t, Master master) {
        MonitoredServer server = master.node();
        if (master.quorum() != null
                || server.role() != Info.Role.REPLICA
                || server.health().down()
                || !server.link().connected()
                || t.at.since(server.roleSinceMs()) < HANDOVER_SETTLED_MS) {
            return null;
        }
        Replica only = null;
        for (Replica replica : master.replicas()) {
            if (replica.node().role() == Info.Role.MASTER) {
                // The FAILOVER may have been aborted before this server became a master.
                boolean stale = server.isHandingOver()
                        && server.infoMs() <= replica.node().roleSinceMs();
                if (only != null || stale || !eligible(t, master, replica)) {
                    return null;
                }
                only = replica;
            }
        }
        return only != null && succeeds(only.node(), server) ? only : null;
    }

    /** A deposed master may return while the current one is still switching to another replica. It lacks the current one's writes. */
    private static boolean succeeds(MonitoredServer candidate, MonitoredServer former) {
        Info info = former.info();
        DatasetSummary written = former.contents();
        return (info != null && candidate.address().equals(info.master()))
                || candidate.contents().replid().equals(written.replid())
                || candidate.contents().sharedWith(written.replid()) >= written.offset();
    }

    /** Returns the best replica to promote, or null if no replica qualifies. */
    static @Nullable Replica best(StepContext t, Master master) {
        Replica best = null;
        for (Replica replica : master.replicas()) {
            if (eligible(t, master, replica)
                    && isKnown(t, master, replica)
                    && (best == null || isBetter(master, replica, best))) {
                best = replica;
            }
        }
        // An interrupted handover may still promote its target, so no other replica is promoted beside it.
        Address target = master.failover().promoted();
        Replica earlier = target == null ? null : master.replicas().get(target);
        boolean promoted = best != null && best.node().role() == Info.Role.MASTER;
        return earlier != null && !promoted && eligible(t, master, earlier) ? earlier : best;
    }

    private static boolean isKnown(StepContext t, Master master, Replica replica) {
        boolean down = master.node().health().down();
        long infoAgeMs = down ? 5 * t.rules.ms(Timer.PING_PERIOD) : 3 * t.rules.ms(Timer.INFO_PERIOD);
        return t.at.since(replica.node().infoMs()) <= infoAgeMs;
    }

    /** Returns how much of the master's stream the server has. The writes that it accepted as a master do not count. */
    private static long offset(Master master, Replica replica) {
        if (replica.node().role() == Info.Role.REPLICA) {
            return replica.reported().offset();
        }
        DatasetSummary its = replica.node().contents();
        return master.node().info() == null
                ? its.sharedOffset()
                : its.sharedWith(master.node().contents().replid());
    }

    private static boolean isBetter(Master master, Replica a, Replica b) {
        boolean planned = master.failover().forced()
                && FailoverSteps.isAvailable(master)
                && master.failover().handover() != Failover.Handover.REFUSED
                && master.failover().promoted() == null;
        if (planned && ReplicaHistory.isLinked(a) != ReplicaHistory.isLinked(b)) {
            return ReplicaHistory.isLinked(a); // The master can hand over only to a connected replica.
        }
        if (a.reported().priority() != b.reported().priority()) {
            return a.reported().priority() < b.reported().priority();
        }
        boolean loadingIndexes = b.node().persistence().loadingIndexes();
        if (planned && a.node().persistence().loadingIndexes() != loadingIndexes) {
            return loadingIndexes;
        }
        if (offset(master, a) != offset(master, b)) {
            return offset(master, a) > offset(master, b);
        }
        if (a.node().role() != b.node().role()) {
            return a.node().role() == Info.Role.MASTER; // An interrupted failover has already promoted it.
        }
        if (a.node().persistence().failing() != b.node().persistence().failing()) {
            return b.node().persistence().failing();
        }
        String idA = a.node().runId();
        String idB = b.node().runId();
        if (idA == null || idB == null) {
            return idA != null;
        }
        return idA.compareToIgnoreCase(idB) < 0;
    }
}
