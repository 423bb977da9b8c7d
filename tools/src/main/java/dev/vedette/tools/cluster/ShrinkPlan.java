package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Layout;
import dev.vedette.topology.Rebalancing;
import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The shards that a subset of a cluster's nodes will form. It keeps the shards that have slots and the most of those nodes.
 *
 * @param kept the planned nodes of each remaining shard, by its current master, which may be leaving
 * @param dissolved the masters of the shards that give up their slots
 */
record ShrinkPlan(Map<Member, Placement.Group> kept, List<Member> dissolved) {

    /** @param staying addresses as the layout has them */
    static ShrinkPlan of(Layout layout, List<Endpoint> staying, int replicas, ServerZones zones) throws ToolException {
        int wanted = staying.size() / (replicas + 1);
        Function<Member, List<Endpoint>> stayingOf = master -> Removal.nodesOf(layout, master).reversed().stream()
                .filter(node -> !node.isFailed())
                .map(Member::address)
                .filter(staying::contains)
                .toList();
        List<Member> ranked = layout.masters().stream()
                .sorted(Comparator.comparing((Member master) -> master.slots().isEmpty())
                        .thenComparingInt(master -> -stayingOf.apply(master).size())
                        .thenComparingInt(master -> -master.slots().size()))
                .toList();
        if (ranked.size() < wanted || ranked.subList(0, wanted).stream().anyMatch(Member::isFailed)) {
            throw ToolException.refused("the servers would form " + Table.count(wanted, "shard")
                    + ", which is more than the cluster has; raise --replicas, or list fewer servers");
        }
        List<List<Endpoint>> shards = new ArrayList<>();
        List<Endpoint> unused = new ArrayList<>(staying);
        for (Member master : ranked.subList(0, wanted)) {
            shards.add(new ArrayList<>(stayingOf.apply(master)));
            unused.removeAll(shards.getLast());
        }
        int vacancies = shards.stream()
                .mapToInt(shard -> Math.max(0, replicas + 1 - shard.size()))
                .sum();
        while (unused.size() < vacancies) {
            List<Endpoint> largest = Collections.max(shards, Comparator.comparingInt(List::size));
            unused.add(Collections.max(
                    largest.subList(1, largest.size()),
                    Comparator.comparingLong(node -> zones.neighbors(node, largest))));
            largest.remove(unused.getLast());
        }
        new Spreading(zones).fill(shards, wanted, unused);
        Map<Member, Placement.Group> kept = new LinkedHashMap<>();
        for (int i = 0; i < wanted; i++) {
            kept.put(ranked.get(i), Placement.Group.of(shards.get(i), SlotSet.EMPTY));
        }
        return new ShrinkPlan(kept, ranked.subList(wanted, ranked.size()));
    }

    List<Placement.Group> shards() {
        return List.copyOf(kept.values());
    }

    /** Returns the shares that empty the dissolved shards, or none if those have no slots. */
    List<Rebalancing.Share> shares() {
        return dissolved.stream().allMatch(master -> master.slots().isEmpty())
                ? List.of()
                : Stream.concat(dissolved.stream(), kept.keySet().stream())
                        .map(master ->
                                new Rebalancing.Share(master.id(), master.slots(), kept.containsKey(master) ? 1 : 0))
                        .toList();
    }
}
