package dev.vedette.controller.agent;

/**
 * Connects a master's committed offset to the replies that wait for it, and gives up on those that wait too long. A subclass supplies the
 * change stream and the connections.
 */
public abstract class CommitGate implements Store.Replies {

    private final ReplyRounds rounds;

    /** The end of the first round that timed out and is still uncommitted, or -1. */
    private long overdueOffset = -1;

    private long overdueSinceMillis;
    private long requested;
    private boolean readsOverdue;

    protected CommitGate(ReplyRounds rounds) {
        this.rounds = rounds;
    }

    /** Returns the end of the change stream. */
    protected abstract long offset();

    /** Starts the change stream, if this server has had no replica yet. */
    protected abstract void keepStream();

    /** Appends REPLCONF GETACK to the change stream. */
    protected abstract void requestAcks();

    /** Sends REPLCONF CONFIRM to the replicas, outside the change stream. */
    protected abstract void requestConfirmation(long number);

    /** Sends the output of committed rounds, and closes the connections with output in discarded rounds. */
    protected abstract void recheckOutput();

    protected abstract void warn(String line);

    /** Closes the open rounds, and sends their requests to the replicas. Call between commands, with the stream open. */
    public void closeRounds(long nowMillis) {
        long offset = offset();
        long number = rounds.closeConfirmation(offset, nowMillis);
        if (number != 0) {
            requested = number;
            requestConfirmation(number);
        }
        if (rounds.isCommitDue()) {
            requestAcks();
            // Without a new request, older acknowledgements must not commit the round.
            rounds.close(Math.max(offset + 1, offset()), nowMillis);
        }
    }

    @Override
    public long requestedConfirmation() {
        return requested;
    }

    @Override
    public long awaitedConfirmation() {
        return rounds.awaitedConfirmation();
    }

    @Override
    public boolean awaits(long confirmation) {
        return rounds.state(0, confirmation) == ReplyRounds.State.WAITING;
    }

    @Override
    public boolean areHeld() {
        return rounds.isEnabled();
    }

    @Override
    public void hold() {
        keepStream();
        rounds.enable();
    }

    @Override
    public void release(long committedOffset, long confirmed) {
        if (committedOffset >= overdueOffset) {
            overdueOffset = -1;
        }
        if (rounds.commit(committedOffset, confirmed)) {
            readsOverdue = false;
            recheckOutput();
        }
    }

    @Override
    public void expire(long nowMillis) {
        expireReads(nowMillis);
        long offset = rounds.discardUntil(nowMillis - timeoutMs());
        if (offset < 0) {
            return;
        }
        if (overdueOffset < 0) {
            overdueOffset = offset;
            overdueSinceMillis = nowMillis - timeoutMs();
            warn("Offset " + offset + " was not committed within write-quorum-timeout. Closing the clients that"
                    + " wait for it; their commands may or may not take effect.");
        }
        recheckOutput();
    }

    private void expireReads(long nowMillis) {
        if (!rounds.discardConfirmationsUntil(nowMillis - timeoutMs())) {
            return;
        }
        if (!readsOverdue) {
            readsOverdue = true;
            warn("The replicas did not confirm this master's role within write-quorum-timeout. Closing the clients"
                    + " whose reads wait for that.");
        }
        recheckOutput();
    }

    @Override
    public long overdueMs(long nowMillis) {
        return overdueOffset < 0 ? 0 : nowMillis - overdueSinceMillis;
    }

    @Override
    public void stop(boolean discard) {
        overdueOffset = -1;
        if (rounds.isEnabled()) {
            rounds.disable(discard);
            recheckOutput();
        }
    }
}
