package dev.vedette.controller.voter;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.ZoneRisks;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Applies {@link ZoneRisks} to the members that are running now, in both modes. */
public final class ZoneStatus {
    private ZoneStatus() {}

    /**
     * Returns all warnings as one line, which is empty if there are none.
     *
     * @param runningVoters the zone of each responsive voter, by address
     */
    public static String warning(
            ClusterMap map, List<NodeReport> reports, Map<String, String> runningVoters, int voters) {
        ZoneRisks risks = new ZoneRisks();
        risks.checkVoters(List.copyOf(runningVoters.values()), voters, map.sharded() ? "nodes" : "sentinels");
        if (!map.sharded()) {
            runningVoters.forEach(risks::addMember);
        }
        for (PromotionRules rules : PromotionRules.ofShards(map, reports)) {
            rules.reports().forEach(report -> risks.addMember(report.endpoint().toString(), report.zoneOrEmpty()));
            NodeReport master = rules.master();
            if (master != null && (!map.sharded() || !rules.shard().slots().isEmpty())) {
                checkShard(risks, rules, master);
            }
        }
        return String.join(ZoneRisks.SEPARATOR, risks.warnings());
    }

    private static void checkShard(ZoneRisks risks, PromotionRules rules, NodeReport master) {
        List<String> leaders = Stream.concat(Stream.of(master), rules.candidates().stream())
                .map(NodeReport::zoneOrEmpty)
                .toList();
        List<String> copies = rules.reports().stream()
                .filter(report -> !rules.isEnforced() || rules.isComplete(report))
                .map(NodeReport::zoneOrEmpty)
                .toList();
        risks.checkShard(
                master.endpoint().toString(),
                leaders,
                copies,
                rules.isEnforced() ? rules.shard().minInSync() : 1);
    }
}
