package dev.vedette.search.engine.match;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.Vectors;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.BitSet;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.knn.KnnSearchStrategy;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Finds documents by their distance to one vector. A document with several vectors has the distance of its nearest. */
final class VectorMatcher {

    /** Lucene builds no graph for a segment of about this size or less. */
    private static final int SCAN_ALWAYS_MAX = 700;

    /** A graph search computes at least about this many distances per unit of EF. */
    private static final int VISITS_PER_EF = 10;

    /** Lucene's L2 score is 1 / (1 + distance) as a float. Above this score, too few digits remain to guide a graph search. */
    private static final float PRECISE_L2_SCORE_MAX = 0.99999f;

    /** Traverses documents that the filter rejects, which keeps the recall of a filtered search. */
    private static final KnnSearchStrategy STRATEGY = new KnnSearchStrategy.Hnsw(0);

    private final IndexReader reader;
    private final Progress progress;
    private final Attribute field;
    private final Attribute.Vector type;
    private final float[] query;
    private final boolean hugeQuery;

    VectorMatcher(IndexReader reader, Progress progress, Attribute field, float[] vector) {
        this.reader = reader;
        this.progress = progress;
        this.field = field;
        this.type = Vectors.type(field);
        this.query = Vectors.prepare(field, vector);
        this.hugeQuery = Vectors.isHuge(query);
    }

    /** Returns exactly the documents within the radius, with their distances. */
    Matches range(Matches within, double radius) throws IOException {
        Matches.Builder found = new Matches.Builder();
        for (LeafReaderContext leaf : reader.leaves()) {
            measure(leaf, within, null, (float) radius, found);
        }
        return found.build();
    }

    /**
     * Returns visible documents with their distances: at least K of each segment, if the filter matches that many.
     *
     * @param filter all documents of the reader, or only visible ones
     */
    Matches candidates(Node.Nearest nearest, Matches filter, Visibility visibility) throws IOException {
        if (nearest.k() == 0) {
            return Matches.NONE;
        }
        int ef = Math.max(nearest.k(), nearest.efRuntime() > 0 ? nearest.efRuntime() : type.efRuntime());
        long scanMax = Math.max(SCAN_ALWAYS_MAX, (long) ef * VISITS_PER_EF);
        BitSet filterBits = null;
        Matches.Builder found = new Matches.Builder();
        for (LeafReaderContext leaf : reader.leaves()) {
            progress.check();
            int size = leaf.reader().maxDoc();
            int count = filter.ceiling(0, leaf.docBase + size) - filter.ceiling(0, leaf.docBase);
            Bits accepted = visibility.of(leaf);
            Matches near = null;
            if (type.algorithm() == Attribute.Algorithm.HNSW && count > scanMax && !hugeQuery) {
                if (count < size) {
                    filterBits = filterBits == null ? toBits(filter) : filterBits;
                    accepted = new SegmentBits(leaf, filterBits::get);
                }
                near = searchGraph(leaf, accepted, nearest.k(), new TopKnnCollector(ef, count, STRATEGY));
            }
            measure(leaf, near == null ? filter : near, accepted, Float.POSITIVE_INFINITY, found);
        }
        return found.build();
    }

    /** Returns null if the search found fewer than K documents, could not rank them, or became more expensive than a scan. */
    private @Nullable Matches searchGraph(
            LeafReaderContext leaf, @Nullable Bits accepted, int k, TopKnnCollector collector) throws IOException {
        AcceptDocs accept = AcceptDocs.fromLiveDocs(accepted, leaf.reader().maxDoc());
        leaf.reader().searchNearestVectors(FieldNames.indexed(field), query, collector, accept);
        if (collector.earlyTerminated() || collector.numCollected() < k) {
            return null;
        }
        ScoreDoc[] best = collector.topDocs().scoreDocs;
        if (type.metric() == Attribute.Metric.L2 && best[best.length - 1].score > PRECISE_L2_SCORE_MAX) {
            return null;
        }
        int count = k;
        while (count < best.length && best[count].score == best[k - 1].score) {
            count++;
        }
        int[] docs = new int[count];
        Arrays.setAll(docs, i -> leaf.docBase + best[i].doc);
        Arrays.sort(docs);
        Matches.Builder near = new Matches.Builder();
        for (int doc : docs) {
            near.add(doc, 0);
        }
        Union union = new Union();
        union.add(near.build());
        union.add(withFurtherVectors(leaf));
        return union.result();
    }

    private Matches withFurtherVectors(LeafReaderContext leaf) throws IOException {
        BinaryDocValues further = leaf.reader().getBinaryDocValues(FieldNames.furtherVectors(field));
        if (further == null) {
            return Matches.NONE;
        }
        Matches.Builder docs = new Matches.Builder();
        while (further.nextDoc() != NO_MORE_DOCS) {
            docs.add(leaf.docBase + further.docID(), 0);
        }
        return docs.build();
    }

    /** Adds the accepted documents of one segment that have a vector within the radius. */
    private void measure(
            LeafReaderContext leaf, Matches docs, @Nullable Bits accepted, float radius, Matches.Builder found)
            throws IOException {
        FloatVectorValues vectors = leaf.reader().getFloatVectorValues(FieldNames.indexed(field));
        KnnVectorValues.DocIndexIterator cursor = vectors == null ? null : vectors.iterator();
        BinaryDocValues further = leaf.reader().getBinaryDocValues(FieldNames.furtherVectors(field));
        int end = docs.ceiling(0, leaf.docBase + leaf.reader().maxDoc());
        for (int i = docs.ceiling(0, leaf.docBase); i < end; i++) {
            progress.step();
            int doc = docs.doc(i) - leaf.docBase;
            if (accepted != null && !accepted.get(doc)) {
                continue;
            }
            float distance = Float.NaN; // no vector, and so within no radius
            if (vectors != null
                    && cursor != null
                    && (cursor.docID() < doc ? cursor.advance(doc) : cursor.docID()) == doc) {
                float[] vector = vectors.vectorValue(cursor.index());
                distance = hugeQuery
                        ? Vectors.wideDistance(type.metric(), query, vector)
                        : Vectors.distance(type.metric(), query, vector);
            }
            if (further != null && further.advanceExact(doc)) {
                float smallest = smallestDistance(further.binaryValue());
                distance = Float.isNaN(distance) ? smallest : Math.min(distance, smallest);
            }
            if (distance <= radius) {
                found.add(docs.doc(i), distance);
            }
        }
    }

    private float smallestDistance(BytesRef bytes) {
        FloatBuffer vectors = ByteBuffer.wrap(bytes.bytes, bytes.offset, bytes.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asFloatBuffer();
        float[] vector = new float[query.length];
        float smallest = Float.POSITIVE_INFINITY;
        while (vectors.hasRemaining()) {
            progress.step();
            vectors.get(vector);
            smallest = Math.min(smallest, Vectors.wideDistance(type.metric(), query, vector));
        }
        return smallest;
    }

    private static BitSet toBits(Matches matches) {
        BitSet bits = new BitSet(matches.doc(matches.size() - 1) + 1);
        for (int i = 0; i < matches.size(); i++) {
            bits.set(matches.doc(i));
        }
        return bits;
    }
}
