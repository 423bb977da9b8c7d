package dev.vedette.store.state.change;

import io.vertx.core.Future;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How the map of quorum mode or cluster mode restricts this server. Written by the {@code control} package. */
public final class ControlState {

    /** Whether the role comes from a map, so that commands may not change it. */
    public boolean managed;

    /** Whether the map has a write quorum. */
    public boolean writeQuorum;

    /** The error for commands that depend on data, or null while the server may serve keys. */
    public @Nullable String refusal;

    /** Whether this cluster-mode node refuses commands because it has no role yet. */
    public boolean awaitsClusterRole;

    /** The commit of the last change of {@code write-quorum}. It fails with a reason for the client. */
    public Future<Void> quorumChange = Future.succeededFuture();

    /** Supplies the quorum fields of INFO replication. */
    public Supplier<Map<String, String>> info = Map::of;

    /** Supplies the fields of INFO cluster that follow {@code cluster_enabled}. */
    public Supplier<Map<String, Object>> clusterInfo = Map::of;

    /** Supplies false while a cluster-mode node is not a member of a cluster that has slots. */
    public BooleanSupplier joined = () -> true;
}
