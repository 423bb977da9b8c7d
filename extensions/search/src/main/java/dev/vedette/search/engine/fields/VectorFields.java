package dev.vedette.search.engine.fields;

import dev.vedette.search.document.Digest;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/**
 * Converts the vectors that are written between two refreshes. Copies of one vector are each other's nearest neighbours, so many of
 * them form a part of a graph that a search cannot leave. Only the first few therefore enter it. Not thread-safe.
 */
public final class VectorFields {

    /** Applies to the reader's live documents, and again to the buffered ones. */
    private static final int COPIES_MAX = 8;

    private static final int ENTRY_BYTES = 170;

    private final IndexSearcher searcher;
    private final Map<Term, Integer> bufferedCopies = new HashMap<>();
    private boolean saturated;

    public VectorFields(IndexReader reader) {
        searcher = new IndexSearcher(reader);
        searcher.setQueryCache(null);
    }

    /** Returns whether the caller must refresh. That ends the buffer's graph, and shows which copies are still live. */
    public boolean isSaturated() {
        return saturated;
    }

    public long memoryBytes() {
        return (long) ENTRY_BYTES * bufferedCopies.size();
    }

    /** Lucene indexes one vector per field and document, and no huge one. Queries scan the others. */
    void add(Attribute attribute, List<float[]> vectors, List<Field> fields) throws IOException {
        List<float[]> further = new ArrayList<>();
        vectors.forEach(vector -> further.add(Vectors.prepare(attribute, vector)));
        boolean indexable = !further.isEmpty() && !Vectors.isHuge(further.getFirst());
        if (indexable && (!attribute.hasGraph() || admit(attribute, further.getFirst(), fields))) {
            fields.add(new KnnFloatVectorField(
                    FieldNames.indexed(attribute),
                    further.removeFirst(),
                    Vectors.similarity(Vectors.type(attribute).metric())));
        }
        if (!further.isEmpty()) {
            byte[] bytes = encode(further);
            fields.add(new BinaryDocValuesField(FieldNames.furtherVectors(attribute), new BytesRef(bytes)));
            fields.add(new StringField(FieldNames.furtherVectors(attribute), digest(bytes), Field.Store.NO));
        }
    }

    /** Returns whether the vector may enter a graph, and if so counts it. */
    private boolean admit(Attribute attribute, float[] vector, List<Field> fields) throws IOException {
        Term term = new Term(FieldNames.graphVectors(attribute), digest(encode(List.of(vector))));
        if (searcher.count(new TermQuery(term)) >= COPIES_MAX) {
            return false;
        }
        saturated |= bufferedCopies.merge(term, 1, Integer::sum) >= COPIES_MAX;
        fields.add(new StringField(term.field(), term.bytes(), Field.Store.NO));
        return true;
    }

    private static byte[] encode(List<float[]> vectors) {
        byte[] bytes = new byte[Math.multiplyExact(vectors.size(), vectors.getFirst().length * Float.BYTES)];
        vectors.forEach(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer()::put);
        return bytes;
    }

    private static BytesRef digest(byte[] bytes) {
        return new BytesRef(Digest.of(List.of(List.of(bytes))));
    }
}
