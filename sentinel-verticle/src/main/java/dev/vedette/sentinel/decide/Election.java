package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Failover.State;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Elects the leader of a failover. Each sentinel votes at most once per master and epoch. A leader needs max(quorum,
 * majority of all known sentinels) votes, so an epoch has at most one leader.
 *
 * <p>Votes travel as Hazelcast ballots and by is-master-down-by-addr; both use the same {@link Vote}. A step that casts
 * a vote starts with {@link Effect.Persist}.
 *
 * <p>Differences from Redis:
 *
 * <ul>
 *   <li>A candidate that can no longer win aborts immediately. If nobody has won, it retries after a short delay, instead
 *       of twice the failover-timeout.
 *   <li>A voter's back-off is shortened if the candidate that it voted for goes down.
 *   <li>A sentinel that knows of a recent candidate votes for it instead of starting another election.
 *   <li>Sentinels start elections in run ID order, so split votes are rare.
 * </ul>
 */
final class Election {

    /** The delay before starting an election, for each live sentinel with a smaller run ID. */
    private static final long STAGGER_MS = 100;

    private Election() {}

    // ------------------------------------------------------------------ voting

    static void newEpoch(StepContext t, Master master, long epoch) {
        t.state = t.state.at(epoch);
        t.save();
        t.report(Effect.Level.WARNING, "+new-epoch", master, String.valueOf(epoch));
    }

    /**
     * Votes for the candidate. Does not vote if this sentinel has a vote or a configuration for this master in the same
     * or a later epoch, cannot persist the vote, or is in quorum mode. {@link Master#vote()} of the result is the vote in effect.
     *
     * <p>Redis also refuses epochs below its current epoch. All masters share that epoch, so concurrent failovers would
     * block each other. Safety only requires that each master's own epochs increase.
     */
    static Master vote(StepContext t, Master before, long epoch, String candidate) {
        Master master = before;
        if (epoch > t.state.currentEpoch()) {
            newEpoch(t, master, epoch);
        }
        // A second vote in an epoch could elect two leaders, and so could a vote that a restart forgets. An epoch with
        // a configuration is already decided. In quorum mode, only the Raft group may promote.
        if (master.vote().epoch() >= epoch
                || master.configEpoch() >= epoch
                || t.state.unsaved() != null
                || master.quorum() != null) {
            return master;
        }
        master = master.with(new Vote(candidate, epoch));
        t.save();
        t.report(Effect.Level.WARNING, "+vote-for-leader", master, candidate + " " + epoch);
        t.act(new Effect.CastBallot(master.name(), epoch, t.state.myId(), candidate));
        return candidate.equals(t.state.myId()) ? master : backOff(t, master, before.vote());
    }

    /**
     * Backs off after a vote for another candidate, and aborts this sentinel's own candidacy in an older epoch. The
     * back-off is longer than {@link FailoverSteps#mandateMs}, so this sentinel's next attempt cannot overlap the
     * leader's promotion command. Repeated vote requests do not extend a running back-off.
     */
    private static Master backOff(StepContext t, Master before, Vote lastVote) {
        Master master = before;
        Failover failover = master.failover();
        if (failover.state() == State.WAIT_START
                || failover.state() == State.SELECT_SLAVE
                || failover.state() == State.SEND_SLAVEOF_NOONE) {
            t.warn("-failover-abort-not-elected", master);
            master = FailoverSteps.abort(t, master, 0, 0);
            failover = master.failover();
        }
        boolean ownRetry = lastVote.leader() == null || t.state.myId().equals(lastVote.leader());
        if (failover.notBeforeMs() <= t.now() || ownRetry) {
            failover = failover.notBefore(t.now() + 2 * electionMs(t, master) + t.at.random(Rules.MAX_DESYNC_MS));
        }
        return master.with(failover);
    }

    /** Returns how long a candidate waits for votes. */
    static long electionMs(StepContext t, Master master) {
        return Math.min(t.rules.ms(Timer.ELECTION_TIMEOUT), master.settings().failoverTimeoutMs());
    }

    /** Processes a ballot from the Hazelcast map. A sentinel's vote for itself also requests votes from the others. */
    static void ballot(StepContext t, Event.BallotSeen event) {
        Master master = t.master(event.master());
        KnownSentinel voter = master == null ? null : master.sentinels().get(event.voter());
        if (master == null || voter == null) {
            return; // This sentinel's own ballot, or one from an unknown sentinel.
        }
        if (event.epoch() > t.state.currentEpoch()) {
            newEpoch(t, master, event.epoch());
        }
        // Votes have two carriers, so an old ballot can arrive after a newer vote.
        if (event.epoch() > voter.votedEpoch()) {
            master = master.with(voter.voted(event.leader(), event.epoch(), t.now()));
        }
        // A ballot does not contain the master's address, so vote only if this sentinel also sees the master as down.
        // The candidate also sends is-master-down-by-addr, which has the address and covers the other cases.
        boolean candidature = event.voter().equals(event.leader());
        if (candidature && master.node().health().down() && !t.state.tilt()) {
            master = vote(t, master, event.epoch(), event.leader());
        }
        t.put(master);
    }

