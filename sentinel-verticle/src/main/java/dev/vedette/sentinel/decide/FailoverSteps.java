package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Failover.State;
import dev.vedette.sentinel.decide.Replica.Reconf;
import dev.vedette.sentinel.decide.State.SimulatedFailure;
import org.jspecify.annotations.Nullable;

/**
 * Drives a failover from the election to the master switch. Each state advances on the event that satisfies its
 * condition; only timeouts depend on ticks.
 */
final class FailoverSteps {

    /** How long a forced failover of a master that is down waits for votes before it proceeds without a majority. */
    private static final long FORCED_GRACE_MS = 1000;

    /** The interval for resending SLAVEOF NO ONE while the selected replica still reports role:slave. */
    private static final long REPEAT_ORDER_MS = 1000;

    private FailoverSteps() {}

    /** Advances the failover through every state whose condition is met. */
    static Master advance(StepContext t, Master before) {
        Master master = before;
        State state;
        do {
            state = master.failover().state();
            master = switch (state) {
                case NONE -> HandoverSteps.resume(t, master);
                case WAIT_START -> waitStart(t, master);
                case SELECT_SLAVE -> selectSlave(t, master);
                case SEND_SLAVEOF_NOONE -> sendSlaveOfNoOne(t, master);
                case WAIT_PROMOTION -> waitPromotion(t, master);
                case RECONF_SLAVES -> reconfSlaves(t, master);
                case UPDATE_CONFIG -> updateConfig(t, master);
            };
        } while (master.failover().state() != state);
        return master;
    }

    // ------------------------------------------------------------------ before the promotion command

    private static Master waitStart(StepContext t, Master master) {
        Failover failover = master.failover();
        boolean late = t.at.since(failover.startedMs()) > Election.electionMs(t, master);
        Election.Tally tally = master.quorum() == null ? Election.tally(t, master) : Election.Tally.WON;
        boolean forcedWithoutMajority = failover.forced()
                && !failover.coordinated()
                && (tally == Election.Tally.LOST || t.at.since(failover.startedMs()) > FORCED_GRACE_MS);
        if (tally != Election.Tally.WON && !forcedWithoutMajority) {
            if (masterIsBack(master)) {
                return masterIsBack(t, master);
            }
            if (late || tally == Election.Tally.LOST) {
                t.warn("-failover-abort-not-elected", master);
                int lost = Math.min(failover.attempts() + 1, 4);
                return abort(
                        t,
                        master,
                        lost,
                        Election.retryDelayMs(t, master, late) + t.at.random(lost * Rules.MAX_DESYNC_MS));
            }
            return master;
        }
        t.warn("+elected-leader", master);
        if (t.state.simulatedFailures().contains(SimulatedFailure.CRASH_AFTER_ELECTION)) {
            t.act(new Effect.Crash());
        }
        return startSelection(t, failover.forced() ? master.with(Probing.askInfo(t, master, master.node())) : master);
    }

    static Master startSelection(StepContext t, Master before) {
        Master master = deselect(t, before).with(before.failover().to(State.SELECT_SLAVE, t.now()));
        t.warn("+failover-state-select-slave", master);
        if (ReplicationCycle.exists(t, master)) {
            master = master.with(Probing.askInfo(t, master, master.node()));
        }
        return Probing.askReplicas(t, master);
    }

    private static Master selectSlave(StepContext t, Master master) {
        if (masterIsBack(master)) {
            return masterIsBack(t, master);
        }
        Failover failover = master.failover();
        boolean mayWait =
                master.quorum() == null && t.at.since(failover.stateSinceMs()) <= t.rules.ms(Timer.PING_PERIOD);
        String reasons = FailoverViability.reasonsAgainstAll(t, master);
        if (mayWait && !Selection.complete(t, master, failover.stateSinceMs()) && reasons == null) {
            return master;
        }
        if (!failover.forced() && !mandateOver(t, master) && ReplicationCycle.mayRestoreMaster(t, master)) {
            return restoreMaster(t, master);
        }
        Replica chosen = Selection.handedOverTo(t, master);
        if (chosen == null) {
            chosen = candidate(t, master);
        }
        if (chosen == null || mandateOver(t, master)) {
            Master reported = master;
            if (reasons == null) {
                t.warn("-failover-abort-no-good-slave", master);
            } else {
                reported = FailoverViability.report(t, master, reasons);
            }
            return abort(t, reported, 0, Election.electionMs(t, master) + t.at.random(Rules.MAX_DESYNC_MS));
        }
        // A server that is a master already may be a deposed one, which lacks the writes of a master that is returning.
        if (chosen.node().role() == Info.Role.MASTER && master.quorum() == null) {
            if (masterIsBackForOthers(master)) {
                return masterIsBack(t, master);
            }
            if (isSuspectedByMinority(t, master)) {
                return master;
            }
        }
        t.warn("+selected-slave", master, chosen);
        chosen = chosen.with(Reconf.PROMOTED, t.now());
        t.note("+failover-state-send-slaveof-noone", master, chosen);
        return master.with(chosen).with(failover.promoting(chosen.address()).to(State.SEND_SLAVEOF_NOONE, t.now()));
    }

