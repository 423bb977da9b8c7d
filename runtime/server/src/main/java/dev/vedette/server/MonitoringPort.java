package dev.vedette.server;

import dev.vedette.metrics.InfoMetrics;
import dev.vedette.metrics.MonitoringRoutes;
import dev.vedette.net.KeepAlive;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.wire.tls.CertificateWatch;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.VertxCertificates;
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
     * @param servers the INFO of each server of a sharded node, by port
     * @param metrics further metrics in the Prometheus text format, with other names
     * @param checks further routes below {@code /health}; each returns the cause of a failure, or an empty string
     */
    public record Extras(
            Supplier<Future<String>> info,
            Supplier<Future<Map<Integer, String>>> servers,
            Supplier<Future<Buffer>> metrics,
            Map<String, Supplier<Future<String>>> checks) {

        public static final Extras NONE = new Extras(
                () -> Future.succeededFuture(""),
                () -> Future.succeededFuture(Map.of()),
                () -> Future.succeededFuture(Buffer.buffer()),
                Map.of());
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
        return open(vertx, new HttpServerOptions().setHost(host).setPort(port), source, unready, extras);
    }

    /** Like the other {@code open}, at a server's {@code metrics-port}. It uses HTTPS on a node that has turned on TLS for all its ports. */
    public static Future<@Nullable HttpServer> open(
            Vertx vertx,
            ServerConfig config,
            System.Logger log,
            Supplier<Future<String>> source,
            Supplier<Future<String>> unready,
            Extras extras) {
        HttpServerOptions address = new HttpServerOptions()
                .setHost(config.getString("metrics-bind"))
                .setPort(config.getInt("metrics-port"));
        if (address.getPort() != 0 && config.isDerived("tls-port")) {
            try {
                VertxCertificates own = VertxCertificates.read(
                        "metrics", config.tls().own(), config.tls().caFile());
                CertificateWatch.start(vertx, own, config.getInt("tls-auto-reload-interval"), log);
                address.setSsl(true).setKeyCertOptions(own.keyCertOptions());
            } catch (TlsException unusable) {
                return Future.failedFuture(FatalConfigException.logged(String.valueOf(unusable.getMessage())));
            }
        }
        return open(vertx, address, source, unready, extras);
    }

    private static Future<@Nullable HttpServer> open(
            Vertx vertx,
            HttpServerOptions address,
            Supplier<Future<String>> source,
            Supplier<Future<String>> unready,
            Extras extras) {
        if (address.getPort() == 0) {
            return Future.succeededFuture();
        }
        MonitoringPort endpoint = new MonitoringPort(vertx, source, extras);
        Router routes = MonitoringRoutes.of(vertx, endpoint::metrics, unready);
        extras.checks.forEach((name, check) -> MonitoringRoutes.addCheck(vertx, routes, name, check));
        return KeepAlive.enable(vertx.createHttpServer(address))
                .requestHandler(routes)
                .listen()
                .recover(cause -> Future.failedFuture(FatalConfigException.logged("Failed listening on metrics-port "
                        + address.getPort() + " of " + address.getHost() + ": " + cause.getMessage())));
    }

    private Future<Buffer> metrics() {
        Future<Buffer> text = pending;
        if (text == null) {
            Future<String> own = source.get();
            Future<String> moreInfo = extras.info.get();
            Future<Map<Integer, String>> servers = extras.servers.get();
            Future<Buffer> moreMetrics = extras.metrics.get();
            text = Future.fromCompletionStage(
                            Future.all(own, moreInfo, servers, moreMetrics).toCompletionStage(),
                            vertx.getOrCreateContext())
                    .compose(_ -> vertx.executeBlocking(
                            () -> InfoMetrics.text(
                                            own.result() + moreInfo.result(),
                                            servers.result(),
                                            System.currentTimeMillis())
                                    .appendBuffer(moreMetrics.result()),
                            false));
            pending = text;
            text.onComplete(made -> pending = null);
        }
        return text;
    }
}
