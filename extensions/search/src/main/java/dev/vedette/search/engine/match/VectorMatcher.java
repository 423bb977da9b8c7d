package dev.vedette.search.engine.match;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.Vectors;
import dev.vedette.search.limits.Progress;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.DocIdSet;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.DoubleValuesSource;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.search.knn.KnnSearchStrategy;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.DocIdSetBuilder;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.VectorUtil;
import org.jspecify.annotations.Nullable;

/** Finds documents by their distance to one vector. A document with several vectors has the distance of its nearest. */
final class VectorMatcher {

    /** Lucene builds no graph for a segment of about this size or less. */
    private static final int SCAN_ALWAYS_MAX = 700;

    /** A graph search computes at least about this many distances per unit of EF. */
    private static final int VISITS_PER_EF = 10;

    /** Lucene's scores are floats that add 1 to an L2 or cosine distance. Below this distance, too few digits remain to guide a search. */
    private static final float PRECISE_DISTANCE_MIN = 0.00001f;

    /** Two vectors are near copies if their squared distance is at most this share of that to the query. */
    private static final float NEAR_COPY_RATIO = 0.02f;

    /** A search that has ended in a cluster of near copies is repeated with this many times the candidates. */
    private static final int WIDENING = 4;

    /** Traverses documents that the filter rejects, which keeps the recall of a filtered search. */
    private static final KnnSearchStrategy STRATEGY = new KnnSearchStrategy.Hnsw(0);

    private final Searcher searcher;
    private final Progress progress;
    private final Attribute field;
    private final Attribute.Vector type;
    private final float[] query;
    private final boolean hugeQuery;

    VectorMatcher(Searcher searcher, Attribute field, float[] vector) {
        this.searcher = searcher;
        this.progress = searcher.progress();
        this.field = field;
        this.type = Vectors.type(field);
        this.query = Vectors.prepare(field, vector);
        this.hugeQuery = Vectors.isHuge(query);
    }

    /** Returns the exact distances. A document without a vector within the radius has no value. */
    DoubleValuesSource distances(float radius) {
        return new ComputedValues(false, (segment, _) -> measure(segment, radius));
    }

    /** Matches documents that include the filter's K nearest in each segment. They may also include others, or all. */
    Query candidates(Node.Nearest nearest, Query filter) throws IOException {
        if (!field.hasGraph() || hugeQuery || nearest.k() == 0) {
            return Clauses.ALL;
        }
        int ef = Math.max(nearest.k(), nearest.efRuntime() > 0 ? nearest.efRuntime() : type.efRuntime());
        long scanMax = Math.max(SCAN_ALWAYS_MAX, (long) ef * VISITS_PER_EF);
        searcher.reserveDocuments(Integer.MAX_VALUE);
        Map<LeafReaderContext, @Nullable DocIdSet> found = new HashMap<>();
        for (LeafReaderContext leaf : searcher.getLeafContexts()) {
            progress.check();
            int count = leaf.reader().numDocs();
            Bits accepted = leaf.reader().getLiveDocs();
            if (count > scanMax && !filter.equals(Clauses.ALL)) {
                FixedBitSet matches = searcher.matches(filter, leaf);
                count = matches.cardinality();
                accepted = matches;
            }
            if (count > scanMax) {
                int width = (int) Math.min(count, Math.round(ef * averageCopies(leaf.reader())));
                found.put(leaf, searchGraph(leaf, accepted, count, nearest.k(), width));
            }
        }
        return new SegmentQuery(leaf -> {
            DocIdSet near = found.get(leaf);
            return near == null ? DocIdSetIterator.all(leaf.reader().maxDoc()) : near.iterator();
        });
    }

    /** Copies take up a search's candidates without leading anywhere else, so EF is multiplied by their number. */
    private double averageCopies(LeafReader segment) throws IOException {
        Terms vectors = segment.terms(FieldNames.graphVectors(field));
        return vectors == null ? 1 : (double) vectors.getSumDocFreq() / vectors.size();
    }

