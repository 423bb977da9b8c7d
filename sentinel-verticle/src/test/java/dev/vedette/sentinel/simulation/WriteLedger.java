package dev.vedette.sentinel.simulation;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Follows each write of a group's only master, or of the master that all sentinels name. It may be lost only where Redis would lose it: if
 * the master restarts without it, or if a promotion happens and the replica that Redis would select lacks it.
 *
 * <p>Five of those cases are easy to overlook. {@code ExcusedLossesTest} scripts each, and {@code SentinelLossesLive} shows the same loss on Redis:
 *
 * <ul>
 *   <li>The successor of a handover restarts empty before the sentinels have adopted it.
 *   <li>A server takes the write beside a stuck handover, which is then aborted.
 *   <li>The selected replica is stuck in a handover of its own, and becomes a master by its abort.
 *   <li>A failed master takes the write before the sentinels promote a server that is a master already.
 *   <li>A forced failover without a handover selects a server that is a master already.
 * </ul>
 */
final class WriteLedger {
    private final Map<String, BitSet> owed = new HashMap<>();
    private int count;
    private int countAtLastPromotion;

    /** How many writes {@link #checkKeptBy} has required, and how many of those were made before a promotion. */
    int checked;

    int checkedAcrossPromotions;

    int count() {
        return count;
    }

    void write(SimNode master) {
        master.writes.set(++count);
        boolean contested = master.world.nodes.stream()
                .filter(node -> node != master && node.group.equals(master.group))
                .anyMatch(SimNode::mayTakeWrites);
        owedBy(master)
                .set(
                        count,
                        !contested
                                || master.world.sentinels.stream()
                                        .allMatch(sentinel -> sentinel.redisRules.namesOnly(master)));
    }

    /** Excuses the writes that the new master lacks, except those that still exist and that Redis's rules would have kept. */
    void promoted(SimNode newMaster, BitSet keptByRedis) {
        BitSet kept = new BitSet();
        newMaster.world.nodes.stream().filter(node -> node.up || !node.diskless).forEach(node -> kept.or(node.writes));
        kept.and(keptByRedis);
        kept.or(newMaster.writes);
        owedBy(newMaster).and(kept);
        countAtLastPromotion = count;
    }

    void restarted(SimNode master) {
        // After a handover that the sentinels have not adopted yet, they name a replica of the master.
        boolean leads = isNamed(master)
                || master.world.nodes.stream()
                        .anyMatch(node -> master.address.equals(node.master) && isNamedByAll(node));
        if (leads) {
            owedBy(master).and(master.writes);
        }
    }

    private static boolean isNamed(SimNode node) {
        return node.world.sentinels.stream().anyMatch(sentinel -> sentinel.redisRules.mayName(node));
    }

    private static boolean isNamedByAll(SimNode node) {
        return node.world.sentinels.stream().allMatch(sentinel -> sentinel.redisRules.mayName(node));
    }

    void checkKeptBy(SimNode master) {
        BitSet lost = (BitSet) owedBy(master).clone();
        checked += lost.cardinality();
        checkedAcrossPromotions += lost.get(0, countAtLastPromotion + 1).cardinality();
        lost.andNot(master.writes);
        if (!lost.isEmpty()) {
            throw new AssertionError(master.name() + " lacks writes that Redis's rules keep: " + lost);
        }
    }

    private BitSet owedBy(SimNode node) {
        return owed.computeIfAbsent(node.group, _ -> new BitSet());
    }
}
