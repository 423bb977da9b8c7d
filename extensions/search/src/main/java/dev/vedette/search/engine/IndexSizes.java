package dev.vedette.search.engine;

/**
 * The sizes of an index's segments, including deleted documents that no merge has removed yet.
 *
 * @param terms the distinct indexed words, possibly overestimated
 * @param records the pairs of a word or tag and a document
 * @param positions the occurrences of words
 */
public record IndexSizes(long documentIds, long terms, long records, long positions, Bytes bytes) {

    public static final IndexSizes EMPTY = new IndexSizes(0, 0, 0, 0, new Bytes(0, 0, 0, 0, 0));

    /**
     * The memory of each kind of file.
     *
     * @param dictionaries the keys, words and tags
     * @param documents the values for each document, such as its key, its length and its sortable attributes
     * @param vectors the vectors and their graphs
     */
    public record Bytes(long dictionaries, long postings, long positions, long documents, long vectors) {

        long total() {
            return dictionaries + postings + positions + documents + vectors;
        }

        Bytes plus(Bytes other) {
            return new Bytes(
                    dictionaries + other.dictionaries,
                    postings + other.postings,
                    positions + other.positions,
                    documents + other.documents,
                    vectors + other.vectors);
        }
    }

    public IndexSizes plus(IndexSizes other) {
        return new IndexSizes(
                documentIds + other.documentIds,
                terms + other.terms,
                records + other.records,
                positions + other.positions,
                bytes.plus(other.bytes));
    }
}
