package dev.vedette.server;

import dev.vedette.metrics.InfoMetrics;
import dev.vedette.metrics.MonitoringRoutes;
import dev.vedette.net.KeepAlive;
import dev.vedette.store.config.FatalConfigException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP endpoint for metrics and health checks ({@code metrics-port}). A server's shares the store's event loop, so
 * it is unresponsive exactly when the store is. The metrics text is built on a worker thread, and concurrent scrapes
 * share one result.
 */
public final class MonitoringPort {

    /**
     * The parts of the endpoint that come from the rest of the process. Their futures may complete on any thread.
     *
     * @param info further lines of INFO
     * @param metrics further metrics in the Prometheus text format, with other names
     * @param checks further routes below {@code /health}; each returns the cause of a failure, or an empty string
     */
    public record Extras(
            Supplier<Future<String>> info,
            Supplier<Future<Buffer>> metrics,
            Map<String, Supplier<Future<String>>> checks) {

        public static final Extras NONE =
                new Extras(() -> Future.succeededFuture(""), () -> Future.succeededFuture(Buffer.buffer()), Map.of());
    }

    private final Vertx vertx;
    private final Supplier<Future<String>> source;
    private final Extras extras;
    private @Nullable Future<Buffer> pending;

    private MonitoringPort(Vertx vertx, Supplier<Future<String>> source, Extras extras) {
        this.vertx = vertx;
        this.source = source;
        this.extras = extras;
    }

    /**
     * Serves the INFO text of {@code source}. The future holds null if no port is configured, and fails if it cannot be
     * opened.
     */
    public static Future<@Nullable HttpServer> open(
            Vertx vertx,
            String host,
            int port,
            Supplier<Future<String>> source,
            Supplier<Future<String>> unready,
            Extras extras) {
        if (port == 0) {
            return Future.succeededFuture();
        }
        MonitoringPort endpoint = new MonitoringPort(vertx, source, extras);
        Router routes = MonitoringRoutes.of(vertx, endpoint::metrics, unready);
        extras.checks.forEach((name, check) -> MonitoringRoutes.addCheck(vertx, routes, name, check));
        return KeepAlive.enable(vertx.createHttpServer(
                        new HttpServerOptions().setHost(host).setPort(port)))
                .requestHandler(routes)
                .listen()
                .recover(cause -> Future.failedFuture(FatalConfigException.logged(
                        "Failed listening on metrics-port " + port + " of " + host + ": " + cause.getMessage())));
    }

    private Future<Buffer> metrics() {
        Future<Buffer> text = pending;
        if (text == null) {
            Future<String> own = source.get();
            Future<String> moreInfo = extras.info.get();
            Future<Buffer> moreMetrics = extras.metrics.get();
            text = Future.fromCompletionStage(
                            Future.all(own, moreInfo, moreMetrics).toCompletionStage(), vertx.getOrCreateContext())
                    .compose(_ -> vertx.executeBlocking(
                            () -> InfoMetrics.text(own.result() + moreInfo.result(), System.currentTimeMillis())
                                    .appendBuffer(moreMetrics.result()),
                            false));
            pending = text;
            text.onComplete(made -> pending = null);
        }
        return text;
    }
}
