package dev.vedette.search.engine.match;

import dev.vedette.search.limits.SearchException;

/** The functions of SCORER. Only words contribute to a score; tags, numbers, points and vectors do not. */
public enum Scorer {
    BM25STD,
    TFIDF,
    DISMAX,
    DOCSCORE;

    /** @throws SearchException if the name is not supported */
    public static Scorer named(String name) {
        return switch (name) {
            case "BM25STD", "BM25" -> BM25STD;
            case "TFIDF" -> TFIDF;
            case "DISMAX" -> DISMAX;
            case "DOCSCORE" -> DOCSCORE;
            default ->
                throw new SearchException(
                        "Scorer " + name + " is not supported; use BM25STD, BM25, TFIDF, DISMAX or DOCSCORE");
        };
    }
}
