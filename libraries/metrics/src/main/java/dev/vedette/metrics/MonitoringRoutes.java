package dev.vedette.metrics;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.healthchecks.HealthCheckHandler;
import java.util.function.Supplier;

/**
 * The monitoring endpoints of a console or a server.
 *
 * <pre>
 *   GET /metrics        Prometheus text format
 *   GET /health/live    200 while the event loop responds
 *   GET /health/ready   200 if the process is ready, otherwise 503 with the reason
 * </pre>
 */
public final class MonitoringRoutes {

    private MonitoringRoutes() {}

    /**
     * Creates the routes.
     *
     * @param metrics produces the scrape response; called on the event loop, so it must render on a worker thread
     * @param obstacle supplies the reason why the process is not ready, or an empty string
     */
    public static Router of(Vertx vertx, Supplier<Future<Buffer>> metrics, Supplier<Future<String>> obstacle) {
        Router router = Router.router(vertx);
        router.get("/metrics")
                .handler(context -> metrics.get()
                        .onSuccess(text -> context.response()
                                .putHeader("Content-Type", Samples.contentType())
                                .putHeader("Cache-Control", "no-store")
                                .end(text))
                        .onFailure(failure -> refuse(context, failure)));
        HealthChecks live = HealthChecks.create(vertx).register("event-loop", check -> check.complete(Status.OK()));
        router.get("/health/live").handler(HealthCheckHandler.createWithHealthChecks(live));
        addCheck(vertx, router, "ready", obstacle);
        return router;
    }

    /** Adds {@code GET /health/NAME}, which fails with the obstacle unless that is empty. */
    public static void addCheck(Vertx vertx, Router router, String name, Supplier<Future<String>> obstacle) {
        HealthChecks checks = HealthChecks.create(vertx)
                .register(
                        name,
                        check -> obstacle.get()
                                .map(reason -> reason.isEmpty()
                                        ? Status.OK()
                                        : Status.KO(new JsonObject().put("reason", reason)))
                                .onComplete(check));
        router.get("/health/" + name).handler(HealthCheckHandler.createWithHealthChecks(checks));
    }

    private static void refuse(RoutingContext context, Throwable failure) {
        context.response()
                .setStatusCode(503)
                .putHeader("Content-Type", "text/plain; charset=utf-8")
                .end(failure.getMessage() + "\n");
    }
}
