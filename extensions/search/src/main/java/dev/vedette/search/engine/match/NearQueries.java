package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.engine.match.TermQueries.Variant;
import dev.vedette.search.query.Node;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.index.Term;
import org.apache.lucene.queries.spans.FilterSpans;
import org.apache.lucene.queries.spans.SpanNearQuery;
import org.apache.lucene.queries.spans.SpanNotQuery;
import org.apache.lucene.queries.spans.SpanOrQuery;
import org.apache.lucene.queries.spans.SpanPositionCheckQuery;
import org.apache.lucene.queries.spans.SpanQuery;
import org.apache.lucene.queries.spans.SpanTermQuery;
import org.apache.lucene.queries.spans.Spans;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;

/** Builds the span queries that check the positions of words, for phrases, SLOP and INORDER. */
final class NearQueries {

    /** A word with more terms is searched in several passes, because each term needs buffers. */
    private static final int TERMS_PER_PASS = 512;

    private final Searcher searcher;
    private final TermQueries terms;
    private final Node.Near near;

    NearQueries(Searcher searcher, TermQueries terms, Node.Near near) {
        this.searcher = searcher;
        this.terms = terms;
        this.near = near;
    }

    /** Matches the documents in which one value of one attribute has all words near each other. */
    Query build() throws IOException {
        List<List<Variant>> words = new ArrayList<>();
        for (Node word : near.words()) {
            List<Variant> variants = new ArrayList<>();
            for (Node text : word instanceof Node.Or or ? or.children() : List.of(word)) {
                variants.addAll(terms.variants((Node.Text) text));
            }
            if (variants.isEmpty()) {
                return Clauses.NONE;
            }
            words.add(variants);
        }
        List<Query> perField = new ArrayList<>();
        for (Attribute field : words.getFirst().getFirst().fields()) {
            List<List<Variant>> inField = new ArrayList<>();
            for (List<Variant> word : words) {
                searcher.reserve((long) Math.min(word.size(), TERMS_PER_PASS) * Searcher.TERM_BYTES);
                inField.add(word.stream()
                        .filter(variant -> variant.fields().contains(field))
                        .toList());
            }
            perField.add(inPasses(FieldNames.indexed(field), inField));
        }
        return Clauses.any(perField);
    }

    private Query inPasses(String field, List<List<Variant>> words) {
        List<Variant> largest = Collections.max(words, Comparator.comparingInt(List::size));
        if (largest.size() <= TERMS_PER_PASS) {
            SpanQuery[] clauses = words.stream().map(word -> anyOf(field, word)).toArray(SpanQuery[]::new);
            int slop = near.slop() < 0 ? Integer.MAX_VALUE : near.slop();
            SpanQuery boundary = new SpanTermQuery(new Term(field, TermBytes.boundary()));
            return new SpanNotQuery(new SpanNearQuery(clauses, slop, near.inOrder()), boundary);
        }
        int index = words.indexOf(largest);
        return new SegmentQuery(leaf -> {
            FixedBitSet found = new FixedBitSet(leaf.reader().maxDoc());
            for (int from = 0; from < largest.size(); from += TERMS_PER_PASS) {
                List<List<Variant>> pass = new ArrayList<>(words);
                pass.set(index, largest.subList(from, Math.min(largest.size(), from + TERMS_PER_PASS)));
                found.or(searcher.matches(inPasses(field, pass), leaf));
            }
            return new BitSetIterator(found, found.cardinality());
        });
    }

    private SpanQuery anyOf(String field, List<Variant> word) {
        SpanQuery[] alternatives = word.stream()
                .map(variant -> new SpanTermQuery(new Term(field, variant.term())))
                .toArray(SpanQuery[]::new);
        // Lucene checks its timeout only between documents, and one document may have millions of positions.
        return new SpanPositionCheckQuery(new SpanOrQuery(alternatives)) {
            @Override
            protected FilterSpans.AcceptStatus acceptPosition(Spans spans) {
                searcher.progress().step();
                return FilterSpans.AcceptStatus.YES;
            }

            @Override
            public String toString(String defaultField) {
                return match.toString(defaultField);
            }
        };
    }
}
