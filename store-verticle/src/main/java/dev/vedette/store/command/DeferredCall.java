package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.state.session.Session;
import java.util.function.Consumer;

/**
 * An extension's command that replies after its handler has returned. The wait ends when the server becomes a replica, because
 * the reply may be based on writes that were never committed.
 */
final class DeferredCall implements DeferredReply, Session.Wait {

    final Session session;
    final Command command;
    final Args args;
    private final Dispatcher dispatcher;
    private final long startNanos = System.nanoTime();
    private volatile boolean wanted = true;

    DeferredCall(Call call) {
        session = call.session();
        command = call.command();
        args = call.args().copy();
        dispatcher = call.dispatcher();
    }

    @Override
    public boolean isWanted() {
        return wanted;
    }

    @Override
    public void complete(Consumer<ReplyWriter> reply) {
        if (wanted) {
            wanted = false;
            dispatcher.blocked().complete(this, reply, System.nanoTime() - startNanos);
        }
    }

    void awaitCommit() {
        dispatcher.awaitCommit(session, command.flagBits(args));
    }

    @Override
    public long deadlineMillis() {
        return Long.MAX_VALUE;
    }

    /** Only CLIENT UNBLOCK calls this. */
    @Override
    public void timedOut(Session client) {
        client.replies().error("UNBLOCKED client unblocked via CLIENT UNBLOCK");
    }

    @Override
    public void cancel(Session client) {
        wanted = false;
    }

    @Override
    public long heldBytes() {
        return args.heldBytes();
    }
}
