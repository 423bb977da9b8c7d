package dev.vedette.keyspace;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The slots of a {@link Segment} that hold hashes with field TTLs. Each group of adjacent slots has a lower bound on its field expiry
 * times, so that active expiry reads few hashes that are not due.
 */
final class FieldTtlSlots {

    static final int GROUP_SLOTS = 8;

    private static final int OVERHEAD_BYTES = 80;

    private final BitSet slots;
    private final long[] boundsMillis;

    FieldTtlSlots(int slotCount) {
        slots = new BitSet(slotCount);
        boundsMillis = new long[Math.ceilDiv(slotCount, GROUP_SLOTS)];
        Arrays.fill(boundsMillis, Long.MAX_VALUE);
    }

    boolean contains(int slot) {
        return slots.get(slot);
    }

    boolean isEmpty() {
        return slots.isEmpty();
    }

    /** Adds a slot whose fields expire no earlier than the given time, or removes it if that is {@link Long#MAX_VALUE}. */
    void set(int slot, long millis) {
        slots.set(slot, millis != Long.MAX_VALUE);
        setGroupBound(slot, Math.min(groupBound(slot), millis));
    }

    /** Returns the lower bound of the slot's group. */
    long groupBound(int slot) {
        return boundsMillis[slot / GROUP_SLOTS];
    }

    void setGroupBound(int slot, long millis) {
        boundsMillis[slot / GROUP_SLOTS] = millis;
    }

    long heapBytes() {
        return OVERHEAD_BYTES + slots.size() / Byte.SIZE + (long) Long.BYTES * boundsMillis.length;
    }
}
