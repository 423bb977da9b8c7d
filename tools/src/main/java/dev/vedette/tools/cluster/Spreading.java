package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Adds unused servers to planned shards, keeping each shard's nodes in different zones, and then on different hosts. */
record Spreading(ServerZones zones) {

    /** Appends shards until there are {@code wanted}, and then appends each remaining server to the smallest shard. */
    void fill(List<List<Endpoint>> shards, int wanted, List<Endpoint> servers) {
        List<Endpoint> unused = new ArrayList<>(servers);
        while (shards.size() < wanted && !unused.isEmpty()) {
            shards.add(new ArrayList<>(
                    List.of(takeApartFrom(shards.stream().map(List::getFirst).toList(), unused))));
        }
        while (!unused.isEmpty()) {
            List<Endpoint> smallest = Collections.min(shards, Comparator.comparingInt(List::size));
            smallest.add(takeApartFrom(smallest, unused));
        }
        // The last shards had little choice. Each swap lowers the number of pairs that share a shard and a zone.
        Set<Endpoint> movable = Set.copyOf(servers);
        for (boolean improved = true; improved; ) {
            improved = false;
            for (int i = 0; i < shards.size(); i++) {
                for (int j = 0; j < i; j++) {
                    improved |= swap(shards.get(i), shards.get(j), movable);
                }
            }
        }
    }

    /** Removes and returns the first server whose zone, and then host, has the fewest of these nodes. */
    private Endpoint takeApartFrom(List<Endpoint> nodes, List<Endpoint> unused) {
        Endpoint best = Collections.min(
                unused,
                Comparator.comparingLong((Endpoint server) -> zones.neighbors(server, nodes))
                        .thenComparingLong(server -> nodes.stream()
                                .filter(node -> node.host().equals(server.host()))
                                .count()));
        unused.remove(best);
        return best;
    }

    /** Exchanges two servers, preferably replicas, if that spreads the shards better. */
    private boolean swap(List<Endpoint> first, List<Endpoint> second, Set<Endpoint> movable) {
        long before = crowding(first) + crowding(second);
        for (int i = first.size() - 1; i >= 0 && before > 0; i--) {
            for (int j = second.size() - 1; j >= 0; j--) {
                if (movable.contains(first.get(i)) && movable.contains(second.get(j))) {
                    first.set(i, second.set(j, first.get(i)));
                    if (crowding(first) + crowding(second) < before) {
                        return true;
                    }
                    first.set(i, second.set(j, first.get(i)));
                }
            }
        }
        return false;
    }

    private long crowding(List<Endpoint> shard) {
        return shard.stream().mapToLong(node -> zones.neighbors(node, shard)).sum();
    }
}
