package dev.vedette.topology;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The availability zones of a cluster's nodes. No rule of the map depends on them, so they are not part of it and need no feature level.
 *
 * @param byNodeId has only the nodes that name a zone
 */
public record Zones(Map<String, String> byNodeId) {
    public static final Zones NONE = new Zones(Map.of());

    public Zones {
        byNodeId = Collections.unmodifiableMap(new TreeMap<>(byNodeId));
    }

    /** Returns the zones of a sharded group, whose map has that of each host. */
    public static Zones ofHosts(ClusterMap map) {
        Map<String, String> zones = new HashMap<>();
        for (Group.Member member : Objects.requireNonNull(map.group()).members().values()) {
            String zone = member.zone();
            if (zone != null) {
                map.nodesOn(member.host()).forEach(node -> zones.put(node.id(), zone));
            }
        }
        return new Zones(zones);
    }

    /** Returns the node's zone, or an empty string. */
    public String of(String nodeId) {
        return byNodeId.getOrDefault(nodeId, "");
    }

    /** Returns the zones of the map's nodes. A node without a report keeps its last known zone. */
    public Zones updated(ClusterMap map, List<NodeReport> reports) {
        Map<String, String> next = new HashMap<>(byNodeId);
        for (NodeReport report : reports) {
            if (report.zone() == null) {
                next.remove(report.nodeId());
            } else {
                next.put(report.nodeId(), report.zone());
            }
        }
        next.keySet().retainAll(map.nodes().keySet());
        return next.equals(byNodeId) ? this : new Zones(next);
    }

    /** Returns a hash of the contents, or null if no node has a zone. */
    public @Nullable String digest() {
        return byNodeId.isEmpty()
                ? null
                : UUID.nameUUIDFromBytes(MapJson.write(this).getBytes(StandardCharsets.UTF_8))
                        .toString();
    }
}