    /** Returns null if the search found too few documents, could not rank them, or became more expensive than a scan. */
    private @Nullable DocIdSet searchGraph(LeafReaderContext leaf, @Nullable Bits accepted, int count, int k, int width)
            throws IOException {
        TopKnnCollector collector = new TopKnnCollector(width, count, STRATEGY);
        AcceptDocs accept = AcceptDocs.fromLiveDocs(accepted, leaf.reader().maxDoc());
        leaf.reader().searchNearestVectors(FieldNames.indexed(field), query, collector, accept);
        if (collector.earlyTerminated() || collector.numCollected() < width) {
            return null;
        }
        ScoreDoc[] best = collector.topDocs().scoreDocs;
        float[] last = graphVector(leaf.reader(), best[width - 1].doc);
        if (type.metric() != Attribute.Metric.IP && distance(last, false) < PRECISE_DISTANCE_MIN) {
            return null;
        }
        if (width > 1 && areNearCopies(last, graphVector(leaf.reader(), best[width - 2].doc))) {
            // A cluster may have displaced every candidate that leads elsewhere.
            progress.check();
            boolean scans = (long) width * WIDENING * VISITS_PER_EF > count;
            return scans ? null : searchGraph(leaf, accepted, count, k, width * WIDENING);
        }
        DocIdSetBuilder near = new DocIdSetBuilder(leaf.reader().maxDoc());
        for (ScoreDoc hit : best) {
            if (hit.score >= best[k - 1].score) {
                near.grow(1).add(hit.doc);
            }
        }
        addFurther(leaf.reader(), accepted, k, best[k - 1].doc, near);
        return near.build();
    }

    private boolean areNearCopies(float[] a, float[] b) {
        // For IP, the length of the query does not affect the order.
        float[] viewpoint = type.metric() == Attribute.Metric.IP ? new float[query.length] : query;
        return VectorUtil.squareDistance(a, b) <= NEAR_COPY_RATIO * VectorUtil.squareDistance(a, viewpoint);
    }

    private float[] graphVector(LeafReader segment, int doc) throws IOException {
        FloatVectorValues vectors = segment.getFloatVectorValues(FieldNames.indexed(field));
        KnnVectorValues.DocIndexIterator cursor = vectors.iterator();
        cursor.advance(doc);
        return vectors.vectorValue(cursor.index());
    }

    /** Adds the documents whose vectors outside the graph can compete with its Kth hit. Measures equal vectors only once. */
    private void addFurther(LeafReader segment, @Nullable Bits accepted, int k, int kthDoc, DocIdSetBuilder near)
            throws IOException {
        String name = FieldNames.furtherVectors(field);
        float radius = distance(graphVector(segment, kthDoc), false);
        TermsEnum digests = Terms.getTerms(segment, name).iterator();
        PostingsEnum docs = null;
        while (digests.next() != null) {
            progress.step();
            docs = digests.postings(docs, PostingsEnum.NONE);
            int doc = nextAccepted(docs, accepted);
            BinaryDocValues values = DocValues.getBinary(segment, name);
            if (doc != NO_MORE_DOCS && values.advanceExact(doc) && smallestDistance(values.binaryValue()) <= radius) {
                for (int left = Math.max(k, SCAN_ALWAYS_MAX); left > 0 && doc != NO_MORE_DOCS; left--) {
                    near.grow(1).add(doc);
                    doc = nextAccepted(docs, accepted);
                }
            }
        }
    }

    private static int nextAccepted(DocIdSetIterator docs, @Nullable Bits accepted) throws IOException {
        int doc = docs.nextDoc();
        while (doc != NO_MORE_DOCS && accepted != null && !accepted.get(doc)) {
            doc = docs.nextDoc();
        }
        return doc;
    }

    private ComputedValues.PerDocument measure(LeafReader segment, float radius) throws IOException {
        FloatVectorValues vectors = segment.getFloatVectorValues(FieldNames.indexed(field));
        KnnVectorValues.DocIndexIterator cursor = vectors == null ? null : vectors.iterator();
        BinaryDocValues further = segment.getBinaryDocValues(FieldNames.furtherVectors(field));
        return doc -> {
            progress.step();
            float distance = Float.NaN; // no vector, and so within no radius
            if (vectors != null
                    && cursor != null
                    && (cursor.docID() < doc ? cursor.advance(doc) : cursor.docID()) == doc) {
                distance = distance(vectors.vectorValue(cursor.index()), false);
            }
            if (further != null && further.advanceExact(doc)) {
                float smallest = smallestDistance(further.binaryValue());
                distance = Float.isNaN(distance) ? smallest : Math.min(distance, smallest);
            }
            return distance <= radius ? distance : Double.NaN;
        };
    }

    private float distance(float[] vector, boolean huge) {
        return huge || hugeQuery
                ? Vectors.wideDistance(type.metric(), query, vector)
                : Vectors.distance(type.metric(), query, vector);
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
            smallest = Math.min(
                    smallest, distance(vector, type.metric() != Attribute.Metric.COSINE && Vectors.isHuge(vector)));
        }
        return smallest;
    }
}
