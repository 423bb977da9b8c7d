package dev.vedette.store.command;

import dev.vedette.store.state.session.EndlessWait;
import dev.vedette.store.state.session.Session;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The deferred reply of a command that completes asynchronously after its handler returns. Thread: the event loop. */
@ApiStatus.Internal
public final class PendingReply {

    private final Session session;
    private final Dispatcher dispatcher;
    private final Session.Wait waiting;

    /** Blocks the call's client until {@link #complete}. */
    public PendingReply(Call call) {
        this(call, false);
    }

    /** @param changesRole true if the awaited action may make this server a replica, which then does not end the wait */
    public PendingReply(Call call, boolean changesRole) {
        this.waiting = new EndlessWait() {
            @Override
            public boolean survivesRoleChange() {
                return changesRole;
            }
        };
        this.session = call.session();
        this.dispatcher = call.dispatcher();
        call.waitFor(waiting);
    }

    /** Replies with the error, or with OK if it is null. Does nothing if the client has disconnected. */
    public void complete(@Nullable String error) {
        if (session.waiting() != waiting) {
            return;
        }
        if (error == null) {
            session.replies().ok();
            dispatcher.blocked().endWait(session);
        } else {
            dispatcher.blocked().endWait(session, error);
        }
    }
}
