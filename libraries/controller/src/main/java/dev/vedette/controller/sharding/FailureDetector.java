package dev.vedette.controller.sharding;

import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One voter's opinion of each node: since when it has been unresponsive, or its process has been gone. */
public final class FailureDetector {
    private static final class Watch {
        long repliedMs;
        long presentMs;
        boolean seen;
        boolean gone;
    }

    private final NodeLinks links;
    private final Function<String, @Nullable String> hints;
    private final Map<String, Watch> watches = new HashMap<>();
    private Map<String, Health> suspects = Map.of();

    /** @param hints returns another address at which a node may be, by node id */
    public FailureDetector(NodeLinks links, Function<String, @Nullable String> hints) {
        this.links = links;
        this.hints = hints;
    }

    /** Returns the nodes that this voter does not consider up. */
    public Map<String, Health> suspects() {
        return suspects;
    }

    /** Reads the links, and returns the addresses to poll: those in the map, and the hints for nodes that do not reply there. */
    public Set<String> update(@Nullable ClusterMap map, Timing timing, long nowMs) {
        Set<String> polled = new LinkedHashSet<>();
        suspects = new HashMap<>();
        if (map == null) {
            watches.clear();
            return polled;
        }
        watches.keySet().retainAll(map.nodes().keySet());
        for (Node node : map.nodes().values()) {
            String address = node.endpoint().clusterAddress();
            String hint = hints.apply(node.id());
            polled.add(address);
            if (hint != null && !repliesAt(address, node, map)) {
                polled.add(hint);
                address = repliesAt(hint, node, map) ? hint : address;
            }
            observe(node.id(), links.link(address), repliesAt(address, node, map), timing, nowMs);
        }
        return polled;
    }

    private boolean repliesAt(String address, Node node, ClusterMap map) {
        NodeReport report = links.report(address);
        return report != null && report.nodeId().equals(node.id()) && report.belongsTo(map);
    }

    private void observe(String id, NodeLinks.@Nullable Link link, boolean replies, Timing timing, long nowMs) {
        boolean known = watches.containsKey(id);
        Watch watch = watches.computeIfAbsent(id, _ -> new Watch());
        watch.seen |= replies;
        watch.repliedMs = replies && link != null ? link.repliedMs() : known ? watch.repliedMs : nowMs;
        boolean gone = !replies && watch.seen && link != null && (link.report() != null || link.isPortClosed());
        watch.presentMs = gone && watch.gone ? watch.presentMs : nowMs;
        watch.gone = gone;
        if (nowMs - watch.repliedMs - timing.pollMs() > timing.nodeTimeoutMs()) {
            suspects.put(id, Health.DOWN);
        } else if (nowMs - watch.presentMs > timing.goneMs()) {
            suspects.put(id, Health.GONE);
        }
    }
}
