package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.limits.Progress;
import java.io.IOException;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.queries.function.FunctionScoreQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DoubleValuesSource;
import org.apache.lucene.search.Query;

/** Turns frequencies into scores. Lucene's statistics include deleted documents until their segment is merged. */
final class Scoring {

    private static final double K1 = 1.2;
    private static final double B = 0.75;

    private final IndexReader reader;
    private final Progress progress;
    private final Scorer scorer;

    Scoring(Searcher searcher, Scorer scorer) {
        this.reader = searcher.getIndexReader();
        this.progress = searcher.progress();
        this.scorer = scorer;
    }

    boolean usesTerms() {
        return scorer != Scorer.DOCSCORE;
    }

    Query union(List<Query> alternatives) {
        return scorer == Scorer.DISMAX ? Clauses.best(alternatives) : Clauses.any(alternatives);
    }

    /**
     * Scores one term.
     *
     * @param frequencies a query whose score is the term's weighted frequency
     * @param documents the number of documents with the term
     */
    Query term(Query frequencies, long documents, float weight) throws IOException {
        DoubleBinaryOperator formula = formula(Math.max(1, Math.min(documents, reader.maxDoc())));
        String normField = scorer == Scorer.TFIDF ? FieldNames.TOP_FREQUENCY : FieldNames.LENGTH;
        return new FunctionScoreQuery(frequencies, new ComputedValues(true, (segment, frequency) -> {
            NumericDocValues norms = DocValues.getNumeric(segment, normField);
            return doc -> {
                progress.step();
                double norm = norms.advanceExact(doc) ? (double) norms.longValue() : 0;
                return weight * formula.applyAsDouble(frequency.doubleValue(), norm);
            };
        }));
    }

    private DoubleBinaryOperator formula(long documents) throws IOException {
        double all = reader.maxDoc();
        return switch (scorer) {
            case BM25STD, BM25STD_TANH -> {
                double idf = Math.log(1 + (all - documents + 0.5) / (documents + 0.5));
                double perWord = B * all / Math.max(1, reader.getSumTotalTermFreq(FieldNames.LENGTH));
                yield (frequency, length) -> idf * frequency * (K1 + 1) / (frequency + K1 * (1 - B + perWord * length));
            }
            case TFIDF, TFIDF_DOCNORM -> {
                double idf = Math.getExponent(1 + (all + 1) / documents);
                yield (frequency, norm) -> idf * frequency / Math.max(1, norm);
            }
            case DISMAX, DOCSCORE -> (frequency, _) -> frequency;
        };
    }

    /** Applies each document's own score to the score of a whole query. */
    Query finish(Query query) {
        Query base = usesTerms() ? query : new ConstantScoreQuery(query);
        boolean hasOwnScores = reader.leaves().stream()
                .anyMatch(leaf -> leaf.reader().getFieldInfos().fieldInfo(FieldNames.SCORE) != null);
        return hasOwnScores && scorer != Scorer.DISMAX
                ? FunctionScoreQuery.boostByValue(base, DoubleValuesSource.fromDoubleField(FieldNames.SCORE))
                : base;
    }
}
