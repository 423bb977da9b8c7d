package dev.vedette.tools.shards;

import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups nodes into shards. Two nodes of a shard share a host only if that host has more nodes than there are shards, and
 * the host with the most masters has as few as this grouping allows.
 */
final class Placement {

    /** One planned shard. */
    record Group(NodeAddress master, List<NodeAddress> replicas, SlotSet slots) {

        List<NodeAddress> nodes() {
            return Stream.concat(Stream.of(master), replicas.stream()).toList();
        }
    }

    private final List<List<NodeAddress>> shards = new ArrayList<>();
    private final Function<NodeAddress, String> hostOf;
    /** The chosen master of each shard, by index. */
    private final Map<Integer, NodeAddress> masters = new TreeMap<>();

    private Placement(Function<NodeAddress, String> hostOf) {
        this.hostOf = hostOf;
    }

    /**
     * Plans as many shards as have {@code replicas} replicas each, of which there must be one. Nodes left over become
     * further replicas.
     */
    static List<Group> of(List<NodeAddress> nodes, int replicas, Function<NodeAddress, String> hostOf) {
        Placement placement = new Placement(hostOf);
        int count = nodes.size() / (replicas + 1);
        placement.deal(nodes, count);
        for (int shard = 0, limit = 1; shard < count; ) {
            if (placement.chooseMaster(shard, limit, new HashSet<>())) {
                shard++;
            } else {
                limit++;
            }
        }
        List<Group> groups = new ArrayList<>();
        placement.masters.forEach((shard, master) -> groups.add(new Group(
                master,
                placement.shards.get(shard).stream()
                        .filter(node -> !node.equals(master))
                        .toList(),
                SlotSet.of(boundary(shard, count), boundary(shard + 1, count) - 1))));
        return groups;
    }

    /** Rounds as redis-cli does, so that three shards get the familiar 0-5460, 5461-10922 and 10923-16383. */
    static int boundary(int shard, int count) {
        return (int) Math.round((double) shard * SlotSet.SLOTS / count);
    }

    /** Deals the nodes to the shards in turn, host by host, so that one host's nodes go to different shards. */
    private void deal(List<NodeAddress> nodes, int count) {
        Map<String, List<NodeAddress>> byHost =
                nodes.stream().collect(Collectors.groupingBy(hostOf, LinkedHashMap::new, Collectors.toList()));
        for (int i = 0; i < count; i++) {
            shards.add(new ArrayList<>());
        }
        int next = 0;
        for (List<NodeAddress> ofHost : byHost.values()) {
            for (NodeAddress node : ofHost) {
                shards.get(next++ % count).add(node);
            }
        }
    }

    /** Finds a master whose host has fewer than {@code limit}, changing other shards' masters if needed (an augmenting path). */
    private boolean chooseMaster(int shard, int limit, Set<String> tried) {
        List<NodeAddress> candidates = shards.get(shard).stream()
                .sorted(Comparator.comparingInt(
                        node -> ledFrom(hostOf.apply(node)).size()))
                .toList();
        for (NodeAddress node : candidates) {
            String host = hostOf.apply(node);
            if (tried.add(host)) {
                List<Integer> rivals = ledFrom(host);
                if (rivals.size() < limit || rivals.stream().anyMatch(rival -> chooseMaster(rival, limit, tried))) {
                    masters.put(shard, node);
                    return true;
                }
            }
        }
        return false;
    }

    private List<Integer> ledFrom(String host) {
        return masters.entrySet().stream()
                .filter(master -> hostOf.apply(master.getValue()).equals(host))
                .map(Map.Entry::getKey)
                .toList();
    }
}
