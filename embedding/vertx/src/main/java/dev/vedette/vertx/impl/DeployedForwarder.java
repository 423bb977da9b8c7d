package dev.vedette.vertx.impl;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.forward.Forwarder;
import dev.vedette.forward.ForwarderOptions;
import dev.vedette.net.KeepAlive;
import dev.vedette.net.LocalPorts;
import dev.vedette.net.NodeProcess;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A deployment's {@link Forwarder}. Like a client, it reaches every node during a partition. Methods block. */
final class DeployedForwarder implements AutoCloseable {

    private final Plan plan;
    private final NodeProcess process = new NodeProcess(new ThreadGroup("vedette-forwarder"));
    private volatile @Nullable Forwarder forwarder;
    private volatile int port;

    DeployedForwarder(Plan plan, List<DeployedNode> sentinels, System.Logger log) {
        this.plan = plan;
        Login ofServers = plan.password().isEmpty() ? Login.NONE : Login.ofText(null, plan.password());
        ForwarderOptions options = new ForwarderOptions(
                plan.masterName(),
                sentinels.stream()
                        .<Endpoint>map(node -> Endpoint.of(Plan.HOST, node.port()))
                        .toList(),
                List.of(),
                plan::sentinelLogin,
                () -> ofServers,
                () -> null,
                () -> KeepAlive.DEFAULT_SECONDS,
                ForwarderOptions.DEFAULT_MAX_CLIENTS,
                ForwarderOptions.DEFAULT_BUFFER_BYTES,
                plan.timeoutMillis());
        process.start(new NodeTransport(Partitions.NO_NODE, new Partitions())::newVertx, vertx -> {
            forwarder = new Forwarder(vertx, options, new NodeLogger(log, process::hasExited));
            return new NodeProcess.Program(forwarder.listen(Plan.HOST, 0).map(bound -> port = bound), forwarder::close);
        });
    }

    int port() throws IOException {
        plan.deadline().await(process.started());
        return port;
    }

    /** Throws if new connections still lead to another server. */
    void checkFollows(DeployedNode master) throws IOException {
        if (forwarder != null && forwarder.master() instanceof Endpoint.Tcp target) {
            DeploymentRoles.require(target.port() == master.port(), master, "is not yet the forwarder's master");
        }
    }

    @Override
    public void close() throws IOException {
        process.started().compose(_ -> process.shutdown()).onComplete(_ -> process.exit(0));
        plan.deadline().join(process);
        LocalPorts.awaitRelease(Plan.HOST, port);
    }
}
