package dev.vedette.store.state.gate;

import dev.vedette.controller.agent.ReplyRounds;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import dev.vedette.store.state.session.Session;

/** Applies the {@link ReplyRounds} to client sessions. */
public final class CommitRounds extends ReplyRounds {

    /** Makes the client's buffered output wait for the open round. Does nothing unless enabled. */
    public void await(Session client) {
        if (isEnabled()) {
            client.awaitRound(join());
        }
    }

    /** Makes a read wait only for the changes up to the stream's current offset. The reply may be stale. */
    public void awaitChanges(Session client, long offset) {
        client.awaitRound(joinChanges(offset));
    }

    Verdict check(long round) {
        State state = state(round);
        return state == State.COMMITTED ? Verdict.PASS : state == State.WAITING ? Verdict.DELAY : Verdict.DISCARD;
    }
}
