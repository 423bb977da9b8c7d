package dev.vedette.search.engine.fields;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.search.document.Document;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.Attribute.Option;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.text.Stemmer;
import dev.vedette.search.text.Words;
import dev.vedette.wire.resp.HashSlot;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.DoubleDocValuesField;
import org.apache.lucene.document.DoublePoint;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.FloatDocValuesField;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Converts one document to the fields that {@link FieldNames} describes. */
public final class DocumentFields {

    private static final FieldType TEXT = new FieldType(TextField.TYPE_NOT_STORED);

    static {
        TEXT.setOmitNorms(true);
        TEXT.freeze();
    }

    private final IndexDefinition definition;
    private final Document document;
    private final List<Field> fields = new ArrayList<>();
    private final Map<String, WordUse> words = new HashMap<>();
    private int length;
    private double topFrequency;

    /** One distinct word of the document. */
    private static final class WordUse {
        private final BytesRef term;
        private final @Nullable BytesRef stem;
        private double frequency;

        WordUse(BytesRef term, @Nullable BytesRef stem) {
            this.term = term;
            this.stem = stem;
        }
    }

    private DocumentFields(IndexDefinition definition, Document document) {
        this.definition = definition;
        this.document = document;
    }

    public static List<Field> of(IndexDefinition definition, Document document) {
        return new DocumentFields(definition, document).convert();
    }

    private List<Field> convert() {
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
        if (length > 0) {
            fields.add(new NumericDocValuesField(FieldNames.LENGTH, length));
            fields.add(new FloatDocValuesField(FieldNames.TOP_FREQUENCY, (float) topFrequency));
        }
        return fields;
    }

    private void index(Attribute attribute, Document.Values values) {
        String name = FieldNames.indexed(attribute);
        switch (values) {
            case Document.Texts(List<String> texts) -> addTexts(attribute, texts);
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
                points.forEach(point -> fields.add(new DoublePoint(name, point.longitude(), point.latitude())));
            case Document.Vectors(List<float[]> vectors) -> addVectors(attribute, vectors);
        }
    }

    /** Stop words take no position. */
    private void addTexts(Attribute attribute, List<String> texts) {
        Tokens tokens = new Tokens();
        double weight = ((Attribute.Text) attribute.type()).weight();
        boolean stems = !attribute.has(Option.NOSTEM);
        for (int i = 0; i < texts.size(); i++) {
            if (i > 0) {
                tokens.add(TermBytes.boundary());
            }
            if (texts.get(i).isEmpty() && attribute.has(Option.INDEXEMPTY)) {
                tokens.add(TermBytes.of(""));
            }
            Words.forEach(texts.get(i), word -> {
                if (!definition.stopWords().contains(word.text())) {
                    WordUse use = words.computeIfAbsent(word.text(), this::firstUse);
                    tokens.add(use.term);
                    if (stems && use.stem != null) {
                        tokens.addAtSamePosition(use.stem);
                    }
                    use.frequency += weight;
                    topFrequency = Math.max(topFrequency, use.frequency);
                    length++;
                }
            });
        }
        fields.add(new Field(FieldNames.indexed(attribute), tokens, TEXT));
    }

    private WordUse firstUse(String word) {
        String stem = Stemmer.stem(word, document.language());
        return new WordUse(term(word), stem.equals(word) ? null : TermBytes.stem(stem));
    }

    /** Lucene indexes one vector per field and document, and no huge one. Queries scan the others. */
    private void addVectors(Attribute attribute, List<float[]> vectors) {
        Attribute.Vector type = Vectors.type(attribute);
        List<float[]> further = new ArrayList<>();
        vectors.forEach(vector -> further.add(Vectors.prepare(attribute, vector)));
        if (!further.isEmpty() && !Vectors.isHuge(further.getFirst())) {
            fields.add(new KnnFloatVectorField(
                    FieldNames.indexed(attribute), further.removeFirst(), Vectors.similarity(type.metric())));
        }
        if (!further.isEmpty()) {
            byte[] bytes = new byte[Math.multiplyExact(further.size(), type.dimensions() * Float.BYTES)];
            further.forEach(
                    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer()::put);
            fields.add(new BinaryDocValuesField(FieldNames.furtherVectors(attribute), new BytesRef(bytes)));
        }
    }

    /** Of several values, the first decides the order. */
    private void addSortValue(Attribute attribute, Document.Values values) {
        if (!attribute.has(Option.SORTABLE) && !(values instanceof Document.Numbers)) {
            return;
        }
        BytesRef value = switch (values) {
            case Document.Numbers(List<Double> numbers)
            when !numbers.isEmpty() -> SortableNumbers.encode(numbers.getFirst(), SortableNumbers.newBuffer());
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

    private static BytesRef sortText(Attribute attribute, String text) {
        return new BytesRef((attribute.has(Option.UNF) ? text : text.toLowerCase(Locale.ROOT)).getBytes(UTF_8));
    }

    /** Also stores a word that is indexed as a digest, so that patterns can match it. */
    private BytesRef term(String text) {
        BytesRef term = TermBytes.of(text);
        if (TermBytes.isDigest(term)) {
            fields.add(new StoredField(FieldNames.LONG_TERMS, text));
        }
        return term;
    }

    private void addTerm(String field, BytesRef term) {
        fields.add(new StringField(field, term, Field.Store.NO));
    }
}
