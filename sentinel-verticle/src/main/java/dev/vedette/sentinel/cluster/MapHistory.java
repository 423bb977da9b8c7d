package dev.vedette.sentinel.cluster;

import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapDelta;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.NodeReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The last committed maps, from which a voter computes each delta once for all the nodes that need it. */
final class MapHistory {

    private static final int KEPT_MAPS = 64;

    private final TreeMap<Long, ClusterMap> maps = new TreeMap<>();
    private final Map<Long, List<String>> requestsByBase = new HashMap<>();
    private long requestsVersion;

    void add(ClusterMap map) {
        maps.put(map.version(), map);
        if (maps.size() > KEPT_MAPS) {
            maps.pollFirstEntry();
        }
    }

    /** Returns the arguments of CONTROL that bring the reporting node to this map: a delta if possible. */
    List<String> request(NodeReport report, ClusterMap map) {
        if (requestsVersion != map.version()) {
            requestsVersion = map.version();
            requestsByBase.clear();
        }
        ClusterMap base = report.clusterId().equals(map.clusterId()) ? maps.get(report.mapVersion()) : null;
        return requestsByBase.computeIfAbsent(
                base == null ? 0 : base.version(),
                _ -> base == null
                        ? List.of("PUT", ByteText.encode(MapJson.write(map)))
                        : List.of("PATCH", ByteText.encode(MapJson.write(MapDelta.between(base, map)))));
    }
}
