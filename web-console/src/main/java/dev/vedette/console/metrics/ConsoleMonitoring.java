package dev.vedette.console.metrics;

import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.settings.HealthSource;
import dev.vedette.health.Assessment;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.metrics.MonitoringRoutes;
import dev.vedette.wire.tls.CertificateInfo;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Presents the deployment's state as metrics and health routes. The state is read on the console's event loop. */
public final class ConsoleMonitoring implements HealthSource {

    private final Context loop;
    private final DeploymentState state;
    private final LongSupplier clock;
    private final FailoverCounts failovers;

    public ConsoleMonitoring(Context loop, DeploymentState state, LongSupplier clock) {
        this.loop = loop;
        this.state = state;
        this.clock = clock;
        this.failovers = new FailoverCounts(clock.getAsLong());
    }

    /** Creates the console's routes, which cover all known nodes. The console is always ready, whatever the state of the nodes. */
    public Router routes(Supplier<List<CertificateInfo>> certificates) {
        Router routes = MonitoringRoutes.of(
                loop.owner(),
                () -> render(metrics -> metrics.ofConsole(certificates.get())),
                () -> Future.succeededFuture(""));
        MonitoringRoutes.addCheck(loop.owner(), routes, "writes", this::writesObstacle);
        return routes;
    }

    @Override
    public Future<Buffer> metrics() {
        return render(FamilyMetrics::ofDeployment);
    }

    @Override
    public Future<String> writesObstacle() {
        return onLoop(view -> {
            Assessment assessment = Assessment.of(view);
            return assessment
                    .writesObstacle()
                    .map(condition -> condition.title().text())
                    .orElse(assessment.acceptsWrites().isPresent() ? "" : "Unknown");
        });
    }

    private Future<Buffer> render(Function<FamilyMetrics, Buffer> format) {
        return onLoop(view -> new FamilyMetrics(
                        view,
                        failovers.count(
                                view.failovers(),
                                view.families().stream()
                                        .map(DeploymentView.Family::name)
                                        .toList()),
                        state.silentOnBus(view.nowMillis()).size()))
                .compose(metrics -> loop.executeBlocking(() -> format.apply(metrics), false));
    }

    private <T> Future<T> onLoop(Function<DeploymentView, T> read) {
        return Future.future(result -> loop.runOnContext(_ -> Future.succeededFuture()
                .map(_ -> read.apply(state.view(clock.getAsLong())))
                .onComplete(result)));
    }
}
