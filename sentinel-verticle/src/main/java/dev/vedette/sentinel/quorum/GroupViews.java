package dev.vedette.sentinel.quorum;

import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.group.KnownMaps;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.MonitoredServer;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Group;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the map and the servers' reports into the state machine's addresses and {@link QuorumView}. */
final class GroupViews {
    private static final long LOOKUP_PERIOD_MS = 5000;

    private final Environment environment;
    private final GroupMode mode;
    private final Controller controller;
    private final Map<HostPort, Address> resolved = new HashMap<>();
    private final Map<HostPort, Long> lookupDueMs = new HashMap<>();
    private Master lastMaster;

    /** The cluster id last seen in a node's INFO, or empty. */
    private String hinted = "";

    /** True if the master was started with a write quorum, and so has never been a classic master. */
    private boolean masterAwaitsGroup;

    private @Nullable ClusterMap viewed;

    GroupViews(Environment environment, Master master, GroupMode mode) {
        this.environment = environment;
        this.mode = mode;
        lastMaster = master;
        controller = mode.controller;
    }

    /** Returns the master's state, or its last one after SENTINEL REMOVE. */
    Master master() {
        lastMaster =
                Objects.requireNonNullElse(environment.state().get().masters().get(lastMaster.name()), lastMaster);
        return lastMaster;
    }

    /** Returns the controller's name for a server. */
    static String text(Address server) {
        return server.host() + ":" + server.port();
    }

    static boolean matches(Address known, HostPort other) {
        return other.matches(new HostPort(known.host(), known.port()))
                || other.matches(new HostPort(known.ip(), known.port()));
    }

    List<Address> monitored() {
        List<Address> all = new ArrayList<>(List.of(master().node().address()));
        master().replicas().forEach(replica -> all.add(replica.address()));
        return all;
    }

    @Nullable
    Address monitored(HostPort server) {
        return monitored().stream()
                .filter(known -> matches(known, server))
                .findFirst()
                .orElse(null);
    }

    /** Returns the address at which the controller polls a server, however the given one is spelled. */
    String polled(Address server) {
        MonitoredServer known = master().nodeAt(server);
        return text(known == null ? server : known.address());
    }

    /** Returns the address of a server in the map, or null while its host name is being resolved. */
    @Nullable
    Address locate(Endpoint endpoint) {
        return locate(new HostPort(endpoint.host(), endpoint.portFor(environment.encryption() != null)));
    }

    private @Nullable Address locate(HostPort target) {
        Address known = monitored(target);
        if (known != null || HostPort.isIp(target.host())) {
            return known != null ? known : Address.of(target.host(), target.port());
        }
        if (controller.platform.nowMs() >= lookupDueMs.getOrDefault(target, 0L)) {
            lookupDueMs.put(target, controller.platform.nowMs() + LOOKUP_PERIOD_MS);
            environment.hosts().locateOrKeep(target.host(), target.port()).onSuccess(at -> resolved.put(target, at));
        }
        return resolved.get(target);
    }

    /** Suspends classic failover at once if a server's INFO names a group, before any report has arrived. */
    void hint(String clusterId) {
        mode.activate();
        if (mode.maps().isCurrent(clusterId)) {
            hinted = clusterId;
            submit(Objects.requireNonNullElse(master().quorum(), QuorumView.NO_MAP));
        }
    }

    /** Passes the view to the state machine. The last map of a group names the master with which classic mode continues. */
    void publish() {
        ClusterMap live = mode.map();
        ClusterMap last = viewed == null ? null : mode.maps().retired(viewed.clusterId());
        viewed = live;
        if (last != null && last.released()) {
            submit(of(last));
        }
        if (!mode.isActive() || live != null) {
            hinted = "";
            masterAwaitsGroup = false;
        }
        submit(live != null ? of(live) : mode.isActive() && expectsGroup(mode.maps()) ? QuorumView.NO_MAP : null);
    }

    /** Returns true if a group exists or is being founded, so that a classic failover could conflict with it. */
    private boolean expectsGroup(KnownMaps maps) {
        MonitoredServer master = master().node();
        NodeReport own = report(master.address());
        if (own != null) {
            masterAwaitsGroup = own.wantedQuorum().enabled() && !own.serving() && master.role() == Info.Role.MASTER;
        }
        return maps.accepted() != null
                || masterAwaitsGroup
                || !mode.group().id().isEmpty()
                || maps.isCurrent(hinted)
                || controller.nodes.reports().stream().anyMatch(report -> maps.isCurrent(report.clusterId()));
    }

    private void submit(@Nullable QuorumView view) {
        if (!Objects.equals(master().quorum(), view)) {
            environment.events().accept(at -> new Event.QuorumChanged(at, lastMaster.name(), view));
        }
    }

    private @Nullable NodeReport report(@Nullable Address server) {
        return server == null ? null : controller.nodes.report(polled(server));
    }

    private QuorumView of(ClusterMap map) {
        PromotionRules rules = mode.rules(map);
        Set<Address> listed = new LinkedHashSet<>();
        map.nodes()
                .values()
                .forEach(
                        server -> Optional.ofNullable(locate(server.endpoint())).ifPresent(listed::add));
        Group group = map.group();
        for (Group.Member member :
                group == null ? List.<Group.Member>of() : group.members().values()) {
            Optional.ofNullable(member.server())
                    .map(HostPort::parse)
                    .map(this::locate)
                    .ifPresent(listed::add);
        }
        Map<String, Address> byStart = new HashMap<>();
        for (Address address : monitored()) {
            NodeReport report = report(address);
            if (report != null && map.nodes().containsKey(report.nodeId())) {
                listed.add(address);
                byStart.put(report.startId(), address);
            }
        }
        List<Address> promotable = rules.candidates().stream()
                .flatMap(candidate -> Stream.ofNullable(byStart.get(candidate.startId())))
                .toList();
        Address leader = masterAddress(map);
        NodeReport report = report(leader);
        // A server with a newer map than this sentinel's may be right not to match it.
        String fault = report == null || (report.belongsTo(map) && report.mapVersion() > map.version())
                ? null
                : rules.fault(
                        report,
                        controller.ageMs(rules.shard()),
                        master().settings().downAfterMs());
        String early = leader == null ? null : mode.hosts.masterFault(controller.nodes.link(polled(leader)));
        PeerStatus peer = map.released() ? null : mode.leadingPeer(map);
        boolean leading = controller.isLeading();
        String leaderId = leading ? environment.state().get().myId() : peer == null ? null : peer.runId();
        long epoch = rules.shard().epoch();
        return new QuorumView(
                leading,
                controller.hasMajority(),
                leaderId,
                leader,
                epoch,
                List.copyOf(listed),
                promotable,
                early != null ? early : fault,
                report != null,
                mode.isResting());
    }

    /** Keeps the configured address while it reaches the map's master, even if that server announces another one. */
    private @Nullable Address masterAddress(ClusterMap map) {
        Shard shard = map.onlyShard();
        NodeReport report = report(master().currentAddress());
        boolean unchanged = report == null ? master().configEpoch() == shard.epoch() : shard.ledBy(report.nodeId());
        return unchanged
                ? master().currentAddress()
                : locate(map.masterOf(shard).endpoint());
    }
}
