package dev.vedette.store.state.session;

import org.jspecify.annotations.Nullable;

/** A wait that a queued command may begin inside EXEC. It can hold back the reply of the whole transaction. */
public abstract class DeferredExec implements Session.Wait {

    /** A longer reply is sent without being held. */
    public static final int HELD_BYTES_MAX = 4 << 20;

    private byte @Nullable [] execReply;

    /** Takes the bytes from {@code start} on out of the buffer. */
    public final void holdExecReply(Replies out, long start) {
        execReply = out.output().copyFrom(start);
        out.truncate(start);
    }

    protected final boolean holdsExecReply() {
        return execReply != null;
    }

    /** Writes the held reply, or the error in its place. Writes nothing if the reply was sent without being held. */
    protected final void writeExecReply(Replies out, @Nullable String error) {
        if (execReply != null && error != null) {
            out.error(error);
        } else if (execReply != null) {
            out.raw(execReply, 0, execReply.length);
        }
    }
}
