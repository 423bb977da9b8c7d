package dev.vedette.sentinel.quorum;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates the map and the nodes' reports into the state machine's {@link QuorumView}. */
final class GroupViews {

    private final Environment environment;
    private final String name;
    private final GroupNodes nodes;
    private final GroupVoter voter;

    /** The cluster id last seen in a node's INFO, or empty. */
    private String hinted = "";

    /** True if the master was started with a write quorum, and so has never been a classic master. */
    private boolean masterAwaitsGroup;

    private @Nullable ClusterMap viewed;
    private long shardVersion;
    private long shardSinceMs;

    GroupViews(Environment environment, String name, GroupNodes nodes, GroupVoter voter) {
        this.environment = environment;
        this.name = name;
        this.nodes = nodes;
        this.voter = voter;
    }

    /** Suspends classic failover at once if a node's INFO names a group, before any report has arrived. */
    void hint(KnownMaps maps, String clusterId) {
        if (maps.isCurrent(clusterId)) {
            hinted = clusterId;
            Master master = master();
            if (master != null && master.quorum() == null) {
                submit(QuorumView.NO_MAP);
            }
        }
    }

    /**
     * Passes the current view to the state machine if it has changed. The last map of a group names the master with which
     * classic mode continues.
     *
     * @param active false once no node has shown quorum mode for a while
     */
    void publish(KnownMaps maps, boolean active) {
        Master master = master();
        ClusterMap live = maps.live();
        ClusterMap last = viewed == null ? null : maps.retired(viewed.clusterId());
        viewed = live;
        if (master != null && last != null && last.released()) {
            submit(of(last, master, false, false, null));
            master = master();
        }
        if (!active || live != null) {
            hinted = "";
            masterAwaitsGroup = false;
        }
        if (master != null && live != null) {
            submit(of(live, master, voter.isLeading(), voter.hasMajority(), voter.leaderId(live)));
        } else if (master != null) {
            submit(active && expectsGroup(maps, master) ? QuorumView.NO_MAP : null);
        }
    }

    /** Returns true if a group exists or is being founded, so that a classic failover could conflict with it. */
    private boolean expectsGroup(KnownMaps maps, Master master) {
        NodeReport own = nodes.report(master.node().address());
        if (own != null) {
            masterAwaitsGroup = own.wantedQuorum().enabled()
                    && !own.serving()
                    && master.node().role() == Info.Role.MASTER;
        }
        return maps.accepted() != null
                || masterAwaitsGroup
                || maps.isCurrent(hinted)
                || nodes.reports().stream().anyMatch(report -> maps.isCurrent(report.clusterId()));
    }

    private void submit(@Nullable QuorumView view) {
        Master master = master();
        if (master != null && !Objects.equals(master.quorum(), view)) {
            environment.events().accept(at -> new Event.QuorumChanged(at, name, view));
        }
    }

    private @Nullable Master master() {
        return environment.state().get().masters().get(name);
    }

    /**
     * Returns the view of a map.
     *
     * @param leaderId the run ID of the Raft leader, or null
     */
    private QuorumView of(ClusterMap map, Master master, boolean leading, boolean majority, @Nullable String leaderId) {
        Shard shard = map.onlyShard();
        if (shard.version() != shardVersion) {
            shardVersion = shard.version();
            shardSinceMs = environment.nowMs();
        }
        PromotionRules rules = new PromotionRules(map, nodes.reports());
        Set<Address> listed = new LinkedHashSet<>();
        for (Node node : map.nodes().values()) {
            Address address = nodes.locate(node.endpoint(), master);
            if (address != null) {
                listed.add(address);
            }
        }
        Set<Address> promotable = new LinkedHashSet<>();
        for (Address address : GroupNodes.monitored(master)) {
            NodeReport report = nodes.report(address);
            if (report != null && map.nodes().containsKey(report.nodeId())) {
                listed.add(address);
                if (rules.isPromotable(report)) {
                    promotable.add(address);
                }
            }
        }
        Address leader = masterAddress(map, master);
        NodeReport report = leader == null ? null : nodes.report(leader);
        // A node with a newer map than this sentinel's may be right not to match it.
        boolean comparable =
                report != null && !(report.clusterId().equals(map.clusterId()) && report.mapVersion() > map.version());
        String fault = report == null || !comparable
                ? null
                : rules.fault(
                        report,
                        environment.nowMs() - shardSinceMs,
                        master.settings().downAfterMs());
        return new QuorumView(
                leading,
                majority,
                leaderId,
                leader,
                shard.epoch(),
                List.copyOf(listed),
                List.copyOf(promotable),
                fault);
    }

    /** Keeps the configured address while it reaches the map's master, even if that node announces another one. */
    private @Nullable Address masterAddress(ClusterMap map, Master master) {
        Shard shard = map.onlyShard();
        NodeReport report = nodes.report(master.currentAddress());
        boolean unchanged = report == null ? master.configEpoch() == shard.epoch() : shard.ledBy(report.nodeId());
        return unchanged
                ? master.currentAddress()
                : nodes.locate(map.masterOf(shard).endpoint(), master);
    }
}
