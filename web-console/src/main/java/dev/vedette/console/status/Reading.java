package dev.vedette.console.status;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.console.inspect.Configuration;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.observe.NodeConnector;
import dev.vedette.console.observe.NodePoller;
import dev.vedette.console.observe.SentinelPoller;
import dev.vedette.console.probe.PauseProbe;
import dev.vedette.console.probe.StateProbe;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.health.Assessment;
import dev.vedette.health.Condition;
import dev.vedette.health.DriftRules;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.net.TrustedHosts;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Polls every node that the seeds lead to, until each has replied or failed and the rules have the facts that they need. */
public final class Reading {

    private static final long TICK_MILLIS = 50;

    /** The view must be complete this many times in a row, because each round of queries can discover more nodes. */
    private static final int COMPLETE_TICKS = 3;

    /** Once all nodes have replied or failed, an undecided rule gets this many ticks. */
    private static final int UNDECIDED_TICKS = 50;

    private static final int TICKS_MAX = 400;

    private final Vertx vertx;
    private final DeploymentState state;
    private final NodePoller poller;
    private final NodeCalls calls;
    private final Nodes nodes;
    private final SentinelPoller sentinels;
    private final StateProbe probe;
    private final PauseProbe pauses;
    private final Set<String> polled = new TreeSet<>();
    private final Set<String> answered = new HashSet<>();
    private int completeTicks;

    private Reading(
            Vertx vertx, ConsoleSettings settings, ConsoleCertificates tls, TrustedHosts trusted, Set<String> seeds) {
        this.vertx = vertx;
        state = new DeploymentState(UNDECIDED_TICKS * TICK_MILLIS, now(), _ -> true);
        poller = new NodePoller(
                vertx,
                settings,
                trusted,
                tls,
                status -> {
                    answered.add(status.node());
                    state.reported(status, NodeView.Via.POLL, now());
                },
                _ -> {},
                (address, problem) -> {
                    answered.add(address);
                    state.unreachable(address, problem, now());
                });
        calls = new NodeCalls(MemberBus.of(vertx), poller, settings.commandTimeoutMillis());
        nodes = new Nodes(vertx, settings, trusted, tls, this::view, calls);
        sentinels = new SentinelPoller(
                calls,
                settings.logins()::sentinels,
                members -> state.recordMemberList(members, now()),
                state::memberListFailed);
        probe = new StateProbe(calls, nodes, state, Reading::now, tls.nodes() != null);
        pauses = new PauseProbe(nodes, state, Reading::now);
        polled.addAll(seeds);
        poller.start(_ -> false);
    }

    /**
     * Reads the deployment of these addresses. Call it on an event loop. Fails if none of them replies.
     *
     * @param settings supplies the credentials, and must name no node
     * @param trusted the hosts that receive the credentials. The addresses and the members of their group are added
     */
    public static Future<StatusReport> take(
            Vertx vertx,
            ConsoleSettings settings,
            ConsoleCertificates tls,
            TrustedHosts trusted,
            List<String> addresses) {
        NodeConnector connector = new NodeConnector(vertx, tls);
        return new Seeds(vertx, connector, settings.logins(), trusted)
                .find(addresses)
                .eventually(connector::close)
                .compose(seeds -> from(vertx, settings, tls, trusted, seeds));
    }

    /** A seed may be another name of a node that the deployment lists, as a master port is. The reading then starts again without it. */
    private static Future<StatusReport> from(
            Vertx vertx, ConsoleSettings settings, ConsoleCertificates tls, TrustedHosts trusted, Set<String> seeds) {
        Reading reading = new Reading(vertx, settings, tls, trusted, seeds);
        return reading.tick(0)
                .compose(view -> {
                    Set<String> listed =
                            listedInstead(view, seeds.stream().map(NodeId::of).collect(Collectors.toSet()));
                    return listed.isEmpty()
                            ? reading.report(view)
                            : new Reading(vertx, settings, tls, trusted, listed).finish();
                })
                .eventually(reading::close);
    }

    private static Set<String> listedInstead(DeploymentView view, Set<String> seeds) {
        Set<String> runIds = view.nodes().stream()
                .filter(node -> seeds.contains(node.id()) && !node.runId().isEmpty())
                .map(NodeView::runId)
                .collect(Collectors.toSet());
        return view.nodes().stream()
                .filter(node -> !seeds.contains(node.id()) && runIds.contains(node.runId()))
                .map(NodeView::address)
                .collect(Collectors.toSet());
    }

