package dev.vedette.sentinel.decide;

import static dev.vedette.sentinel.decide.Moment.NEVER;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Failure detection. An instance is subjectively down (SDOWN) if it stops replying to this sentinel. A master is
 * objectively down (ODOWN) if a quorum of sentinels agrees, which is checked with is-master-down-by-addr.
 */
final class FailureDetection {

    /** A master-down report expires after this many ask periods. */
    private static final int REPORT_TTL_PERIODS = 5;

    private FailureDetection() {}

    // ------------------------------------------------------------------ subjectively down

    /** Updates SDOWN of a master's replicas and sentinels. */
    static Master members(StepContext t, Master before) {
        Master master = before;
        long downAfterMs = master.settings().downAfterMs();
        for (int i = 0; i < master.replicas().size(); i++) {
            Replica replica = master.replicas().at(i);
            MonitoredServer server = replica.node();
            DownState health = updatedHealth(t, server.health(), isSilent(t, master, server.link()));
            if (!StepContext.unchanged(health, server.health())) {
                t.warn(health.down() ? "+sdown" : "-sdown", master, replica);
                explain(t, health, server, t.name(master, replica));
                server = server.with(health);
                master = master.with(replica.with(health.down() ? server : server.scriptKilled(false)));
            }
        }
        for (int i = 0; i < master.sentinels().size(); i++) {
            KnownSentinel sentinel = master.sentinels().at(i);
            Peer peer = t.state.peers().get(sentinel.runId());
            boolean silent = peer != null && peer.link().silentMs(t.now()) > downAfterMs;
            DownState health = updatedHealth(t, sentinel.health(), silent);
            if (!StepContext.unchanged(health, sentinel.health())) {
                t.report(Effect.Level.WARNING, health.down() ? "+sdown" : "-sdown", master, t.name(master, sentinel));
                master = master.with(sentinel.with(health));
            }
        }
        return master;
    }

    /** Updates SDOWN and ODOWN of the master itself. */
    static Master master(StepContext t, Master before) {
        Master master = LostData.evaluate(t, before);
        MonitoredServer server = master.node();
        long downAfterMs = master.settings().downAfterMs();
        boolean silent = isSilent(t, master, server.link());
        boolean turnedReplica = server.role() == Info.Role.REPLICA
                && (t.at.since(server.roleSinceMs()) > downAfterMs + 2 * t.rules.ms(Timer.INFO_PERIOD)
                        || ReplicationCycle.exists(t, master));
        boolean rebooting = master.rebootSinceMs() != NEVER
                && t.at.since(master.rebootSinceMs()) > master.settings().rebootDownAfterMs();
        boolean withoutData =
                LostData.isCertain(master) || (server.health().down() && LostData.isAwaitingReplicas(t, master));
        String fault = QuorumFailover.fault(master);
        DownState health =
                updatedHealth(t, server.health(), silent || turnedReplica || rebooting || withoutData || fault != null);
        if (!StepContext.unchanged(health, server.health())) {
            t.warn(health.down() ? "+sdown" : "-sdown", master);
            explain(t, health, server, t.name(master));
            if (fault != null) {
                t.log("The " + t.name(master) + " " + fault);
            }
            server = server.with(health);
            master = master.with(health.down() ? server : server.scriptKilled(false));
            if (health.down()) {
                // Refresh the replicas' INFO while waiting for the other sentinels to agree.
                master = Probing.askReplicas(t, master);
            }
        }
        return objectively(t, master);
    }

    /** Logs the cause if a server is down because of an error reply, so that the operator can fix it. */
    private static void explain(StepContext t, DownState health, MonitoredServer server, String name) {
        Event.Pong pingError = server.link().pingError();
        if (health.down() && pingError != null) {
            t.log("The " + name + " " + FailoverViability.describeError(pingError));
        }
    }

