package dev.vedette.probabilistic.topk;

import dev.vedette.keyspace.ValueDigest;
import dev.vedette.probabilistic.sketch.SketchBytes;
import dev.vedette.probabilistic.sketch.SketchLoader;
import dev.vedette.probabilistic.sketch.SketchValue;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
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

    private static final int LENGTH_AT = 4;
    private static final int ADDRESS_AT = 8;
    private static final int COUNT_AT = 16;
    private static final int COLUMNS = 3;
    private static final int SLOTS_PER_PIECE = 512;

    private final int k;
    /**
     * Three columns of k words: fingerprints, counts and item IDs. An ID is stored XOR its slot, so that in an array of zeros each
     * slot has an ID of its own.
     */
    private final SketchBytes columns;

    private final TopItems items;

    /**
     * The state of the sketch's random number generator. It is stored in the address field of the occupied slots, which
     * means nothing to another process. No number is drawn before the first slot is occupied.
     */
    long randomState;

    TopList(SketchValue owner, int k) {
        this(k, owner.newArray(COLUMNS * Integer.BYTES * k, 0), new TopItems(owner.allocator(), k));
    }

    private TopList(int k, SketchBytes columns, TopItems items) {
        this.k = k;
        this.columns = columns;
        this.items = items;
    }

    int k() {
        return k;
    }

    long minCount() {
        return count(0);
    }

    long count(int slot) {
        return columns.word(k + slot);
    }

    private int fingerprint(int slot) {
        return (int) columns.word(slot);
    }

    private int id(int slot) {
        return (int) columns.word(2 * k + slot) ^ slot;
    }

    private void set(int slot, int fingerprint, long count, int id) {
        columns.setWord(slot, fingerprint);
        columns.setWord(k + slot, count);
        columns.setWord(2 * k + slot, id ^ slot);
    }

    /** Returns the number of words that one {@link #update} may change. */
    int writesPerUpdate() {
        return COLUMNS * (Integer.SIZE - Integer.numberOfLeadingZeros(k));
    }

    /** Replies with the item of an occupied slot. */
    void reply(ReplyWriter out, int slot) {
        TopItems.Item item = Objects.requireNonNull(items.get(id(slot)));
        out.bulk(item.blob(), item.at(), item.length());
    }

    /** Returns an item's slot, or -1. */
    int find(int fingerprint, byte[] array, int offset, int length) {
        int slot = columns.lastIndexOfWord(fingerprint, k);
        for (; slot >= 0; slot = columns.lastIndexOfWord(fingerprint, slot)) {
            TopItems.Item item = items.get(id(slot));
            if (item != null && item.blob().compare(item.at(), item.length(), array, offset, length) == 0) {
                break;
            }
        }
        return slot;
    }

    /** Records an item's count, which is at least {@link #minCount}. Returns the item that this expels, if any. */
    byte @Nullable [] update(int fingerprint, byte[] array, int offset, int length, long count) {
        int slot = find(fingerprint, array, offset, length);
        if (slot >= 0) {
            siftDown(slot, fingerprint, count);
            return null;
        }
        TopItems.Item rarest = items.get(id(0));
        byte[] expelled = rarest == null ? null : rarest.blob().toArray(rarest.at(), rarest.length());
        items.set(id(0), array, offset, length);
        siftDown(0, fingerprint, count);
        return expelled;
    }

    private void siftDown(int from, int fingerprint, long count) {
        int id = id(from);
        int slot = from;
        while (2 * slot + 1 < k) {
            int child = 2 * slot + 1;
            if (child + 1 < k && count(child + 1) < count(child)) {
                child++;
            }
            if (count(child) > count) {
                break;
            }
            set(slot, fingerprint(child), count(child), id(child));
            slot = child;
        }
        set(slot, fingerprint, count, id);
    }

    /** Returns the slots with a positive count, highest first. */
    int[] ranking() {
        // The sort key has the negated count above the 31 bits of the slot.
        return IntStream.range(0, k)
                .filter(slot -> count(slot) > 0)
                .mapToLong(slot -> (-count(slot) << (Integer.SIZE - 1)) | slot)
                .sorted()
                .mapToInt(key -> (int) key & Integer.MAX_VALUE)
                .toArray();
    }

    long memoryBytes() {
        return 32 + columns.memoryBytes() + items.memoryBytes();
    }

    /** See {@link SketchBytes#copyFor}. */
    TopList copyFor(SketchValue owner) {
        TopList copy = new TopList(k, columns.copyFor(owner), items.copyTo(owner.allocator()));
        copy.randomState = randomState;
        return copy;
    }

    void digest(ValueDigest digest) {
        digest.beginOrdered((long) SLOT_BYTES * k);
        for (int slot = 0; slot < k; slot += SLOTS_PER_PIECE) {
            byte[] piece = storedSlots(slot);
            digest.part(piece, 0, piece.length);
        }
        digest.endOrdered();
        for (int slot = 0; slot < k; slot++) {
            TopItems.Item item = items.get(id(slot));
            if (item != null) {
                digest.ordered(item.blob(), item.at(), item.length());
            }
        }
    }

    /** Returns the piece of the slots' RDB form that starts at this slot. */
    private byte[] storedSlots(int first) {
        int end = Math.min(k, first + SLOTS_PER_PIECE);
        ByteBuffer out = ByteBuffer.allocate(SLOT_BYTES * (end - first)).order(ByteOrder.LITTLE_ENDIAN);
        for (int slot = first; slot < end; slot++) {
            TopItems.Item item = items.get(id(slot));
            if (item != null) {
                out.position((slot - first) * SLOT_BYTES);
                out.putInt(fingerprint(slot))
                        .putInt(item.length())
                        .putLong(randomState)
                        .putInt((int) count(slot));
            }
        }
        return out.array();
    }

    void write(ModuleWriter out) throws IOException {
        out.string((long) SLOT_BYTES * k, sink -> {
            for (int slot = 0; slot < k; slot += SLOTS_PER_PIECE) {
                byte[] piece = storedSlots(slot);
                sink.write(piece, 0, piece.length);
            }
        });
        for (int slot = 0; slot < k; slot++) {
            items.write(id(slot), out);
        }
    }

    static TopList read(ModuleReader in, SketchLoader loader, SketchValue owner, long k) throws IOException {
        RdbString slots = in.openString();
        if (k <= 0 || (double) k * SLOT_BYTES != slots.length()) {
            throw in.corrupt("the heap does not have k slots");
        }
        loader.expect(owner, slots.length());
        TopList list = new TopList(owner, (int) k);
        list.readSlots(slots);
        for (int slot = 0; slot < k; slot++) {
            RdbString text = in.openString();
            loader.expect(owner, text.length());
            boolean occupied = text.length() > 1 || list.fingerprint(slot) != 0 || list.count(slot) != 0;
            if (text.length() == 0 || (occupied ? list.items.read(slot, text) : text.read()) != 0) {
                throw in.corrupt("item " + slot + " does not end in NUL");
            }
        }
        return list;
    }

    private void readSlots(RdbString slots) throws IOException {
        ByteBuffer stored = ByteBuffer.allocate(SLOT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int slot = 0; slot < k; slot++) {
            slots.readFully(stored.array(), 0, SLOT_BYTES);
            set(slot, stored.getInt(0), stored.getInt(COUNT_AT), slot);
            if (fingerprint(slot) != 0 || count(slot) != 0 || stored.getInt(LENGTH_AT) != 0) {
                randomState = stored.getLong(ADDRESS_AT);
            }
        }
    }
}