    // ------------------------------------------------------------------ starting an election

    static Master startIfNeeded(StepContext t, Master before) {
        Master master = before;
        Failover failover = master.failover();
        boolean handedOver = Selection.handedOverTo(t, master) != null;
        if (failover.inProgress()) {
            return master;
        }
        // One sentinel's suspicion may be its own network's fault, so an election needs ODOWN. After a handover the
        // roles have already changed, and only a leader can announce that.
        if (!master.down().down() && !handedOver) {
            return failover.blockedReasons() == null ? master : master.with(failover.blockedReasons(null));
        }
        String unsaved = t.state.unsaved();
        if (unsaved != null) {
            if (!unsaved.equals(failover.blockedReasons())) {
                t.log("Not voting to replace the " + t.name(master) + ", because a vote that is not saved could elect"
                        + " two masters. The failover needs a majority of sentinels that can write their configuration"
                        + " files. This one cannot: " + unsaved);
            }
            return master.with(failover.blockedReasons(unsaved));
        }
        String leader = master.vote().leader();
        // Give the leader a full election timeout. Otherwise, with an asymmetric partition, two sentinels would keep
        // preempting each other.
        boolean hadItsTime = t.now() >= failover.notBeforeMs() - electionMs(t, master);
        boolean leaderGone = hadItsTime && FailureDetection.isDown(master, leader);
        // The leader that this sentinel voted for may still be promoting a replica.
        if (t.now() < failover.notBeforeMs() && !leaderGone) {
            return logDelay(t, master);
        }
        if (awaitsRival(t, master)) {
            return master; // A second leader would promote a second replica.
        }
        long sinceMs = handedOver ? master.node().roleSinceMs() : master.down().downSinceMs();
        for (KnownSentinel sentinel : master.sentinels()) {
            // The sentinel that requested a handover would have announced it by now, so it may have failed.
            if (sentinel.runId().equals(sentinel.votedLeader())
                    && !(handedOver && sentinel.votedMs() - sinceMs < Selection.HANDOVER_SETTLED_MS / 2)
                    && t.at.since(sentinel.votedMs()) < Rules.MAX_DESYNC_MS
                    && sentinel.votedEpoch() > Math.max(master.vote().epoch(), master.configEpoch())
                    && !sentinel.health().down()) {
                return vote(t, master, sentinel.votedEpoch(), sentinel.runId());
            }
        }
        if (t.at.since(sinceMs) < staggerMs(t, master)) {
            return master;
        }
        // A failover cannot help if no replica would serve better than the master.
        boolean hasCandidate = handedOver || ReplicationCycle.mayRestoreMaster(t, master);
        String reasons = hasCandidate ? null : FailoverViability.reasonsAgainstAll(t, master);
        if (reasons == null
                && failover.blockedReasons() != null
                && master.node().link().pingError() != null) {
            // The master may have recovered together with its replicas, as when they share a disk. Wait for its next
            // reply.
            return master.with(failover.blockedReasons(null).notBefore(t.now() + t.rules.ms(Timer.PING_PERIOD)));
        }
        if (reasons == null) {
            if (handedOver) {
                HandoverSteps.reportPlanned(t, master);
            }
            return start(t, master, false);
        }
        return reasons.equals(failover.blockedReasons()) ? master : FailoverViability.report(t, master, reasons);
    }