    /** Ends the failover without a new configuration, once the master has confirmed its state. */
    private static Master restoreMaster(StepContext t, Master master) {
        if (!master.node().isInfoCurrent()
                || master.node().infoMs() <= master.failover().stateSinceMs()) {
            return master;
        }
        Master restored = ReplicationCycle.restoreMaster(t, master);
        t.warn("-failover-abort-master-is-back", restored);
        return abort(t, restored, 0, REPEAT_ORDER_MS);
    }

    /** Returns the replica to promote, or null if none qualifies. */
    static @Nullable Replica candidate(StepContext t, Master master) {
        QuorumView view = master.quorum();
        return view == null ? Selection.best(t, master) : QuorumFailover.best(t, master, view);
    }

    private static Master sendSlaveOfNoOne(StepContext t, Master master) {
        if (masterIsBack(master)) {
            return masterIsBack(t, master);
        }
        Replica chosen = promoted(master);
        if (chosen == null || chosen.node().health().down() || mandateOver(t, master)) {
            return replicaTimedOut(t, master);
        }
        if (!mayOrder(master, chosen)) {
            return master;
        }
        if (master.failover().forced() && !HandoverSteps.isImpossible(t, master, chosen)) {
            return master.failover().handover() == Failover.Handover.PAUSED
                    ? PausedPromotion.await(t, master, chosen)
                    : HandoverSteps.start(t, master, chosen);
        }
        if (master.failover().coordinated()) {
            return HandoverSteps.abort(t, master);
        }
        // An INFO reply may have arrived since the selection.
        boolean ruledOut = master.quorum() == null && FailoverViability.reasonAgainst(t, master, chosen) != null;
        return ruledOut ? replicaTimedOut(t, master) : promote(t, master, chosen);
    }

    /** A new connection may lead to a restarted server, which only its INFO reveals. In quorum mode, the map checks the server's data. */
    private static boolean mayOrder(Master master, Replica chosen) {
        return master.quorum() == null
                ? chosen.node().isInfoCurrent()
                : chosen.node().link().connected();
    }

    /** Sends the promotion command to the replica itself. */
    static Master promote(StepContext t, Master master, Replica chosen) {
        return awaitPromotion(t, order(t, master, chosen), chosen);
    }

    static Master awaitPromotion(StepContext t, Master master, Replica chosen) {
        t.note("+failover-state-wait-promotion", master, chosen);
        return master.with(master.failover().to(State.WAIT_PROMOTION, t.now()));
    }

    /** Returns true if the master is connected, is up and still reports role:master. */
    static boolean isAvailable(Master master) {
        return master.node().link().connected()
                && !master.node().health().down()
                && master.node().role() == Info.Role.MASTER;
    }

    private static Master order(StepContext t, Master master, Replica chosen) {
        if (master.quorum() != null) {
            return QuorumFailover.propose(t, master, chosen);
        }
        for (Address source : CatchUpSources.of(master, chosen)) {
            t.act(new Effect.CatchUp(master.linkTo(chosen.address()), source));
        }
        HandoverSteps.abortIfStuck(t, master, chosen.node());
        t.slaveOf(master, chosen.address(), null);
        return master.with(chosen.with(Probing.askInfo(t, master, chosen.node())))
                .with(master.failover().ordered(t.now()));
    }

    // ------------------------------------------------------------------ after the promotion command

    private static Master waitPromotion(StepContext t, Master master) {
        Replica chosen = promoted(master);
        Failover failover = master.failover();
        if (chosen == null
                || chosen.node().health().down()
                || t.at.since(failover.stateSinceMs()) > promotionMs(master)) {
            return replicaTimedOut(t, master);
        }
        if (failover.handover() == Failover.Handover.ASKED) {
            return HandoverSteps.await(t, master);
        }
        QuorumView view = master.quorum();
        if (view != null) {
            return masterIsBack(master)
                    ? masterIsBack(t, master)
                    : QuorumFailover.awaitPromotion(t, master, view, chosen);
        }
        boolean stillReplica =
                chosen.node().infoMs() > failover.orderedMs() && t.at.since(failover.orderedMs()) >= REPEAT_ORDER_MS;
        if (stillReplica && mayOrder(master, chosen) && !mandateOver(t, master) && t.state.unsaved() == null) {
            return order(t, master, chosen);
        }
        return master;
    }

