package dev.vedette.store.sharding.migration;

import dev.vedette.store.state.instance.Instance;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Node;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** This node's record of one migration, for the status commands and the log. It outlives the migration. */
final class MigrationTask {

    /** How a migration has ended. */
    enum Result {
        COMMITTED,
        FAILED,
        CANCELLED
    }

    final Migration migration;
    final boolean export;
    final String sourceNodeId;
    final String targetNodeId;
    final long createdMillis;

    long updatedMillis;
    /** The time of the last request or reply from the other master. */
    long contactMillis;

    long keysTotal;
    long keysCopied;
    /** The bytes of changes that the target has not acknowledged. */
    long backlogBytes;
    /** For how long commands on the slots were held. */
    long pauseMillis;

    private final Instance instance;
    private final List<Runnable> endListeners = new ArrayList<>();
    private String phase = "";
    private String error = "";
    private boolean cancelled;
    private @Nullable Result result;

    MigrationTask(Instance instance, ClusterMap map, Migration migration, boolean export) {
        this.instance = instance;
        this.migration = migration;
        this.export = export;
        sourceNodeId = masterOf(map, migration.sourceShardId()).id();
        targetNodeId = masterOf(map, migration.targetShardId()).id();
        createdMillis = instance.clock.nowMillis();
        updatedMillis = createdMillis;
        contactMillis = createdMillis;
        instance.log.log(Level.INFO, this + " has begun");
    }

    static Node masterOf(ClusterMap map, String shardId) {
        return map.masterOf(Objects.requireNonNull(map.shards().get(shardId)));
    }

    void setPhase(Enum<?> value) {
        phase = value.name().toLowerCase(Locale.ROOT).replace('_', '-');
        updatedMillis = instance.clock.nowMillis();
    }

    String phase() {
        return phase;
    }

    /** Records the first cause of failure. */
    void failed(String cause) {
        if (error.isEmpty() && result == null) {
            error = cause;
        }
    }

    void cancelled() {
        cancelled |= error.isEmpty();
        failed("cancelled by a client");
    }

    /** Returns the cause of the failure, or an empty string. */
    String error() {
        return error;
    }

    void end(boolean committed) {
        if (committed) {
            error = "";
            instance.log.log(
                    Level.INFO,
                    this + " is committed: " + keysTotal + " keys in " + (instance.clock.nowMillis() - createdMillis)
                            + " ms" + (export ? ", commands held for " + pauseMillis + " ms" : ""));
        } else {
            failed("aborted by the other master, by a client or by a failover");
            instance.log.log(Level.WARNING, this + " is aborted: " + error);
        }
        result = committed ? Result.COMMITTED : cancelled ? Result.CANCELLED : Result.FAILED;
        updatedMillis = instance.clock.nowMillis();
        backlogBytes = 0;
        endListeners.forEach(Runnable::run);
        endListeners.clear();
    }

    /** Returns null while the migration is in progress. */
    @Nullable
    Result result() {
        return result;
    }

    void onEnd(Runnable listener) {
        endListeners.add(listener);
    }

    @Override
    public String toString() {
        return "Migration " + migration.id() + " of " + migration.slots().size() + " slots "
                + (export ? "to node " + targetNodeId : "from node " + sourceNodeId);
    }
}
