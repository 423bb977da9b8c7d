package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Effect.Level;
import dev.vedette.sentinel.decide.Failover.State;
import org.jspecify.annotations.Nullable;

/**
 * The rules that replace {@link Election} and the adoption of hellos in quorum mode. The Raft leader starts a failover
 * without a vote, the promotion is a change of the map, and every sentinel takes the master's address from the map.
 *
 * <p>Safety does not depend on these rules: the map accepts only the promotion of an in-sync copy, and that is safe at
 * any time.
 */
final class QuorumFailover {

    /** The delay before a proposal or an aborted failover is repeated. */
    static final long RETRY_MS = 200;

    /** The longest wait for replicas to follow the new master, which is not monitored as a master until then. */
    static final long RECONF_MS = 500;

    private static final long LEADER_HEAD_START_MS = 1500;

    private QuorumFailover() {}

    // ------------------------------------------------------------------ following the map

    static void viewChanged(StepContext t, Event.QuorumChanged event) {
        Master before = t.master(event.master());
        if (before == null) {
            return;
        }
        QuorumView old = before.quorum();
        QuorumView view = event.view();
        Master master = before.withQuorum(view);
        if ((old == null) != (view == null)) {
            t.warn(view == null ? "-quorum-mode" : "+quorum-mode", master);
            master = abortUnlessPromoted(t, master).withRestart(null);
        }
        if (view != null) {
            master = addListed(t, follow(t, master, view));
            master = old == null || view.master() == null ? master : dropForgotten(t, master, old, view);
        }
        t.put(master);
    }

    private static Master abortUnlessPromoted(StepContext t, Master master) {
        Failover failover = master.failover();
        return failover.inProgress() && failover.state().compareTo(State.RECONF_SLAVES) < 0
                ? FailoverSteps.overtaken(t, master)
                : master.with(failover.notBefore(t.now()));
    }

    private static Master follow(StepContext t, Master master, QuorumView view) {
        Address target = view.master();
        // After a restart, sentinel.conf can be ahead of the first map that this sentinel reads.
        if (target == null || (view.epoch() < master.configEpoch() && view.leaderId() == null)) {
            return master;
        }
        boolean moved = !target.equals(master.currentAddress());
        // Sentinels outside the group adopt the address from hellos, so the epoch must grow with each switch.
        long epoch = Math.max(view.epoch(), master.configEpoch() + (moved ? 1 : 0));
        if (epoch > t.state.currentEpoch()) {
            Election.newEpoch(t, master, epoch);
        }
        if (epoch == master.configEpoch()) {
            return master;
        }
        Replica chosen = master.replicas().get(target);
        if (chosen != null
                && master.failover().state() == State.WAIT_PROMOTION
                && target.equals(master.failover().promoted())) {
            return FailoverSteps.promotionSeen(t, master, chosen, epoch);
        }
        if (!moved) {
            t.save();
            return abortUnlessPromoted(t, master.configured(epoch));
        }
        Address old = master.currentAddress();
        String leaderId = view.leaderId();
        KnownSentinel leader = leaderId == null ? null : master.sentinels().get(leaderId);
        if (leader != null) {
            t.report(Level.WARNING, "+config-update-from", master, t.name(master, leader));
        }
        Master switched = Switch.to(t, FailoverViability.noteReason(t, master), target, epoch);
        t.runReconfigScript(switched, view.leading() ? "leader" : "observer", old, target);
        return switched;
    }

    /**
     * Handles a hello with a higher epoch, which never changes the master. If a sentinel outside the group has promoted
     * a replica that the map does not list, this sentinel raises its own epoch, so that its hellos take that back.
     */
    static Master overrule(StepContext t, Master master, QuorumView view, Address claimed, long claimedEpoch) {
        if (!view.majority() || !view.needsReplicaOf(claimed) || claimedEpoch == Long.MAX_VALUE) {
            return master;
        }
        if (claimedEpoch >= t.state.currentEpoch()) {
            Election.newEpoch(t, master, claimedEpoch + 1);
        }
        t.save();
        return master.configured(claimedEpoch + 1);
    }

    /** Monitors every node of the map, including those that the master's INFO does not list. */
    static Master addListed(StepContext t, Master before) {
        QuorumView view = before.quorum();
        if (view == null) {
            return before;
        }
        Master master = before;
        for (Address address : view.listed()) {
            if (master.nodeAt(address) == null) {
                Replica replica = Replica.created(address, t.now());
                master = master.with(replica);
                t.note("+slave", master, replica);
                t.save();
            }
        }
        return master;
    }

