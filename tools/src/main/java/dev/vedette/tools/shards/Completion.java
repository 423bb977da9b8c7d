package dev.vedette.tools.shards;

import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Plans how to complete a cluster with its unused servers. Nodes that already have a role keep it. */
final class Completion {

    private Completion() {}

    /**
     * Returns every shard with all its replicas, and with the unassigned slots that it should take.
     *
     * @param servers all servers, as they report themselves
     */
    static List<Placement.Group> plan(List<Member> servers, int replicas) throws ToolException {
        Layout layout = new Layout(servers);
        int wanted = servers.size() / (replicas + 1);
        Map<Member, List<NodeAddress>> shards = new LinkedHashMap<>();
        List<Member> unused = new ArrayList<>();
        for (Member master : layout.masters()) {
            List<NodeAddress> own =
                    layout.replicasOf(master).stream().map(Member::address).toList();
            if (master.slots().isEmpty() && own.isEmpty()) {
                unused.add(master);
            } else {
                shards.put(master, new ArrayList<>(own));
            }
        }
        while (shards.size() < wanted && !unused.isEmpty()) {
            shards.put(
                    takeApartFrom(shards.keySet().stream().map(Member::address).toList(), unused), new ArrayList<>());
        }
        while (!unused.isEmpty()) {
            Map.Entry<Member, List<NodeAddress>> smallest = Collections.min(
                    shards.entrySet(),
                    Comparator.comparingInt(shard -> shard.getValue().size()));
            List<NodeAddress> taken = Stream.concat(
                            Stream.of(smallest.getKey().address()), smallest.getValue().stream())
                    .toList();
            smallest.getValue().add(takeApartFrom(taken, unused).address());
        }
        if (shards.size() != wanted || shards.values().stream().anyMatch(own -> own.size() < replicas)) {
            throw ToolException.refused(
                    "the servers cannot form " + Table.count(wanted, "shard") + " with "
                            + Table.count(replicas, "replica")
                            + " each while they keep their roles; add servers, or first use 'vedette cluster remove-shard' or CLUSTER REPLICATE");
        }
        return withSlots(shards, layout.unassigned().bits());
    }

    /** Removes and returns the first server whose host has the fewest of these nodes. */
    private static Member takeApartFrom(List<NodeAddress> nodes, List<Member> unused) {
        Member best = Collections.min(
                unused,
                Comparator.comparingLong(server -> nodes.stream()
                        .filter(node -> node.host().equals(server.address().host()))
                        .count()));
        unused.remove(best);
        return best;
    }

    private static List<Placement.Group> withSlots(Map<Member, List<NodeAddress>> shards, BitSet unassigned) {
        List<Placement.Group> groups = new ArrayList<>();
        shards.forEach((master, replicas) -> {
            int share = Placement.boundary(groups.size() + 1, shards.size())
                    - Placement.boundary(groups.size(), shards.size());
            BitSet slots = new BitSet();
            unassigned.stream()
                    .limit(Math.max(0, share - master.slots().size()))
                    .forEach(slots::set);
            unassigned.andNot(slots);
            groups.add(new Placement.Group(master.address(), replicas, SlotSet.of(slots)));
        });
        return groups;
    }
}
