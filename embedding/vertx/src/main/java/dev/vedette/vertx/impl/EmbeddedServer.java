package dev.vedette.vertx.impl;

import dev.vedette.assembly.BundledExtensions;
import dev.vedette.assembly.ServerAssembly;
import dev.vedette.store.ServerProcess;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryContext;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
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
    private final List<VerticleBase> verticles = new ArrayList<>();
    private volatile @Nullable ServerAssembly parts;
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
        ServerAssembly server = new ServerAssembly(node, config, facts, log, new Callbacks());
        parts = server;
        return server.start(verticle -> {
                    verticles.addFirst(verticle);
                    return attempt(() -> verticle.deploy(context));
                })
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
        return Objects.requireNonNull(parts, "not started").store();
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
        ServerAssembly server = parts;
        if (server == null) {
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
            return server.stopVoter()
                    .transform(stopped -> vertx.timer(1))
                    .compose(drained -> Future.join(verticles.stream()
                            .map(verticle -> attempt(verticle::stop))
                            .toList()))
                    .andThen(stopped -> vertx.eventBus().removeOutboundInterceptor(filter));
        });
    }

    @Override
    void release() {
        if (parts != null) {
            store().release();
        }
    }
}
