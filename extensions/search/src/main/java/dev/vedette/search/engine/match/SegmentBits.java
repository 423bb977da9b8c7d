package dev.vedette.search.engine.match;

import java.util.function.IntPredicate;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.util.Bits;

/** One segment's part of a predicate on the whole reader's document numbers. */
record SegmentBits(LeafReaderContext leaf, IntPredicate accepts) implements Bits {

    @Override
    public boolean get(int doc) {
        return accepts.test(leaf.docBase + doc);
    }

    @Override
    public int length() {
        return leaf.reader().maxDoc();
    }
}
