package dev.vedette.search.engine.match;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Reads the documents of exact terms, including deleted documents. Serves one query. */
final class Postings {

    private final IndexReader reader;
    private final Progress progress;
    private final Map<String, TermsEnum> dictionaries = new HashMap<>();
    private final Map<String, PostingsEnum> reusable = new HashMap<>();

    interface Visitor {
        /** @param postings positioned on a document */
        void visit(PostingsEnum postings) throws IOException;
    }

    Postings(IndexReader reader, Progress progress) {
        this.reader = reader;
        this.progress = progress;
    }

    int count(String field, BytesRef term) throws IOException {
        TermsEnum terms = seek(field, term);
        return terms == null ? 0 : terms.docFreq();
    }

    /** Returns the term's documents among {@code within}. Each value is the term's frequency times the weight. */
    Matches read(String field, BytesRef term, Matches within, double weight) throws IOException {
        Matches.Builder found = new Matches.Builder();
        visit(
                field,
                term,
                within,
                PostingsEnum.FREQS,
                postings -> found.add(postings.docID(), postings.freq() * weight));
        return found.build();
    }

    /** @param flags constants of {@link PostingsEnum} */
    void visit(String field, BytesRef term, Matches within, int flags, Visitor visitor) throws IOException {
        TermsEnum terms = within.size() == 0 ? null : seek(field, term);
        if (terms == null) {
            return;
        }
        PostingsEnum postings = terms.postings(reusable.get(field), flags);
        reusable.put(field, postings);
        int doc = postings.advance(within.doc(0));
        int at = 0;
        while (doc != NO_MORE_DOCS) {
            progress.step();
            at = within.ceiling(at, doc);
            if (at == within.size()) {
                return;
            } else if (within.doc(at) == doc) {
                visitor.visit(postings);
                doc = postings.nextDoc();
            } else {
                doc = postings.advance(within.doc(at));
            }
        }
    }

    private @Nullable TermsEnum seek(String field, BytesRef term) throws IOException {
        progress.step();
        TermsEnum terms = dictionaries.get(field);
        if (terms == null) {
            Terms all = MultiTerms.getTerms(reader, field);
            terms = all == null ? TermsEnum.EMPTY : all.iterator();
            dictionaries.put(field, terms);
        }
        return terms.seekExact(term) ? terms : null;
    }
}
