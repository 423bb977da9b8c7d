package dev.vedette.store.control;

import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.gate.CommitRounds;
import dev.vedette.store.instance.Instance;
import java.lang.System.Logger.Level;

/** Connects a master's committed offset to the replies that wait for it, and gives up on those that wait too long. */
final class Commits {

    private final Instance instance;
    private final Dataset dataset;
    private final CommitRounds rounds;

    /** The end of the first round that timed out and is still uncommitted, or -1. */
    private long overdueOffset = -1;

    private long overdueSinceMillis;

    Commits(Instance instance, Dataset dataset, CommitRounds rounds) {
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

    /** Releases the replies up to the committed offset. */
    void advance(long committedOffset) {
        if (committedOffset >= overdueOffset) {
            overdueOffset = -1;
        }
        if (rounds.commit(committedOffset)) {
            dataset.gate.advance();
        }
    }

    long timeoutMillis() {
        return instance.config.getLong("write-quorum-timeout");
    }

    /** Closes the connections whose replies have waited for {@code write-quorum-timeout}. */
    void expire(long nowMillis) {
        long offset = rounds.discardUntil(nowMillis - timeoutMillis());
        if (offset < 0) {
            return;
        }
        if (overdueOffset < 0) {
            overdueOffset = offset;
            overdueSinceMillis = nowMillis - timeoutMillis();
            instance.log.log(
                    Level.WARNING,
                    "Offset " + offset + " was not committed within write-quorum-timeout. Closing the clients that"
                            + " wait for it; their commands may or may not take effect.");
        }
        dataset.gate.advance();
    }

    /** Returns for how long a round that has timed out has been uncommitted, or 0 if there is none. */
    long overdueMillis(long nowMillis) {
        return overdueOffset < 0 ? 0 : nowMillis - overdueSinceMillis;
    }

    /** Stops holding replies. Those that still wait are discarded with their connections, or else sent. */
    void stop(boolean discard) {
        overdueOffset = -1;
        if (rounds.isEnabled()) {
            rounds.disable(discard);
            dataset.gate.advance();
        }
    }
}
