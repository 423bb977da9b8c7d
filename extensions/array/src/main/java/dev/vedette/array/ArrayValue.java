package dev.vedette.array;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.BlobStrings;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.keyspace.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An array: a sorted list of leaves. Only an array without elements has an empty leaf. */
final class ArrayValue extends Value {

    static final String TYPE_NAME = "array";
    /** 2^64 - 2, so that a length always fits. */
    static final long INDEX_MAX = -2;

    /** Includes the key's entry in the index of newer features. */
    private static final int OBJECT_BYTES = 248;

    private static final int LEAF_OBJECT_BYTES = 64;

    final List<Leaf> leaves = new ArrayList<>(1);

    /** The index that ARINSERT sets next. It is above {@link #INDEX_MAX} after the last index was set. */
    long position;

    private long count;
    private long slices;
    private long blocks;

    ArrayValue() {
        leaves.add(new Leaf(memory()));
    }

    private ArrayValue(ArrayValue original, boolean successor) {
        UnaryOperator<Blob> blobs = beginCopyOf(original, successor);
        ValueMemory memory = memory();
        original.leaves.forEach(leaf -> leaves.add(leaf.duplicate(memory, blobs)));
        position = original.position;
        count = original.count;
        slices = original.slices;
        blocks = original.blocks;
    }

    /** Returns the number of {@link Division#SLICES} that have an element. */
    long slices() {
        return slices;
    }

    /** Returns the number of {@link Division#BLOCKS} that have an element. */
    long blocks() {
        return blocks;
    }

    /** Returns the highest index plus one. */
    long length() {
        return count == 0 ? 0 : leaves.getLast().index(leaves.getLast().size() - 1) + 1;
    }

    /** Returns the number of the last leaf that starts at or below an index, or 0. */
    int leafOf(long index) {
        int low = 0;
        for (int high = leaves.size() - 1; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (Long.compareUnsigned(leaves.get(middle).first(), index) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    Cursor between(long start, long end) {
        return new Cursor(this, start, end);
    }

    /** Returns a cursor at an element, or null for a gap. */
    @Nullable
    Cursor at(long index) {
        Cursor cursor = between(index, index);
        return cursor.next() ? cursor : null;
    }

    void set(long index, byte[] value) {
        int number = leafOf(index);
        Leaf leaf = leaves.get(number);
        int rank = leaf.rank(index);
        if (leaf.has(rank, index)) {
            leaf.values.set(rank, value);
            return;
        }
        long before = indexBefore(number, rank);
        long after = indexFrom(number, rank);
        slices += Division.SLICES.addedBy(before, index, after);
        blocks += Division.BLOCKS.addedBy(before, index, after);
        if (leaf.isFull()) {
            leaf = makeRoom(number, rank);
            rank = leaf.rank(index);
        }
        leaf.insert(rank, index, value);
        count++;
    }

    /** Returns the last index before a rank of a leaf, or {@link Division#NO_INDEX}. */
    private long indexBefore(int number, int rank) {
        if (rank > 0) {
            return leaves.get(number).index(rank - 1);
        }
        return number == 0
                ? Division.NO_INDEX
                : indexBefore(number - 1, leaves.get(number - 1).size());
    }

    /** Returns the first index from a rank of a leaf onwards, or {@link Division#NO_INDEX}. */
    private long indexFrom(int number, int rank) {
        if (rank < leaves.get(number).size()) {
            return leaves.get(number).index(rank);
        }
        return number + 1 == leaves.size()
                ? Division.NO_INDEX
                : leaves.get(number + 1).first();
    }

    /** Returns the leaf for a new element at a rank of a full one. Filling in either direction leaves full leaves behind. */
    private Leaf makeRoom(int number, int rank) {
        Leaf full = leaves.get(number);
        if (rank == full.size()
                && number + 1 < leaves.size()
                && !leaves.get(number + 1).isFull()) {
            return leaves.get(number + 1);
        }
        Leaf added = new Leaf(memory());
        leaves.add(rank == 0 ? number : number + 1, added);
        if (rank == 0 || rank == full.size()) {
            return added;
        }
        full.moveTail(full.size() / 2, added);
        return rank <= full.size() ? full : added;
    }

    /** Removes the elements from {@code low} to {@code high}. */
    void remove(long low, long high) {
        int from = leafOf(low);
        List<Leaf> touched = leaves.subList(from, leafOf(high) + 1);
        long before = indexBefore(from, leaves.get(from).rank(low));
        for (int number = from; number < from + touched.size(); number++) {
            Leaf leaf = leaves.get(number);
            int start = leaf.rank(low);
            int end = leaf.rank(high + 1);
            if (start < end) {
                long after = indexFrom(number, end);
                slices -= Division.SLICES.emptiedBy(before, leaf, start, end, after);
                blocks -= Division.BLOCKS.emptiedBy(before, leaf, start, end, after);
                leaf.remove(start, end);
                count -= end - start;
            }
        }
        touched.stream().filter(leaf -> leaf.size() == 0).forEach(Leaf::free);
        touched.removeIf(leaf -> leaf.size() == 0);
        if (leaves.isEmpty()) {
            leaves.add(new Leaf(memory()));
        }
        mergeIfSmall(from + 1);
        mergeIfSmall(from);
    }

    private void mergeIfSmall(int number) {
        if (number > 0
                && number < leaves.size()
                && leaves.get(number - 1).size() + leaves.get(number).size() <= BlobStrings.SIZE_MAX / 2) {
            Leaf merged = leaves.remove(number);
            merged.moveTail(0, leaves.get(number - 1));
            merged.free();
        }
    }

    /** Takes the elements of two runs without gaps, numbers them from 0, and removes all others. Moves one leaf at a time. */
    void renumber(long firstStart, long firstCount, long secondStart, long secondCount) {
        List<Leaf> old = new ArrayList<>(leaves);
        long total = firstCount + secondCount;
        leaves.clear();
        leaves.add(new Leaf(memory()));
        count = 0;
        slices = 0;
        blocks = 0;
        for (Leaf leaf : old) {
            for (int rank = 0; rank < leaf.size() && count < total; rank++) {
                long index = leaf.index(rank);
                if (Long.compareUnsigned(index - firstStart, firstCount) < 0) {
                    set(index - firstStart, leaf.values.get(rank));
                } else if (Long.compareUnsigned(index - secondStart, secondCount) < 0) {
                    set(firstCount + index - secondStart, leaf.values.get(rank));
                }
            }
            leaf.free();
        }
    }

    @Override
    public ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public String encoding() {
        return "sliced-array";
    }

    @Override
    public long size() {
        return count;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + (long) leaves.size() * LEAF_OBJECT_BYTES + blobBytes();
    }

    @Override
    public Set<ValueFeature> features(long nowMillis) {
        return Set.of(ValueFeature.ARRAY);
    }

    @Override
    public void digest(ValueDigest digest) {
        digest.ordered(position);
        for (Cursor cursor = between(0, INDEX_MAX); cursor.next(); ) {
            digest.ordered(cursor.index());
            digest.ordered(cursor.blob(), cursor.offset(), cursor.length());
        }
    }

    @Override
    public ArrayValue successor() {
        return new ArrayValue(this, true);
    }

    @Override
    public ArrayValue copy() {
        return new ArrayValue(this, false);
    }
}
