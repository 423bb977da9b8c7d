package dev.vedette.tools.backup;

import dev.vedette.client.Endpoint;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The masters of a deployment, and the hash slots of each. A server outside cluster mode has all slots. */
final class SlotOwners {

    private SlotOwners() {}

    static BitSet allSlots() {
        BitSet slots = new BitSet();
        slots.set(0, SlotSet.SLOTS);
        return slots;
    }

    /** Connects to each master of the deployment that the server belongs to. */
    static Map<ComparedServer, BitSet> of(Connector connector, ComparedServer seed) throws ToolException {
        if (!seed.isClustered()) {
            return Map.of(seed, allSlots());
        }
        Map<String, BitSet> byAddress = new TreeMap<>();
        for (Reply range : seed.call("CLUSTER", "SLOTS").elements()) {
            List<Reply> parts = range.elements();
            List<Reply> master = parts.get(2).elements();
            byAddress
                    .computeIfAbsent(
                            seed.addressOf(ComparedServer.text(master.get(0)), ComparedServer.text(master.get(1))),
                            address -> new BitSet())
                    .set((int) ComparedServer.number(parts.get(0)), (int) ComparedServer.number(parts.get(1)) + 1);
        }
        if (byAddress.values().stream().mapToInt(BitSet::cardinality).sum() != SlotSet.SLOTS) {
            throw ToolException.refused("the cluster of " + seed.address() + " has slots without a master");
        }
        Map<ComparedServer, BitSet> owners = new LinkedHashMap<>();
        for (Map.Entry<String, BitSet> owner : byAddress.entrySet()) {
            owners.put(ComparedServer.open(connector, owner.getKey()), owner.getValue());
        }
        return owners;
    }

    /** Connects to masters whose slots are known. */
    static Map<ComparedServer, BitSet> of(Connector connector, Map<Endpoint, SlotSet> masters) throws ToolException {
        Map<ComparedServer, BitSet> owners = new LinkedHashMap<>();
        for (Map.Entry<Endpoint, SlotSet> master : masters.entrySet()) {
            owners.put(
                    ComparedServer.open(connector, master.getKey()),
                    master.getValue().bits());
        }
        return owners;
    }
}
