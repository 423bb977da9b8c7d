package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.sentinel.control.NodeLink;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.topology.Founding;
import dev.vedette.topology.NodeReport;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries out the {@link FoundingRules} for one master. */
final class GroupFounder {

    /** How long founding may be impossible before the reason is logged. */
    private static final long QUIET_MS = 5000;

    private static final int CLUSTER_ID_BYTES = 20;

    private final Environment environment;
    private final GroupNodes nodes;
    private final GroupPeers peers;
    private final GroupSteps steps;
    private @Nullable String obstacle;
    private long reportAtMs;

    GroupFounder(Environment environment, GroupNodes nodes, GroupPeers peers, GroupSteps steps) {
        this.environment = environment;
        this.nodes = nodes;
        this.peers = peers;
        this.steps = steps;
    }

    /** Takes the next step of founding. Returns the maps, which change if this sentinel accepts a founding. */
    KnownMaps advance(KnownMaps maps, PeerStatus self, Master master, ConsensusMember member) {
        FoundingRules rules = rules(maps, self, master);
        Founding offered = rules.toAccept();
        Founding accepted = maps.accepted();
        NodeLink arbiter = nodes.link(master.node().address());
        if (offered != null) {
            return maps.accept(offered);
        }
        if (accepted != null && member.identity().clusterId() == null && rules.mayStart()) {
            String voters = String.join(" ", accepted.voters().values());
            steps.start(
                    "start",
                    () -> member.found(accepted)
                            .onSuccess(done -> steps.log(
                                    "Founded cluster " + accepted.clusterId() + " with the voters " + voters)));
        } else if (maps.live() == null && arbiter != null) {
            String current = rules.obstacle();
            if (current == null) {
                steps.start("propose", () -> arbiter.found(rules.proposal(newClusterId())));
            }
            report(rules.isWanted() ? current : null);
        }
        return maps;
    }

    private void report(@Nullable String current) {
        if (!Objects.equals(current, obstacle)) {
            obstacle = current;
            reportAtMs = environment.nowMs() + QUIET_MS;
        } else if (current != null && environment.nowMs() >= reportAtMs) {
            reportAtMs = Long.MAX_VALUE;
            steps.log("Cannot start quorum mode yet: " + current);
        }
    }

    FoundingRules rules(KnownMaps maps, PeerStatus self, Master master) {
        NodeReport own = master.node().role() == Info.Role.MASTER
                ? nodes.report(master.node().address())
                : null;
        Map<String, NodeReport> replicas = new LinkedHashMap<>();
        for (Replica replica : master.replicas()) {
            NodeReport report = nodes.report(replica.address());
            if (report != null && replica.node().role() == Info.Role.REPLICA) {
                replicas.put(report.nodeId(), report);
            }
        }
        return new FoundingRules(
                maps, self, peers.statuses(), master.sentinels().size() + 1, own, List.copyOf(replicas.values()));
    }

    private static String newClusterId() {
        byte[] id = new byte[CLUSTER_ID_BYTES];
        new SecureRandom().nextBytes(id);
        return HexFormat.of().formatHex(id);
    }
}
