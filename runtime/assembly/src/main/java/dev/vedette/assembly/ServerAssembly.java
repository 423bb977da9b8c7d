package dev.vedette.assembly;

import dev.vedette.replication.ReplicationVerticle;
import dev.vedette.sentinel.clusterport.ClusterVoter;
import dev.vedette.store.ServerProcess;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.replication.role.ReplicationSettings;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The parts of one server: the store, its replication verticle and, in cluster mode, its voter. */
public final class ServerAssembly {

    private final NodeAddresses addresses;
    private final ServerConfig config;
    private final System.Logger log;
    private final StoreVerticle store;
    private volatile @Nullable ClusterVoter voter;

    public ServerAssembly(
            NodeAddresses addresses, ServerConfig config, NodeFacts facts, System.Logger log, ServerProcess process) {
        this.addresses = addresses;
        this.config = config;
        this.log = log;
        store = new StoreVerticle(addresses, config, facts, log, process);
    }

    public StoreVerticle store() {
        return store;
    }

    /** Returns null outside cluster mode, and unless the voter is running. */
    public @Nullable ClusterVoter voter() {
        return voter;
    }

    /**
     * Starts the parts, and completes when the data is loaded.
     *
     * @param deployer deploys one verticle. The caller undeploys them, in reverse order
     */
    public Future<Void> start(Function<VerticleBase, Future<?>> deployer) {
        // Replication comes first, because the store sends it records from the start.
        return deployer.apply(new ReplicationVerticle(addresses, ReplicationSettings.of(config, null), log))
                .compose(_ -> deployer.apply(store))
                .compose(_ -> startVoter())
                .compose(_ -> store.ready());
    }

    /** Opens the cluster port while the data loads, so that a large server votes from the start. */
    private Future<?> startVoter() {
        return config.getBool("cluster-enabled") && !config.isShardOfNode()
                ? ClusterVoter.start(store.clusterNode(), addresses, log).onSuccess(started -> voter = started)
                : Future.succeededFuture();
    }

    /** Never fails, so that the rest of a shutdown runs. */
    public Future<Void> stopVoter() {
        ClusterVoter running = voter;
        voter = null;
        return running == null ? Future.succeededFuture() : running.stop().otherwiseEmpty();
    }
}
