package dev.vedette.search.engine.fields;

import dev.vedette.search.schema.Attribute;

/** The names of Lucene's fields. Only those of attributes contain a colon, so names never collide. */
public final class FieldNames {

    /** Increase this whenever equal values are indexed differently, so that servers ignore their cached indexes. */
    public static final int VERSION = 1;

    /** A term, and a binary value. */
    public static final String KEY = "key";

    /** A long point: the hash slot. */
    public static final String SLOT = "slot";

    /** A binary value: the digest of the values from which the document was built. */
    public static final String DIGEST = "digest";

    /** A numeric value with the bits of a double, only in documents whose score is not 1. */
    public static final String SCORE = "score";

    /** The weighted number of indexed words: a numeric value, and the frequency of one term, which Lucene sums up. */
    public static final String LENGTH = "length";

    /** A numeric value: the weighted frequency of the most frequent term. */
    public static final String TOP_FREQUENCY = "top";

    /** Terms, once for each TEXT attribute after the first that has them. This corrects the sum of their document counts. */
    public static final String REPEATED = "repeated";

    /** Terms: the names of the INDEXMISSING attributes that have no value. */
    public static final String MISSING = "missing";

    /** Stored values: the words that are indexed as digests. */
    public static final String LONG_TERMS = "long";

    private FieldNames() {}

    /** The attribute's terms, its points or its first vector. */
    public static String indexed(Attribute attribute) {
        return "i:" + attribute.name();
    }

    /** A binary value whose unsigned order is the sort order. */
    public static String sorted(Attribute attribute) {
        return "s:" + attribute.name();
    }

    /** A term: the digest of the vector that is in a graph. */
    public static String graphVectors(Attribute attribute) {
        return "g:" + attribute.name();
    }

    /** A binary value with the vectors that Lucene does not index, as FLOAT32, and a term with its digest. */
    public static String furtherVectors(Attribute attribute) {
        return "v:" + attribute.name();
    }
}
