package dev.vedette.store.extension;

import java.util.function.Consumer;

/** The reply of a command whose handler has returned. Its client runs no further commands meanwhile. Thread: the event loop. */
public interface DeferredReply {

    /** Returns false once the client has disconnected or was unblocked. Thread-safe. */
    boolean isWanted();

    /**
     * Writes the reply if it is still wanted, and lets the client continue. In quorum mode, the reply waits for a commit, and
     * during a failover the consumer runs later. So the consumer must not read keys or views.
     */
    void complete(Consumer<ReplyWriter> reply);
}
