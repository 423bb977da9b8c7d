package dev.vedette.array;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.extension.ReplyWriter;
import java.util.List;

/** Visits the elements between two indexes, in either direction. The array must not change meanwhile. */
final class Cursor {

    private final List<Leaf> leaves;
    private final long end;
    private final int step;
    private int leaf;
    private int rank;

    Cursor(ArrayValue array, long start, long end) {
        this.leaves = array.leaves;
        this.end = end;
        step = Long.compareUnsigned(start, end) <= 0 ? 1 : -1;
        leaf = array.leafOf(start);
        rank = step > 0 ? leaves.get(leaf).rank(start) - 1 : leaves.get(leaf).rank(start + 1);
    }

    /** Moves to the next element. Must not be called again after it has returned false. */
    boolean next() {
        rank += step;
        if (rank < 0 || rank == leaves.get(leaf).size()) {
            leaf += step;
            if (leaf < 0 || leaf == leaves.size()) {
                return false;
            }
            rank = step > 0 ? 0 : leaves.get(leaf).size() - 1;
        }
        return Long.compareUnsigned(index(), end) * step <= 0;
    }

    long index() {
        return leaves.get(leaf).index(rank);
    }

    Blob blob() {
        return leaves.get(leaf).values.blob(rank);
    }

    int offset() {
        return leaves.get(leaf).values.offset(rank);
    }

    int length() {
        return leaves.get(leaf).values.length(rank);
    }

    byte[] bytes() {
        return leaves.get(leaf).values.get(rank);
    }

    void reply(ReplyWriter out) {
        out.bulk(blob(), offset(), length());
    }
}
