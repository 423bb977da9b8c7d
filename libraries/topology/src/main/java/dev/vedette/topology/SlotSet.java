package dev.vedette.topology;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of hash slots. It is a bitmap, so that comparing and combining sets is cheap even if they have
 * thousands of ranges. Thread-safe.
 */
public final class SlotSet {

    public static final int SLOTS = 16384;
    public static final SlotSet EMPTY = new SlotSet(new BitSet());
    public static final SlotSet ALL = of(0, SLOTS - 1);

    private final BitSet bits;
    private final int size;
    private final int hash;
    private volatile @Nullable List<SlotRange> ranges;
    private volatile @Nullable String text;

    private SlotSet(BitSet owned) {
        if (owned.length() > SLOTS) {
            throw new IllegalArgumentException("Invalid slot " + (owned.length() - 1));
        }
        bits = owned;
        size = owned.cardinality();
        hash = owned.hashCode();
    }

    /** The ranges may overlap and be in any order. */
    public SlotSet(List<SlotRange> ranges) {
        this(bitsOf(ranges));
    }

    public static SlotSet of(int first, int last) {
        return new SlotSet(List.of(new SlotRange(first, last)));
    }

    public static SlotSet of(BitSet slots) {
        return new SlotSet(copyOf(slots));
    }

    /** Parses the text of {@link #toString}. Throws IllegalArgumentException if it is not a list of slots and ranges. */
    public static SlotSet parse(String text) {
        List<SlotRange> ranges = new ArrayList<>();
        for (String range : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
            int dash = range.indexOf('-');
            int first = Integer.parseInt(range, 0, dash < 0 ? range.length() : dash, 10);
            ranges.add(new SlotRange(first, dash < 0 ? first : Integer.parseInt(range, dash + 1, range.length(), 10)));
        }
        return new SlotSet(ranges);
    }

    /** Returns a new bit set that the caller may modify. */
    public BitSet bits() {
        return copyOf(bits);
    }

    /** Returns the sorted ranges, of which no two are adjacent. */
    public List<SlotRange> ranges() {
        List<SlotRange> known = ranges;
        if (known == null) {
            List<SlotRange> found = new ArrayList<>();
            for (int first = bits.nextSetBit(0); first >= 0; ) {
                int end = bits.nextClearBit(first);
                found.add(new SlotRange(first, end - 1));
                first = bits.nextSetBit(end);
            }
            known = List.copyOf(found);
            ranges = known;
        }
        return known;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public int size() {
        return size;
    }

    /** Returns the lowest slot. The set must not be empty. */
    public int first() {
        return ranges().getFirst().first();
    }

    public boolean contains(int slot) {
        return slot >= 0 && bits.get(slot);
    }

    public SlotSet plus(SlotSet other) {
        return combine(other, BitSet::or);
    }

    public SlotSet minus(SlotSet other) {
        return combine(other, BitSet::andNot);
    }

    public SlotSet intersection(SlotSet other) {
        return combine(other, BitSet::and);
    }

    private SlotSet combine(SlotSet other, BiConsumer<BitSet, BitSet> operation) {
        BitSet result = bits();
        operation.accept(result, other.bits);
        return new SlotSet(result);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SlotSet set && hash == set.hash && bits.equals(set.bits);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** Formats the set as CLUSTER NODES does. */
    @Override
    public String toString() {
        String known = text;
        if (known == null) {
            known = ranges().stream().map(SlotRange::toString).collect(Collectors.joining(" "));
            text = known;
        }
        return known;
    }

    /** Unlike {@link BitSet#clone}, this never modifies the original. */
    private static BitSet copyOf(BitSet original) {
        return BitSet.valueOf(original.toLongArray());
    }

    private static BitSet bitsOf(List<SlotRange> ranges) {
        BitSet bits = new BitSet();
        ranges.forEach(range -> bits.set(range.first(), range.last() + 1));
        return bits;
    }
}
