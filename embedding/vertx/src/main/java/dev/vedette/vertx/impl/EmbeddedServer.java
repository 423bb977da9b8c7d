package dev.vedette.vertx.impl;

import dev.vedette.replication.ReplicationVerticle;
import dev.vedette.sentinel.clusterport.ClusterVoter;
import dev.vedette.store.ServerProcess;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.replication.role.ReplicationSettings;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryContext;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A store and its replication verticle, without the PID file, signals and other process state of a server. */
public final class EmbeddedServer extends EmbeddedNode {

    private final Callable<ServerConfig> configReader;
    private final Function<String, System.Logger> loggers;
    private final LongSupplier clockOffsetMillis;
    private volatile @Nullable StoreVerticle store;
    private @Nullable ReplicationVerticle replication;
    private @Nullable ClusterVoter voter;
    private @Nullable NodeAddresses addresses;

    /**
     * Creates an undeployed server.
     *
     * @param configReader called once, during the deployment
     * @param loggers returns the logger with a given name
     * @param clockOffsetMillis see {@link ServerProcess#dataClockOffsetMillis}
     * @param exited called after the server has undeployed itself
     */
    public EmbeddedServer(
            Callable<ServerConfig> configReader,
            Function<String, System.Logger> loggers,
            LongSupplier clockOffsetMillis,
            Runnable exited) {
        super(exited);
        this.configReader = configReader;
        this.loggers = loggers;
        this.clockOffsetMillis = clockOffsetMillis;
    }

    @Override
    Future<?> startNode() throws Exception {
        BundledExtensions.install();
        ServerConfig config;
        try {
            config = configReader.call();
        } catch (FatalConfigException e) {
            throw new IOException(ByteText.decode(e.text()).strip(), e);
        }
        int port = config.getInt("port");
        claimPort(port);
        NodeLogger log = new NodeLogger(loggers.apply("dev.vedette.server." + port), this::isKilled);
        log.setLevel(config.getString("loglevel"));
        config.afterChange(() -> log.setLevel(config.getString("loglevel")), "loglevel");
        NodeAddresses node = new NodeAddresses(port + "#" + deploymentID());
        addresses = node;
        NodeFacts facts = new NodeFacts(
                VERSION,
                EXECUTABLE,
                vertx.isNativeTransportEnabled() ? "native" : "nio",
                ProcessHandle.current().pid(),
                () -> "off");
        StoreVerticle newStore = new StoreVerticle(node, config, facts, log, new Callbacks());
        ReplicationVerticle newReplication = new ReplicationVerticle(node, ReplicationSettings.of(config, null), log);
        store = newStore;
        replication = newReplication;
        return newReplication
                .deploy(context)
                .compose(deployed -> attempt(() -> newStore.deploy(context)))
                .compose(listening -> config.getBool("cluster-enabled")
                        ? ClusterVoter.start(newStore.clusterNode(), node, log).onSuccess(started -> voter = started)
                        : Future.succeededFuture())
                .compose(started -> newStore.ready())
                .onSuccess(loaded -> log.log(Level.INFO, "Ready to accept connections"));
    }

    private final class Callbacks implements ServerProcess {
        @Override
        public void listening() {}

        @Override
        public void roleChanged(boolean replica) {}

        @Override
        public long dataClockOffsetMillis() {
            return clockOffsetMillis.getAsLong();
        }

        @Override
        public void exit(int status) {
            store().halt();
            EmbeddedServer.this.exit();
        }
    }

    private StoreVerticle store() {
        return Objects.requireNonNull(store, "not started");
    }

    /** See {@link StoreVerticle#administer}. */
    Future<Buffer> administer(List<List<String>> commands) {
        return store().administer(commands);
    }

    @Override
    Future<Void> shutdown() {
        return store().shutdown(Set.of()).andThen(result -> {
            if (result.succeeded()) {
                markKilled();
            }
        });
    }

    @Override
    Future<?> stopNode() {
        ReplicationVerticle deployed = replication;
        if (deployed == null) {
            return Future.succeededFuture();
        }
        return (isKilled() ? Future.<Void>succeededFuture() : shutdown()).eventually(() -> {
            store().halt();
            // Vert.x warns about messages that are queued for a verticle that stops, so drop new ones and drain the
            // rest.
            NodeAddresses own = Objects.requireNonNull(addresses);
            Set<String> closing = Set.of(own.store(), own.replication());
            Handler<DeliveryContext<Object>> filter = delivery -> {
                if (!closing.contains(delivery.message().address())) {
                    delivery.next();
                }
            };
            vertx.eventBus().addOutboundInterceptor(filter);
            ClusterVoter running = voter;
            return (running == null ? Future.succeededFuture() : running.stop())
                    .transform(stopped -> vertx.timer(1))
                    .compose(drained -> Future.join(attempt(store()::stop), attempt(deployed::stop)))
                    .andThen(stopped -> vertx.eventBus().removeOutboundInterceptor(filter));
        });
    }

    @Override
    void release() {
        if (store != null) {
            store().release();
        }
    }
}
