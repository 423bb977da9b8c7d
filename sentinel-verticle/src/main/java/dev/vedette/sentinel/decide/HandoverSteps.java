package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Failover.Handover;
import dev.vedette.sentinel.decide.Failover.State;
import dev.vedette.sentinel.decide.Info.Role;
import dev.vedette.sentinel.decide.LinkId.Channel;
import java.util.List;

/**
 * The steps of a planned failover, in which the master's FAILOVER command swaps the roles without losing a write. The
 * replica is promoted directly only if the master is unreachable or does not offer that command.
 */
final class HandoverSteps {

    /** The TIMEOUT argument of FAILOVER. It limits how long writes pause for a lagging replica. */
    static final long TIMEOUT_MS = 5000;

    /** How long this sentinel waits for the roles to change. */
    static final long DEADLINE_MS = TIMEOUT_MS + 1000;

    /** How long the master may take to reply on one connection. It is unreachable after twice this time. */
    private static final long REPLY_MS = 1000;

    /** How long a master that has stepped down may take to log in to its successor. */
    private static final long STUCK_MS = 3000;

    private HandoverSteps() {}

    /**
     * Returns how long the master may pause for the replica. A paused Redis server blocks the other sentinels' hellos, and the
     * PINGs behind them, so its pause must end before they consider it down.
     */
    static long catchUpMs(Master master) {
        long longestMs = Math.min(TIMEOUT_MS, master.settings().failoverTimeoutMs());
        return master.node().isVedette()
                ? longestMs
                : Math.clamp(master.settings().downAfterMs() * 3 / 4, 1, longestMs);
    }

    /** Returns the master as the selection must see it for a request with these options. */
    static Master asRequested(Master master, boolean coordinated, List<Address> targets) {
        return master.with(master.failover().ordered().requested(coordinated, targets));
    }

    /** Starts a requested failover, or postpones it. It waits before the election, so that it delays no automatic failover. */
    static Master request(StepContext t, Master master, boolean coordinated, List<Address> targets) {
        Replica chosen = FailoverSteps.candidate(t, asRequested(master, coordinated, targets));
        boolean mayWait = FailoverSteps.isAvailable(master) && !isUnreachable(t, master);
        if (mayWait && chosen != null && chosen.node().persistence().loadingIndexes()) {
            return postpone(t, master.with(master.failover().requested(coordinated, targets)), chosen);
        }
        reportPlanned(t, master);
        QuorumView view = master.quorum();
        Master started = view == null ? Election.start(t, master, true) : QuorumFailover.start(t, master, view, true);
        started = asRequested(started, coordinated, targets);
        // No vote request carries the new epoch. The hello makes a concurrent election take a higher one, which ends
        // this failover.
        return view == null ? Probing.sendHelloToSentinels(t, FailureDetection.ask(t, started, coordinated)) : started;
    }

    /** Notifies subscribers that the failover which follows has been asked for. The log shows it only at the level verbose. */
    static void reportPlanned(StepContext t, Master master) {
        t.report(Effect.Level.VERBOSE, "+planned-failover", master, t.name(master));
    }

    private static Master postpone(StepContext t, Master master, Replica chosen) {
        Failover failover = master.failover();
        if (failover.handover() != Handover.POSTPONED) {
            t.log("The failover waits until " + chosen.address() + " has built its search indexes");
            failover = failover.handingOver(Handover.POSTPONED).to(State.NONE, t.now());
        }
        return master.with(failover);
    }

    /** Repeats a postponed request. It promotes without a majority, so an old one must not act on what may be a partition. */
    static Master resume(StepContext t, Master master) {
        Failover failover = master.failover();
        if (failover.handover() != Handover.POSTPONED) {
            return master;
        }
        if (master.node().health().down() || t.state.unsaved() != null) {
            t.warn("-failover-abort-no-handover", master);
            return master.with(failover.handingOver(Handover.NOT_ASKED));
        }
        boolean recent = t.at.since(failover.stateSinceMs()) <= DEADLINE_MS;
        boolean mayStart = isUnreachable(t, master) ? recent : FailoverSteps.isAvailable(master);
        return mayStart ? request(t, master, failover.coordinated(), failover.targets()) : master;
    }

