package dev.vedette.console;

import dev.vedette.console.api.Api;
import dev.vedette.console.observe.ClusterView;
import dev.vedette.console.observe.NodeCalls;
import io.vertx.core.Vertx;
import java.util.function.Supplier;

/** Mounts the routes behind the pages for nodes, operations and keys. */
final class OperatingRoutes {

    private OperatingRoutes() {}

    static void mount(
            Api api,
            Vertx vertx,
            ConsoleOptions options,
            ConsoleTls tls,
            Supplier<ClusterView> cluster,
            NodeCalls calls) {}
}
