package dev.vedette.store.state.change;

import dev.vedette.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How the map of quorum mode or cluster mode restricts this server. Written by the {@code control} package. */
public final class ControlState {

    public final SiteState site;

    private boolean managed;
    private boolean writeQuorum;
    private @Nullable String refusal;
    private boolean awaitsClusterRole;
    private Future<Void> quorumChange = Future.succeededFuture();
    private Supplier<Map<String, String>> info = Map::of;
    private Supplier<Map<String, Object>> clusterInfo = Map::of;
    private BooleanSupplier replicasMayGetAhead = () -> false;
    private BooleanSupplier joined = () -> true;

    public ControlState(SiteState site) {
        this.site = site;
    }

    public void obey(@Nullable ClusterMap map) {
        managed = map != null;
        writeQuorum = map != null && map.writeQuorum().enabled();
    }

    /** Refuses commands with the given error, or serves them again if it is null. */
    public void refuse(@Nullable String error, boolean lacksClusterRole) {
        refusal = error;
        awaitsClusterRole = error != null && lacksClusterRole;
    }

    public void quorumChangeSubmitted(Future<Void> commit) {
        quorumChange = commit;
    }

    public void attachAgent(Supplier<Map<String, String>> fields, BooleanSupplier mayGetAhead) {
        info = fields;
        replicasMayGetAhead = mayGetAhead;
    }

    public void attachCluster(BooleanSupplier hasJoined, Supplier<Map<String, Object>> fields) {
        joined = hasJoined;
        clusterInfo = fields;
    }

    /** Whether this is a master in quorum mode that sends changes before its AOF has them, so that all fsyncs overlap. */
    public boolean mayReplicasGetAhead() {
        return replicasMayGetAhead.getAsBoolean();
    }

    /** The quorum fields of INFO replication. */
    public Map<String, String> info() {
        return info.get();
    }

    /** The fields of INFO cluster that follow {@code cluster_enabled}. */
    public Map<String, Object> clusterInfo() {
        return clusterInfo.get();
    }

    /** False while a cluster-mode node is not a member of a cluster that has slots. */
    public boolean hasJoined() {
        return joined.getAsBoolean();
    }

    /** Whether the role comes from a map, so that commands may not change it. */
    public boolean isManaged() {
        return managed;
    }

    /** Whether the map has a write quorum. */
    public boolean hasWriteQuorum() {
        return writeQuorum;
    }

    /** The error for commands that depend on data, or null while the server may serve keys. */
    public @Nullable String refusal() {
        return refusal;
    }

    /** Whether this cluster-mode node refuses commands because it has no role yet. */
    public boolean awaitsClusterRole() {
        return awaitsClusterRole;
    }

    /** The commit of the last change of {@code write-quorum}. It fails with a reason for the client. */
    public Future<Void> quorumChange() {
        return quorumChange;
    }
}
