package dev.vedette.array;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.extension.ReplyWriter;
import java.util.List;

/** Visits the elements between two indexes, in either direction. The array must not change meanwhile. */
final class Cursor {

    private final List<Leaf> leaves;
    private final long low;
    private final long high;
    private final int step;
    private final int lastNumber;
    private int number;
    private Leaf leaf;
    private int rank;
    private int remainingInLeaf;

    Cursor(ArrayValue array, long start, long end) {
        leaves = array.leaves;
        step = Long.compareUnsigned(start, end) <= 0 ? 1 : -1;
        low = step > 0 ? start : end;
        high = step > 0 ? end : start;
        number = array.leafOf(start);
        lastNumber = end == start ? number : array.leafOf(end);
        leaf = leaves.get(number);
        enterLeaf();
    }

    private void enterLeaf() {
        int from = leaf.rank(low);
        int to = leaf.rank(high + 1);
        remainingInLeaf = to - from;
        rank = step > 0 ? from - 1 : to;
    }

    /** Moves to the next element. Returns false at the end. */
    boolean next() {
        while (remainingInLeaf == 0) {
            if (number == lastNumber) {
                return false;
            }
            number += step;
            leaf = leaves.get(number);
            enterLeaf();
        }
        remainingInLeaf--;
        rank += step;
        return true;
    }

    long index() {
        return leaf.index(rank);
    }

    Blob blob() {
        return leaf.values.blob(rank);
    }

    int offset() {
        return leaf.values.offset(rank);
    }

    int length() {
        return leaf.values.length(rank);
    }

    byte[] bytes() {
        return leaf.values.get(rank);
    }

    void reply(ReplyWriter out) {
        out.bulk(blob(), offset(), length());
    }
}
