package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport.Empty;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Zones;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Gives every node the zones of all nodes. The Raft leader collects them from the reports, and sends them to each node that has others. */
final class ZoneDirectory {
    private static final Topic<Zones, Empty> TOPIC = new Topic<>("zones", Zones.class, Empty.class);
    private static final long REPEAT_MS = 250;

    private final LocalNode node;
    private final NodeLinks links;
    private final Set<String> sending = new HashSet<>();

    ZoneDirectory(LocalNode node, NodeLinks links) {
        this.node = node;
        this.links = links;
        node.transport().serve(TOPIC, (zones, _) -> {
            node.agent().setZones(zones);
            return Future.succeededFuture(new Empty());
        });
    }

    /** Call on the leader in each update. */
    void distribute(ClusterMap map) {
        Zones zones = node.agent().zones().updated(map, links.reports());
        node.agent().setZones(zones);
        String digest = zones.equals(Zones.NONE) ? null : node.report().zonesDigest();
        links.forEachResponsive((link, report) -> {
            boolean outdated = report.belongsTo(map) && !Objects.equals(digest, report.zonesDigest());
            if (outdated && sending.add(link.address)) {
                node.transport()
                        .request(link.address, TOPIC, zones)
                        .onComplete(_ -> node.platform().after(REPEAT_MS, () -> sending.remove(link.address)));
            }
        });
    }
}
