package dev.vedette.topology;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Plans the fewest slot moves that give each shard a share of the slots in proportion to its weight. */
public final class Rebalancing {

    /** @param weight not negative; at least one shard's must be positive */
    public record Share(String id, SlotSet slots, double weight) {}

    /** One migration between the shards of these nodes. */
    public record Move(String sourceId, String targetId, SlotSet slots) {}

    private Rebalancing() {}

    /** Returns the slots of one of several new shards. Rounds as redis-cli does, so three get 0-5460, 5461-10922 and 10923-16383. */
    public static SlotSet firstSlots(int shard, int count) {
        return SlotSet.of(boundary(shard, count), boundary(shard + 1, count) - 1);
    }

    private static int boundary(int shard, int count) {
        return (int) Math.round((double) shard * SlotSet.SLOTS / count);
    }

    /** Returns the moves, each of at most {@code batchSlots} slots. A shard gives away its highest slots. */
    public static List<Move> plan(List<Share> shares, int batchSlots) {
        int[] surplus = surpluses(shares);
        List<Move> moves = new ArrayList<>();
        int target = 0;
        for (int source = 0; source < surplus.length; source++) {
            BitSet kept = shares.get(source).slots().bits();
            while (surplus[source] > 0) {
                while (surplus[target] >= 0) {
                    target++;
                }
                int count = Math.min(batchSlots, Math.min(surplus[source], -surplus[target]));
                moves.add(new Move(shares.get(source).id(), shares.get(target).id(), takeHighest(kept, count)));
                surplus[source] -= count;
                surplus[target] += count;
            }
        }
        return moves;
    }

    /** Slots that do not divide evenly stay where they are if possible, so that a balanced cluster needs no move. */
    private static int[] surpluses(List<Share> shares) {
        int slots = shares.stream().mapToInt(share -> share.slots().size()).sum();
        double weights = shares.stream().mapToDouble(Share::weight).sum();
        int[] surplus = new int[shares.size()];
        for (int i = 0; i < surplus.length; i++) {
            surplus[i] = shares.get(i).slots().size() - (int) (shares.get(i).weight() / weights * slots);
        }
        IntStream.range(0, surplus.length)
                .filter(i -> shares.get(i).weight() > 0)
                .boxed()
                .sorted(Comparator.comparingInt(i -> -surplus[i]))
                .limit(IntStream.of(surplus).sum())
                .toList()
                .forEach(i -> surplus[i]--);
        return surplus;
    }

    private static SlotSet takeHighest(BitSet from, int count) {
        BitSet taken = new BitSet();
        for (int i = 0; i < count; i++) {
            int slot = from.length() - 1;
            taken.set(slot);
            from.clear(slot);
        }
        return SlotSet.of(taken);
    }
}
