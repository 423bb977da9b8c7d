package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Event.Pong;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a failover would help. A sentinel starts an election only if some replica may be healthier than the
 * master, and promotes only such a replica.
 *
 * <p>The main case is a full disk or wrong permissions on every server. The master replies MISCONF to PING after its
 * first failed snapshot, and any promoted replica would do the same. Two rules prevent endless failovers:
 *
 * <ul>
 *   <li>A replica whose own last snapshot failed does not replace a master that replies MISCONF.
 *   <li>If the new master replies MISCONF too, the next failover waits ten minutes, or until the master or the replica has
 *       saved a snapshot.
 * </ul>
 *
 * <p>These rules do not apply to a master that does not reply at all, or to SENTINEL FAILOVER. In quorum mode, the controller judges the disks.
 */
final class FailoverViability {

    /** How long a failover blocks another failover for MISCONF. */
    static final long ATTEMPT_MS = 600_000;

    private FailoverViability() {}

    /** Returns the reason not to promote this replica, or null if it may be promoted. */
    static @Nullable String reasonAgainst(StepContext t, Master master, Replica replica) {
        MonitoredServer server = replica.node();
        Failover failover = master.failover();
        if (failover.forced()
                && !failover.targets().isEmpty()
                && !failover.targets().contains(replica.address())) {
            return "was not named in SENTINEL FAILOVER";
        }
        if (replica.reported().priority() == 0) {
            return "has priority 0";
        }
        Pong replicaError = server.link().pingError();
        if (replicaError != null) {
            return describeError(replicaError);
        }
        if (server.health().down()) {
            return "is down";
        }
        QuorumView view = master.quorum();
        if (view != null && !view.promotable().contains(replica.address())) {
            return "is not in the in-sync set";
        }
        if (server.persistence().loading()) {
            return "is loading its data";
        }
        if (!LostData.mayBePromoted(t, master, replica)) {
            return "does not have the lost data";
        }
        String history = LostData.isCertain(master) ? null : ReplicaHistory.reasonAgainst(t, master, replica);
        if (history != null) {
            return history;
        }
        Pong pingError = master.node().health().down() ? master.node().link().pingError() : null;
        // Any other error shows in the replica's own reply to PING, which was checked above.
        if (pingError != Pong.MISCONF || failover.forced()) {
            return null;
        }
        if (view != null && view.fitnessKnown()) {
            return view.fault() == null ? "is not known to do better" : null;
        }
        if (server.persistence().failing()) {
            return "cannot save either";
        }
        boolean disconnected =
                server.role() == Info.Role.REPLICA && !replica.reported().linkUp();
        if (view == null && disconnected) {
            return "is disconnected from the master"; // It must not win over a current replica that cannot save.
        }
        if (view == null && lagsBehindOneThatCannotSave(master, server)) {
            return "has not received all writes yet";
        }
        return failedBefore(t, master, server) ? "may have the same problem (the last failover did not fix it)" : null;
    }

    private static boolean lagsBehindOneThatCannotSave(Master master, MonitoredServer server) {
        for (Replica other : master.replicas()) {
            DatasetSummary its = other.node().contents();
            if (other.node().persistence().failing()
                    && its.replid().equals(server.contents().replid())
                    && its.offset() > server.contents().offset()) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a recent failover had the same cause, and no snapshot since then shows that it is fixed. */
    private static boolean failedBefore(StepContext t, Master master, MonitoredServer server) {
        PreviousFailover last = master.previousFailover();
        if (last == null || t.at.since(last.atMs()) >= ATTEMPT_MS) {
            return false;
        }
        boolean savedSince = master.node().savedMs() >= last.atMs() || server.savedMs() >= last.atMs();
        return !savedSince;
    }

    /** Returns the reasons against every replica as one message, or null if some replica may be promoted. */
    static @Nullable String reasonsAgainstAll(StepContext t, Master master) {
        StringBuilder reasons = new StringBuilder();
        for (Replica replica : master.replicas()) {
            String reason = reasonAgainst(t, master, replica);
            if (reason == null) {
                return null;
            }
            reasons.append(reasons.isEmpty() ? "" : ", ");
            reasons.append(
                    replica.address().shown(t.rules) + ":" + replica.address().port() + " " + reason);
        }
        return reasons.isEmpty() ? "it has no replicas" : reasons.toString();
    }

    /** Reports why no failover is started, and records the reasons so that they are reported only once. */
    static Master report(StepContext t, Master master, String reasons) {
        t.report(Effect.Level.WARNING, "-failover-abort-no-good-slave", master, t.name(master) + " #" + reasons);
        for (Replica replica : master.replicas()) {
            if (ReplicaHistory.reasonAgainst(t, master, replica) != null) {
                t.log("Not replacing the " + t.name(master) + ", because a failover would discard its data. "
                        + remedy(master));
                break;
            }
        }
        return master.with(master.failover().blockedReasons(reasons));
    }

    private static String remedy(Master master) {
        if (master.node().link().connected() && master.node().role() == Info.Role.REPLICA) {
            return "It runs as a replica. Check every server of the group, and only if none is a master, send"
                    + " REPLICAOF NO ONE to this one";
        }
        return "Start that server or restore its network. Only if it is stopped and its data is lost for good, send"
                + " REPLICAOF NO ONE to the one replica whose data you want to keep";
    }

    /** Describes an invalid PING reply for the log. */
    static String describeError(Pong pingError) {
        return switch (pingError) {
            case MISCONF -> "replies MISCONF: it cannot save and rejects writes (check disk space and permissions)";
            case BUSY -> "replies BUSY: it is blocked by a script";
            case DENIED -> "rejects this sentinel's credentials (auth-user, auth-pass)";
            case PONG, ALIVE, OTHER -> "replies to PING with an error";
        };
    }

    /** Records the failover that is about to replace the master, if its cause is MISCONF. */
    static Master noteReason(StepContext t, Master master) {
        return master.node().link().pingError() == Pong.MISCONF
                ? master.withPreviousFailover(new PreviousFailover(t.now()))
                : master;
    }
}
