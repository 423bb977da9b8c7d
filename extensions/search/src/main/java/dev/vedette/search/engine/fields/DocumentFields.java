package dev.vedette.search.engine.fields;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.search.document.Document;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.Attribute.Option;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.DoubleDocValuesField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.StringField;
import org.apache.lucene.util.BytesRef;

/** Converts one document to the fields that {@link FieldNames} describes. */
public final class DocumentFields {

    private final IndexDefinition definition;
    private final Document document;
    private final VectorFields vectorFields;
    private final List<Field> fields = new ArrayList<>();
    private final TextFields textFields;

    private DocumentFields(IndexDefinition definition, Document document, VectorFields vectorFields) {
        this.definition = definition;
        this.document = document;
        this.vectorFields = vectorFields;
        this.textFields = new TextFields(definition.stopWords(), document.language());
    }

    public static List<Field> of(IndexDefinition definition, Document document, VectorFields vectorFields)
            throws IOException {
        return new DocumentFields(definition, document, vectorFields).convert();
    }

    private List<Field> convert() throws IOException {
        addTerm(FieldNames.KEY, TermBytes.of(document.key()));
        fields.add(new BinaryDocValuesField(FieldNames.KEY, new BytesRef(document.key())));
        fields.add(new LongPoint(FieldNames.SLOT, HashSlot.of(document.key())));
        fields.add(new BinaryDocValuesField(FieldNames.DIGEST, new BytesRef(document.digest())));
        if (document.score() != 1) {
            fields.add(new DoubleDocValuesField(FieldNames.SCORE, document.score()));
        }
        for (Attribute attribute : definition.attributes()) {
            Document.Values values = document.values().get(attribute.name());
            if (values != null) {
                addSortValue(attribute, values);
                if (!attribute.has(Option.NOINDEX)) {
                    index(attribute, values);
                }
            } else if (attribute.has(Option.INDEXMISSING)) {
                addTerm(FieldNames.MISSING, TermBytes.of(attribute.name()));
            }
        }
        fields.addAll(textFields.finish());
        return fields;
    }

    private void index(Attribute attribute, Document.Values values) throws IOException {
        String name = FieldNames.indexed(attribute);
        switch (values) {
            case Document.Texts(List<String> texts) -> textFields.add(attribute, texts);
            case Document.Tags tags -> {
                for (String tag : tags.tags()) {
                    if (!tag.isEmpty() || attribute.has(Option.INDEXEMPTY)) {
                        addTerm(name, TermBytes.of(tag));
                    }
                }
            }
            case Document.Numbers(List<Double> numbers) ->
                numbers.forEach(number -> fields.add(new LongPoint(name, SortableNumbers.toLong(number))));
            case Document.Points(List<Document.Point> points) ->
                points.forEach(point -> fields.add(new LatLonPoint(name, point.latitude(), point.longitude())));
            case Document.Vectors(List<float[]> vectors) -> vectorFields.add(attribute, vectors, fields);
        }
    }

    /** Of several values, the first decides the order. */
    private void addSortValue(Attribute attribute, Document.Values values) {
        if (!attribute.has(Option.SORTABLE) && !(values instanceof Document.Numbers)) {
            return;
        }
        BytesRef value = switch (values) {
            case Document.Numbers(List<Double> numbers)
            when !numbers.isEmpty() -> SortableNumbers.encode(numbers.getFirst());
            case Document.Texts(List<String> texts) when !texts.isEmpty() -> sortText(attribute, texts.getFirst());
            case Document.Tags tags -> sortText(attribute, tags.original());
            case Document.Points(List<Document.Point> points)
            when !points.isEmpty() ->
                new BytesRef(
                        points.getFirst().longitude() + "," + points.getFirst().latitude());
            default -> null;
        };
        if (value != null) {
            fields.add(new BinaryDocValuesField(FieldNames.sorted(attribute), value));
        }
    }

    private BytesRef sortText(Attribute attribute, String text) {
        return new BytesRef(
                (definition.sortsUnchanged(attribute) ? text : text.toLowerCase(Locale.ROOT)).getBytes(UTF_8));
    }

    private void addTerm(String field, BytesRef term) {
        fields.add(new StringField(field, term, Field.Store.NO));
    }
}
