package dev.vedette.node;

import dev.vedette.forward.Forwarder;
import dev.vedette.forward.ForwarderOptions;
import dev.vedette.machine.ProcessLimits;
import dev.vedette.net.LocalPorts;
import dev.vedette.process.ProcessVertx;
import dev.vedette.store.config.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Opens a node's {@link Forwarder} at the addresses of its server. */
final class MasterPort {

    /** A forwarded client needs two descriptors, and a third if the master is in this process. The rest is left to the server. */
    private static final int DESCRIPTORS_PER_CLIENT = 4;

    private MasterPort() {}

    /** Blocks until it listens. Without a master port, the forwarder only follows the master. */
    static Forwarder open(ServerConfig config, NodeOptions options, NodeAccess access, System.Logger log)
            throws IOException {
        int maxClients =
                (int) Math.min(config.getLong("maxclients"), ProcessLimits.descriptors() / DESCRIPTORS_PER_CLIENT);
        Vertx vertx = ProcessVertx.start(1, log);
        AtomicInteger keepAlive = new AtomicInteger(config.getInt("tcp-keepalive"));
        config.afterChange(() -> keepAlive.set(config.getInt("tcp-keepalive")), "tcp-keepalive");
        Forwarder forwarder = new Forwarder(
                vertx,
                new ForwarderOptions(
                        options.masterName(),
                        List.of(),
                        List.of(),
                        access::sentinelLogin,
                        access::serverLogin,
                        access::encryption,
                        keepAlive::get,
                        maxClients,
                        ForwarderOptions.DEFAULT_BUFFER_BYTES,
                        options.masterWaitMillis()),
                log);
        boolean everywhere = false;
        for (String address : options.masterPort() == 0 ? List.<String>of() : config.bindAddresses()) {
            String host = LocalPorts.bindHost(address);
            Future<Integer> listening = forwarder.listen(host, options.masterPort());
            listening.otherwiseEmpty().await();
            if (listening.failed() && !address.startsWith("-") && !everywhere) {
                throw new IOException("Failed listening on --master-port " + options.masterPort() + " of " + host + ": "
                        + listening.cause().getMessage());
            }
            // Java's wildcard sockets cover both IPv4 and IPv6.
            everywhere |= listening.succeeded() && Set.of("0.0.0.0", "::").contains(host);
        }
        return forwarder;
    }
}
