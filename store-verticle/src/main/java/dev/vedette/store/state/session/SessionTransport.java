package dev.vedette.store.state.session;

import dev.vedette.commands.Args;
import org.jspecify.annotations.Nullable;

/** The transport of a session: a socket, or a byte array in tests. Thread: the store's event loop. */
public interface SessionTransport {

    /** Sends the session's buffered replies no later than the end of this event-loop iteration. */
    void flushSoon();

    /** Stops reading commands, and closes the connection once the pending output has been sent. */
    void closeAfterFlush();

    /**
     * Like {@link #closeAfterFlush}, but discards input until the peer closes its side. The kernel resets a closed socket that
     * has input, and drops its unsent replies. The caller must bound the wait with {@link #closeNow}.
     */
    default void halfCloseAfterFlush() {
        closeAfterFlush();
    }

    /** Keeps the connection of a session that is closing open, until one of the other methods closes it. */
    default void delayClose() {}

    /** Closes the connection immediately. */
    void closeNow();

    /** Resumes processing commands after the session was blocked or paused. */
    void resume();

    /** Returns the peer's {@code ip:port}, or a Unix socket's path followed by {@code :0}. */
    String remoteAddress();

    /** Returns the local {@code ip:port}. */
    String localAddress();

    /** Returns the number of output bytes that the kernel has not yet accepted. */
    default long pendingOutputBytes() {
        return 0;
    }

    /** Like {@link #pendingOutputBytes}, for memory accounting. May overestimate by a kilobyte if that is cheaper. */
    default long heldOutputBytes() {
        return pendingOutputBytes();
    }

    /**
     * Queues a message that has many receivers, without copying it on this thread. Call {@link #flushSoon} afterwards.
     *
     * @param message an immutable RESP2 array
     * @return false if the message was not queued, in which case the caller must write it to the session's replies
     */
    default boolean share(byte[] message) {
        return false;
    }

    /** Returns the number of bytes received but not yet executed. */
    default long pendingInputBytes() {
        return 0;
    }

    /** Returns the memory used by unexecuted requests: {@link #pendingInputBytes} plus spare buffer capacity. */
    default long heldInputBytes() {
        return pendingInputBytes();
    }

    /** Returns the part of {@link #heldInputBytes} that is long arguments, which are off-heap. */
    default long pagedInputBytes() {
        return 0;
    }

    /**
     * Returns whether the session's commands are running in an event-loop task instead of an I/O handler. Only a task
     * may run nested event-loop iterations.
     */
    default boolean isInTask() {
        return false;
    }

    /**
     * Defers the current scripting command to an event-loop task, which runs once Lua is initialized. Call before the
     * command has any effect. Returns false if no deferral is needed or possible, in which case the command proceeds.
     */
    default boolean moveToTask() {
        return false;
    }

    /** Called after each command of a transaction from the master or the AOF, to check its reply for an error. */
    default void checkReply(Args args) {}

    /** Returns the time that the running command stores as the current one, or -1 if it replays a command whose time was not logged. */
    default long writeTimeMillis(long nowMillis) {
        return nowMillis;
    }

    /** Called after the reply to a write that the AOF has yet to confirm. The write ends at that stream sequence number. */
    default void replyAwaitsDisk(long sequence) {}

    /** Returns the file descriptor for CLIENT LIST, or -1. */
    default int descriptor() {
        return -1;
    }

    /**
     * Removes the store's handlers from the socket so that the replication verticle can take it over (PSYNC).
     *
     * @return the socket and any input read past the current command, or null if there is no socket
     */
    default @Nullable HandedOver handOver() {
        return null;
    }

    /** See {@link #handOver}. */
    record HandedOver(io.vertx.core.net.NetSocket socket, io.vertx.core.buffer.Buffer unread) {}
}
