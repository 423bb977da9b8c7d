package dev.vedette.array;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.BlobStrings;
import dev.vedette.keyspace.ValueMemory;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Up to {@link BlobStrings#SIZE_MAX} elements, in the order of their indexes. Consecutive indexes are not stored. */
final class Leaf {

    final BlobStrings values;
    private final ValueMemory memory;
    private long first;
    /** Null while the indexes are consecutive. */
    private @Nullable Blob indexes;

    Leaf(ValueMemory memory) {
        this(memory, new BlobStrings(memory));
    }

    private Leaf(ValueMemory memory, BlobStrings values) {
        this.memory = memory;
        this.values = values;
    }

    Leaf duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        Leaf other = new Leaf(owner, values.duplicate(owner, blobs));
        other.first = first;
        other.indexes = indexes == null ? null : blobs.apply(indexes);
        return other;
    }

    int size() {
        return values.size();
    }

    boolean isFull() {
        return size() == BlobStrings.SIZE_MAX;
    }

    long first() {
        return first;
    }

    long index(int rank) {
        return indexes == null ? first + rank : indexes.getLong(rank * Long.BYTES);
    }

    /** Returns the number of elements below an index. */
    int rank(long index) {
        if (Long.compareUnsigned(index, first) <= 0) {
            return 0;
        } else if (indexes == null) {
            return Long.compareUnsigned(index - first, size()) < 0 ? (int) (index - first) : size();
        }
        int low = 0;
        for (int high = size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(index(middle), index) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    boolean has(int rank, long index) {
        return rank < size() && index(rank) == index;
    }

    void insert(int rank, long index, byte[] value) {
        if (size() == 0 || (indexes == null && (index == first + size() || index == first - 1))) {
            first = rank == 0 ? index : first;
        } else if (indexes != null && !wouldBeConsecutive(index)) {
            int at = rank * Long.BYTES;
            indexes = indexes.resized(indexes.length() + Long.BYTES);
            indexes.write(at + Long.BYTES, indexes, at, (size() - rank) * Long.BYTES);
            indexes.setLong(at, index);
            first = index(0);
        } else {
            long[] all = indexes(1);
            System.arraycopy(all, rank, all, rank + 1, size() - rank);
            all[rank] = index;
            setIndexes(all, all.length);
        }
        values.insert(rank, value);
    }

    /** Returns whether a new index fills the only gap. */
    private boolean wouldBeConsecutive(long index) {
        return index(size() - 1) - first == size() && Long.compareUnsigned(index - first, size()) < 0;
    }

    /** Removes the ranks from {@code from} to before {@code to}. */
    void remove(int from, int to) {
        if (indexes == null && (from == 0 || to == size())) {
            first += from == 0 ? to : 0;
        } else {
            long[] all = indexes(0);
            System.arraycopy(all, to, all, from, size() - to);
            setIndexes(all, size() - (to - from));
        }
        values.remove(from, to);
    }

    /** Moves the elements from a rank onwards to the end of another leaf. */
    void moveTail(int from, Leaf target) {
        long[] own = indexes(0);
        long[] joined = target.indexes(own.length - from);
        System.arraycopy(own, from, joined, target.size(), own.length - from);
        target.setIndexes(joined, joined.length);
        setIndexes(own, from);
        values.moveTail(from, target.values);
    }

    void free() {
        setIndexes(new long[0], 0);
        values.free();
    }

    private long[] indexes(int spare) {
        long[] all = new long[size() + spare];
        for (int rank = 0; rank < size(); rank++) {
            all[rank] = index(rank);
        }
        return all;
    }

    private void setIndexes(long[] all, int count) {
        if (indexes != null) {
            indexes.free();
            indexes = null;
        }
        first = count == 0 ? 0 : all[0];
        if (count > 0 && all[count - 1] - first != count - 1) {
            indexes = memory.allocate(count * Long.BYTES);
            for (int rank = 0; rank < count; rank++) {
                indexes.setLong(rank * Long.BYTES, all[rank]);
            }
        }
    }
}
