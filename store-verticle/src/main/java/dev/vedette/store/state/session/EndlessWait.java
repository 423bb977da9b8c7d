package dev.vedette.store.state.session;

/**
 * A wait without a timeout. It ends only when the code that blocked the client unblocks it, or when the client
 * disconnects.
 */
public class EndlessWait implements Session.Wait {

    @Override
    public final long deadlineMillis() {
        return Long.MAX_VALUE;
    }

    @Override
    public final void timedOut(Session session) {}

    @Override
    public final void cancel(Session session) {}
}
