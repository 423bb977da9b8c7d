package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.topology.Rebalancing;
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
 * Groups nodes into shards. Two nodes of a shard share a domain only if that domain has more nodes than there are shards, and
 * the domain with the most masters has as few as this grouping allows. A node's failure domain is its availability zone, or else its host.
 */
final class Placement {

    /** One planned shard. */
    record Group(Endpoint master, List<Endpoint> replicas, SlotSet slots) {

        /** Returns the shard whose master is the first of these nodes. */
        static Group of(List<Endpoint> nodes, SlotSet slots) {
            return new Group(nodes.getFirst(), List.copyOf(nodes.subList(1, nodes.size())), slots);
        }

        List<Endpoint> nodes() {
            return Stream.concat(Stream.of(master), replicas.stream()).toList();
        }
    }

    private final List<List<Endpoint>> shards = new ArrayList<>();
    private final Function<Endpoint, String> domainOf;
    /** The chosen master of each shard, by index. */
    private final Map<Integer, Endpoint> masters = new TreeMap<>();

    private Placement(Function<Endpoint, String> domainOf) {
        this.domainOf = domainOf;
    }

    /**
     * Plans as many shards as have {@code replicas} replicas each, of which there must be one. Nodes left over become
     * further replicas.
     */
    static List<Group> of(List<Endpoint> nodes, int replicas, Function<Endpoint, String> hostOf, ServerZones zones) {
        Placement placement = new Placement(node -> zones.of(node).isEmpty() ? hostOf.apply(node) : zones.of(node));
        int count = nodes.size() / (replicas + 1);
        placement.deal(groupedBy(hostOf, nodes), count);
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
                Rebalancing.firstSlots(shard, count))));
        return groups;
    }

    /** Deals the nodes to the shards in turn, domain by domain, so that one domain's nodes go to different shards. */
    private void deal(List<Endpoint> nodes, int count) {
        for (int i = 0; i < count; i++) {
            shards.add(new ArrayList<>());
        }
        int next = 0;
        for (Endpoint node : groupedBy(domainOf, nodes)) {
            shards.get(next++ % count).add(node);
        }
    }

    /** Makes nodes with the same key adjacent, and otherwise keeps their order. */
    private static List<Endpoint> groupedBy(Function<Endpoint, String> key, List<Endpoint> nodes) {
        Map<String, List<Endpoint>> groups =
                nodes.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
        return groups.values().stream().flatMap(List::stream).toList();
    }

    /** Finds a master whose domain has fewer than {@code limit}, changing other shards' masters if needed (an augmenting path). */
    private boolean chooseMaster(int shard, int limit, Set<String> tried) {
        List<Endpoint> candidates = shards.get(shard).stream()
                .sorted(Comparator.comparingInt(
                        node -> ledFrom(domainOf.apply(node)).size()))
                .toList();
        for (Endpoint node : candidates) {
            String domain = domainOf.apply(node);
            if (tried.add(domain)) {
                List<Integer> rivals = ledFrom(domain);
                if (rivals.size() < limit || rivals.stream().anyMatch(rival -> chooseMaster(rival, limit, tried))) {
                    masters.put(shard, node);
                    return true;
                }
            }
        }
        return false;
    }

    private List<Integer> ledFrom(String domain) {
        return masters.entrySet().stream()
                .filter(master -> domainOf.apply(master.getValue()).equals(domain))
                .map(Map.Entry::getKey)
                .toList();
    }
}
