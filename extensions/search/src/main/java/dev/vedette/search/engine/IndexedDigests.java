package dev.vedette.search.engine;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import dev.vedette.search.engine.fields.FieldNames;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** The digest of each key's current document, from a reader and the writes since it was opened. Not thread-safe. */
final class IndexedDigests {

    private static final int WRITE_BYTES = 180;

    private final IndexReader reader;
    private final Map<Term, @Nullable BytesRef> writes = new HashMap<>();

    IndexedDigests(IndexReader reader) {
        this.reader = reader;
    }

    /** Returns null if the key has no document. */
    @Nullable
    BytesRef get(Term key) throws IOException {
        if (writes.containsKey(key)) {
            return writes.get(key);
        }
        int doc = find(reader, key);
        BinaryDocValues digests = doc < 0 ? null : MultiDocValues.getBinaryValues(reader, FieldNames.DIGEST);
        return digests != null && digests.advanceExact(doc) ? digests.binaryValue() : null;
    }

    /** @param digest null if the document was removed */
    void set(Term key, @Nullable BytesRef digest) {
        writes.put(key, digest);
    }

    long memoryBytes() {
        return (long) WRITE_BYTES * writes.size();
    }

    /** Returns the number of the key's live document, or -1. */
    static int find(IndexReader reader, Term key) throws IOException {
        for (LeafReaderContext leaf : reader.leaves()) {
            PostingsEnum docs = leaf.reader().postings(key, PostingsEnum.NONE);
            Bits live = leaf.reader().getLiveDocs();
            while (docs != null && docs.nextDoc() != NO_MORE_DOCS) {
                if (live == null || live.get(docs.docID())) {
                    return leaf.docBase + docs.docID();
                }
            }
        }
        return -1;
    }
}
