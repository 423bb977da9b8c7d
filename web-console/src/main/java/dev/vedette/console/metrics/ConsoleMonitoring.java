package dev.vedette.console.metrics;

import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.NodeView;
import dev.vedette.metrics.MonitoringRoutes;
import dev.vedette.wire.tls.CertificateInfo;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The console's monitoring endpoints. */
public final class ConsoleMonitoring {

    private ConsoleMonitoring() {}

    /**
     * Creates the console's routes, which cover all known nodes. The console is always ready, whatever the state of the
     * nodes.
     */
    public static Router routes(
            Vertx vertx, DeploymentState cluster, Supplier<List<CertificateInfo>> certificates, LongSupplier clock) {
        FailoverCounts failovers = new FailoverCounts(clock.getAsLong());
        return MonitoringRoutes.of(
                vertx,
                () -> {
                    long nowMillis = clock.getAsLong();
                    DeploymentView view = cluster.view(nowMillis);
                    List<String> masters = view.nodes().stream()
                            .flatMap(node -> node.sentinelViews().stream())
                            .map(NodeView.SentinelView::master)
                            .distinct()
                            .toList();
                    FamilyMetrics family = new FamilyMetrics(
                            view,
                            failovers.count(view.failovers(), masters),
                            cluster.silentOnBus(nowMillis).size(),
                            certificates.get());
                    return vertx.executeBlocking(family::text, false);
                },
                () -> Future.succeededFuture(""));
    }
}
