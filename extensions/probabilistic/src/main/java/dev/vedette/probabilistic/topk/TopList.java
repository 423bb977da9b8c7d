package dev.vedette.probabilistic.topk;

import dev.vedette.keyspace.ValueDigest;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The k most frequent items, in a binary min-heap whose unused slots have the count 0. The position of an item decides
 * ties, so the moves are those that reproduce Redis's replies. An item whose count decreases is not moved up.
 */
final class TopList {

    /** The stored size of a slot: fingerprint, item length, an address in Redis's process, count and padding. */
    static final int SLOT_BYTES = 24;

    private static final int ADDRESS_AT = 8;
    private static final int COUNT_AT = 16;
    private static final int ITEM_OVERHEAD_BYTES = 24;

    private final int[] fingerprints;
    private final long[] counts;
    private final byte[] @Nullable [] items;
    private long itemBytes;

    /**
     * The state of the sketch's random number generator. It is stored in the address field of the occupied slots, which
     * means nothing to another process. No number is drawn before the first slot is occupied.
     */
    long randomState;

    TopList(int k) {
        this(new int[k], new long[k], new byte[k][]);
    }

    private TopList(int[] fingerprints, long[] counts, byte[] @Nullable [] items) {
        this.fingerprints = fingerprints;
        this.counts = counts;
        this.items = items;
    }

    int k() {
        return counts.length;
    }

    long minCount() {
        return counts[0];
    }

    long count(int slot) {
        return counts[slot];
    }

    byte[] item(int slot) {
        return Objects.requireNonNull(items[slot]);
    }

    /** Returns an item's slot, or -1. */
    int find(int fingerprint, byte[] array, int offset, int length) {
        for (int slot = fingerprints.length - 1; slot >= 0; slot--) {
            if (fingerprints[slot] == fingerprint) {
                byte[] item = items[slot];
                if (item != null && Arrays.equals(item, 0, item.length, array, offset, offset + length)) {
                    return slot;
                }
            }
        }
        return -1;
    }

    /** Records an item's count, which is at least {@link #minCount}. Returns the item that this expels, if any. */
    byte @Nullable [] update(int fingerprint, byte[] array, int offset, int length, long count) {
        int slot = find(fingerprint, array, offset, length);
        if (slot >= 0) {
            siftDown(slot, fingerprint, item(slot), count);
            return null;
        }
        byte[] expelled = items[0];
        itemBytes += length + (expelled == null ? ITEM_OVERHEAD_BYTES : -expelled.length);
        siftDown(0, fingerprint, Arrays.copyOfRange(array, offset, offset + length), count);
        return expelled;
    }

    private void siftDown(int from, int fingerprint, byte[] item, long count) {
        int slot = from;
        while (2 * slot + 1 < counts.length) {
            int child = 2 * slot + 1;
            if (child + 1 < counts.length && counts[child + 1] < counts[child]) {
                child++;
            }
            if (counts[child] > count) {
                break;
            }
            fingerprints[slot] = fingerprints[child];
            counts[slot] = counts[child];
            items[slot] = items[child];
            slot = child;
        }
        fingerprints[slot] = fingerprint;
        counts[slot] = count;
        items[slot] = item;
    }

    /** Returns the slots with a positive count, highest first. */
    List<Integer> ranking() {
        return IntStream.range(0, counts.length)
                .filter(slot -> counts[slot] > 0)
                .boxed()
                .sorted(Comparator.comparingLong(slot -> -counts[slot]))
                .toList();
    }

    long memoryBytes() {
        return 96 + (long) SLOT_BYTES * counts.length + itemBytes;
    }

    TopList copy() {
        TopList copy = new TopList(fingerprints.clone(), counts.clone(), items.clone());
        copy.itemBytes = itemBytes;
        copy.randomState = randomState;
        return copy;
    }

    void digest(ValueDigest digest) {
        digest.ordered(slots());
        for (byte[] item : items) {
            if (item != null) {
                digest.ordered(item);
            }
        }
    }

    private byte[] slots() {
        ByteBuffer out = ByteBuffer.allocate(SLOT_BYTES * counts.length).order(ByteOrder.LITTLE_ENDIAN);
        for (int slot = 0; slot < counts.length; slot++) {
            byte[] item = items[slot];
            if (item != null) {
                out.position(slot * SLOT_BYTES);
                out.putInt(fingerprints[slot])
                        .putInt(item.length)
                        .putLong(randomState)
                        .putInt((int) counts[slot]);
            }
        }
        return out.array();
    }

    void write(ModuleWriter out) throws IOException {
        out.string(slots());
        for (byte[] item : items) {
            // Each item ends in NUL.
            out.string(item == null ? new byte[1] : Arrays.copyOf(item, item.length + 1));
        }
    }

    static TopList read(ModuleReader in, long k) throws IOException {
        ByteBuffer slots = ByteBuffer.wrap(in.string()).order(ByteOrder.LITTLE_ENDIAN);
        if (k <= 0 || (double) k * SLOT_BYTES != slots.capacity()) {
            throw in.corrupt("the heap does not have k slots");
        }
        TopList list = new TopList((int) k);
        for (int slot = 0; slot < k; slot++) {
            int at = slot * SLOT_BYTES;
            byte[] text = in.string();
            if (text.length == 0 || text[text.length - 1] != 0) {
                throw in.corrupt("item " + slot + " does not end in NUL");
            }
            list.fingerprints[slot] = slots.getInt(at);
            list.counts[slot] = Integer.toUnsignedLong(slots.getInt(at + COUNT_AT));
            if (text.length > 1 || list.fingerprints[slot] != 0 || list.counts[slot] != 0) {
                list.items[slot] = Arrays.copyOf(text, text.length - 1);
                list.itemBytes += ITEM_OVERHEAD_BYTES + text.length - 1;
                list.randomState = slots.getLong(at + ADDRESS_AT);
            }
        }
        return list;
    }
}
