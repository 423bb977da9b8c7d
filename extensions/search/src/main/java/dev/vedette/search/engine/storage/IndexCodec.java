package dev.vedette.search.engine.storage;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;

/**
 * Lucene's default codec with each vector attribute's parameters. It keeps the built-in names, because Lucene looks formats up
 * by name when it opens a segment.
 */
final class IndexCodec extends Lucene104Codec {

    private final Map<String, KnnVectorsFormat> formats = new HashMap<>();

    IndexCodec(IndexDefinition definition) {
        for (Attribute attribute : definition.attributes()) {
            if (attribute.type() instanceof Attribute.Vector vector) {
                formats.put(FieldNames.indexed(attribute), new WideFormat(format(vector)));
            }
        }
    }

    @Override
    public KnnVectorsFormat getKnnVectorsFormatForField(String field) {
        return Objects.requireNonNull(formats.get(field), field);
    }

    private static KnnVectorsFormat format(Attribute.Vector vector) {
        if (vector.algorithm() == Attribute.Algorithm.FLAT) {
            // No segment reaches this threshold, so Lucene never builds a graph.
            return new Lucene99HnswVectorsFormat(
                    Lucene99HnswVectorsFormat.DEFAULT_MAX_CONN,
                    Lucene99HnswVectorsFormat.DEFAULT_BEAM_WIDTH,
                    Integer.MAX_VALUE);
        }
        // HNSW is undefined for M 1, which stored definitions may have.
        return new Lucene99HnswVectorsFormat(
                Math.clamp(vector.m(), 2, Lucene99HnswVectorsFormat.MAXIMUM_MAX_CONN),
                Math.clamp(vector.efConstruction(), 1, Lucene99HnswVectorsFormat.MAXIMUM_BEAM_WIDTH));
    }

    /** Raises the limit of 1,024 dimensions. */
    private static final class WideFormat extends KnnVectorsFormat {

        private final KnnVectorsFormat delegate;

        WideFormat(KnnVectorsFormat delegate) {
            super(delegate.getName());
            this.delegate = delegate;
        }

        @Override
        public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
            return delegate.fieldsWriter(state);
        }

        @Override
        public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
            return delegate.fieldsReader(state);
        }

        @Override
        public int getMaxDimensions(String field) {
            return Limits.DIMENSIONS_MAX;
        }
    }
}