    /** Returns the timeout for the promotion. */
    private static long promotionMs(Master master) {
        long longestMs = master.settings().failoverTimeoutMs();
        return master.failover().involvesMaster() ? Math.min(longestMs, HandoverSteps.DEADLINE_MS) : longestMs;
    }

    /**
     * Handles the selected replica's first report of role:master or, in quorum mode, the map that promotes it. Commits
     * the new configuration under the given epoch and announces it.
     */
    static Master promotionSeen(StepContext t, Master before, Replica chosen, long epoch) {
        Master master = FailoverViability.noteReason(t, before).configured(epoch);
        t.save();
        t.warn("+promoted-slave", master, chosen);
        if (t.state.simulatedFailures().contains(SimulatedFailure.CRASH_AFTER_PROMOTION)) {
            t.act(new Effect.Crash());
        }
        boolean swapped = master.failover().handover() == Failover.Handover.ASKED;
        if (swapped && StepContext.assignsRole(master, chosen.address())) {
            // Its readers must look for another replica. After +switch-master, this would disconnect the writers too.
            t.act(new Effect.DisconnectClients(master.linkTo(chosen.address())));
        }
        master = master.with(master.failover().to(State.RECONF_SLAVES, t.now()));
        t.warn("+failover-state-reconf-slaves", master);
        if (master.sentinels().size() > 0) {
            // Report +switch-master now, when the other sentinels do. A lone sentinel reports it at the end, as Redis
            // does.
            Switch.report(t, master, master.node().address(), chosen.address());
        }
        t.runReconfigScript(master, "leader", master.node().address(), chosen.address());
        t.act(new Effect.AnnounceSwitch(master.name(), epoch, t.state.myId(), chosen.address()));
        master = Probing.sendHelloToAll(t, master);
        return master.failover().involvesMaster() ? HandoverSteps.finish(t, master, chosen) : master;
    }

    private static Master reconfSlaves(StepContext t, Master before) {
        Master master = before;
        Replica promoted = promoted(master);
        if (promoted == null) {
            return end(t, master);
        }
        int inProgress = 0;
        for (int i = 0; i < master.replicas().size(); i++) {
            Replica replica = master.replicas().at(i);
            if (replica.reconf() == Reconf.SENT
                    && t.at.since(replica.reconfSinceMs()) > t.rules.ms(Timer.SLAVE_RECONF_TIMEOUT)) {
                // Reconciliation reconfigures this replica later.
                t.note("-slave-reconf-sent-timeout", master, replica);
                master = master.with(replica.with(Reconf.DONE, t.now()));
            } else if (replica.reconf() == Reconf.SENT || replica.reconf() == Reconf.IN_PROGRESS) {
                inProgress++;
            }
        }
        // In quorum mode all listed replicas switch at once, because writes wait for them.
        int parallel = master.quorum() == null ? master.settings().parallelSyncs() : Integer.MAX_VALUE;
        for (int i = 0; i < master.replicas().size() && inProgress < parallel; i++) {
            Replica replica = master.replicas().at(i);
            if (replica.reconf() == Reconf.NONE && replica.node().link().connected()) {
                master = follow(t, master, replica, promoted, "+slave-reconf-sent");
                inProgress++;
            }
        }
        return detectEnd(t, master, promoted);
    }

    private static Master follow(StepContext t, Master master, Replica replica, Replica promoted, String type) {
        if (replica.node().isSameServer(promoted.node())) {
            return master.with(replica.with(Reconf.DONE, t.now()));
        }
        t.slaveOf(master, replica.address(), promoted.address());
        t.note(type, master, replica);
        return master.with(
                replica.with(Probing.askInfo(t, master, replica.node())).with(Reconf.SENT, t.now()));
    }

    private static Master detectEnd(StepContext t, Master before, Replica promoted) {
        Master master = before;
        if (promoted.node().health().down()) {
            // Redis would wait here. Finish instead, because the new master can only be failed over after the switch.
            return end(t, master);
        }
        if (master.quorum() != null && t.at.since(master.failover().stateSinceMs()) > QuorumFailover.RECONF_MS) {
            return end(t, master);
        }
        boolean timeout =
                t.at.since(master.failover().stateSinceMs()) > master.settings().failoverTimeoutMs();
        if (timeout) {
            t.warn("+failover-end-for-timeout", master);
            for (int i = 0; i < master.replicas().size(); i++) {
                Replica replica = master.replicas().at(i);
                if (replica.reconf() == Reconf.NONE && replica.node().link().connected()) {
                    master = follow(t, master, replica, promoted, "+slave-reconf-sent-be");
                }
            }
            return end(t, master);
        }
        for (Replica replica : master.replicas()) {
            boolean arrived = replica.reconf() == Reconf.PROMOTED || replica.reconf() == Reconf.DONE;
            if (!arrived && !replica.node().health().down()) {
                return master;
            }
        }
        return end(t, master);
    }

