package dev.vedette.store.replication.control;

import dev.vedette.controller.agent.Store;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.instance.Instance;
import java.lang.System.Logger.Level;

/** Connects a master's committed offset to the replies that wait for it, and gives up on those that wait too long. */
final class Commits implements Store.Replies {

    private final Instance instance;
    private final Dataset dataset;
    private final CommitRounds rounds;
    private final Roles roles;

    /** The end of the first round that timed out and is still uncommitted, or -1. */
    private long overdueOffset = -1;

    private long overdueSinceMillis;

    Commits(Instance instance, Dataset dataset, CommitRounds rounds, Roles roles) {
        this.roles = roles;
        this.instance = instance;
        this.dataset = dataset;
        this.rounds = rounds;
    }

    /** Ends the open round with a request for acknowledgements. Call between commands, with the stream open. */
    void closeRound(long nowMillis) {
        long offset = dataset.changes.offset();
        dataset.ackRequests.askAgain();
        // Without a new request, older acknowledgements must not commit the round.
        rounds.close(offset, Math.max(offset + 1, dataset.changes.offset()), nowMillis);
    }

    @Override
    public boolean areHeld() {
        return rounds.isEnabled();
    }

    @Override
    public void hold() {
        roles.keepStream();
        rounds.enable();
    }

    @Override
    public void release(long committedOffset) {
        if (committedOffset >= overdueOffset) {
            overdueOffset = -1;
        }
        if (rounds.commit(committedOffset)) {
            dataset.gate.advance();
        }
    }

    @Override
    public long timeoutMs() {
        return instance.config.getLong("write-quorum-timeout");
    }

    @Override
    public void expire(long nowMillis) {
        long offset = rounds.discardUntil(nowMillis - timeoutMs());
        if (offset < 0) {
            return;
        }
        if (overdueOffset < 0) {
            overdueOffset = offset;
            overdueSinceMillis = nowMillis - timeoutMs();
            instance.log.log(
                    Level.WARNING,
                    "Offset " + offset + " was not committed within write-quorum-timeout. Closing the clients that"
                            + " wait for it; their commands may or may not take effect.");
        }
        dataset.gate.advance();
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
            dataset.gate.advance();
        }
    }
}
