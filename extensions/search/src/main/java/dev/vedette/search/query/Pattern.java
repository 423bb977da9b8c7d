package dev.vedette.search.query;

/** Matches indexed words or tags. An empty exact text matches the empty values of an INDEXEMPTY attribute. */
public record Pattern(Kind kind, String text) {

    public enum Kind {
        EXACT,
        PREFIX,
        SUFFIX,
        INFIX,
        /** {@code *} and {@code ?} are wildcards, and a backslash escapes. */
        WILDCARD,
        /** Within this Levenshtein distance. */
        FUZZY_1,
        FUZZY_2,
        FUZZY_3
    }
}
