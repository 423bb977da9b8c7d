package dev.vedette.topology;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/** A set of hash slots. The constructor sorts and merges the ranges. */
public record SlotSet(List<SlotRange> ranges) {

    public static final int SLOTS = 16384;
    public static final SlotSet EMPTY = new SlotSet(List.of());

    public SlotSet {
        ranges = isNormalized(ranges) ? List.copyOf(ranges) : rangesOf(bitsOf(ranges));
    }

    public static SlotSet of(int first, int last) {
        return new SlotSet(List.of(new SlotRange(first, last)));
    }

    public static SlotSet of(BitSet slots) {
        return new SlotSet(rangesOf(slots));
    }

    /** Parses the text of {@link #toString}. Throws IllegalArgumentException if it is not a list of slots and ranges. */
    public static SlotSet parse(String text) {
        List<SlotRange> ranges = new ArrayList<>();
        for (int from = 0; from < text.length(); ) {
            int dash = -1;
            int end = from;
            for (; end < text.length() && text.charAt(end) != ' '; end++) {
                dash = text.charAt(end) == '-' ? end : dash;
            }
            int first = Integer.parseInt(text, from, dash < 0 ? end : dash, 10);
            ranges.add(new SlotRange(first, dash < 0 ? first : Integer.parseInt(text, dash + 1, end, 10)));
            from = end + 1;
        }
        return new SlotSet(ranges);
    }

    /** Returns a new bit set that the caller may modify. */
    public BitSet bits() {
        return bitsOf(ranges);
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public int size() {
        return ranges.stream().mapToInt(SlotRange::size).sum();
    }

    /** Returns the lowest slot. The set must not be empty. */
    public int first() {
        return ranges.getFirst().first();
    }

    /** Takes time proportional to the number of ranges. */
    public boolean contains(int slot) {
        return ranges.stream().anyMatch(range -> range.first() <= slot && slot <= range.last());
    }

    public SlotSet plus(SlotSet other) {
        BitSet bits = bits();
        bits.or(other.bits());
        return of(bits);
    }

    public SlotSet minus(SlotSet other) {
        BitSet bits = bits();
        bits.andNot(other.bits());
        return of(bits);
    }

    public SlotSet intersection(SlotSet other) {
        BitSet bits = bits();
        bits.and(other.bits());
        return of(bits);
    }

    /** Formats the set as CLUSTER NODES does. */
    @Override
    public String toString() {
        return ranges.stream().map(SlotRange::toString).collect(Collectors.joining(" "));
    }

    private static boolean isNormalized(List<SlotRange> ranges) {
        int firstAllowed = 0;
        for (SlotRange range : ranges) {
            if (range.first() < firstAllowed) {
                return false;
            }
            firstAllowed = range.last() + 2;
        }
        return true;
    }

    private static BitSet bitsOf(List<SlotRange> ranges) {
        BitSet bits = new BitSet();
        ranges.forEach(range -> bits.set(range.first(), range.last() + 1));
        return bits;
    }

    private static List<SlotRange> rangesOf(BitSet bits) {
        List<SlotRange> ranges = new ArrayList<>();
        for (int first = bits.nextSetBit(0); first >= 0; ) {
            int end = bits.nextClearBit(first);
            ranges.add(new SlotRange(first, end - 1));
            first = bits.nextSetBit(end);
        }
        return List.copyOf(ranges);
    }
}