    /** Returns true if the master cannot take part in the failover, so that only a direct promotion remains. */
    static boolean isImpossible(StepContext t, Master master, Replica chosen) {
        if (master.failover().handover() == Handover.REFUSED || isUnreachable(t, master)) {
            return true;
        }
        MonitoredServer server = master.node();
        boolean steppedDown = server.role() == Role.REPLICA && !server.isHandingOver();
        // A server that has just stepped down may have a successor that this sentinel has not seen yet.
        boolean noSuccessor = !hasSuccessor(master) && t.at.since(server.roleSinceMs()) > REPLY_MS;
        return steppedDown && (chosen.node().role() == Role.MASTER || noSuccessor);
    }

    private static boolean isUnreachable(StepContext t, Master master) {
        Link link = master.node().link();
        boolean exited = !link.connected() && link.goneMs() != Moment.NEVER;
        boolean frozen = (link.pingError() == null || link.pingError() == Event.Pong.BUSY)
                && link.silentMs(t.now()) > 2 * REPLY_MS
                && t.at.since(master.failover().startedMs()) > REPLY_MS;
        return exited || frozen || master.node().health().down();
    }

    private static boolean hasSuccessor(Master master) {
        for (Replica replica : master.replicas()) {
            if (replica.node().role() == Role.MASTER && replica.node().link().connected()) {
                return true;
            }
        }
        return false;
    }

    /** Waits for current INFO from both servers, then sends FAILOVER or joins the one that is running. */
    static Master start(StepContext t, Master master, Replica chosen) {
        MonitoredServer server = master.node();
        Info info = server.info();
        if (info == null
                || server.infoMs() < master.failover().startedMs()
                || !server.link().connected()) {
            return master;
        }
        if (!info.handingOver()) {
            if (chosen.node().infoMs() < master.failover().startedMs()
                    && t.at.since(master.failover().startedMs()) < REPLY_MS) {
                return master;
            }
            if (chosen.node().persistence().loadingIndexes()) {
                Master aborted = FailoverSteps.abort(t, master, 0, 0);
                Failover again = aborted.failover()
                        .requested(
                                master.failover().coordinated(),
                                master.failover().targets());
                return postpone(t, aborted.with(again), chosen);
            }
            int listed = info.replicas().indexOf(chosen.address());
            if (listed < 0 && PausedPromotion.applies(master, chosen)) {
                return PausedPromotion.start(t, master, chosen);
            }
            if (listed < 0
                    && master.quorum() != null
                    && info.role() == Role.MASTER
                    && t.at.since(master.failover().startedMs()) < REPLY_MS) {
                // A replica reconnects when it gets its first map. Promoting it without the master could lose writes.
                return t.at.since(server.infoAskedMs()) < Probing.EAGER_INFO_MS
                        ? master
                        : master.with(Probing.askInfo(t, master, server));
            }
            if (listed < 0 || info.role() == Role.REPLICA) {
                return refused(t, master, chosen.address() + " is not its connected replica");
            }
            t.act(new Effect.Handover(
                    master.linkTo(server.address()), info.replicas().get(listed), catchUpMs(master), !info.vedette()));
        } else if (chosen.node().isHandingOver()) {
            // If that is aborted, the server reports role:master without having this master's writes.
            return refused(t, master, chosen.address() + " is still in a FAILOVER of its own");
        }
        Master asked = master.with(chosen.with(Probing.askInfo(t, master, chosen.node())))
                .with(master.failover().handingOver(Handover.ASKED).ordered(t.now()));
        return FailoverSteps.awaitPromotion(t, asked, chosen);
    }

    /** Monitors the master until the selected replica reports its promotion. */
    static Master await(StepContext t, Master master) {
        Failover failover = master.failover();
        // The map settles a race with the master's own proposal, so an automatic failover can start now.
        if (master.quorum() != null && master.down().down()) {
            return abort(t, master);
        }
        // While the master still reports its FAILOVER, a new selection would only join that again, without end.
        boolean swapped = !master.node().isHandingOver() && Selection.handedOverTo(t, master) != null;
        if (failover.coordinated() || !(isUnreachable(t, master) || swapped)) {
            return master;
        }
        if (master.vote().epoch() > failover.epoch()) {
            return abort(t, master); // This sentinel has voted for another leader, which may promote another replica.
        }
        // Select again with current INFO, because the master may have promoted a replica already.
        return FailoverSteps.startSelection(t, master.with(failover.handingOver(Handover.NOT_ASKED)));
    }

    /** Handles an error reply to FAILOVER. */
    static void refused(StepContext t, Event.HandoverRefused event) {
        Master master = t.master(event.link().master());
        if (master == null || !master.node().address().equals(event.link().address())) {
            return;
        }
        Failover failover = master.failover();
        if (failover.handover() == Handover.PAUSED && failover.state() == State.SEND_SLAVEOF_NOONE) {
            t.put(refused(t, master.with(failover.handingOver(Handover.NOT_ASKED)), event.reason()));
        } else if (failover.handover() == Handover.ASKED
                && failover.state() == State.WAIT_PROMOTION
                && !event.reason().startsWith("ERR FAILOVER already in progress")) {
            unpause(t, master);
            t.put(refused(t, master, event.reason()));
        }
    }