    private static Master end(StepContext t, Master master) {
        t.warn("+failover-end", master);
        return master.with(master.failover().to(State.UPDATE_CONFIG, t.now()));
    }

    private static Master updateConfig(StepContext t, Master master) {
        return Switch.to(t, master, master.currentAddress(), master.configEpoch());
    }

    // ------------------------------------------------------------------ aborting

    /** Aborts a failover that has not promoted a replica. The next attempt may start after {@code delayMs}. */
    static Master abort(StepContext t, Master before, int lost, long delayMs) {
        Master master = deselect(t, before);
        Failover failover = master.failover();
        if (failover.handover() == Failover.Handover.PAUSED) {
            HandoverSteps.unpause(t, master);
        }
        long waitMs = master.quorum() == null ? delayMs : QuorumFailover.RETRY_MS;
        // A back-off for a leader that this sentinel has voted for meanwhile still applies.
        return master.with(failover.aborted(Math.max(failover.notBeforeMs(), t.now() + waitMs), lost, t.now()));
    }

    /**
     * Aborts a failover that has not sent its promotion command yet, because the config file cannot be saved. A restart
     * could lose this sentinel's vote, so another sentinel must lead.
     */
    static Master unsaved(StepContext t, Master master) {
        return switch (master.failover().state()) {
            case WAIT_START, SELECT_SLAVE, SEND_SLAVEOF_NOONE -> {
                t.warn("-failover-abort-not-elected", master);
                yield abort(t, master, 0, 0);
            }
            case NONE, WAIT_PROMOTION, RECONF_SLAVES, UPDATE_CONFIG -> master;
        };
    }

    /** Aborts the failover if this replica is about to be promoted, because it may have lost the data for which it was selected. */
    static Master replicaRestarted(StepContext t, Master master, Replica replica) {
        boolean awaitsPromotion = replica.reconf() == Reconf.PROMOTED
                && replica.node().role() == Info.Role.REPLICA
                && master.failover().state().compareTo(State.RECONF_SLAVES) < 0;
        return awaitsPromotion && master.quorum() == null ? replicaTimedOut(t, master) : master;
    }

    private static Master replicaTimedOut(StepContext t, Master master) {
        t.warn("-failover-abort-slave-timeout", master);
        return abort(t, master, 0, t.at.random(Rules.MAX_DESYNC_MS));
    }

    /** Aborts the failover in any phase, because a configuration with a higher epoch confirms the old master. */
    static Master overtaken(StepContext t, Master before) {
        Master master = before;
        t.warn("-failover-abort-not-elected", master);
        PausedPromotion.cancel(t, master);
        for (int i = 0; i < master.replicas().size(); i++) {
            Replica replica = master.replicas().at(i);
            if (replica.reconf() != Reconf.NONE) {
                master = master.with(replica.with(Reconf.NONE, t.now()));
            }
        }
        return master.with(master.failover().aborted(t.now(), 0, t.now()));
    }

    private static boolean masterIsBack(Master master) {
        return masterIsBackForOthers(master) && !master.node().health().down();
    }

    /** Returns true if an automatic failover has lost its ODOWN. This sentinel may not have reconnected yet. */
    private static boolean masterIsBackForOthers(Master master) {
        return !master.failover().forced()
                && !master.down().down()
                && master.node().role() == Info.Role.MASTER;
    }

    /** A quorum below the majority may be a few sentinels that a network partition has left with outdated suspicions. */
    private static boolean isSuspectedByMinority(StepContext t, Master master) {
        return !master.failover().forced()
                && master.node().role() == Info.Role.MASTER
                && !LostData.isCertain(master)
                && FailureDetection.downReports(t, master) < master.majority();
    }

    private static Master masterIsBack(StepContext t, Master master) {
        t.warn("-failover-abort-master-is-back", master);
        return abort(t, master, 0, 0);
    }

    private static Master deselect(StepContext t, Master master) {
        Replica chosen = promoted(master);
        return chosen == null ? master : master.with(chosen.with(Reconf.NONE, t.now()));
    }

    private static @Nullable Replica promoted(Master master) {
        Address address = master.failover().promoted();
        return address == null ? null : master.replicas().get(address);
    }

    /**
     * Returns the leader's mandate: how long after the start of the election it may send the promotion command. The
     * mandate is shorter than its voters' back-off, so two leaders never promote at the same time.
     */
    static long mandateMs(StepContext t, Master master) {
        return Election.electionMs(t, master) * 3 / 2;
    }

    private static boolean mandateOver(StepContext t, Master master) {
        return t.at.since(master.failover().startedMs()) > mandateMs(t, master);
    }
}
