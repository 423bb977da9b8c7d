package dev.vedette.search.engine.fields;

import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.Attribute.Option;
import dev.vedette.search.text.Phonetics;
import dev.vedette.search.text.Stemmer;
import dev.vedette.search.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Converts the TEXT attributes of one document to terms, and to the statistics that scores need. */
final class TextFields {

    private static final FieldType POSITIONS = type(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
    private static final FieldType COUNTS = type(IndexOptions.DOCS_AND_FREQS);

    /** One distinct term of the document. */
    private static final class TermUse {
        private final BytesRef term;
        private String lastField = "";
        private long frequency;

        TermUse(BytesRef term) {
            this.term = term;
        }
    }

    private record WordUse(TermUse word, @Nullable TermUse stem) {}

    private final Set<String> stopWords;
    private final Stemmer stemmer;
    private final List<Field> fields = new ArrayList<>();
    private final Map<String, WordUse> words = new HashMap<>();
    private final Map<BytesRef, TermUse> stemsAndSounds = new HashMap<>();
    private final Tokens repeated = new Tokens();
    private long length;
    private long topFrequency;

    TextFields(Set<String> stopWords, String language) {
        this.stopWords = stopWords;
        this.stemmer = new Stemmer(language);
    }

    /** Stop words take no position. */
    void add(Attribute attribute, List<String> texts) {
        Tokens tokens = new Tokens();
        for (int i = 0; i < texts.size(); i++) {
            if (i > 0) {
                tokens.add(TermBytes.boundary());
            }
            if (texts.get(i).isEmpty() && attribute.has(Option.INDEXEMPTY)) {
                tokens.add(TermBytes.of(""));
            }
            Words.forEach(texts.get(i), word -> {
                if (!stopWords.contains(word.text())) {
                    addWord(attribute, word.text(), tokens);
                }
            });
        }
        fields.add(new Field(FieldNames.indexed(attribute), tokens, POSITIONS));
    }

    List<Field> finish() {
        if (length > 0) {
            int bounded = Math.clamp(length, 1, Integer.MAX_VALUE);
            fields.add(new Field(FieldNames.LENGTH, Tokens.counting(bounded), COUNTS));
            fields.add(new NumericDocValuesField(FieldNames.LENGTH, bounded));
            fields.add(new NumericDocValuesField(FieldNames.TOP_FREQUENCY, topFrequency));
            fields.add(new Field(FieldNames.REPEATED, repeated, COUNTS));
        }
        return fields;
    }

    private void addWord(Attribute attribute, String word, Tokens tokens) {
        WordUse use = words.computeIfAbsent(word, this::firstUse);
        length += Frequencies.of(attribute);
        tokens.add(count(use.word(), attribute));
        if (use.stem() != null && !attribute.has(Option.NOSTEM)) {
            tokens.addAtSamePosition(count(use.stem(), attribute));
        }
        String sound = attribute.has(Option.PHONETIC) ? Phonetics.indexedCode(word) : "";
        if (!sound.isEmpty()) {
            tokens.addAtSamePosition(count(shared(TermBytes.sound(sound)), attribute));
        }
    }

    /** Also stores a word that is indexed as a digest, so that patterns can match it. */
    private WordUse firstUse(String word) {
        BytesRef term = TermBytes.of(word);
        if (TermBytes.isDigest(term)) {
            fields.add(new StoredField(FieldNames.LONG_TERMS, word));
        }
        String stem = stemmer.indexedStem(word);
        return new WordUse(new TermUse(term), stem.equals(word) ? null : shared(TermBytes.stem(stem)));
    }

    private TermUse shared(BytesRef term) {
        return stemsAndSounds.computeIfAbsent(term, TermUse::new);
    }

    /** Counts one occurrence, and returns the term. */
    private BytesRef count(TermUse use, Attribute attribute) {
        if (use.frequency > 0 && !use.lastField.equals(attribute.name())) {
            repeated.add(use.term);
        }
        use.lastField = attribute.name();
        use.frequency += Frequencies.of(attribute, use.term);
        topFrequency = Math.max(topFrequency, use.frequency);
        return use.term;
    }

    private static FieldType type(IndexOptions options) {
        FieldType type = new FieldType();
        type.setIndexOptions(options);
        type.setOmitNorms(true);
        type.freeze();
        return type;
    }
}
