package dev.vedette.store.state.gate;

import dev.vedette.controller.agent.ReplyRounds;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import dev.vedette.store.state.session.Session;

/** Applies the {@link ReplyRounds} to client sessions. */
public final class CommitRounds extends ReplyRounds {

    private boolean awaitsFsync;

    /** Makes the client's buffered output wait for the open commit round. Does nothing unless enabled. */
    public void await(Session client) {
        if (isEnabled()) {
            client.awaitRound(join());
        }
    }

    /** Makes a read wait only for the changes up to the offset. The reply may be stale. */
    public void awaitChanges(Session client, long offset) {
        client.awaitRound(joinChanges(offset));
    }

    /** Sets whether an offset is committed only after this server has fsynced it. */
    public void setAwaitsFsync(boolean awaits) {
        awaitsFsync = awaits;
    }

    /** Returns whether the rounds keep every reply from showing a change that this server has not fsynced. */
    boolean coverFsync() {
        return awaitsFsync && isEnabled();
    }

    Verdict check(long round, long confirmation) {
        State state = state(round, confirmation);
        return state == State.COMMITTED ? Verdict.PASS : state == State.WAITING ? Verdict.DELAY : Verdict.DISCARD;
    }
}
