package dev.vedette.store;

import org.jetbrains.annotations.ApiStatus;

/** Callbacks from the store to the process that hosts it. Called on the store's event loop. */
public interface ServerProcess {

    /** Called when the server is listening and about to load its data. */
    void listening();

    /** Called when the server becomes a replica or a master, so that log lines can show the new role. */
    void roleChanged(boolean replica);

    /** Called when a command ran out of heap. The host decides whether the process can continue. */
    default void outOfMemory(OutOfMemoryError error) {}

    /**
     * Returns how far the time for expiry, idle times, stream IDs and TIME is ahead of the wall clock. Timeouts and
     * replication ignore it. Called for every batch of commands.
     */
    @ApiStatus.Internal
    default long dataClockOffsetMillis() {
        return 0;
    }

    /**
     * Called when the server has shut down or failed. The host must exit the process or undeploy the server.
     *
     * @param status the exit status: 0 after a graceful shutdown, 1 after a failure, 139 after DEBUG SEGFAULT
     */
    void exit(int status);
}