    private Future<StatusReport> finish() {
        return tick(0).compose(this::report).eventually(this::close);
    }

    private Future<Void> close() {
        pauses.close();
        return poller.close();
    }

    private Future<DeploymentView> tick(int number) {
        state.tick(now());
        DeploymentView view = view();
        view.nodes().stream().filter(node -> node.via() == NodeView.Via.MENTION).forEach(node -> poll(node.address()));
        state.listedBySentinels(now()).forEach(this::poll);
        state.listedByShardMaps(now()).forEach(this::poll);
        poller.pollAdditionally(polled);
        sentinels.call(view);
        probe.run(view);
        pauses.run(view);
        completeTicks = answered.containsAll(polled) ? completeTicks + 1 : 0;
        boolean decided = view.families().stream().allMatch(family -> family.members() != null)
                && view.nodes().stream().allMatch(Reading::hasItsVoters)
                && pauses.hasResults()
                && Assessment.of(view).conditions().stream()
                        .noneMatch(condition -> condition.severity() == Condition.Severity.UNKNOWN);
        return completeTicks >= (decided ? COMPLETE_TICKS : UNDECIDED_TICKS) || number >= TICKS_MAX
                ? Future.succeededFuture(view())
                : vertx.timer(TICK_MILLIS).compose(_ -> tick(number + 1));
    }

    private static boolean hasItsVoters(NodeView node) {
        return node.probed().shards() == null
                || node.info().number("cluster_voters", 0) == 0
                || !node.probed().voters().members().isEmpty();
    }

    private void poll(String address) {
        if (polled.stream().map(NodeId::of).noneMatch(NodeId.of(address)::equals)) {
            polled.add(address);
        }
    }

    /** A console first waits for nodes that have yet to report. Here, every poll has an outcome. */
    private DeploymentView view() {
        DeploymentView view = state.view(now());
        return new DeploymentView(
                view.nowMillis(),
                DeploymentView.Reach.CONNECTED,
                view.families(),
                view.nodes(),
                view.failovers(),
                view.events());
    }

    private Future<StatusReport> report(DeploymentView view) {
        List<Condition> conditions = new ArrayList<>();
        List<Future<?>> comparisons = new ArrayList<>();
        for (FamilyGroup group : FamilyGroup.of(view)) {
            comparisons.add(ofServers(group, List.of("ACL", "LIST"), Reading::users)
                    .onSuccess(users -> DriftRules.ofUsers(group, users).ifPresent(conditions::add)));
            comparisons.add(ofServers(
                            group,
                            List.of("CONFIG", "GET", "*"),
                            reply -> Configuration.shared(ReplyFields.pairs(reply)))
                    .onSuccess(
                            settings -> DriftRules.ofSettings(group, settings).ifPresent(conditions::add)));
        }
        return Future.join(comparisons)
                .map(_ -> new StatusReport(Assessment.of(view).with(conditions)));
    }

    /** Omits the servers that refuse the command. */
    private Future<List<Map<String, String>>> ofServers(
            FamilyGroup group, List<String> command, Function<Reply, Map<String, String>> parse) {
        List<Future<Reply>> replies = group.servers().stream()
                .filter(NodeView::isResponsive)
                .map(server ->
                        calls.query(server, command, nodes.loginFor(server)).expecting(reply -> !reply.isError()))
                .toList();
        return Future.join(replies)
                .transform(_ -> Future.succeededFuture(replies.stream()
                        .filter(Future::succeeded)
                        .map(Future::result)
                        .map(parse)
                        .toList()));
    }

    /** The order of the passwords and flags depends on the server's version and history. */
    private static Map<String, String> users(Reply list) {
        Map<String, String> users = new HashMap<>();
        for (String line : ReplyFields.strings(list)) {
            List<String> words = List.of(line.split(" ", -1));
            if (words.size() > 1) {
                users.put(
                        words.get(1),
                        words.stream()
                                .filter(word -> !word.endsWith("sanitize-payload"))
                                .sorted()
                                .collect(Collectors.joining(" ")));
            }
        }
        return users;
    }

    private static long now() {
        return System.currentTimeMillis();
    }
}
