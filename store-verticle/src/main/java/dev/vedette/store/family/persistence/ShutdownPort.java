package dev.vedette.store.family.persistence;

/** Callbacks through which a graceful shutdown reaches the process that hosts the store. */
@FunctionalInterface
public interface ShutdownPort {

    /**
     * Called once, on the event loop, after all data is saved; no command runs afterwards. The implementation flushes
     * pending replica output as far as possible without waiting and closes all connections. It then exits with status
     * 0, or undeploys an embedded server.
     */
    void end();

    /** Ends the server at once with the given exit status, without saving. */
    default void crash(int status) {
        end();
    }

    /** Called when a shutdown was aborted or could not save the data. The server keeps running. */
    default void cancelled() {}
}
