package dev.vedette.keyspace;

import dev.vedette.wire.resp.HashSlot;
import java.util.BitSet;
import java.util.Random;

/** A count for each hash slot. Sums over groups of slots make it cheap to skip empty slots and to pick one by weight. */
final class SlotCounts {

    private static final int GROUP_BITS = HashSlot.BITS / 2;
    private static final int GROUP_SLOTS = 1 << GROUP_BITS;

    private final int[] counts = new int[HashSlot.COUNT];
    private final long[] groups = new long[HashSlot.COUNT >>> GROUP_BITS];

    int get(int slot) {
        return counts[slot];
    }

    void add(int slot, int change) {
        counts[slot] += change;
        groups[slot >>> GROUP_BITS] += change;
    }

    /** Returns the sum of the counts of the given slots. */
    long sum(BitSet slots) {
        long sum = 0;
        for (int from = slots.nextSetBit(0); from >= 0; ) {
            int to = slots.nextClearBit(from);
            sum += sum(from, to);
            from = slots.nextSetBit(to);
        }
        return sum;
    }

    private long sum(int from, int to) {
        long sum = 0;
        for (int slot = from; slot < to; ) {
            boolean wholeGroup = slot % GROUP_SLOTS == 0 && to - slot >= GROUP_SLOTS;
            sum += wholeGroup ? groups[slot >>> GROUP_BITS] : counts[slot];
            slot += wholeGroup ? GROUP_SLOTS : 1;
        }
        return sum;
    }

    /** Returns the first slot at or after {@code from} whose count is not 0, or -1. */
    int next(int from) {
        int slot = from;
        while (slot < HashSlot.COUNT && counts[slot] == 0) {
            int group = slot >>> GROUP_BITS;
            slot = groups[group] == 0 ? group + 1 << GROUP_BITS : slot + 1;
        }
        return slot < HashSlot.COUNT ? slot : -1;
    }

    /** Returns a slot with a probability proportional to its count. {@code total} is the positive sum of all counts. */
    int pick(Random random, long total) {
        long left = random.nextLong(total);
        int group = 0;
        while (left >= groups[group]) {
            left -= groups[group++];
        }
        int slot = group << GROUP_BITS;
        while (left >= counts[slot]) {
            left -= counts[slot++];
        }
        return slot;
    }
}
