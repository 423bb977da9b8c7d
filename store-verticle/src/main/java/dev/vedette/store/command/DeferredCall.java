package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.Session;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A command that replies after its handler has returned. Only the first outcome is sent, and none once the client has
 * disconnected or was unblocked. Thread: the event loop.
 */
@ApiStatus.Internal
public class DeferredCall implements DeferredReply, Session.Wait {

    /** The work that the client waits for. */
    public enum Work {
        /** The reply needs no commit. Only the handler's time counts as the command's duration. */
        ADMIN,
        /** Like {@link #ADMIN}, and the only wait that continues when the server becomes a replica. */
        ADMIN_IN_ANY_ROLE,
        /** The reply may be based on uncommitted writes, so it waits for a commit. */
        READ,
        /** Completion ends a unit of the change stream, so it must happen between commands. */
        WRITE
    }

    /** A longer reply of EXEC is sent without being held. */
    private static final int HELD_BYTES_MAX = 4 << 20;

    protected final Session session;
    final Command command;
    final Work work;
    /** The arguments for the slow log, or null if the duration was recorded when the handler returned. */
    final @Nullable Args args;

    private final BlockedClients blocked;
    private final boolean inTransaction;
    private final long startNanos = System.nanoTime();
    private long deadlineMillis = Long.MAX_VALUE;
    private String timeoutError = "UNBLOCKED client unblocked via CLIENT UNBLOCK";
    private byte @Nullable [] execReply;
    private volatile boolean wanted = true;

    /** The client is not blocked until {@link Call#waitFor}. */
    public DeferredCall(Call call, Work work) {
        this.work = work;
        session = call.session();
        command = call.command();
        args = work == Work.READ || work == Work.WRITE ? call.args().copy() : null;
        blocked = call.dispatcher().blocked();
        inTransaction = call.inTransaction();
    }

    /** Sets a deadline and its error. Call before {@link Call#waitFor}. */
    public final void failAt(long unixMillis, String error) {
        deadlineMillis = unixMillis;
        timeoutError = error;
    }

    /** Takes EXEC's reply, from {@code start} on, out of the buffer. Success sends it, and an error replaces it. */
    public final void holdExecReply(Replies out, long start) {
        if (!out.isMuted() && out.position() - start <= HELD_BYTES_MAX) {
            execReply = out.output().copyFrom(start);
            out.truncate(start);
        }
    }

    protected final boolean holdsExecReply() {
        return execReply != null;
    }

    @Override
    public final boolean isWanted() {
        return wanted;
    }

    @Override
    public final void complete(Consumer<ReplyWriter> reply) {
        complete(null, reply);
    }

    /** Replies with the error, or with {@code success} if the error is null. */
    @SuppressWarnings("ReferenceEquality")
    public final void complete(@Nullable String error, Consumer<? super Replies> success) {
        if (wanted && session.waiting() == this) {
            wanted = false;
            blocked.complete(this, () -> write(error, success), System.nanoTime() - startNanos);
        }
    }

    /** Replies with the error, or with OK if it is null. */
    public final void finish(@Nullable String error) {
        complete(error, Replies::ok);
    }

    private void write(@Nullable String error, Consumer<? super Replies> success) {
        if (inTransaction && execReply == null) {
            return; // EXEC has already replied
        }
        if (error != null) {
            session.replies().error(error);
        } else if (execReply != null) {
            session.replies().raw(execReply, 0, execReply.length);
        } else {
            success.accept(session.replies());
        }
    }

    @Override
    public final long deadlineMillis() {
        return deadlineMillis;
    }

    @Override
    public final void timedOut(Session client) {
        write(timeoutError, Replies::ok);
    }

    @Override
    public final void cancel(Session client) {
        wanted = false;
    }

    /** Returns whether CLIENT UNBLOCK may end the wait. Work other than a read would still take effect. */
    public final boolean mayUnblock() {
        return work == Work.READ;
    }

    @Override
    public final boolean isForOwnWork() {
        return true;
    }

    @Override
    public final boolean survivesRoleChange() {
        return work == Work.ADMIN_IN_ANY_ROLE;
    }

    @Override
    public final long heldBytes() {
        return args == null ? 0 : args.heldBytes();
    }
}
