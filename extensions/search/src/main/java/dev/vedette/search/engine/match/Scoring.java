package dev.vedette.search.engine.match;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import dev.vedette.search.engine.fields.FieldNames;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.util.Bits;

/** Turns frequencies into scores. Statistics ignore deleted documents, so a score does not depend on merges. Serves one query. */
final class Scoring {

    private static final double K1 = 1.2;
    private static final double B = 0.75;

    /** The words in a segment's live documents. Lucene replaces a segment's reader when one of its documents is deleted. */
    private static final Map<LeafReader, Long> WORD_COUNTS = Collections.synchronizedMap(new WeakHashMap<>());

    private final IndexReader reader;
    private final Scorer scorer;
    private double averageLength = -1;

    Scoring(IndexReader reader, Scorer scorer) {
        this.reader = reader;
        this.scorer = scorer;
    }

    boolean usesDocumentFrequency() {
        return scorer == Scorer.BM25STD || scorer == Scorer.TFIDF;
    }

    /** Returns a union that combines the scores of alternatives. */
    Union newUnion() {
        return scorer == Scorer.DISMAX ? new Union(Math::max) : new Union();
    }

    /**
     * Scores one term. Requires {@link #usesDocumentFrequency}.
     *
     * @param frequencies weighted by attribute
     * @param documentFrequency the number of live documents with the term
     */
    Matches score(Matches frequencies, int documentFrequency) throws IOException {
        boolean bm25 = scorer == Scorer.BM25STD;
        double documents = reader.numDocs();
        double idf = bm25
                ? Math.log(1 + (documents - documentFrequency + 0.5) / (documentFrequency + 0.5))
                : Math.getExponent(1 + (documents + 1) / Math.max(1, documentFrequency));
        NumericDocValues norms =
                MultiDocValues.getNumericValues(reader, bm25 ? FieldNames.LENGTH : FieldNames.TOP_FREQUENCY);
        Matches.Builder scores = new Matches.Builder();
        for (int i = 0; i < frequencies.size(); i++) {
            double frequency = frequencies.value(i);
            double score = 0;
            if (frequency > 0 && norms != null && norms.advanceExact(frequencies.doc(i))) {
                score = bm25
                        ? frequency * (K1 + 1) / (frequency + K1 * (1 - B + B * norms.longValue() / averageLength()))
                        : frequency / Float.intBitsToFloat((int) norms.longValue());
            }
            scores.add(frequencies.doc(i), idf * score);
        }
        return scores.build();
    }

    /** Applies each document's own score to the scores of a whole query. */
    Matches finish(Matches matches) throws IOException {
        Matches base = scorer == Scorer.DOCSCORE ? matches.withValue(1) : matches;
        NumericDocValues own =
                scorer == Scorer.DISMAX ? null : MultiDocValues.getNumericValues(reader, FieldNames.SCORE);
        if (own == null) {
            return base;
        }
        Matches.Builder scores = new Matches.Builder();
        for (int i = 0; i < base.size(); i++) {
            double factor = own.advanceExact(base.doc(i)) ? Double.longBitsToDouble(own.longValue()) : 1;
            scores.add(base.doc(i), base.value(i) * factor);
        }
        return scores.build();
    }

    private double averageLength() throws IOException {
        if (averageLength < 0) {
            double words = 0;
            for (LeafReaderContext leaf : reader.leaves()) {
                words += wordCount(leaf.reader());
            }
            averageLength = Math.max(1, words) / Math.max(1, reader.numDocs());
        }
        return averageLength;
    }

    private static long wordCount(LeafReader segment) throws IOException {
        Long known = WORD_COUNTS.get(segment);
        if (known != null) {
            return known;
        }
        long words = 0;
        Bits live = segment.getLiveDocs();
        NumericDocValues lengths = DocValues.getNumeric(segment, FieldNames.LENGTH);
        for (int doc = lengths.nextDoc(); doc != NO_MORE_DOCS; doc = lengths.nextDoc()) {
            if (live == null || live.get(doc)) {
                words += lengths.longValue();
            }
        }
        WORD_COUNTS.put(segment, words);
        return words;
    }
}
