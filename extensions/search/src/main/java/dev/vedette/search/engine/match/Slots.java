package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import java.io.IOException;
import java.util.BitSet;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PointValues;
import org.apache.lucene.index.PointValues.Relation;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.DocIdSetBuilder;
import org.jspecify.annotations.Nullable;

/** Restricts queries to hash slots. The cost grows with the number of documents in other slots. */
public final class Slots {

    private Slots() {}

    /** @param slots null for all */
    public static Query filter(Searcher searcher, @Nullable BitSet slots) throws IOException {
        if (slots == null) {
            return Clauses.ALL;
        }
        Query foreign = new SegmentQuery(leaf -> outside(slots, leaf.reader()));
        int count = searcher.count(foreign);
        searcher.reserveDocuments(count);
        return count == 0 ? Clauses.ALL : Clauses.with(Clauses.ALL, Occur.MUST_NOT, foreign);
    }

    private static DocIdSetIterator outside(BitSet slots, LeafReader segment) throws IOException {
        DocIdSetBuilder found = new DocIdSetBuilder(segment.maxDoc());
        segment.getPointValues(FieldNames.SLOT).intersect(new PointValues.IntersectVisitor() {
            @Override
            public void visit(int doc) {
                found.grow(1).add(doc);
            }

            @Override
            public void visit(int doc, byte[] point) {
                if (!slots.get(slot(point))) {
                    visit(doc);
                }
            }

            @Override
            public Relation compare(byte[] min, byte[] max) {
                if (slots.nextClearBit(slot(min)) > slot(max)) {
                    return Relation.CELL_OUTSIDE_QUERY;
                }
                boolean allForeign = slots.previousSetBit(slot(max)) < slot(min);
                return allForeign ? Relation.CELL_INSIDE_QUERY : Relation.CELL_CROSSES_QUERY;
            }
        });
        return found.build().iterator();
    }

    private static int slot(byte[] point) {
        return (int) LongPoint.decodeDimension(point, 0);
    }
}
