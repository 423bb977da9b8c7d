package dev.vedette.search.engine;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.SortableNumbers;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DoubleValues;
import org.apache.lucene.search.DoubleValuesSource;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Reads the keys, sort values and distances of one segment's documents, in ascending order. */
final class MatchReader {

    private final List<Attribute> columns;
    private final BinaryDocValues keys;
    private final List<BinaryDocValues> columnValues = new ArrayList<>();
    private final Map<String, DoubleValues> distances = new LinkedHashMap<>();
    private long bytesRead;

    MatchReader(LeafReaderContext leaf, List<Attribute> columns, Map<String, DoubleValuesSource> sources)
            throws IOException {
        this.columns = columns;
        keys = DocValues.getBinary(leaf.reader(), FieldNames.KEY);
        for (Attribute column : columns) {
            columnValues.add(DocValues.getBinary(leaf.reader(), FieldNames.sorted(column)));
        }
        for (Map.Entry<String, DoubleValuesSource> source : sources.entrySet()) {
            distances.put(source.getKey(), source.getValue().getValues(leaf, DoubleValues.EMPTY));
        }
    }

    /** Returns an attribute's sort value as a Double or a String. */
    static Object decode(Attribute attribute, BytesRef value) {
        return attribute.type() instanceof Attribute.Numeric ? SortableNumbers.decode(value) : value.utf8ToString();
    }

    Match read(int doc, double score) throws IOException {
        List<@Nullable Object> values = new ArrayList<>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            BinaryDocValues column = columnValues.get(i);
            values.add(column.advanceExact(doc) ? decode(columns.get(i), bytes(column)) : null);
        }
        Map<String, Double> found = distances.isEmpty() ? Map.of() : new LinkedHashMap<>();
        for (Map.Entry<String, DoubleValues> distance : distances.entrySet()) {
            if (distance.getValue().advanceExact(doc)) {
                found.put(distance.getKey(), distance.getValue().doubleValue());
            }
        }
        keys.advanceExact(doc);
        return new Match(BytesRef.deepCopyOf(bytes(keys)).bytes, score, null, found, values);
    }

    long bytesRead() {
        return bytesRead;
    }

    private BytesRef bytes(BinaryDocValues values) throws IOException {
        BytesRef value = values.binaryValue();
        bytesRead += value.length;
        return value;
    }
}
