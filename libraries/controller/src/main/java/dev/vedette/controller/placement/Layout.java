package dev.vedette.controller.placement;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.Sharding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A sharded group's servers by host and by shard, with their health. */
public final class Layout {
    /** By default, Lettuce reads the topology at most every 30 seconds, and follows each MOVED reply in between. */
    private static final long CLIENT_REFRESH_MS = 35_000;

    final ClusterMap map;
    final Group group;
    final Sharding wanted;
    private final Set<String> running;
    private final List<Integer> ports;
    private final Map<String, String> zones = new HashMap<>();
    private final Map<String, List<Node>> byHost = new TreeMap<>();
    private final Map<String, List<Node>> byShard = new HashMap<>();
    private final Map<String, NodeReport> reports = new HashMap<>();

    /**
     * @param running the hosts whose nodes reply
     * @param ports the ports that a host's servers may use, in the order of preference. Clients know the first
     */
    public Layout(ClusterMap map, Collection<NodeReport> responsive, Set<String> running, List<Integer> ports) {
        this.map = map;
        this.running = running;
        this.ports = ports;
        group = Objects.requireNonNull(map.group());
        wanted = Objects.requireNonNull(group.sharding());
        for (Group.Member member : group.members().values()) {
            byHost.put(member.host(), new ArrayList<>());
            Optional.ofNullable(member.zone()).ifPresent(zone -> zones.put(member.host(), zone));
        }
        for (Node node : map.nodes().values()) {
            byHost.computeIfAbsent(hostOf(node), _ -> new ArrayList<>()).add(node);
            byShard.computeIfAbsent(node.shardId(), _ -> new ArrayList<>()).add(node);
        }
        for (NodeReport report : responsive) {
            Node node = map.nodes().get(report.nodeId());
            if (node != null && report.belongsTo(map) && node.startId().equals(report.startId())) {
                reports.put(node.id(), report);
            }
        }
    }

    /** Returns the layout after a change, to plan a further one. */
    Layout after(MapChange change) {
        return new Layout(map.after(change), reports.values(), running, ports);
    }

    static String hostOf(Node node) {
        return node.endpoint().host();
    }

    /** Returns the hosts that can take servers and masters, sorted. */
    List<String> usableHosts() {
        return byHost.keySet().stream()
                .filter(host -> isRunning(host) && !isDraining(host))
                .toList();
    }

    boolean isRunning(String host) {
        return running.contains(host);
    }

    boolean isDraining(String host) {
        return wanted.draining().contains(host);
    }

    /** A host without a zone shares none. */
    boolean shareZone(String host, String other) {
        return zones.containsKey(host) && zones.get(host).equals(zones.get(other));
    }

    List<Node> serversOn(String host) {
        return byHost.getOrDefault(host, List.of());
    }

    List<Node> copiesOf(Shard shard) {
        return byShard.getOrDefault(shard.id(), List.of());
    }

    long mastersOn(String host) {
        return serversOn(host).stream()
                .filter(node -> shardOf(node).ledBy(node.id()))
                .count();
    }

    Shard shardOf(Node node) {
        return Objects.requireNonNull(map.shards().get(node.shardId()));
    }

    /** Returns the host's first unused port, or null if it runs all the servers that it can. */
    @Nullable
    Integer freePort(String host) {
        List<Node> servers = serversOn(host);
        return ports.stream()
                .filter(port ->
                        servers.stream().noneMatch(node -> node.endpoint().clusterPort() == port))
                .findFirst()
                .orElse(null);
    }

    boolean isFirstPort(int port) {
        return port == ports.getFirst();
    }

    /** Returns the report of the server's registered process, or null. */
    @Nullable
    NodeReport reportOf(Node node) {
        return reports.get(node.id());
    }

    /** Returns true if the shard's master is running, and leads it. */
    boolean isLed(Shard shard) {
        NodeReport master = reports.get(shard.leader().nodeId());
        return master != null && master.asLeader().equals(shard.leader());
    }

    /** Returns true if the server has every confirmed write, and can be relied on for the next ones. */
    boolean isHealthy(Node node) {
        NodeReport report = reportOf(node);
        Shard shard = shardOf(node);
        return report != null
                && isRunning(hostOf(node))
                && shard.phase() == Shard.Phase.ENFORCED
                && shard.inSync().contains(report.copy())
                && report.isQuorumMember()
                && !report.loading()
                && !report.diskFailing()
                && report.blockedMs() == 0;
    }

    /** Returns true if the server is healthy, and would also count after a power cut. Only such a copy can replace another. */
    boolean isDurable(Node node) {
        return isHealthy(node)
                && !Objects.requireNonNull(reportOf(node)).fitness().isUnclaimed();
    }

    /**
     * Returns true while clients still take this server for a master, and may yet notice. If it stopped, their commands would wait for it.
     *
     * @param ageMs for how long its shard has been unchanged
     */
    boolean isStillAddressed(Node node, long ageMs) {
        NodeReport report = reportOf(node);
        return report != null && report.fitness().isRedirecting() && ageMs < CLIENT_REFRESH_MS;
    }

    boolean isMigrating(Shard shard) {
        return map.migrations().stream().anyMatch(migration -> migration.touches(shard.id()));
    }
}
