package dev.vedette.store.command;

import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.state.client.Tracking;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.state.memory.Eviction;
import dev.vedette.store.state.memory.MemoryHeadroom;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the server's state allows a command to run: memory limits, persistence errors, too few replicas,
 * replica mode, loading and busy scripts. The checks run in Redis's order, because a client sees only the first error.
 */
@ApiStatus.Internal
public final class CommandChecks {

    /** The text of {@link #heapRefusal}, after its code. */
    public static final String HEAP_FULL = "the Java heap is full (jvm_heap_max)";

    private static final String TORN =
            "MASTERDOWN This replica has applied only a part of a transaction. It serves no data until a full sync.";

    private final Instance instance;
    private final Dataset dataset;
    private final Tracking tracking;
    private final MemoryHeadroom headroom;
    private final Scripts scripts;
    private final Eviction eviction;
    private boolean outOfMemory;

    CommandChecks(
            Instance instance,
            Dataset dataset,
            Tracking tracking,
            MemoryHeadroom headroom,
            Scripts scripts,
            Eviction eviction) {
        this.instance = instance;
        this.dataset = dataset;
        this.tracking = tracking;
        this.headroom = headroom;
        this.scripts = scripts;
        this.eviction = eviction;
    }

    /** Returns the error if the configuration denies the client DEBUG, the only protected command, otherwise null. */
    @Nullable
    String protectedRefusal(Session session) {
        String allowed = instance.config.getString("enable-debug-command");
        if (allowed.equals("yes") || allowed.equals("local") && session.isLocal()) {
            return null;
        }
        return "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\", you can run it from a local"
                + " connection, otherwise you need to set this option in the configuration file, and then restart the server.";
    }

    /**
     * Returns the error that prevents the command from running, or null. Evicts keys first if needed.
     *
     * @param commandBytes the command's encoded length
     * @param anyFlags the command's flags or, for EXEC, their union with the queued commands' flags
     * @param commonFlags the intersection of the same flags
     */
    @Nullable
    String refusal(Session session, Command command, int commandBytes, long anyFlags, long commonFlags) {
        boolean write = CommandFlag.WRITE.isIn(anyFlags);
        if (session.options.has(Flag.FOLLOWS_REDIRECTS)
                && dataset.replication.isReplica()
                && (write || CommandFlag.READONLY.isIn(anyFlags) && !session.options.has(Flag.READS_FROM_REPLICA))) {
            return Errors.redirect(dataset.replication.masterHost(), dataset.replication.masterPort());
        }
        headroom.beforeCommand(
                commandBytes, CommandFlag.DENYOOM.isIn(anyFlags) || CommandFlag.MAY_REPLICATE.isIn(anyFlags));
        if (tracking.isActive()) {
            tracking.forgetKeysBeyondLimit();
        }
        outOfMemory = !scripts.isBusy()
                && (instance.settings().maxMemoryBytes > 0 && !eviction.evictIfNeeded() || headroom.isFull());
        if (outOfMemory) {
            boolean nests = session.inTransaction() && command.has(CommandFlag.OPENS_QUEUE);
            if (nests || command.isQueuedBy(session) || CommandFlag.DENYOOM.isIn(anyFlags)) {
                return Errors.OOM;
            }
        }
        if ((write || command.has(CommandFlag.HEALTH_CHECK)) && !dataset.replication.isReplica()) {
            String diskError = diskError();
            if (diskError != null) {
                return diskError;
            }
            // Sentinel judges a master by PING. Other clients are not affected, and the voters read the node's report.
            if (!write
                    && dataset.appendOnly.progress.isLate()
                    && !dataset.control.isManaged()
                    && session.isSentinel()) {
                return "MISCONF Writes to the AOF file are overdue. Check whether the disk is hung.";
            }
        }
        if (write && lacksReplicas()) {
            return Errors.NOREPLICAS;
        }
        if (write && dataset.replication.isReplica() && instance.settings().replicaReadOnly) {
            return Errors.READONLY;
        }
        if (write && dataset.appendOnly.writeError() != null) {
            return aofError();
        }
        if (session.inPubSubMode() && !command.has(CommandFlag.ALLOW_SUBSCRIBED)) {
            return "ERR Can't execute '" + command.fullName()
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context";
        }
        if (isStale() && !CommandFlag.STALE.isIn(commonFlags)) {
            return Errors.MASTERDOWN;
        }
        if (isTorn() && (dependsOnData(anyFlags) || CommandFlag.RUNS_SCRIPTS.isIn(anyFlags))) {
            return TORN;
        }
        if (dataset.persistence.load.isBlocking() && !CommandFlag.LOADING.isIn(commonFlags)) {
            return Errors.LOADING;
        }
        if (dataset.persistence.load.isAsync() && CommandFlag.NO_ASYNC_LOADING.isIn(anyFlags)) {
            return Errors.LOADING;
        }
        if (dataset.control.refusal() != null && dependsOnData(anyFlags) && !runsWithoutRole(command)) {
            return dataset.control.refusal();
        }
        String ofSite = dependsOnData(anyFlags) && !command.has(CommandFlag.LOADING)
                ? dataset.control.site.refusal(write && !command.has(CommandFlag.FOLLOWS_MAP))
                : null;
        if (ofSite != null) {
            return ofSite;
        }
        if (scripts.isBusy() && !command.has(CommandFlag.ALLOW_BUSY)) {
            return scripts.busyError();
        }
        if (session.kind() == Session.Kind.REPLICA && (mayReplicate(anyFlags) || CommandFlag.READONLY.isIn(anyFlags))) {
            return "ERR Replica can't interact with the keyspace";
        }
        return null;
    }

