package dev.vedette.console;

import dev.vedette.console.api.Role;
import dev.vedette.console.history.Recorder;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.FailoverFile;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.HostNode;
import dev.vedette.console.settings.HostedSettings;
import dev.vedette.console.shards.ClusterOperations;
import dev.vedette.console.shell.Shell;
import dev.vedette.console.show.ConsoleServer;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.net.TrustedHosts;
import dev.vedette.wire.tls.TlsException;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The web console. Collects the status of servers and sentinels, from the clustered event bus or by polling over RESP,
 * and streams it to browsers.
 *
 * <p>One event loop owns all state. Deployment fails if the port cannot be bound; after that, no input from a node or a
 * browser stops the console.
 */
public final class ConsoleVerticle extends VerticleBase {

    /** Changes within this interval are batched into one update for the browsers. */
    static final long BATCH_MILLIS = 150;

    private final ConsoleOptions options;
    private final ConsoleSettings settings;
    private final TrustedHosts trusted;
    private final @Nullable HostNode node;
    private final ConsoleTls tls;
    private final Map<String, String> keyPasswords;
    private final int tlsReloadSeconds;
    private final System.Logger log;
    private @Nullable ConsoleServer server;
    private @Nullable DeploymentWatch watch;
    private volatile int port;
    private boolean showing;

    private Supplier<Future<Void>> saveEvents = Future::succeededFuture;

    /** Creates a console without TLS. */
    public ConsoleVerticle(ConsoleOptions options, System.Logger log) {
        this(options, ConsoleTls.NONE, log);
    }

    /** Creates a console with TLS for its page, its connections to nodes, or both. */
    public ConsoleVerticle(ConsoleOptions options, ConsoleTls tls, System.Logger log) {
        this(options, tls, ConsoleCertificates.DEFAULT_RELOAD_SECONDS, log);
    }

    /** Creates a console that checks its certificate files for changes at this interval; 0 disables the checks. */
    public ConsoleVerticle(ConsoleOptions options, ConsoleTls tls, int tlsReloadSeconds, System.Logger log) {
        this(options, tls, tlsReloadSeconds, List.of(), System.getenv(), null, log);
    }

    /**
     * @param trustedHosts patterns for the hosts that receive the credentials, besides those in the options
     * @param keyPasswords the passwords of encrypted keys, by the names of their environment variables
     * @param node the node in whose process the console runs, or null
     */
    @ApiStatus.Internal
    public ConsoleVerticle(
            ConsoleOptions options,
            ConsoleTls tls,
            int tlsReloadSeconds,
            List<String> trustedHosts,
            Map<String, String> keyPasswords,
            @Nullable HostNode node,
            System.Logger log) {
        this.options = options;
        this.settings = node == null ? options : new HostedSettings(options, node);
        this.trusted = new TrustedHosts(trustedHosts);
        Stream.of(options.nodes(), options.sentinels(), options.logins().nodes().keySet())
                .forEach(addresses -> addresses.forEach(trusted::add));
        this.keyPasswords = keyPasswords;
        this.node = node;
        this.tls = tls;
        this.tlsReloadSeconds = tlsReloadSeconds;
        this.log = log;
    }

    /** Returns the actual port, or 0 until the console is listening. Thread-safe. */
    public int port() {
        return port;
    }

    /** Returns a verticle that only assesses the node's group, for a node whose console does not run. */
    @ApiStatus.Internal
    public Deployable withoutPage() {

        return new HealthVerticle(loop -> watch(loop, certificates(loop)));
    }

    private ConsoleCertificates certificates(Context loop) throws TlsException {
        ConsoleCertificates certificates = tls.read(keyPasswords);
        certificates.watch(loop.owner(), tlsReloadSeconds, log);
        return certificates;
    }

    private DeploymentWatch watch(Context loop, ConsoleCertificates certificates) {
        return new DeploymentWatch(loop, settings, options.silentAfterMillis(), trusted, certificates, node);
    }

