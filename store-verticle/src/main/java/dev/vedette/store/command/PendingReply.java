package dev.vedette.store.command;

import dev.vedette.store.session.EndlessWait;
import dev.vedette.store.session.Session;
import org.jspecify.annotations.Nullable;

/** The reply to a command whose work goes on after its handler has returned. Thread: the event loop. */
public final class PendingReply {

    private final Session session;
    private final Dispatcher dispatcher;
    private final Session.Wait waiting = new EndlessWait();

    /** Makes the client of that call wait until {@link #complete}. */
    public PendingReply(Call call) {
        this.session = call.session();
        this.dispatcher = call.dispatcher();
        call.waitFor(waiting);
    }

    /** Answers that error, or OK for null; nothing if the client has gone. */
    public void complete(@Nullable String error) {
        if (session.waiting != waiting) {
            return;
        }
        if (error == null) {
            session.replies().ok();
            dispatcher.endWait(session);
        } else {
            dispatcher.endWait(session, error);
        }
    }
}
