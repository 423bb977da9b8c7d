package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The links of each element on each of its levels, as {@link Hit}s in no order. A list is a count, followed by a fixed number of slots. */
final class Links {

    private final Shape shape;
    private final int upperListBytes;
    private final Records ground;
    /** The lists of an element's levels above 0, which few elements have. */
    private final Strings upper;

    Links(ValueMemory memory, Shape shape) {
        this(shape, new Records(memory, listBytes(shape, 0)), new Strings(memory));
    }

    private Links(Shape shape, Records ground, Strings upper) {
        this.shape = shape;
        this.upperListBytes = listBytes(shape, 1);
        this.ground = ground;
        this.upper = upper;
    }

    private static int listBytes(Shape shape, int level) {
        return (1 + shape.capacity(level)) * Long.BYTES;
    }

    Links duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        return new Links(shape, ground.duplicate(owner, blobs), upper.duplicate(owner, blobs));
    }

    void addElement(int topLevel) {
        ground.add();
        upper.add(new byte[topLevel * upperListBytes]);
    }

    /** Removes an element without links, and gives its number to the last one. */
    void removeElement(int element) {
        int last = ground.size() - 1;
        for (int level = 0; element != last && level <= topLevel(last); level++) {
            for (long link : get(last, level)) {
                int neighbour = Hit.element(link);
                setSlot(neighbour, level, slotOf(neighbour, level, last), Hit.of(Hit.distance(link), element));
            }
        }
        ground.remove(element);
        upper.remove(element);
    }

    int topLevel(int element) {
        return upper.length(element) / upperListBytes;
    }

    private Blob blob(int element, int level) {
        return level == 0 ? ground.page(element) : upper.blob(element);
    }

    private int offset(int element, int level) {
        return level == 0 ? ground.offset(element) : upper.offset(element) + (level - 1) * upperListBytes;
    }

    int count(int element, int level) {
        return (int) blob(element, level).getLong(offset(element, level));
    }

    boolean isFull(int element, int level) {
        return count(element, level) == shape.capacity(level);
    }

    long[] get(int element, int level) {
        long[] links = new long[count(element, level)];
        read(element, level, links);
        return links;
    }

    /** Copies the links into the array, and returns their number. */
    int read(int element, int level, long[] links) {
        Blob blob = blob(element, level);
        int at = offset(element, level);
        int count = (int) blob.getLong(at);
        for (int i = 0; i < count; i++) {
            links[i] = blob.getLong(at + (i + 1) * Long.BYTES);
        }
        return count;
    }

    /** Replaces one element's side of its links. */
    void set(int element, int level, long[] links) {
        setCount(element, level, links.length);
        for (int i = 0; i < links.length; i++) {
            setSlot(element, level, i, links[i]);
        }
    }

    boolean areLinked(int a, int b, int level) {
        return slotOf(a, level, b) >= 0;
    }

    /** Links two elements that both have a free slot. */
    void link(int a, int b, int level, float distance) {
        append(a, level, Hit.of(distance, b));
        append(b, level, Hit.of(distance, a));
    }

    void unlink(int a, int b, int level) {
        drop(a, level, b);
        drop(b, level, a);
    }

    private void append(int element, int level, long link) {
        int count = Objects.checkIndex(count(element, level), shape.capacity(level));
        setSlot(element, level, count, link);
        setCount(element, level, count + 1);
    }

    /** Removes one side of a link. */
    void drop(int element, int level, int neighbour) {
        int last = count(element, level) - 1;
        int slot = Objects.checkIndex(slotOf(element, level, neighbour), last + 1);
        setSlot(element, level, slot, blob(element, level).getLong(offset(element, level) + (last + 1) * Long.BYTES));
        setCount(element, level, last);
    }

    private int slotOf(int element, int level, int neighbour) {
        Blob blob = blob(element, level);
        int at = offset(element, level);
        int slot = (int) blob.getLong(at) - 1;
        while (slot >= 0 && Hit.element(blob.getLong(at + (slot + 1) * Long.BYTES)) != neighbour) {
            slot--;
        }
        return slot;
    }

    private void setCount(int element, int level, int count) {
        setSlot(element, level, -1, count);
    }

    void setSlot(int element, int level, int slot, long link) {
        Blob blob = level == 0 ? ground.writable(element) : upper.writable(element);
        blob.setLong(offset(element, level) + (slot + 1) * Long.BYTES, link);
    }
}
