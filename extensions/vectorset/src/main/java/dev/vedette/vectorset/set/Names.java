package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The names of the elements, with an index in lexicographical order: a list of sorted leaves of element numbers. */
final class Names {

    private static final int LEAF_BYTES_MAX = 1024;

    private final ValueMemory memory;
    private final Strings names;
    private final List<Blob> leaves = new ArrayList<>(1);

    /** The position of the first name that is not below some name. The offset may be the end of the leaf. */
    private record Place(int leaf, int offset) {}

    Names(ValueMemory memory) {
        this(memory, new Strings(memory));
        leaves.add(memory.allocate(0));
    }

    private Names(ValueMemory memory, Strings names) {
        this.memory = memory;
        this.names = names;
    }

    Names duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        Names other = new Names(owner, names.duplicate(owner, blobs));
        leaves.forEach(leaf -> other.leaves.add(blobs.apply(leaf)));
        return other;
    }

    byte[] get(int element) {
        return names.get(element);
    }

    private int compare(int element, byte[] name) {
        return names.blob(element).compare(names.offset(element), names.length(element), name, 0, name.length);
    }

    private Place place(byte[] name) {
        int low = 0;
        for (int high = leaves.size() - 1; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (compare(leaves.get(middle).getInt(0), name) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        Blob leaf = leaves.get(low);
        int rank = 0;
        for (int high = leaf.length() / Integer.BYTES; rank < high; ) {
            int middle = (rank + high) >>> 1;
            if (compare(leaf.getInt(middle * Integer.BYTES), name) < 0) {
                rank = middle + 1;
            } else {
                high = middle;
            }
        }
        return new Place(low, rank * Integer.BYTES);
    }

    /** Returns the element with this name, or -1. */
    int find(byte[] name) {
        Place place = place(name);
        Blob leaf = leaves.get(place.leaf);
        return place.offset < leaf.length() && compare(leaf.getInt(place.offset), name) == 0
                ? leaf.getInt(place.offset)
                : -1;
    }

    /** Visits the names that are not below the given one, in order, while the visitor returns true. */
    void visitFrom(byte[] name, Predicate<byte[]> visitor) {
        Place start = place(name);
        for (int i = start.leaf; i < leaves.size(); i++) {
            Blob leaf = leaves.get(i);
            for (int at = i == start.leaf ? start.offset : 0; at < leaf.length(); at += Integer.BYTES) {
                if (!visitor.test(get(leaf.getInt(at)))) {
                    return;
                }
            }
        }
    }

    /** Adds a new name for the next element number. */
    void add(byte[] name, int element) {
        Place place = place(name);
        names.add(name);
        int oldBytes = leaves.get(place.leaf).length();
        Blob leaf = resize(place.leaf, oldBytes + Integer.BYTES);
        leaf.write(place.offset + Integer.BYTES, leaf, place.offset, oldBytes - place.offset);
        leaf.setInt(place.offset, element);
        if (leaf.length() == LEAF_BYTES_MAX) {
            int half = LEAF_BYTES_MAX / 2;
            leaves.add(place.leaf + 1, memory.copyOf(leaf.toArray(half, half), 0, half));
            resize(place.leaf, half);
        }
    }

    /** Removes an element, and gives its number to the last one. */
    void remove(int element, int last) {
        Place place = place(get(element));
        int newBytes = leaves.get(place.leaf).length() - Integer.BYTES;
        Blob leaf = resize(place.leaf, newBytes + Integer.BYTES);
        leaf.write(place.offset, leaf, place.offset + Integer.BYTES, newBytes - place.offset);
        resize(place.leaf, newBytes);
        if (newBytes == 0 && leaves.size() > 1) {
            leaves.remove(place.leaf).free();
        }
        if (element != last) {
            Place moved = place(get(last));
            resize(moved.leaf, leaves.get(moved.leaf).length()).setInt(moved.offset, element);
        }
        names.remove(element);
    }

    private Blob resize(int leaf, int bytes) {
        leaves.set(leaf, leaves.get(leaf).resized(bytes));
        return leaves.get(leaf);
    }
}
