package dev.vedette.probabilistic.topk;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The items of a top list, by an ID below k. Each is stored as in the RDB form, with a final NUL. Consecutive IDs share a
 * blob, which starts with the offset of each item and of the end. A long item has a blob of its own.
 */
final class TopItems {

    private static final int GROUP_ITEMS = 256;
    private static final int GROUPED_BYTES_MAX = 1024;
    private static final int PIECE_BYTES = 64 << 10;
    private static final byte[] NUL = {0};

    /** The location of an item. The length excludes the NUL. */
    record Item(Blob blob, int at, int length) {}

    private final ValueMemory memory;
    private final int groupItems;
    private final @Nullable Blob[] groups;
    /** Null until there is a long item. */
    private @Nullable Map<Integer, Blob> longItems;

    private long blobBytes;

    TopItems(ValueMemory memory, int k) {
        this(memory, Math.min(k, GROUP_ITEMS), new Blob[Math.ceilDiv(k, GROUP_ITEMS)]);
    }

    private TopItems(ValueMemory memory, int groupItems, @Nullable Blob[] groups) {
        this.memory = memory;
        this.groupItems = groupItems;
        this.groups = groups;
    }

    /** Returns null if the ID has no item. The result is valid until the next change. */
    @Nullable
    Item get(int id) {
        Blob blob = groups[id / GROUP_ITEMS];
        int at = blob == null ? 0 : offset(blob, id % GROUP_ITEMS);
        int end = blob == null ? 0 : offset(blob, id % GROUP_ITEMS + 1);
        if (at == end) {
            blob = longItems == null ? null : longItems.get(id);
            at = 0;
            end = blob == null ? 0 : blob.length();
        }
        return blob == null ? null : new Item(blob, at, end - at - 1);
    }

    /** Stores an item, and frees the ID's previous one. */
    void set(int id, byte[] array, int offset, int length) {
        long before = memory.bytes();
        Blob previous = longItems == null ? null : longItems.remove(id);
        if (previous != null) {
            previous.free();
        }
        boolean grouped = length < GROUPED_BYTES_MAX;
        Blob group = resizeInGroup(id, grouped ? length + 1 : 0);
        Blob blob = grouped ? group : memory.allocate(length + 1);
        int at = grouped ? offset(group, id % GROUP_ITEMS) : 0;
        blob.write(at, array, offset, length);
        blob.set(at + length, (byte) 0);
        if (!grouped) {
            addLong(id, blob);
        }
        blobBytes += memory.bytes() - before;
    }

    private void addLong(int id, Blob blob) {
        if (longItems == null) {
            longItems = new HashMap<>();
        }
        longItems.put(id, blob);
    }

    /** Stored offsets count from the end of the header, so that a blob of zeros is an empty group. */
    private int offset(Blob group, int index) {
        return headerBytes() + group.getInt(index * Integer.BYTES);
    }

    private int headerBytes() {
        return (groupItems + 1) * Integer.BYTES;
    }

    /** Gives the ID this many bytes in its group, and returns the writable group. */
    private Blob resizeInGroup(int id, int length) {
        int index = id % GROUP_ITEMS;
        Blob present = groups[id / GROUP_ITEMS];
        Blob group = present == null ? memory.allocate(headerBytes() + length) : present;
        int next = offset(group, index + 1);
        int end = offset(group, groupItems);
        int growth = length - (next - offset(group, index));
        int needed = end + growth;
        int capacity = needed + needed / 8;
        group = needed > group.length() ? group.resized(capacity) : group.writable();
        if (growth != 0) {
            group.write(next + growth, group, next, end - next);
            for (int at = (index + 1) * Integer.BYTES; at < headerBytes(); at += Integer.BYTES) {
                group.setInt(at, group.getInt(at) + growth);
            }
        }
        if (needed < group.length() / 2) {
            group = group.resized(capacity);
        }
        groups[id / GROUP_ITEMS] = group;
        return group;
    }

    long memoryBytes() {
        return 96 + (long) Integer.BYTES * groups.length + blobBytes;
    }

    /** Returns a copy in the given memory. If that is this object's memory, the two share their blobs. */
    TopItems copyTo(ValueMemory target) {
        TopItems copy = new TopItems(target, groupItems, groups.clone());
        copy.blobBytes = blobBytes;
        for (int i = 0; i < groups.length; i++) {
            Blob group = groups[i];
            copy.groups[i] = group == null ? null : sharedOrCopied(group, target);
        }
        if (longItems != null) {
            longItems.forEach((id, blob) -> copy.addLong(id, sharedOrCopied(blob, target)));
        }
        return copy;
    }

    private Blob sharedOrCopied(Blob blob, ValueMemory target) {
        return target == memory ? blob : target.copyOf(blob, blob.length());
    }

    void write(int id, ModuleWriter out) throws IOException {
        Item item = get(id);
        if (item == null) {
            out.string(NUL);
        } else {
            out.string(item.blob.view(item.at, item.length + 1));
        }
    }

    /** Loads the item of an unused ID from a string that is not empty. Returns the string's last byte. */
    byte read(int id, RdbString text) throws IOException {
        int length = text.length();
        byte[] piece = new byte[Math.min(length, PIECE_BYTES)];
        text.readFully(piece, 0, piece.length);
        if (length == piece.length) {
            set(id, piece, 0, length - 1);
            return piece[length - 1];
        }
        Blob blob = memory.copyOf(piece, 0, piece.length);
        for (int at = piece.length; at < length; ) {
            int count = Math.min(piece.length, length - at);
            text.readFully(piece, 0, count);
            // The blob grows with the data, so a false length allocates little.
            if (at == blob.length()) {
                blob = blob.resized((int) Math.min(length, 2L * at));
            }
            blob.write(at, piece, 0, count);
            at += count;
        }
        addLong(id, blob);
        blobBytes += Blob.OVERHEAD_BYTES + length;
        return blob.get(length - 1);
    }
}
