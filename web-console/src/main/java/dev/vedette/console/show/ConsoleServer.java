package dev.vedette.console.show;

import dev.vedette.console.access.AccessSetup;
import dev.vedette.console.api.Api;
import dev.vedette.console.api.Caller;
import dev.vedette.console.api.Role;
import dev.vedette.console.metrics.ConsoleMonitoring;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.settings.Addresses;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.messages.Catalog;
import dev.vedette.messages.Message;
import dev.vedette.net.KeepAlive;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.FileSystemAccess;
import io.vertx.ext.web.handler.StaticHandler;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The console's HTTP server. {@link ConsoleMonitoring} and {@link AccessSetup} add further routes.
 *
 * <pre>
 *   GET  /              the page
 *   GET  /api/state     the full state as JSON
 *   GET  /api/headline  the headline and the console's clock
 *   GET  /api/events    server-sent events: one "full" event, then "change" events
 *   GET  /health        {"status": "UP", ...}
 * </pre>
 *
 * <p>Runs on the console's event loop.
 */
public final class ConsoleServer {

    private static final long ATTENDED_MILLIS = 30_000;

    private final HttpServer server;
    private final DeploymentState cluster;
    private final StateJson state;
    private final Browsers browsers;
    private final LongSupplier clock;
    private final OriginCheck originCheck;
    private final AccessSetup access;
    private final System.Logger log;
    private final Vertx vertx;
    private final ConsoleSettings options;

    private final ConsoleCertificates tls;
    private long requestedMillis;

    /**
     * Creates a server, which is idle until {@link #listen}.
     *
     * @param clock the clock that {@code cluster} uses, in milliseconds
     */
    public ConsoleServer(
            Vertx vertx,
            ConsoleSettings options,
            ConsoleCertificates tls,
            DeploymentState cluster,
            LongSupplier clock,
            System.Logger log) {
        this.vertx = vertx;
        this.options = options;
        this.cluster = cluster;

        this.tls = tls;
        this.clock = clock;
        this.log = log;
        this.state = new StateJson(cluster, options.readOnly());
        this.browsers = new Browsers(state);
        this.access = new AccessSetup(vertx, options, tls.hasClientCertificate(), clock, log);
        this.originCheck = new OriginCheck(options);
        this.server = KeepAlive.enable(vertx.createHttpServer(tls.apply(new HttpServerOptions()
                .setHost(options.host())
                .setPort(options.port())
                .setMaxHeaderSize(16 << 10))));
    }

    /** Starts listening, with additional routes, and returns the actual port. Fails if the port is in use. */
    public Future<Integer> listen(ConsoleMonitoring monitoring, Consumer<Api> routes) {
        state.advance(cluster.view(clock.getAsLong()));
        Router router = Router.router(vertx);
        router.route().handler(this::admit);
        return access.mount(router)
                .compose(api -> {
                    mountState(router, api, monitoring);
                    routes.accept(api);
                    return mountPage(router);
                })
                .compose(_ -> server.requestHandler(router)
                        .listen()
                        .map(HttpServer::actualPort)
                        .recover(this::cannotListen));
    }

    private Future<Integer> cannotListen(Throwable cause) {
        return Future.failedFuture(new IOException(
                "Console cannot listen on " + options.host() + ":" + options.port() + ": " + cause.getMessage(),
                cause));
    }

    /** Returns whether a browser has the console open, or a program has recently used its API. */
    public boolean isAttended() {
        return browsers.count() > 0 || clock.getAsLong() - requestedMillis < ATTENDED_MILLIS;
    }

    /** Pushes the current state to the browsers, if there are any. */
    public void show() {
        if (browsers.count() > 0) {
            advance();
        }
    }

    private void advance() {
        long nowMillis = clock.getAsLong();
        DeploymentView view = cluster.view(nowMillis);
        browsers.push(state.advance(view), nowMillis);
    }

    /** Ends all streams and closes the port. */
    public Future<Void> close() {
        browsers.close();
        access.close();
        return server.close();
    }

    private void mountState(Router router, Api api, ConsoleMonitoring monitoring) {
        router.get("/health").handler(this::health);
        router.route("/metrics").handler(api.demand(Role.VIEWER));
        if (!options.access().protectMetrics()) {
            router.get("/api/state").handler(this::summaryForOwnHost);
        }
        router.route("/*").subRouter(monitoring.routes(tls::inUse));
        api.get("/api/state", Role.VIEWER, request -> {
            advance();
            return Future.succeededFuture(state.full());
        });
        api.get(
                "/api/headline",
                Role.VIEWER,
                request -> Future.succeededFuture(StateJson.headline(cluster.view(clock.getAsLong()))));
        router.get("/api/events").handler(api.demand(Role.VIEWER)).handler(this::events);
    }

    private Future<?> mountPage(Router router) {
        router.route("/api/*").handler(context -> Api.refuse(context, 404, Message.of("request.not-found")));
        router.errorHandler(500, context -> {
            log.log(
                    System.Logger.Level.WARNING,
                    "Console request failed: " + context.request().path(),
                    context.failure());
            Api.refuse(context, 500, Message.of("request.failed"));
        });
        router.errorHandler(413, context -> Api.refuse(context, 413, Message.of("request.too-long")));
        for (String language : List.of("en", "zh")) {
            router.get("/messages/" + language + ".json")
                    .blockingHandler(context -> context.response()
                            .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                            .end(Catalog.templates(language)));
        }
        return vertx.executeBlocking(() -> PageDirectory.provide(options.besideHistory("console-pages")))
                .onSuccess(directory -> router.route()
                        .handler(StaticHandler.create(FileSystemAccess.ROOT, directory.toString())
                                .setDefaultContentEncoding("UTF-8")
                                // A file's time does not identify its version, so a browser could keep an outdated
                                // script.
                                .setCachingEnabled(false)))
                .onFailure(cause -> log.log(
                        System.Logger.Level.WARNING,
                        "The console serves only its API and metrics, because it cannot unpack its page into --dir or the temporary directory: "
                                + cause))
                .otherwiseEmpty();
    }

    private void admit(RoutingContext context) {
        OriginCheck.harden(context.response());
        String refusal = originCheck.refusal(context.request());
        if (refusal != null) {
            Api.refuse(context, 403, Message.verbatim(refusal));
            return;
        }
        try {
            context.request().params();
        } catch (IllegalArgumentException brokenEscape) {
            Api.refuse(context, 400, Message.of("request.bad-query"));
            return;
        }
        if (context.request().path().startsWith("/api/")) {
            requestedMillis = clock.getAsLong();
        }
        context.next();
    }

    private void health(RoutingContext context) {
        Api.send(
                context,
                200,
                new JsonObject()
                        .put("status", "UP")
                        .put("version", state.version())
                        .put("browsers", browsers.count()));
    }

    /** Serves a summary without a login to check scripts on the console's own host. */
    private void summaryForOwnHost(RoutingContext context) {
        boolean ownHost = AccessSetup.address(context).equals(options.host()) && !Addresses.isLoopback(options.host());
        if (Caller.of(context) == null && ownHost && !AccessSetup.isProxied(context)) {
            Api.send(context, 200, StateJson.summary(cluster.view(clock.getAsLong())));
        } else {
            context.next();
        }
    }

    private void events(RoutingContext context) {
        advance();
        if (!browsers.add(context.response(), () -> Caller.isStillAdmitted(context), clock.getAsLong())) {
            Api.refuse(context, 503, Message.of("request.too-many-browsers"));
        }
    }
}