    @Override
    public Future<?> start() {
        ConsoleCertificates certificates;
        try {
            certificates = certificates(context);
        } catch (TlsException e) {
            return Future.failedFuture(e);
        }
        DeploymentWatch watching = watch(context, certificates);
        DeploymentState cluster = watching.state;
        FailoverFile file = new FailoverFile(vertx, options.historyFile(), log);
        cluster.restore(file.read());
        Shell shell = new Shell(
                watching.nodes,
                watching.calls,
                System::currentTimeMillis,
                (master, user) -> cluster.failoverRequested(master, user, System.currentTimeMillis()),
                log);
        ConsoleServer http = new ConsoleServer(vertx, settings, certificates, cluster, System::currentTimeMillis, log);
        watch = watching;
        server = http;
        Recorder recorder = new Recorder(vertx, options, System.currentTimeMillis(), log);
        return recorder.restore()
                .onSuccess(earlier -> resume(cluster, recorder, earlier))
                .compose(restored -> http.listen(watching.monitoring, api -> {
                    recorder.mount(api);
                    shell.mount(api);
                    new ClusterOperations(
                                    context,
                                    watching.nodes,
                                    certificates.nodes(),
                                    options.besideHistory("console-backups"))
                            .mount(api);
                    OperatingRoutes.mount(api, vertx, watching.nodes, cluster, watching.pauses::isProbe);
                }))
                .compose(opened -> {
                    port = opened;
                    return watching.start(new DeploymentWatch.Observer() {
                        @Override
                        public boolean needsFullRate() {
                            return http.isAttended() || recorder.hasProblems();
                        }

                        @Override
                        public void viewed(DeploymentView view) {
                            file.keep(view.failovers(), view.nowMillis());
                            recorder.record(view);
                            shell.tick();
                            http.show();
                        }

                        @Override
                        public void changed() {
                            showSoon();
                        }
                    });
                })
                .onSuccess(ready -> announce());
    }

    /** Continues the history of an earlier run. */
    private void resume(DeploymentState cluster, Recorder recorder, List<SeenEvent> earlier) {
        cluster.restoreEvents(earlier);
        if (recorder.restoredMillis() > 0) {
            cluster.recordGap(recorder.restoredMillis(), System.currentTimeMillis());
        }
        // Polling finds its nodes again from the options, but a member of the event bus that is down would stay
        // unknown.
        if (vertx.isClustered()
                || options.nodes().isEmpty() && options.sentinels().isEmpty()) {
            recorder.unreachable().forEach(cluster::remember);
        }
        saveEvents = () -> recorder.recordEvents(cluster.view(System.currentTimeMillis()));
    }

    private void announce() {
        String host = options.host().contains(":") ? "[" + options.host() + "]" : options.host();
        log.log(
                System.Logger.Level.INFO,
                "Console is at " + tls.scheme() + "://" + host + ":" + port + "/"
                        + (options.readOnly() ? " (read-only)" : ""));
        if (ConsoleOptions.isLoopback(options.host())) {
            return;
        }
        if (tls.page() == null) {
            log.log(
                    System.Logger.Level.WARNING,
                    "Passwords cross the network unencrypted; use --https-cert or a proxy that adds TLS.");
        }
        Role anonymous = options.access().anonymous();
        if (anonymous != null && anonymous.includes(Role.OPERATOR)) {
            log.log(
                    System.Logger.Level.WARNING,
                    "Anonymous access is enabled with the " + anonymous.label() + " role.");
        }
    }

    @Override
    public Future<?> stop() {
        DeploymentWatch watching = watch;
        ConsoleServer http = server;
        return Future.join(
                saveEvents.get(),
                watching == null ? Future.succeededFuture() : watching.close(),
                http == null ? Future.succeededFuture() : http.close());
    }

    private void showSoon() {
        if (!showing && server != null && server.isAttended()) {
            showing = true;
            vertx.setTimer(BATCH_MILLIS, fired -> {
                showing = false;
                ConsoleServer http = server;
                if (http != null) {
                    http.show();
                }
            });
        }
    }
}
