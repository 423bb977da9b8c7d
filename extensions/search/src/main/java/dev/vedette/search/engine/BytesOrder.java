package dev.vedette.search.engine;

import dev.vedette.search.engine.match.Searcher;
import java.io.IOException;
import org.apache.lucene.search.FieldComparator;
import org.apache.lucene.search.FieldComparatorSource;
import org.apache.lucene.search.Pruning;
import org.apache.lucene.search.SortField;
import org.apache.lucene.util.BytesRef;

/** Lucene's sort by a binary value, with the query's deadline and memory applied. Documents without a value come last. */
final class BytesOrder extends FieldComparatorSource {

    private final Searcher searcher;

    BytesOrder(Searcher searcher) {
        this.searcher = searcher;
    }

    SortField sortField(String field, boolean ascending) {
        return new SortField(field, this, !ascending);
    }

    @Override
    public FieldComparator<?> newComparator(String field, int hits, Pruning pruning, boolean reversed) {
        int[] capacities = new int[hits];
        return new FieldComparator.TermValComparator(hits, field, !reversed) {
            @Override
            public int compare(int slot, int otherSlot) {
                searcher.progress().step();
                return super.compare(slot, otherSlot);
            }

            @Override
            public void copy(int slot, int doc) throws IOException {
                super.copy(slot, doc);
                BytesRef value = value(slot);
                if (value != null && value.bytes.length > capacities[slot]) {
                    // The result holds a second copy.
                    searcher.reserve(2L * (value.bytes.length - capacities[slot]));
                    capacities[slot] = value.bytes.length;
                }
            }
        };
    }
}
