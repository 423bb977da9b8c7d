package dev.vedette.sentinel.quorum;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates the map and the nodes' reports into the state machine's {@link QuorumView}. */
final class GroupViews {

    private final Environment environment;
    private final GroupNodes nodes;
    private long epoch;
    private long epochSinceMs;

    GroupViews(Environment environment, GroupNodes nodes) {
        this.environment = environment;
        this.nodes = nodes;
    }

    /**
     * Returns the view of a map.
     *
     * @param leaderId the run ID of the Raft leader, or null
     */
    QuorumView of(ClusterMap map, Master master, boolean leading, boolean majority, @Nullable String leaderId) {
        Shard shard = map.onlyShard();
        if (shard.epoch() != epoch) {
            epoch = shard.epoch();
            epochSinceMs = environment.nowMs();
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
                        environment.nowMs() - epochSinceMs,
                        master.settings().downAfterMs());
        return new QuorumView(
                leading, majority, leaderId, leader, epoch, List.copyOf(listed), List.copyOf(promotable), fault);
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
