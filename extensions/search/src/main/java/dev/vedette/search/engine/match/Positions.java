package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;

/**
 * Iterates over the occurrences of some terms and patterns in one attribute. A pattern can match too many terms to keep their
 * postings open, so its occurrences are read for many documents at a time.
 */
final class Positions {

    static final int NONE = Integer.MAX_VALUE;

    private static final int OCCURRENCES_MAX = 400_000;

    private final Searcher searcher;
    private final Attribute field;
    private final List<BytesRef> terms;
    private final List<Pattern> patterns;
    private final List<PostingsEnum> postings = new ArrayList<>();

    /** Each has its document in the high half, and its position in the low half. */
    private long[] occurrences = new long[8];

    private int size;
    private int next;
    private int endDoc;

    Positions(Searcher searcher, Attribute field, List<BytesRef> terms, List<Pattern> patterns) {
        this.searcher = searcher;
        this.field = field;
        this.terms = terms;
        this.patterns = patterns;
        searcher.reserve((long) (terms.size() + patterns.size()) * Searcher.TERM_BYTES);
    }

    /** Restarts at the first document of a segment. */
    void open(LeafReader segment) throws IOException {
        postings.clear();
        for (BytesRef term : terms) {
            searcher.progress().step();
            PostingsEnum docs = segment.postings(new Term(FieldNames.indexed(field), term), PostingsEnum.POSITIONS);
            if (docs != null) {
                postings.add(docs);
            }
        }
        endDoc = 0;
    }

    /** Returns the document's first position at or after {@code from}, or {@link #NONE}. It only moves forward. */
    int advance(LeafReader segment, int doc, int from) throws IOException {
        if (doc >= endDoc) {
            read(segment, doc);
        }
        while (next < size && occurrences[next] < occurrence(doc, from)) {
            next++;
        }
        return next < size && occurrences[next] < occurrence(doc + 1, 0) ? (int) occurrences[next] : NONE;
    }

    private void read(LeafReader segment, int firstDoc) throws IOException {
        size = 0;
        next = 0;
        endDoc = firstDoc + 1;
        if (!patterns.isEmpty()) {
            open(segment); // The previous read may have passed this document.
            endDoc = segment.maxDoc();
            new Dictionary(searcher)
                    .read(segment, field, patterns, PostingsEnum.POSITIONS, docs -> add(docs, firstDoc));
        }
        for (PostingsEnum docs : postings) {
            add(docs, firstDoc);
        }
        Arrays.sort(occurrences, 0, size);
    }

    private void add(PostingsEnum docs, int firstDoc) throws IOException {
        int doc = docs.docID() < firstDoc ? docs.advance(firstDoc) : docs.docID();
        for (; doc < endDoc; doc = docs.nextDoc()) {
            for (int left = docs.freq(); left > 0; left--) {
                searcher.progress().step();
                if (size == occurrences.length) {
                    searcher.reserve((long) size * Long.BYTES);
                    occurrences = Arrays.copyOf(occurrences, 2 * size);
                }
                occurrences[size++] = occurrence(doc, docs.nextPosition());
            }
            shorten(firstDoc);
        }
    }

    /** Leaves the later documents to the next read while there are too many occurrences. */
    private void shorten(int firstDoc) {
        while (size > OCCURRENCES_MAX && endDoc > firstDoc + 1) {
            endDoc -= (endDoc - firstDoc) / 2;
            int kept = 0;
            for (int i = 0; i < size; i++) {
                if (occurrences[i] < occurrence(endDoc, 0)) {
                    occurrences[kept++] = occurrences[i];
                }
            }
            size = kept;
        }
    }

    private static long occurrence(int doc, int position) {
        return (long) doc << Integer.SIZE | position;
    }
}
