package dev.vedette.store;

import dev.vedette.store.command.CommandChecks;
import org.jspecify.annotations.Nullable;

/**
 * Decides the readiness probe. A server that is out of memory stays ready, because it must still receive the commands
 * that free memory. Runs on the store's event loop.
 */
final class Readiness {

    private Readiness() {}

    /** Returns why the server is not ready, as a sentence, or null if it is ready. */
    static @Nullable String notReadyReason(StoreServer server) {
        CommandChecks checks = server.dispatcher.checks();
        if (server.dataset.persistence.loading) {
            return "The server is loading its data.";
        }
        if (!server.dataset.replication.isReplica()) {
            return checks.writeRefusal();
        }
        if (!server.dataset.replication.isSettled) {
            return "The replica waits for the first synchronization with its master.";
        }
        return checks.isStale() ? "The replica has lost its master, and replica-serve-stale-data is no." : null;
    }
}
