package dev.vedette.sentinel.simulation;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Follows each write of a group's only master. As in Redis, it may be lost only if a node without it starts as a master, or gets
 * SLAVEOF NO ONE, which {@link RedisRules} restricts. A handover, its abort and a reconfiguration excuse no loss.
 */
final class WriteLedger {
    private final Map<String, BitSet> owed = new HashMap<>();
    private int count;

    void write(SimNode master) {
        master.writes.set(++count);
        boolean contested = master.world.nodes.stream()
                .filter(node -> node != master && node.group.equals(master.group))
                .anyMatch(node -> node.master == null || node.handsOverToOtherThan(master));
        owedBy(master).set(count, !contested);
    }

    void excuseMissingOn(SimNode newMaster) {
        owedBy(newMaster).and(newMaster.writes);
    }

    void checkKeptBy(SimNode master) {
        BitSet lost = (BitSet) owedBy(master).clone();
        lost.andNot(master.writes);
        if (!lost.isEmpty()) {
            throw new AssertionError(master.name() + " lacks writes that Redis's rules keep: " + lost);
        }
    }

    private BitSet owedBy(SimNode node) {
        return owed.computeIfAbsent(node.group, _ -> new BitSet());
    }
}