    /**
     * Returns whether a rival has won this sentinel's last election, or can still win it with the outstanding votes, and needs
     * more time. The loser then waits as long as the rival's voters do.
     */
    private static boolean awaitsRival(StepContext t, Master master) {
        long epoch = master.failover().epoch();
        if (master.vote().epoch() != epoch || master.configEpoch() >= epoch) {
            return false;
        }
        long elapsedMs = t.at.since(master.failover().startedMs());
        for (KnownSentinel rival : master.sentinels()) {
            int votes = 0;
            int outstanding = 0;
            for (KnownSentinel voter : master.sentinels()) {
                votes += voter.votedEpoch() == epoch && rival.runId().equals(voter.votedLeader()) ? 1 : 0;
                outstanding += voter.votedEpoch() < epoch && !voter.health().down() ? 1 : 0;
            }
            // A sentinel that has not voted within the election's time may be unable to.
            outstanding = elapsedMs > electionMs(t, master) ? 0 : outstanding;
            long allowedMs = (rival.health().down() ? 1 : 2) * electionMs(t, master);
            if (votes > 0 && votes + outstanding >= neededVotes(master) && elapsedMs < allowedMs) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the delay before the next attempt after a split vote. The candidates retry in run ID order, two voting times apart,
     * so that the first one's request arrives before the second one starts, however slow the disks are.
     */
    static long retryDelayMs(StepContext t, Master master, boolean timedOut) {
        // A timeout does not show how long a vote takes.
        return rank(t, master)
                * (timedOut
                        ? electionMs(t, master) / 4
                        : 2 * t.at.since(master.failover().startedMs()));
    }

    /**
     * Returns this sentinel's stagger delay, based on its run ID rank. All sentinels detect a failure at almost the
     * same time; without the delay, they would all start an election and split the vote.
     */
    static long staggerMs(StepContext t, Master master) {
        return rank(t, master) * STAGGER_MS;
    }

    /** Returns the number of live sentinels with a smaller run ID. */
    private static long rank(StepContext t, Master master) {
        int before = 0;
        for (KnownSentinel sentinel : master.sentinels()) {
            if (!sentinel.health().down() && sentinel.runId().compareTo(t.state.myId()) < 0) {
                before++;
            }
        }
        return before;
    }

    /** Starts a failover: increments the epoch and votes for this sentinel. */
    static Master start(StepContext t, Master before, boolean forced) {
        long epoch = t.state.currentEpoch() + 1;
        newEpoch(t, before, epoch);
        t.warn("+try-failover", before);
        Master master =
                before.with(Failover.start(epoch, forced, before.failover().attempts(), t.now()));
        master = vote(t, master, epoch, t.state.myId());
        return FailureDetection.ask(t, master, true);
    }

    private static Master logDelay(StepContext t, Master master) {
        Failover failover = master.failover();
        long delayMs = failover.notBeforeMs() - t.now();
        if (failover.delayLogged() || delayMs <= Rules.MAX_DESYNC_MS) {
            return master;
        }
        String date = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(Instant.ofEpochMilli(t.at.wallMs() + delayMs));
        t.log("Next failover delay: I will not start a failover before " + date);
        return master.with(failover.logged());
    }

    // ------------------------------------------------------------------ counting votes

    /** The state of an election from the candidate's point of view. */
    enum Tally {
        /** The candidate has enough votes. */
        WON,
        /** The candidate needs more votes and can still win. */
        OPEN,
        /** The candidate cannot get enough votes, or a newer epoch superseded the election. */
        LOST
    }

    private static int neededVotes(Master master) {
        // Any two majorities share a voter, so an epoch has one leader. The quorum can only raise that number.
        return Math.max(master.majority(), master.settings().quorum());
    }

    /**
     * Returns false for a planned failover of a live master. Its voters would back off, Redis's for twice the failover-timeout,
     * even if it changed nothing. The master itself serializes concurrent handovers.
     */
    static boolean needsVotes(Master master) {
        return !master.failover().forced() || master.node().health().down();
    }

    /** A coordinated failover proceeds once enough sentinels have replied that the master is up. */
    private static Tally consent(Master master) {
        int agreeing = 1;
        for (KnownSentinel sentinel : master.sentinels()) {
            agreeing += sentinel.answeredMs() >= master.failover().startedMs() && !sentinel.masterDown() ? 1 : 0;
        }
        return !master.failover().coordinated() || agreeing >= neededVotes(master) ? Tally.WON : Tally.OPEN;
    }

    static Tally tally(StepContext t, Master master) {
        if (!needsVotes(master)) {
            return consent(master);
        }
        long epoch = master.failover().epoch();
        String me = t.state.myId();
        int mine = 0;
        int undecided = 0;
        if (master.vote().epoch() == epoch && me.equals(master.vote().leader())) {
            mine++;
        }
        for (KnownSentinel sentinel : master.sentinels()) {
            if (sentinel.votedEpoch() == epoch && me.equals(sentinel.votedLeader())) {
                mine++;
            } else if (sentinel.votedEpoch() < epoch) {
                undecided++;
            }
        }
        int needed = neededVotes(master);
        if (mine >= needed) {
            return Tally.WON;
        }
        // Ending a hopeless election at once lets the next one start without waiting for the timeout.
        boolean superseded = master.configEpoch() >= epoch || master.vote().epoch() > epoch;
        return superseded || mine + undecided < needed ? Tally.LOST : Tally.OPEN;
    }
}