    private static Master refused(StepContext t, Master master, String reason) {
        boolean notOffered = reason.startsWith("ERR unknown command")
                || reason.startsWith("ERR syntax error")
                || reason.startsWith("NOPERM");
        // In quorum mode, the map promotes only a replica that has every confirmed write.
        if (master.failover().coordinated() || !(notOffered || master.quorum() != null)) {
            t.log("The master refused FAILOVER: " + reason);
            return abort(t, master);
        }
        String fallback = master.quorum() == null ? "SLAVEOF NO ONE" : "a promotion without it";
        t.log("The master refused FAILOVER, falling back to " + fallback + ": " + reason);
        Failover direct = master.failover().handingOver(Handover.REFUSED);
        if (master.quorum() == null && !isBestWithoutHandover(t, master.with(direct))) {
            Master selecting = FailoverSteps.startSelection(t, master.with(direct));
            return selecting.with(selecting.failover().promoting(null));
        }
        return master.with(direct.to(State.SEND_SLAVEOF_NOONE, t.now()));
    }

    /** A handover prefers a linked replica, because it gets the writes that it lacks. A direct promotion does not supply them. */
    private static boolean isBestWithoutHandover(StepContext t, Master master) {
        Replica best = Selection.best(t, master.with(master.failover().promoting(null)));
        return best == null || best.address().equals(master.failover().promoted());
    }

    static Master abort(StepContext t, Master master) {
        t.warn("-failover-abort-no-handover", master);
        return FailoverSteps.abort(t, master, 0, 0);
    }

    /**
     * Makes both servers rewrite their config files. SLAVEOF demotes the old master unless FAILOVER has done so, and disconnects
     * its clients, which then look up the new master.
     */
    static Master finish(StepContext t, Master master, Replica chosen) {
        t.slaveOf(master, master.node().address(), chosen.address());
        unpause(t, master);
        if (StepContext.assignsRole(master, chosen.address())) {
            t.act(new Effect.RewriteConfig(master.linkTo(chosen.address())));
        }
        return master.with(Probing.askInfo(t, master, master.node()));
    }

    static void unpause(StepContext t, Master master) {
        if (!master.node().isVedette() || master.failover().handover() == Handover.PAUSED) {
            t.act(new Effect.Unpause(master.linkTo(master.node().address())));
        }
    }

    // ------------------------------------------------------------------ paused and stuck masters

    /** Returns true if a hello must not be published on the master: a write pause would block all commands behind it. */
    static boolean mayBePaused(Master master) {
        Failover failover = master.failover();
        boolean planned = failover.forced() && failover.state().compareTo(State.RECONF_SLAVES) < 0;
        return planned || master.node().isHandingOver();
    }

    /** Closes a connection that an earlier hello may have blocked, so that a paused master does not appear frozen. */
    static Master reconnectIfBlocked(StepContext t, Master master) {
        MonitoredServer server = master.node();
        Failover failover = master.failover();
        boolean blocked = failover.forced()
                && server.infoMs() < failover.startedMs()
                && server.link().commandSinceMs() < failover.startedMs()
                && server.link().silentMs(t.now()) > REPLY_MS;
        return blocked
                ? master.with(
                        server.with(Probing.close(t, server.link(), master.linkTo(server.address()), Channel.COMMAND)))
                : master;
    }

    /** Restores a master that has stepped down but cannot promote its successor. Redis would retry forever. */
    static void abortIfStuck(StepContext t, Master master) {
        if (!t.state.tilt() && !hasSuccessor(master)) {
            abortIfStuck(t, master, master.node());
        }
    }

    /** Ends the server's FAILOVER if it is stuck. Until then, the server refuses SLAVEOF. */
    static void abortIfStuck(StepContext t, Master master, MonitoredServer server) {
        if (server.isHandingOver()
                && server.role() == Role.REPLICA
                && server.infoMs() - server.roleSinceMs() > STUCK_MS) {
            t.log("Aborting the FAILOVER of " + server.address() + ", which cannot log in to its successor. Check its"
                    + " masteruser and masterauth, and the network between them");
            t.act(new Effect.AbortHandover(master.linkTo(server.address())));
        }
    }
}
