package dev.vedette.topology;

/** The hash slots from {@code first} to {@code last}, inclusive. */
public record SlotRange(int first, int last) {

    public SlotRange {
        if (first < 0 || first > last || last >= SlotSet.SLOTS) {
            throw new IllegalArgumentException("Invalid slot range " + first + "-" + last);
        }
    }

    /** Formats the range as CLUSTER NODES does. */
    @Override
    public String toString() {
        return first == last ? Integer.toString(first) : first + "-" + last;
    }
}
