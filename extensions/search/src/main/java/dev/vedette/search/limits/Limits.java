package dev.vedette.search.limits;

/** The limits of search. The manual lists them, and each has an error that names it. */
public final class Limits {

    public static final int QUERY_BYTES_MAX = 1 << 20;

    /** The levels of an expression. */
    public static final int NESTING_MAX = 128;

    /** The levels of parentheses and prefix operators in a query. Redis's parser allows slightly fewer. */
    public static final int QUERY_NESTING_MAX = 256;

    /** The levels of a parsed query, in which a chain of unions or intersections is one. Lucene needs much stack for each. */
    public static final int OPERATOR_NESTING_MAX = 260;

    /** The terms, tags and ranges of one query, before expansion. */
    public static final int CLAUSES_MAX = 16_384;

    public static final int ATTRIBUTES_MAX = 1024;
    public static final int DIMENSIONS_MAX = 32_768;

    /** The offset plus the count of LIMIT, K of KNN, and the rows that an aggregation holds. */
    public static final int RESULTS_MAX = 1_000_000;

    public static final int CURSORS_PER_INDEX_MAX = 128;

    private Limits() {}
}
