package dev.vedette.search.engine.match;

import dev.vedette.search.limits.SearchException;

/** The functions of SCORER. Words and tags contribute to a score; numbers, points and vectors do not. */
public enum Scorer {
    BM25STD,
    BM25STD_TANH,
    TFIDF,
    TFIDF_DOCNORM,
    DISMAX,
    DOCSCORE;

    private static final double TANH_FACTOR = 4;

    /** @throws SearchException if the name is not supported */
    public static Scorer named(String name) {
        return switch (name) {
            case "BM25STD", "BM25" -> BM25STD;
            case "BM25STD.TANH" -> BM25STD_TANH;
            case "TFIDF" -> TFIDF;
            case "TFIDF.DOCNORM" -> TFIDF_DOCNORM;
            case "DISMAX" -> DISMAX;
            case "DOCSCORE" -> DOCSCORE;
            default ->
                throw new SearchException(
                        "Scorer " + name
                                + " is not supported; use BM25STD, BM25STD.TANH, BM25, TFIDF, TFIDF.DOCNORM, DISMAX or DOCSCORE");
        };
    }

    /** Converts the score by which Lucene has ranked a document to the score in the reply. */
    public double reported(float score) {
        return this == BM25STD_TANH ? Math.tanh(score / TANH_FACTOR) : score + 0.0;
    }
}