    private static Master dropForgotten(StepContext t, Master before, QuorumView old, QuorumView view) {
        Master master = before;
        for (Address address : old.listed()) {
            Replica replica = master.replicas().get(address);
            if (replica != null && !view.listed().contains(address)) {
                master = Discovery.forget(t, master, replica);
            }
        }
        return master;
    }

    // ------------------------------------------------------------------ failure detection

    /** Returns why the map's master counts as down although it may reply to PING, or null. */
    static @Nullable String fault(Master master) {
        QuorumView view = master.quorum();
        return view != null && master.node().address().equals(view.master()) ? view.fault() : null;
    }

    /** Records a peer's SDOWN state. It arrives over either carrier, so ODOWN does not need the direct links. */
    static void opinion(StepContext t, Event.OpinionReceived event) {
        Master master = t.master(event.master());
        KnownSentinel sentinel = master == null ? null : master.sentinels().get(event.sentinel());
        if (master != null && sentinel != null) {
            boolean down = event.down() && event.address().equals(master.node().address());
            t.put(master.with(sentinel.answered(down, t.now())));
        }
    }

    // ------------------------------------------------------------------ promotion

    /** Starts a failover if it is this sentinel's turn, the master is ODOWN and a replica can replace it. */
    static Master startIfNeeded(StepContext t, Master master, QuorumView view) {
        Failover failover = master.failover();
        if (failover.inProgress()) {
            return master;
        }
        if (!master.down().down()) {
            return failover.blockedReasons() == null ? master : master.with(failover.blockedReasons(null));
        }
        if (!mayAct(t, master, view)
                || t.now() < failover.notBeforeMs()
                || !master.node().address().equals(view.master())) {
            return master;
        }
        String reasons = FailoverViability.reasonsAgainstAll(t, master);
        if (reasons != null) {
            return reasons.equals(failover.blockedReasons()) ? master : FailoverViability.report(t, master, reasons);
        }
        return best(t, master, view) != null ? start(t, master, view, false) : master;
    }

    /** Returns the first of the controller's candidates that also replies to this sentinel's PING, or null. */
    static @Nullable Replica best(StepContext t, Master master, QuorumView view) {
        for (Address address : view.promotable()) {
            Replica replica = master.replicas().get(address);
            if (replica != null
                    && replica.node().link().connected()
                    && FailoverViability.reasonAgainst(t, master, replica) == null) {
                return replica;
            }
        }
        return null;
    }

    /**
     * The Raft leader acts at once. In a partial network partition it may be unable to see the failure or the replicas,
     * so the other voters follow later, one at a time. The leader still commits their proposals.
     */
    private static boolean mayAct(StepContext t, Master master, QuorumView view) {
        return view.leading()
                || (view.majority()
                        && t.at.since(master.down().downSinceMs())
                                > LEADER_HEAD_START_MS + Election.staggerMs(t, master));
    }

    static Master start(StepContext t, Master master, QuorumView view, boolean forced) {
        long epoch = view.epoch() + 1;
        if (epoch > t.state.currentEpoch()) {
            Election.newEpoch(t, master, epoch);
        }
        t.warn("+try-failover", master);
        return master.with(Failover.start(epoch, forced, 0, t.now()));
    }

    /** Repeats the proposal until a map shows its outcome, or aborts if it can no longer be committed. */
    static Master awaitPromotion(StepContext t, Master master, QuorumView view, Replica chosen) {
        Failover failover = master.failover();
        if (t.at.since(failover.orderedMs()) < RETRY_MS) {
            return master;
        }
        if (!view.promotable().contains(chosen.address())) {
            t.warn("-failover-abort-no-good-slave", master);
            return FailoverSteps.abort(t, master, 0, 0);
        }
        if (!failover.forced() && !mayAct(t, master, view)) {
            t.warn("-failover-abort-not-elected", master);
            return FailoverSteps.abort(t, master, 0, 0);
        }
        return propose(t, master, chosen);
    }

    static Master propose(StepContext t, Master master, Replica chosen) {
        t.act(new Effect.Promote(
                master.name(), chosen.address(), master.failover().epoch()));
        return master.with(master.failover().ordered(t.now()));
    }
}