    /** Returns true if down-after has elapsed, or the shorter timeout after a hint that the process has exited. */
    private static boolean isSilent(StepContext t, Master master, Link link) {
        MasterSettings settings = master.settings();
        return link.silentMs(t.now()) > settings.downAfterMs()
                || (settings.hintMs() > 0 && link.goneForMs(t.now()) > settings.hintMs());
    }

    /** Returns the milliseconds until the next unresponsive master reaches SDOWN; at least 1. */
    static long msUntilNextSdown(StepContext t) {
        long nextMs = Long.MAX_VALUE;
        for (int i = 0; i < t.state.masters().size(); i++) {
            Master master = t.state.masters().at(i);
            MasterSettings settings = master.settings();
            Link link = master.node().link();
            if (master.node().health().down()) {
                continue;
            }
            long silentMs = link.silentMs(t.now());
            if (silentMs > 0) {
                nextMs = Math.min(nextMs, settings.downAfterMs() - silentMs + 1);
            }
            long goneForMs = link.goneForMs(t.now());
            if (goneForMs > 0 && settings.hintMs() > 0) {
                nextMs = Math.min(nextMs, settings.hintMs() - goneForMs + 1);
            }
        }
        return Math.max(1, nextMs);
    }

    private static DownState updatedHealth(StepContext t, DownState before, boolean down) {
        if (down == before.down()) {
            return before;
        }
        return down ? before.goneDown(t.now()) : before.back();
    }

    // ------------------------------------------------------------------ objectively down

    /** Returns how many sentinels report the master as down, or 0 if this one does not. */
    static int downReports(StepContext t, Master master) {
        int agreeing = 0;
        if (master.node().health().down()) {
            agreeing = 1;
            for (KnownSentinel sentinel : master.sentinels()) {
                if (sentinel.masterDown() && t.at.since(sentinel.answeredMs()) <= reportTtlMs(t)) {
                    agreeing++;
                }
            }
        }
        return agreeing;
    }

    private static Master objectively(StepContext t, Master master) {
        int agreeing = downReports(t, master);
        int quorum = master.settings().quorum();
        boolean down = agreeing > 0 && agreeing >= quorum;
        if (down == master.down().down()) {
            return master;
        }
        if (down) {
            t.report(Effect.Level.WARNING, "+odown", master, t.name(master) + " #quorum " + agreeing + "/" + quorum);
            return master.with(master.down().goneDown(t.now()));
        }
        t.warn("-odown", master);
        return master.with(master.down().back());
    }

    private static long reportTtlMs(StepContext t) {
        return REPORT_TTL_PERIODS * t.rules.ms(Timer.ASK_PERIOD);
    }

    // ------------------------------------------------------------------ querying other sentinels

    /**
     * Sends is-master-down-by-addr to the sentinels that have not been queried recently. A candidate or leader also
     * requests their votes.
     *
     * @param all true to query every sentinel, even if its last reply is recent
     */
    static Master ask(StepContext t, Master before, boolean all) {
        return ask(
                t,
                before,
                sentinel -> all
                        || t.at.since(Math.max(sentinel.answeredMs(), sentinel.askedMs()))
                                >= t.rules.ms(Timer.ASK_PERIOD));
    }

    private static Master ask(StepContext t, Master before, Predicate<KnownSentinel> due) {
        Master master = before;
        // A request for votes carries this sentinel's own, which must be on its disk.
        boolean seekingVotes = master.quorum() == null
                && t.state.unsaved() == null
                && seekingVotes(master.failover())
                && Election.needsVotes(master);
        boolean seekingConsent =
                master.failover().coordinated() && master.failover().state() == Failover.State.WAIT_START;
        boolean asking = master.node().health().down() || seekingVotes || seekingConsent;
        for (int i = 0; i < master.sentinels().size(); i++) {
            KnownSentinel sentinel = master.sentinels().at(i);
            if (sentinel.masterDown() && t.at.since(sentinel.answeredMs()) > reportTtlMs(t)) {
                sentinel = sentinel.withoutDownReport(sentinel.askedMs());
                master = master.with(sentinel);
            }
            Peer peer = t.state.peers().get(sentinel.runId());
            if (!asking || peer == null || !peer.link().connected()) {
                continue;
            }
            if (due.test(sentinel)) {
                t.act(new Effect.AskMasterDown(
                        peer.linkId(),
                        master.name(),
                        master.node().address(),
                        seekingVotes ? master.failover().epoch() : t.state.currentEpoch(),
                        seekingVotes ? t.state.myId() : null));
                master = master.with(sentinel.asked(t.now()));
            }
        }
        return master;
    }