    /** Unlike {@link #mayReplicate}, excludes commands such as PUBLISH, which change no data. */
    static boolean mayWrite(long flags) {
        return CommandFlag.WRITE.isIn(flags) || CommandFlag.RUNS_SCRIPTS.isIn(flags) && mayReplicate(flags);
    }

    static boolean mayReplicate(long flags) {
        return (flags & (CommandFlag.WRITE.bit() | CommandFlag.MAY_REPLICATE.bit())) != 0;
    }

    /** Returns whether the command changes the replicated data, or has a reply that depends on it. */
    static boolean dependsOnData(long flags) {
        return mayReplicate(flags) || CommandFlag.READONLY.isIn(flags) || CommandFlag.SHOWS_DATA.isIn(flags);
    }

    /**
     * A restarted master whose cluster no longer exists never gets its role, but CLUSTER RESET needs it to be empty. With a
     * write quorum, the other nodes may rely on its data.
     */
    boolean emptiesClusterNode(Command command) {
        return command.has(CommandFlag.EMPTIES_NODE)
                && instance.config.getBool("cluster-enabled")
                && !dataset.control.hasWriteQuorum();
    }

    private boolean runsWithoutRole(Command command) {
        return command.has(CommandFlag.ALLOW_NO_ROLE)
                || command.has(CommandFlag.COUNTS_OWN_DATA) && dataset.control.awaitsClusterRole()
                || emptiesClusterNode(command);
    }

    /** Evicts keys before a command from the master. It runs even if that fails, or the replica would diverge. */
    void evictForMaster() {
        if (instance.settings().maxMemoryBytes > 0 && !dataset.persistence.load.isBlocking()) {
            eviction.evictIfNeeded();
        }
    }

    /**
     * Returns the error for a command that would overflow the heap, or null. This is the only memory check for the commands of a master
     * or the AOF, and within a running script or transaction.
     *
     * @param queued whether the command is about to be queued, which takes memory even for a deletion
     */
    public @Nullable String heapRefusal(Session session, long flags, boolean queued) {
        boolean fromMaster = session.kind() == Session.Kind.MASTER;
        boolean grows = CommandFlag.DENYOOM.isIn(flags) || (fromMaster && CommandFlag.RUNS_SCRIPTS.isIn(flags));
        return (grows || queued) && headroom.isHeapExhausted(fromMaster) ? "OOM " + HEAP_FULL : null;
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
        return dataset.control.site.isStandby() ? dataset.control.site.refusal(true) : ownWriteRefusal();
    }

    private @Nullable String ownWriteRefusal() {
        if (dataset.replication.isReplica()) {
            return instance.settings().replicaReadOnly ? Errors.READONLY : aofError();
        }
        String diskError = diskError();
        if (diskError != null) {
            return diskError;
        }
        return lacksReplicas() ? Errors.NOREPLICAS : dataset.control.refusal();
    }

    /**
     * Returns why the server is not ready for clients, as a sentence, or null. A server that is out of memory stays
     * ready, because it must still receive the commands that free memory.
     */
    public @Nullable String notReadyReason() {
        if (dataset.persistence.load.isBlocking()) {
            return "The server is loading its data.";
        }
        if (dataset.extensions.indexLoad.isInProgress()) {
            return "The server is building the search indexes of its data.";
        }
        if (!dataset.control.hasJoined()) {
            return "The node has not joined a cluster that has slots.";
        }
        if (dataset.replication.isReplica() && dataset.control.refusal() != null) {
            return "The replica waits for the voters to confirm its role.";
        }
        if (!dataset.replication.isReplica()) {
            return ownWriteRefusal();
        }
        if (isTorn()) {
            return "The replica has applied only a part of a transaction, and needs a full sync.";
        }
        if (!dataset.replication.isSettled()) {
            return "The replica waits for the first synchronization with its master.";
        }
        return isStale() ? "The replica has lost its master, and replica-serve-stale-data is no." : null;
    }

    /** Returns the MISCONF error if an RDB or AOF failure blocks writes, otherwise null. */
    private @Nullable String diskError() {
        if (dataset.persistence.isSavingBroken(instance.config) && instance.settings().stopWritesOnBgsaveError) {
            return Errors.MISCONF;
        }
        return aofError();
    }

    private @Nullable String aofError() {
        String fileError = dataset.appendOnly.writeError();
        return fileError == null ? null : "MISCONF Errors writing to the AOF file: " + fileError;
    }

    /** Returns whether this replica has lost its master and is configured not to serve stale data. */
    public boolean isStale() {
        return dataset.replication.isReplica()
                && !dataset.replication.isLinkUp()
                && !instance.settings().replicaServeStaleData;
    }

    private boolean isTorn() {
        return dataset.replication.isTorn() && dataset.replication.isReplica();
    }

    private boolean lacksReplicas() {
        Settings settings = instance.settings();
        return settings.minReplicasToWrite > 0
                && settings.minReplicasMaxLagMillis > 0
                && !dataset.replication.isReplica()
                && dataset.replication.goodReplicas(instance.clock.nowMillis(), settings.minReplicasMaxLagMillis)
                        < settings.minReplicasToWrite;
    }
}
