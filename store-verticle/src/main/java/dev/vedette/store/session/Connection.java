package dev.vedette.store.session;

import org.jspecify.annotations.Nullable;

/** What carries a session: a socket, or in tests an array. All calls on the event loop of the store. */
public interface Connection {

    /** Sends what the session's replies hold, at the latest at the end of this turn. */
    void flushSoon();

    /** Closes after what is written so far has been sent, reading no further command. */
    void closeAfterFlush();

    /** Closes at once. */
    void closeNow();

    /** Goes on with commands that waited while the session was blocked or paused. */
    void resume();

    /** {@code ip:port} of the peer, or the path of a Unix socket with {@code :0}. */
    String remoteAddress();

    /** {@code ip:port} of this end. */
    String localAddress();

    /** Bytes sent by the session and not yet taken by the kernel. */
    long pendingOutputBytes();

    /** As {@link #pendingOutputBytes}, for accounts of memory: may be a kilobyte too high where that is cheaper to know. */
    default long heldOutputBytes() {
        return pendingOutputBytes();
    }

    /**
     * Queues a message that many receive, without copying it on this thread; {@link #flushSoon} must follow.
     *
     * @param message a RESP2 array that never changes
     * @return false when nothing was done, and the message is to be written to the session's replies
     */
    default boolean share(byte[] message) {
        return false;
    }

    /** Bytes received and not yet executed. */
    long pendingInputBytes();

    /** Bytes of the heap that requests take which have not been run: {@link #pendingInputBytes} and the room around them. */
    default long heldInputBytes() {
        return pendingInputBytes();
    }

    /**
     * Whether the session's commands run in a task of the event loop, which may have a turn in their midst, rather than while
     * the loop hands out what sockets have brought.
     */
    default boolean isInTask() {
        return false;
    }

    /**
     * Asked by a command that runs scripts, before anything is done: has it given again in a task, when Lua is there. False
     * where that is so already, and where it never is.
     */
    default boolean moveToTask() {
        return false;
    }

    /** Number of the file descriptor for CLIENT LIST, or -1. */
    default int descriptor() {
        return -1;
    }

    /**
     * Gives the socket away (PSYNC): takes the store's handlers off it.
     *
     * @return the socket and what was read beyond the current command, or null where there is no socket
     */
    default @Nullable HandedOver handOver() {
        return null;
    }

    /** See {@link #handOver}. */
    record HandedOver(io.vertx.core.net.NetSocket socket, io.vertx.core.buffer.Buffer unread) {}
}