    private static boolean seekingVotes(Failover failover) {
        return switch (failover.state()) {
            case WAIT_START, SELECT_SLAVE, SEND_SLAVEOF_NOONE, WAIT_PROMOTION -> true;
            case NONE, RECONF_SLAVES, UPDATE_CONFIG -> false;
        };
    }

    /** Records another sentinel's reply to is-master-down-by-addr. */
    static void answered(StepContext t, Event.MasterDownAnswered event) {
        Master master = t.master(event.master());
        KnownSentinel sentinel = master == null ? null : master.sentinels().get(event.sentinel());
        if (master == null || sentinel == null || sentinel.askedMs() == NEVER) {
            return; // Not queried since the last switch, so the reply refers to the previous master.
        }
        sentinel = sentinel.answered(event.down(), t.now());
        String leader = event.leader();
        if (leader != null) {
            if (sentinel.votedEpoch() != event.leaderEpoch()) {
                t.log(sentinel.runId() + " voted for " + leader + " " + event.leaderEpoch());
            }
            if (event.leaderEpoch() >= sentinel.votedEpoch()) {
                sentinel = sentinel.voted(leader, event.leaderEpoch(), t.now());
            }
        }
        master = master.with(sentinel);
        if (event.leaderEpoch() > t.state.currentEpoch()) {
            Election.newEpoch(t, master, event.leaderEpoch());
        }
        t.put(master);
    }

    /** Replies to is-master-down-by-addr. In TILT mode, reports the master as up but may still grant a vote. */
    static void answer(StepContext t, Event.MasterDownAsked event) {
        Master master = null;
        for (Master candidate : t.state.masters()) {
            if (candidate.node().address().equals(event.address())) {
                master = candidate;
                break;
            }
        }
        boolean down =
                master != null && !t.state.tilt() && master.node().health().down();
        String leader = null;
        long leaderEpoch = 0;
        String candidate = event.candidate();
        if (master != null && candidate != null) {
            master = Election.vote(t, master, event.epoch(), candidate);
            t.put(master);
            if (t.state.unsaved() == null && master.quorum() == null) {
                leader = master.vote().leader();
                leaderEpoch = master.vote().epoch();
            }
        }
        t.act(new Effect.AnswerMasterDown(event.requestId(), down, leader, leaderEpoch));
        if (master != null && down && candidate == null && !master.down().down()) {
            // The sender now considers the master down too, so an earlier negative reply is probably out of date.
            // Each query can trigger others, so they would multiply if one were sent before the previous reply.
            t.put(ask(t, master, sentinel -> !sentinel.masterDown() && !sentinel.isReplyPending()));
        }
    }

    /** Returns true if the configured master is healthy enough for replicas to be pointed to it. */
    static boolean looksSane(StepContext t, Master master) {
        MonitoredServer server = master.node();
        return server.role() == Info.Role.MASTER
                && !server.health().down()
                && !master.down().down()
                && t.at.since(server.infoMs()) < 2 * t.rules.ms(Timer.INFO_PERIOD);
    }

    /** Returns true if the sentinel with this run ID is SDOWN; false if it is unknown. */
    static boolean isDown(Master master, @Nullable String runId) {
        KnownSentinel sentinel = runId == null ? null : master.sentinels().get(runId);
        return sentinel != null && sentinel.health().down();
    }
}
