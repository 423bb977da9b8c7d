package dev.vedette.console;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.history.Recorder;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.DeploymentView;
import dev.vedette.console.observe.FailoverFile;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.observe.NodePoller;
import dev.vedette.console.observe.NodeView;
import dev.vedette.console.observe.SentinelPoller;
import dev.vedette.console.probe.PauseProbe;
import dev.vedette.console.probe.StateProbe;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.HostNode;
import dev.vedette.console.settings.HostedSettings;
import dev.vedette.console.settings.TrustedHosts;
import dev.vedette.console.shards.ClusterOperations;
import dev.vedette.console.shell.Shell;
import dev.vedette.console.show.ConsoleServer;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import dev.vedette.wire.tls.TlsException;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.function.Predicate;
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

    private static final long TICK_MILLIS = 1000;

    /** The interval at which sentinels are queried for the members of each replication group. */
    private static final long SENTINEL_POLL_MILLIS = 2000;

    /** The interval instead while the console is not {@linkplain #isAlert alert}. */
    private static final long UNATTENDED_POLL_MILLIS = 20_000;

    /** The finest resolution of the history. A console that is not alert takes one sample per row. */
    private static final long FINEST_ROW_MILLIS = 2000;

    private final ConsoleOptions options;
    private final ConsoleSettings settings;
    private final TrustedHosts trusted;
    private final Predicate<String> isRemoved;
    private final ConsoleTls tls;
    private final int tlsReloadSeconds;
    private final System.Logger log;
    private @Nullable ConsoleServer server;
    private @Nullable NodePoller poller;
    private volatile int port;
    private boolean showing;
    private long recordedRow;
    private long eventMillis = System.currentTimeMillis();
    private long sentinelsPolledMillis;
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
        this(options, tls, tlsReloadSeconds, List.of(), null, log);
    }

    /**
     * @param trustedHosts patterns for the hosts that receive the credentials, besides those in the options
     * @param node the node in whose process the console runs, or null
     */
    @ApiStatus.Internal
    public ConsoleVerticle(
            ConsoleOptions options,
            ConsoleTls tls,
            int tlsReloadSeconds,
            List<String> trustedHosts,
            @Nullable HostNode node,
            System.Logger log) {
        this.options = options;
        this.settings = node == null ? options : new HostedSettings(options, node);
        this.trusted = new TrustedHosts(trustedHosts, options);
        this.isRemoved = host -> node != null && node.hasRemoved(host);
        this.tls = tls;
        this.tlsReloadSeconds = tlsReloadSeconds;
        this.log = log;
    }

    /** Returns the actual port, or 0 until the console is listening. Thread-safe. */
    public int port() {
        return port;
    }

    @Override
    public Future<?> start() {
        ConsoleCertificates certificates;
        try {
            certificates = tls.read(System.getenv());
        } catch (TlsException e) {
            return Future.failedFuture(e);
        }
        certificates.watch(vertx, tlsReloadSeconds, log);
        MemberBus bus = MemberBus.of(vertx);
        DeploymentState cluster = new DeploymentState(
                options.silentAfterMillis(), System.currentTimeMillis(), ConsoleVerticle::isOfThisHost);
        Stream.of(options.nodes(), options.sentinels())
                .flatMap(List::stream)
                .forEach(address -> cluster.expect(address, System.currentTimeMillis()));
        FailoverFile file = new FailoverFile(vertx, options.historyFile(), log);
        cluster.restore(file.read());
        NodePoller polling = new NodePoller(
                vertx,
                settings,
                trusted,
                certificates,
                status -> {
                    cluster.reported(status, NodeView.Via.POLL, System.currentTimeMillis());
                    showSoon();
                },
                event -> {
                    if (!cluster.isOnBus(event.sentinel(), System.currentTimeMillis())) {
                        eventMillis = System.currentTimeMillis();
                        cluster.recordEvent(event, eventMillis);
                        showSoon();
                    }
                },
                (address, problem) -> {
                    cluster.unreachable(address, problem, System.currentTimeMillis());
                    showSoon();
                });
        NodeCalls calls = new NodeCalls(bus, polling, options.commandTimeoutMillis());
        SentinelPoller sentinelPoller = new SentinelPoller(
                calls,
                () -> settings.logins().sentinels(),
                memberList -> {
                    cluster.recordMemberList(memberList, System.currentTimeMillis());
                    showSoon();
                },
                cluster::memberListFailed);
        Nodes nodes = new Nodes(
                vertx, settings, trusted, certificates, () -> cluster.view(System.currentTimeMillis()), calls);
        StateProbe stateProbe =
                new StateProbe(calls, nodes, cluster, System::currentTimeMillis, certificates.nodes() != null);
        PauseProbe pauseProbe = new PauseProbe(nodes, cluster, System::currentTimeMillis);
        Shell shell = new Shell(
                nodes,
                calls,
                System::currentTimeMillis,
                (master, user) -> cluster.failoverRequested(master, user, System.currentTimeMillis()),
                log);
        ConsoleServer http = new ConsoleServer(vertx, settings, certificates, cluster, System::currentTimeMillis, log);
        poller = polling;
        server = http;

        MemberBus.Subscription reports = bus.subscribe(NodeStatus.ADDRESS, NodeStatus.class, status -> {
            trusted.add(status.node());
            cluster.reported(status, NodeView.Via.BUS, System.currentTimeMillis());
            showSoon();
        });
        MemberBus.Subscription events = bus.subscribe(SentinelEvent.ADDRESS, SentinelEvent.class, event -> {
            eventMillis = System.currentTimeMillis();
            cluster.recordBusEvent(event, eventMillis);
            showSoon();
        });
        MemberBus.Subscription switches = bus.subscribe(MasterSwitched.ADDRESS, MasterSwitched.class, news -> {
            cluster.switched(news, System.currentTimeMillis());
            showSoon();
        });
        Recorder recorder = new Recorder(vertx, options, System.currentTimeMillis(), log);
        return recorder.restore()
                .onSuccess(earlier -> {
                    cluster.restoreEvents(earlier);
                    saveEvents = () -> recorder.recordEvents(cluster.view(System.currentTimeMillis()));
                })
                .compose(restored -> http.listen(api -> {
                    recorder.mount(api);
                    shell.mount(api);
                    new ClusterOperations(
                                    context, nodes, certificates.nodes(), options.besideHistory("console-backups"))
                            .mount(api);
                    OperatingRoutes.mount(api, vertx, nodes, cluster, pauseProbe::isProbe);
                }))
                .compose(opened -> {
                    port = opened;
                    return Future.all(List.of(reports.known(), events.known(), switches.known()));
                })
                .onSuccess(ready -> {
                    vertx.setPeriodic(TICK_MILLIS, fired -> {
                        cluster.forgetHosts(isRemoved);
                        cluster.tick(System.currentTimeMillis());
                        long row = System.currentTimeMillis() / FINEST_ROW_MILLIS;
                        if (row == recordedRow
                                && !isAlert(http, recorder)
                                && cluster.silentOnBus(System.currentTimeMillis())
                                        .isEmpty()) {
                            return;
                        }
                        recordedRow = row;
                        DeploymentView view = cluster.view(System.currentTimeMillis());
                        file.keep(view.failovers(), view.nowMillis());
                        recorder.record(view);
                        stateProbe.run(view);
                        pauseProbe.run(view);
                        shell.tick();
                        polling.pollAdditionally(extraNodesToPoll(cluster, view));
                        http.show();
                    });
                    vertx.setPeriodic(
                            SENTINEL_POLL_MILLIS / 4,
                            SENTINEL_POLL_MILLIS,
                            fired -> pollSentinels(sentinelPoller, cluster, isAlert(http, recorder)));
                    polling.start(address -> cluster.isOnBus(address, System.currentTimeMillis())
                            || isRemoved.test(ConsoleOptions.hostOf(address)));
                    bus.askStatus();
                    announce();
                });
    }

    /** Returns false while the console has no user, the deployment is healthy, and no sentinel has recently reported an event. */
    private boolean isAlert(ConsoleServer http, Recorder recorder) {
        return http.isAttended()
                || recorder.hasProblems()
                || System.currentTimeMillis() - eventMillis < UNATTENDED_POLL_MILLIS;
    }

    private void pollSentinels(SentinelPoller sentinels, DeploymentState cluster, boolean alert) {
        long nowMillis = System.currentTimeMillis();
        if (alert || Math.abs(nowMillis - sentinelsPolledMillis) >= UNATTENDED_POLL_MILLIS) {
            sentinelsPolledMillis = nowMillis;
            sentinels.call(cluster.view(nowMillis));
        }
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
        NodePoller polling = poller;
        ConsoleServer http = server;
        return Future.join(
                saveEvents.get(),
                polling == null ? Future.succeededFuture() : polling.close(),
                http == null ? Future.succeededFuture() : http.close());
    }

    /**
     * Returns the additional nodes to poll: members that stopped reporting on the event bus, plus the nodes discovered
     * through configured sentinels or in cluster mode.
     */
    private List<String> extraNodesToPoll(DeploymentState cluster, DeploymentView view) {
        long nowMillis = view.nowMillis();
        Stream<List<String>> throughSentinels = options.sentinels().isEmpty()
                ? Stream.empty()
                : Stream.of(cluster.listedBySentinels(nowMillis), replicasOffBus(view));
        return Stream.concat(
                        Stream.of(cluster.silentOnBus(nowMillis), cluster.listedByShardMaps(nowMillis)),
                        throughSentinels)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /**
     * Finds replicas through their masters' INFO, because sentinels list neither chained replicas nor those with {@code
     * replica-announced no}.
     */
    private static List<String> replicasOffBus(DeploymentView view) {
        return view.nodes().stream()
                .filter(node -> node.role().equals("replica") && node.via() != NodeView.Via.BUS)
                .map(NodeView::address)
                .toList();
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

    /** Returns whether the host is {@code localhost} or one of this machine's IP addresses. Performs no DNS lookup. */
    private static boolean isOfThisHost(String host) {
        try {
            return ConsoleOptions.isLoopback(host)
                    || NetworkInterface.getByInetAddress(InetAddress.ofLiteral(host)) != null;
        } catch (IllegalArgumentException | SocketException name) {
            return false;
        }
    }
}
