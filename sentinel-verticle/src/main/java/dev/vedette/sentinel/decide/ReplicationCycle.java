package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Info.Role;

/**
 * Detects a master that replicates from one of its own replicas. A handover leaves such a cycle if the successor restarts before its
 * new role is in its configuration file. No server of a cycle ever syncs, so the master is down. The leader of the election then restores
 * it if it has every write, and otherwise promotes a replica as usual.
 */
final class ReplicationCycle {

    private static final long INFO_VALID_MS = 3 * Probing.URGENT_INFO_MS;

    private ReplicationCycle() {}

    /** Returns true if the master has been a replica for down-after-milliseconds, and has no link. An operator's manual switch gets that time. */
    static boolean isPossible(StepContext t, Master master) {
        return master.quorum() == null
                && isStranded(t, master.node())
                && t.at.since(master.node().roleSinceMs()) > master.settings().downAfterMs();
    }

    static boolean exists(StepContext t, Master master) {
        if (!isPossible(t, master)) {
            return false;
        }
        for (Replica replica : master.replicas()) {
            if (replica.node().role() == Role.MASTER && !replica.node().health().down()) {
                return false;
            }
        }
        Info info = master.node().info();
        for (int hops = 0; hops <= master.replicas().size() && info != null && info.master() != null; hops++) {
            MonitoredServer followed = master.nodeAt(info.master());
            if (followed == null
                    || !isStranded(t, followed)
                    || followed.infoMs() < master.node().roleSinceMs()) {
                return false;
            }
            if (followed.address().equals(master.node().address())) {
                return true;
            }
            info = followed.info();
        }
        return false;
    }

    private static boolean isStranded(StepContext t, MonitoredServer server) {
        Info info = server.info();
        return info != null
                && info.role() == Role.REPLICA
                && !info.masterLinkUp()
                && !info.handingOver()
                && !info.persistence().loading()
                && t.at.since(server.infoMs()) <= INFO_VALID_MS;
    }

    /** Returns true if the master is in a cycle, and no running replica has a write that it lacks. */
    static boolean mayRestoreMaster(StepContext t, Master master) {
        if (!exists(t, master)) {
            return false;
        }
        DatasetSummary masters = master.node().contents();
        for (Replica replica : master.replicas()) {
            DatasetSummary its = replica.node().contents();
            // A server reports the offset 0 or 1 after an empty start, and Redis also after loading its AOF.
            boolean behind = its.offset() <= 1
                    ? masters.offset() > 1 || its.keys() == 0
                    : masters.sharedWith(its.replid()) >= its.offset();
            if (!behind && !replica.node().health().down()) {
                return false;
            }
        }
        return true;
    }

    /** Makes the master a master again. The configuration stays as it is. */
    static Master restoreMaster(StepContext t, Master master) {
        t.log("The " + t.name(master) + " replicates from its own replica, and has the most recent data."
                + " Restoring it with SLAVEOF NO ONE");
        t.slaveOf(master, master.node().address(), null);
        return master.with(Probing.askInfo(t, master, master.node()));
    }
}
