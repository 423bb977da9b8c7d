package dev.vedette.store.state.client;

import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;

/** Running totals of the clients in each state, for INFO. They are current after {@link ClientBytes#settle}. */
public final class ClientCensus {

    /** The states that are counted. A client can be in several. */
    public enum State {
        REPLICA,
        SUBSCRIBED,
        WATCHING,
        POSTPONED,
        BLOCKED,
        BLOCKED_WITH_DEADLINE;

        private int bitIf(boolean applies) {
            return applies ? 1 << ordinal() : 0;
        }
    }

    private final long[] counts = new long[State.values().length];

    public long count(State state) {
        return counts[state.ordinal()];
    }

    void record(Session session) {
        Session.Wait wait = session.options.has(Flag.VOTER) ? null : session.waiting();
        move(
                session,
                State.REPLICA.bitIf(session.kind() == Session.Kind.REPLICA)
                        | State.SUBSCRIBED.bitIf(session.isSubscribed())
                        | State.WATCHING.bitIf(session.watched() != null)
                        | State.POSTPONED.bitIf(session.isPostponed())
                        | State.BLOCKED.bitIf(wait != null)
                        | State.BLOCKED_WITH_DEADLINE.bitIf(wait != null && wait.deadlineMillis() != Long.MAX_VALUE));
    }

    void forget(Session session) {
        move(session, 0);
    }

    private void move(Session session, int states) {
        int before = session.counted.replaceStates(states);
        for (int i = 0; before != states && i < counts.length; i++) {
            counts[i] += (states >> i & 1) - (before >> i & 1);
        }
    }
}
