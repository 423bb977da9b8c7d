package dev.vedette.controller.hosts;

import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.GroupPeers;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.group.MemberStatus;
import dev.vedette.controller.group.MembershipRules;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.group.RaftLeadership;
import dev.vedette.controller.placement.Layout;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.Mode;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Sharding;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Controller} on one host of a sharded group. Up to five hosts vote, and poll all servers. Every host follows the map, and
 * exchanges statuses only with the voters, so its traffic does not grow with the group.
 */
public final class ShardedGroupMode implements Mode, GroupMap {
    private static final long RETRY_MS = 300;
    private static final long CALM_AFTER_MS = 15_000;

    public final Controller controller;
    public final HostCommands commands;
    public final ShardingPlans changes;
    final String address;
    final StoredMap stored;
    final PlanRunner plans;
    private final Host.Settings settings;
    private final Subscriber node;
    private final Log log;
    private final GroupPeers peers;
    private final HostFailures failures;
    private final MapFeed feed;
    private final ServerKeeper servers;
    private @Nullable GroupView published;
    private long busyMs;
    private volatile boolean calm;
    private boolean open;
    /** Whether the log is being opened, founded or left, or a transfer of its leadership is in progress. */
    private boolean changingLog;

    /** @param wallMs the time of day, which only lets a restarted host's statuses count sooner */
    public ShardedGroupMode(
            Platform process, Log log, Transport transport, Host host, Subscriber node, Path mapFile, long wallMs) {
        this.log = log;
        this.node = node;
        settings = host.settings();
        Group.Member member = node.status().member();
        address = member.address();
        controller = new Controller(process, log, transport, this);
        Platform platform = controller.platform;
        stored = new StoredMap(platform, mapFile, address);
        peers = new GroupPeers(platform, transport, settings.name(), wallMs, _ -> {}, controller::schedule);
        failures = new HostFailures(controller, transport, host, peers);
        feed = new MapFeed(platform, transport, this::learn, controller::schedule);
        servers = new ServerKeeper(platform, host, member.host(), controller::schedule);
        plans = new PlanRunner(controller, transport, servers, address);
        commands = new HostCommands(this, transport);
        changes = new ShardingPlans(host, transport);
        log.setAddress(address);
        publishView();
        controller.schedule();
    }

    /** Lets this host start and stop its servers, or no longer. */
    public void keepServers(boolean value) {
        servers.enable(value);
        controller.schedule();
    }

    /** Returns why one of this host's servers cannot run, or an empty string. */
    public String serverProblem() {
        return servers.problem();
    }

    /** Returns true if the group needs this host's vote, and does not have it yet. */
    public boolean awaitsVote() {
        ClusterMap map = map();
        return map == null || (!controller.votes() && map.voters().size() < MembershipRules.MAX_VOTERS);
    }

    /** Returns the member ID of the running voter at this address, or null. */
    public @Nullable String votingMemberAt(String voter) {
        return peers.statuses().stream()
                .filter(peer -> peer.address().equals(voter) && !peer.votesIn().isEmpty())
                .map(PeerStatus::runId)
                .findAny()
                .orElse(null);
    }

    /** Returns true while the group has been healthy and unchanged, and this host unused, for a while. Its consoles then need few reports. Thread-safe. */
    public boolean isCalm() {
        return calm;
    }

    private void observeCalm(@Nullable ClusterMap map) {
        long nowMs = controller.platform.nowMs();
        boolean healthy = map != null
                && (controller.isLeading() || !leaders().isEmpty())
                && statuses().stream()
                                .filter(status -> !status.votesIn().isEmpty())
                                .count()
                        == map.voters().size()
                && map.shards().values().stream()
                        .allMatch(shard -> shard.inSync().size() == Sharding.COPIES);
        if (!healthy || node.isInUse() || !servers.problem().isEmpty()) {
            busyMs = nowMs;
        }
        calm = nowMs - busyMs >= CALM_AFTER_MS;
    }

    private void learn(ClusterMap map) {
        stored.learn(map, node.status().groupId());
        Optional.ofNullable(map()).ifPresent(feed::offer);
    }

    @Override
    public Set<String> discover() {
        Optional.ofNullable(map()).ifPresent(feed::offer);
        Optional.ofNullable(log.map()).ifPresent(this::learn);
        ClusterMap map = map();
        keepLog(map);
        // A new server starts with the group's users and directives, so the node must have those first.
        publishView();
        if (map != null) {
            servers.follow(map);
        }
        Set<String> polled = failures.update(controller.votes() ? map : null, address);
        if (open) {
            PeerStatus self = self();
            peers.publishTo(self, audience(map));
            if (self.lostTerm() != 0) {
                RaftLeadership.campaignIfFirst(log, self, peers.statuses(), null);
            }
        }
        if (!controller.isLeading()) {
            feed.follow(
                    leaders(),
                    () -> knownHosts().stream()
                            .filter(other -> !other.equals(address))
                            .toList());
        }
        observeCalm(map);
        return polled;
    }

    private void keepLog(@Nullable ClusterMap map) {
        Identity identity = log.identity();
        String cluster = identity.clusterId();
        Founding promised = stored.promised();
        if (!open) {
            changeLog(() -> log.open(controller::schedule).onSuccess(_ -> open = true));
        } else if (map != null) {
            if (cluster != null && (!cluster.equals(map.clusterId()) || identity.generation() < map.generation())) {
                changeLog(log::leave);
            }
        } else if (promised != null && cluster == null) {
            changeLog(() -> log.found(promised));
        } else if (cluster == null && !stored.hasAccepted() && stored.file.error() == null) {
            Optional.ofNullable(new HostFounding(settings, self(), peers.statuses())
                            .toAccept(group(), controller.platform::newId))
                    .ifPresent(founding -> stored.accept(founding, controller::schedule));
        }
    }

