package dev.vedette.store.command;

import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.store.session.Session;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the server's state allows a command to run: memory limits, persistence errors, too few replicas,
 * replica mode, loading and busy scripts. The checks run in Redis's order, because a client sees only the first error.
 */
public final class CommandChecks {

    private final ServerState server;
    private final Scripts scripts;
    private final Eviction eviction;
    private boolean outOfMemory;

    CommandChecks(ServerState server, Scripts scripts, Eviction eviction) {
        this.server = server;
        this.scripts = scripts;
        this.eviction = eviction;
    }

    /**
     * Returns the error if the configuration denies the client this protected command (DEBUG or MODULE), otherwise
     * null.
     */
    @Nullable
    String protectedRefusal(Session session, Command command) {
        boolean debug = command.name().equals("debug");
        String allowed = server.config.getString(debug ? "enable-debug-command" : "enable-module-command");
        if (allowed.equals("yes") || allowed.equals("local") && session.isLocal()) {
            return null;
        }
        return "ERR " + command.name().toUpperCase(Locale.ROOT) + " command not allowed. If the enable-"
                + command.name()
                + "-command option is set to \"local\", you can run it from a local connection, otherwise you need to set"
                + " this option in the configuration file, and then restart the server.";
    }

    /** Returns whether the command runs immediately inside MULTI instead of being queued. */
    static boolean runsInsideMulti(Command command) {
        return switch (command.name()) {
            case "exec", "discard", "multi", "watch", "quit", "reset" -> true;
            default -> false;
        };
    }

    /**
     * Returns the error that prevents the command from running, or null. Evicts keys first if needed.
     *
     * @param commandBytes the command's encoded length
     * @param anyFlags the command's flags or, for EXEC, their union with the queued commands' flags
     * @param commonFlags the intersection of the same flags
     */
    @Nullable
    String refusal(
            Session session,
            Command command,
            int commandBytes,
            long anyFlags,
            long commonFlags,
            boolean write,
            boolean mayReplicate) {
        outOfMemory = !scripts.isBusy()
                && (server.settings.maxMemoryBytes > 0 && !eviction.evictIfNeeded()
                        || server.room.isFull(commandBytes));
        if (outOfMemory) {
            boolean queues = session.inTransaction()
                    && (!runsInsideMulti(command) || command.name().equals("multi"));
            if (queues || (anyFlags & CommandFlag.DENYOOM.bit()) != 0) {
                return Errors.OOM;
            }
        }
        if (server.tracking.isActive()) {
            server.tracking.forgetKeysBeyondLimit();
        }
        if ((write || command.name().equals("ping")) && !server.replication.isReplica()) {
            String diskError = diskError();
            if (diskError != null) {
                return diskError;
            }
        }
        if (write && lacksReplicas()) {
            return Errors.NOREPLICAS;
        }
        if (write && server.replication.isReplica() && server.settings.replicaReadOnly) {
            return Errors.READONLY;
        }
        if (write && server.appendOnly.writeError != null) {
            return aofError();
        }
        if (session.inPubSubMode() && !allowedInPubSub(command)) {
            return "ERR Can't execute '" + command.fullName()
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context";
        }
        if (isStale() && (commonFlags & CommandFlag.STALE.bit()) == 0) {
            return Errors.MASTERDOWN;
        }
        if (server.persistence.loading && (commonFlags & CommandFlag.LOADING.bit()) == 0) {
            return Errors.LOADING;
        }
        if (server.persistence.asyncLoading && (anyFlags & CommandFlag.NO_ASYNC_LOADING.bit()) != 0) {
            return Errors.LOADING;
        }
        if (scripts.isBusy() && !command.has(CommandFlag.ALLOW_BUSY)) {
            return scripts.busyError();
        }
        if (session.kind == Session.Kind.REPLICA && (mayReplicate || (anyFlags & CommandFlag.READONLY.bit()) != 0)) {
            return "ERR Replica can't interact with the keyspace";
        }
        return null;
    }

    /** Returns whether memory was exhausted when the current command arrived. */
    public boolean isOutOfMemory() {
        return outOfMemory;
    }

    /** Restores the current command's out-of-memory state after nested commands of other clients. */
    void setOutOfMemory(boolean wasOut) {
        outOfMemory = wasOut;
    }

    /** Returns the error that currently prevents all writes, or null if writes are allowed. */
    public @Nullable String writeRefusal() {
        if (server.replication.isReplica()) {
            return server.settings.replicaReadOnly ? Errors.READONLY : aofError();
        }
        String diskError = diskError();
        if (diskError != null) {
            return diskError;
        }
        return lacksReplicas() ? Errors.NOREPLICAS : null;
    }

    /** Returns the MISCONF error if an RDB or AOF failure blocks writes, otherwise null. */
    private @Nullable String diskError() {
        if (server.persistence.isSavingBroken() && server.settings.stopWritesOnBgsaveError) {
            return Errors.MISCONF;
        }
        return aofError();
    }

    private @Nullable String aofError() {
        String fileError = server.appendOnly.writeError;
        return fileError == null ? null : "MISCONF Errors writing to the AOF file: " + fileError;
    }

    /** Returns whether this replica has lost its master and is configured not to serve stale data. */
    public boolean isStale() {
        return server.replication.isReplica()
                && server.replication.link != LinkState.CONNECTED
                && !server.settings.replicaServeStaleData;
    }

    private boolean lacksReplicas() {
        Settings settings = server.settings;
        return settings.minReplicasToWrite > 0
                && settings.minReplicasMaxLagMillis > 0
                && !server.replication.isReplica()
                && server.replication.goodReplicas(server.nowMillis(), settings.minReplicasMaxLagMillis)
                        < settings.minReplicasToWrite;
    }

    private static boolean allowedInPubSub(Command command) {
        return switch (command.name()) {
            case "ping",
                    "subscribe",
                    "psubscribe",
                    "ssubscribe",
                    "unsubscribe",
                    "punsubscribe",
                    "sunsubscribe",
                    "quit",
                    "reset" -> true;
            default -> false;
        };
    }
}
