package dev.vedette.store.sharding.migration;

import dev.vedette.store.command.BlockedClients;
import dev.vedette.store.command.Call;
import dev.vedette.store.state.session.Replies;
import dev.vedette.store.state.session.Session;
import java.util.function.Consumer;

/** Blocks a client until its command has an outcome. Only the first outcome is sent, and none after a disconnection. */
final class DeferredReply implements Session.Wait {

    private final Session session;
    private final BlockedClients blocked;
    private final long deadlineMillis;

    /** @param deadlineMillis the time at which to report that the voters did not commit, or {@link Long#MAX_VALUE} */
    private DeferredReply(Call call, long deadlineMillis) {
        session = call.session();
        blocked = call.dispatcher().blocked();
        this.deadlineMillis = deadlineMillis;
    }

    /** Blocks the call's client, which must be allowed to block, and returns the handle for its reply. */
    static DeferredReply of(Call call, long deadlineMillis) {
        DeferredReply reply = new DeferredReply(call, deadlineMillis);
        call.waitFor(reply);
        return reply;
    }

    /** Call between commands. */
    void send(Consumer<Replies> reply) {
        if (session.waiting() == this) {
            reply.accept(session.replies());
            blocked.endWait(session);
        }
    }

    /** Call between commands. */
    void fail(String error) {
        if (session.waiting() == this) {
            blocked.endWait(session, error);
        }
    }

    @Override
    public long deadlineMillis() {
        return deadlineMillis;
    }

    @Override
    public void timedOut(Session client) {
        client.replies()
                .error("CLUSTERDOWN The change was not committed in time. Check that a majority of the voters is"
                        + " reachable; the change may still take effect.");
    }

    @Override
    public void cancel(Session client) {}
}