    private void changeLog(Supplier<Future<?>> action) {
        if (!changingLog) {
            changingLog = true;
            action.get()
                    .onComplete(result -> controller.platform.after(result.succeeded() ? 0 : RETRY_MS, () -> {
                        changingLog = false;
                        controller.schedule();
                    }));
        }
    }

    /** Returns the hosts that get this one's status. A host that hears from no voter may have an outdated map, and tries all. */
    private Collection<String> audience(@Nullable ClusterMap map) {
        List<String> voting = peers.statuses().stream()
                .filter(peer -> map != null && peer.votesIn().equals(map.clusterId()))
                .map(PeerStatus::address)
                .toList();
        return map == null || controller.votes() || voting.isEmpty()
                ? knownHosts()
                : Stream.concat(map.voters().stream(), voting.stream()).toList();
    }

    private SortedSet<String> knownHosts() {
        SortedSet<String> addresses = new TreeSet<>(map() == null ? settings.founders() : List.of());
        group().members().values().forEach(member -> addresses.add(member.address()));
        peers.statuses().forEach(peer -> addresses.add(peer.address()));
        return addresses;
    }

    /** Returns the addresses of the other hosts that claim the Raft leadership. There are two until a lost leader's status has expired. */
    SortedSet<String> leaders() {
        ClusterMap map = map();
        SortedSet<String> leaders = new TreeSet<>();
        peers.statuses().stream()
                .filter(peer -> peer.leading() && (map == null || peer.follows().equals(map.clusterId())))
                .forEach(peer -> leaders.add(peer.address()));
        return leaders;
    }

    private PeerStatus self() {
        Identity identity = log.identity();
        ClusterMap map = map();
        MemberStatus member = node.status();
        return new PeerStatus(
                settings.memberId(),
                address,
                identity.voter().id(),
                log.status().error() != null ? "" : Objects.requireNonNullElse(identity.clusterId(), ""),
                map == null ? "" : map.clusterId(),
                stored.promised(),
                controller.isLeading(),
                "",
                0,
                0,
                failures.lostTerm(),
                false,
                identity.featureLevel(),
                Objects.requireNonNullElse(member.member().zone(), ""),
                member);
    }

    /** Returns the statuses of the hosts that this one hears from, its own first. */
    List<PeerStatus> statuses() {
        return Stream.concat(Stream.of(self()), peers.statuses().stream()).toList();
    }

    private Group group() {
        ClusterMap map = map();
        return map == null ? node.provisional(null, Map.of()) : Objects.requireNonNull(map.group());
    }

    /** In place of a master, the view names a server at which cluster clients can start. */
    private GroupView view() {
        ClusterMap map = map();
        if (map == null) {
            return new GroupView(
                    group(),
                    false,
                    "",
                    0,
                    null,
                    Objects.requireNonNull(node.status().member().server()),
                    0,
                    0,
                    List.of());
        }
        String host = node.status().member().host();
        Node seed = Collections.min(
                map.nodes().values(),
                Comparator.comparing(Node::failed)
                        .thenComparing(server -> !server.endpoint().host().equals(host))
                        .thenComparingInt(server -> server.endpoint().clusterPort()));
        return new GroupView(
                group(),
                true,
                map.clusterId(),
                map.version(),
                map.writeQuorum(),
                seed.endpoint().clusterAddress(),
                map.version(),
                0,
                List.of());
    }

    private void publishView() {
        ClusterMap map = map();
        if (map == null || published == null || published.mapVersion() != map.version()) {
            GroupView view = view();
            if (!view.equals(published)) {
                published = view;
                busyMs = controller.platform.nowMs();
                node.changed(view);
            }
        }
    }

    @Override
    public @Nullable ClusterMap map() {
        return stored.map();
    }

    /** Each host passes the map to its own servers. */
    @Override
    public @Nullable ClusterMap mapFor(NodeReport report) {
        return null;
    }

    @Override
    public long pollMs() {
        return failures.pollMs();
    }

    @Override
    public boolean isIdle() {
        return !failures.suspectsAny() && failures.lostTerm() == 0;
    }

    @Override
    public List<MapChange> verdicts(ClusterMap map, List<PromotionRules> shards) {
        List<MapChange> due = new ArrayList<>(failures.verdicts(map, shards));
        Group group = group();
        List<PeerStatus> statuses = statuses();
        statuses.forEach(
                status -> Optional.ofNullable(status.admission(map, group)).ifPresent(due::add));
        if (controller.isLeading() && !controller.nodes.anyFenced(map)) {
            Set<String> running = statuses.stream()
                    .flatMap(status -> Stream.ofNullable(group.members().get(status.runId())))
                    .map(Group.Member::host)
                    .collect(Collectors.toSet());
            plans.review(map, new Layout(map, failures.trustedReports(), running, settings.ports()));
        }
        return due;
    }

    @Override
    public @Nullable VoterChange nextVoters(ClusterMap map, Set<String> skipped) {
        HostVoterRules rules = new HostVoterRules(map, log.status().voters(), self(), peers.statuses());
        Voter successor = rules.successor();
        if (successor != null) {
            changeLog(() -> log.transferLeadership(successor.id()));
            return null;
        }
        return rules.next(skipped);
    }

    @Override
    public Image image() {
        return new Image(view(), map(), statuses(), controller.nodes.reports(), Map.of(), controller.hasMajority());
    }

    @Override
    public Future<Verdict> propose(MapChange change) {
        return log.propose(change);
    }

    @Override
    public void statusChanged() {
        controller.schedule();
    }
}
