package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Layout;
import dev.vedette.topology.Rebalancing;
import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Plans how to complete a cluster with its unused servers. Nodes that already have a role keep it. */
final class Completion {

    private Completion() {}

    /**
     * Returns every shard with all its replicas, and with the unassigned slots that it should take.
     *
     * @param servers all servers, as they report themselves
     */
    static List<Placement.Group> plan(List<Member> servers, int replicas, ServerZones zones) throws ToolException {
        Layout layout = new Layout(servers);
        int wanted = servers.size() / (replicas + 1);
        List<List<Endpoint>> shards = new ArrayList<>();
        List<Endpoint> unused = new ArrayList<>();
        Map<Endpoint, Integer> ownedSlots = new HashMap<>();
        for (Member master : layout.masters()) {
            List<Endpoint> shard = new ArrayList<>(List.of(master.address()));
            layout.replicasOf(master).forEach(replica -> shard.add(replica.address()));
            ownedSlots.put(master.address(), master.slots().size());
            if (master.slots().isEmpty() && shard.size() == 1) {
                unused.add(master.address());
            } else {
                shards.add(shard);
            }
        }
        new Spreading(zones).fill(shards, wanted, unused);
        if (shards.size() != wanted || shards.stream().anyMatch(shard -> shard.size() <= replicas)) {
            throw ToolException.refused(
                    "the servers cannot form " + Table.count(wanted, "shard") + " with "
                            + Table.count(replicas, "replica")
                            + " each while they keep their roles; add servers, or first use 'vedette cluster shrink' or CLUSTER REPLICATE");
        }
        return withSlots(shards, ownedSlots, layout.unassigned().bits());
    }

    private static List<Placement.Group> withSlots(
            List<List<Endpoint>> shards, Map<Endpoint, Integer> ownedSlots, BitSet unassigned) {
        List<Placement.Group> groups = new ArrayList<>();
        for (List<Endpoint> shard : shards) {
            int share = Rebalancing.firstSlots(groups.size(), shards.size()).size();
            BitSet slots = new BitSet();
            unassigned.stream()
                    .limit(Math.max(0, share - ownedSlots.getOrDefault(shard.getFirst(), 0)))
                    .forEach(slots::set);
            unassigned.andNot(slots);
            groups.add(Placement.Group.of(shard, SlotSet.of(slots)));
        }
        return groups;
    }
}
