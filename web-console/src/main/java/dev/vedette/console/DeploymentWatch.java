package dev.vedette.console;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.metrics.ConsoleMonitoring;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.observe.NodePoller;
import dev.vedette.console.observe.SentinelPoller;
import dev.vedette.console.probe.PauseProbe;
import dev.vedette.console.probe.StateProbe;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.HostNode;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.net.TrustedHosts;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a {@link DeploymentState} current, from the clustered event bus and by polling over RESP. One event loop owns it. */
final class DeploymentWatch {

    private static final long TICK_MILLIS = 1000;
    /** The interval at which sentinels are queried for the members of each replication group. */
    private static final long SENTINEL_POLL_MILLIS = 2000;
    /** The interval instead while the watch is not {@linkplain #isAlert alert}. */
    private static final long UNATTENDED_POLL_MILLIS = 20_000;
    /** The finest resolution of the history. A watch that is not alert builds one view per row. */
    private static final long FINEST_ROW_MILLIS = 2000;

    /** Receives the views of the deployment. */
    interface Observer {

        /** Returns whether the console is in use, or there is a problem. The watch then runs at its full rate. */
        boolean needsFullRate();

        /** Receives the view of a tick. */
        void viewed(DeploymentView view);

        /** Called after each report and event. */
        default void changed() {}
    }

    final DeploymentState state;
    final NodeCalls calls;
    final Nodes nodes;
    final PauseProbe pauses;
    final ConsoleMonitoring monitoring;

    private final Vertx vertx;
    private final ConsoleSettings settings;
    private final TrustedHosts trusted;
    private final @Nullable HostNode node;
    private final MemberBus bus;
    private final NodePoller poller;
    private final SentinelPoller sentinels;
    private final StateProbe probe;
    private Runnable onChange = () -> {};
    private long viewedRow;
    private long eventMillis = now();
    private long sentinelsPolledMillis;

    /** @param node the node in whose process the watch runs, or null */
    DeploymentWatch(
            Context context,
            ConsoleSettings settings,
            long silentAfterMillis,
            TrustedHosts trusted,
            ConsoleCertificates certificates,
            @Nullable HostNode node) {
        this.vertx = context.owner();
        this.settings = settings;
        this.trusted = trusted;
        this.node = node;
        bus = MemberBus.of(vertx);
        state = new DeploymentState(silentAfterMillis, now(), DeploymentWatch::isOfThisHost);
        Stream.of(settings.nodes(), settings.sentinels())
                .flatMap(List::stream)
                .forEach(address -> state.expect(address, now()));
        poller = new NodePoller(
                vertx,
                settings,
                trusted,
                certificates,
                status -> {
                    state.reported(status, NodeView.Via.POLL, now());
                    onChange.run();
                },
                event -> {
                    if (!state.isOnBus(event.sentinel(), now())) {
                        eventMillis = now();
                        state.recordEvent(event, eventMillis);
                        onChange.run();
                    }
                },
                (address, problem) -> {
                    state.unreachable(address, problem, now());
                    onChange.run();
                });
        poller.onRefused(address -> state.refused(address, now()));
        calls = new NodeCalls(bus, poller, settings.commandTimeoutMillis());
        sentinels = new SentinelPoller(
                calls,
                () -> settings.logins().sentinels(),
                memberList -> {
                    state.recordMemberList(memberList, now());
                    onChange.run();
                },
                state::memberListFailed);
        nodes = new Nodes(vertx, settings, trusted, certificates, () -> state.view(now()), calls);
        probe = new StateProbe(calls, nodes, state, DeploymentWatch::now, certificates.nodes() != null);
        pauses = new PauseProbe(nodes, state, DeploymentWatch::now);
        monitoring = new ConsoleMonitoring(context, state, DeploymentWatch::now);
    }

    /** Completes once the other members of the event bus know the subscriptions. */
    Future<?> start(Observer observer) {
        onChange = observer::changed;
        MemberBus.Subscription reports = bus.subscribe(NodeStatus.ADDRESS, NodeStatus.class, status -> {
            trusted.add(status.node());
            state.reported(status, NodeView.Via.BUS, now());
            onChange.run();
        });
        MemberBus.Subscription events = bus.subscribe(SentinelEvent.ADDRESS, SentinelEvent.class, event -> {
            eventMillis = now();
            state.recordBusEvent(event, eventMillis);
            onChange.run();
        });
        MemberBus.Subscription switches = bus.subscribe(MasterSwitched.ADDRESS, MasterSwitched.class, news -> {
            state.switched(news, now());
            onChange.run();
        });
        return Future.all(reports.known(), events.known(), switches.known()).onSuccess(_ -> {
            vertx.setPeriodic(TICK_MILLIS, _ -> tick(observer));
            vertx.setPeriodic(SENTINEL_POLL_MILLIS / 4, SENTINEL_POLL_MILLIS, _ -> pollSentinels(observer));
            poller.start(address -> state.isOnBus(address, now()) || isRemoved(ConsoleOptions.hostOf(address)));
            bus.askStatus();
            if (node != null) {
                node.attach(monitoring);
            }
        });
    }

    Future<Void> close() {
        return poller.close();
    }

    private boolean isRemoved(String host) {
        return node != null && node.hasRemoved(host);
    }

    private void tick(Observer observer) {
        state.forgetHosts(this::isRemoved);
        state.tick(now());
        if (state.endPauses(isAlert(observer))) {
            bus.askStatus();
        }
        long row = now() / FINEST_ROW_MILLIS;
        if (row == viewedRow && !isAlert(observer) && state.silentOnBus(now()).isEmpty()) {
            return;
        }
        viewedRow = row;
        DeploymentView view = state.view(now());
        if (!state.areReportsPaused()) {
            probe.run(view);
            pauses.run(view);
        }
        poller.pollAdditionally(extraNodesToPoll(view));
        observer.viewed(view);
    }

    /** Returns false while the observer is idle, and no sentinel has recently reported an event. */
    private boolean isAlert(Observer observer) {
        return observer.needsFullRate() || now() - eventMillis < UNATTENDED_POLL_MILLIS;
    }

    private void pollSentinels(Observer observer) {
        if (isAlert(observer) || Math.abs(now() - sentinelsPolledMillis) >= UNATTENDED_POLL_MILLIS) {
            sentinelsPolledMillis = now();
            sentinels.call(state.view(now()));
        }
    }

    /**
     * Returns the additional nodes to poll: members that stopped reporting on the event bus, plus the nodes discovered
     * through configured sentinels or in cluster mode.
     */
    private List<String> extraNodesToPoll(DeploymentView view) {
        long nowMillis = view.nowMillis();
        Stream<List<String>> throughSentinels = settings.sentinels().isEmpty()
                ? Stream.empty()
                : Stream.of(state.listedBySentinels(nowMillis), replicasOffBus(view));
        return Stream.concat(
                        Stream.of(state.silentOnBus(nowMillis), state.listedByShardMaps(nowMillis)), throughSentinels)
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

    /** Returns whether the host is {@code localhost} or one of this machine's IP addresses. Performs no DNS lookup. */
    private static boolean isOfThisHost(String host) {
        try {
            return ConsoleOptions.isLoopback(host)
                    || NetworkInterface.getByInetAddress(InetAddress.ofLiteral(host)) != null;
        } catch (IllegalArgumentException | SocketException name) {
            return false;
        }
    }

    private static long now() {
        return System.currentTimeMillis();
    }
}
