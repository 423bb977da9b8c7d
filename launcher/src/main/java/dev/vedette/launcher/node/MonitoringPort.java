package dev.vedette.launcher.node;

import dev.vedette.metrics.InfoMetrics;
import dev.vedette.metrics.MonitoringRoutes;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import org.jspecify.annotations.Nullable;

/**
 * The server's HTTP endpoint for metrics and health checks ({@code metrics-port}). It shares the store's event loop, so
 * it is unresponsive exactly when the store is. The metrics text is built on a worker thread, and concurrent scrapes
 * share one result.
 */
final class MonitoringPort {

    private final Vertx vertx;
    private final StoreVerticle store;
    private @Nullable Future<Buffer> pending;

    private MonitoringPort(Vertx vertx, StoreVerticle store) {
        this.vertx = vertx;
        this.store = store;
    }

    /**
     * Opens the port before the store starts. The future holds null if no port is configured, and fails if it cannot be
     * opened.
     */
    static Future<@Nullable HttpServer> open(Vertx vertx, ServerConfig config, StoreVerticle store) {
        int port = config.getInt("metrics-port");
        if (port == 0) {
            return Future.succeededFuture();
        }
        String host = config.getString("metrics-bind");
        MonitoringPort endpoint = new MonitoringPort(vertx, store);
        return vertx.createHttpServer(new HttpServerOptions().setHost(host).setPort(port))
                .requestHandler(MonitoringRoutes.of(vertx, endpoint::metrics, store::unready))
                .listen()
                .recover(cause -> Future.failedFuture(FatalConfigException.logged(
                        "Failed listening on metrics-port " + port + " of " + host + ": " + cause.getMessage())));
    }

    private Future<Buffer> metrics() {
        Future<Buffer> text = pending;
        if (text == null) {
            text = store.info()
                    .compose(info ->
                            vertx.executeBlocking(() -> InfoMetrics.text(info, System.currentTimeMillis()), false));
            pending = text;
            text.onComplete(made -> pending = null);
        }
        return text;
    }
}
