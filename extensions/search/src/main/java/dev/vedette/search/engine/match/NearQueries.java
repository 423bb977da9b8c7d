package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.queries.function.FunctionMatchQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BytesRef;

/** Checks the positions of words, for phrases, SLOP and INORDER. Lucene's span queries would need buffers for each term of a pattern. */
record NearQueries(Searcher searcher, TermQueries terms, Node.Near near) {

    /** Matches the documents in which one value of one attribute has all words near each other. Use it only as a filter. */
    Query build() {
        List<Query> perField = new ArrayList<>();
        for (Attribute field : alternatives(near.words().getFirst()).getFirst().fields()) {
            List<Positions> words =
                    near.words().stream().map(word -> positions(word, field)).toList();
            Positions boundaries = new Positions(searcher, field, List.of(TermBytes.boundary()), List.of());
            ComputedValues found = new ComputedValues(false, (segment, _) -> {
                boundaries.open(segment);
                for (Positions word : words) {
                    word.open(segment);
                }
                return doc -> matches(words, boundaries, segment, doc) ? 1 : Double.NaN;
            });
            perField.add(new FunctionMatchQuery(found, _ -> true));
        }
        return Clauses.any(perField);
    }

    private static List<Node.Text> alternatives(Node word) {
        List<Node> texts = word instanceof Node.Or or ? or.children() : List.of(word);
        return texts.stream().map(Node.Text.class::cast).toList();
    }

    private Positions positions(Node word, Attribute field) {
        List<BytesRef> exact = new ArrayList<>();
        List<Pattern> patterns = new ArrayList<>();
        for (Node.Text text : alternatives(word)) {
            if (text.pattern().kind() == Pattern.Kind.EXACT) {
                terms.variants(text).stream()
                        .filter(variant -> variant.fields().contains(field))
                        .forEach(variant -> exact.add(variant.term()));
            } else {
                patterns.add(text.pattern());
            }
        }
        return new Positions(searcher, field, exact, patterns);
    }

    /** Tries the shortest window that starts at each occurrence, until one word has no occurrence left. */
    private boolean matches(List<Positions> words, Positions boundaries, LeafReader segment, int doc)
            throws IOException {
        for (int start = 0; ; ) {
            int first = Positions.NONE;
            int last = start - 1;
            for (Positions word : words) {
                searcher.progress().step();
                int position = word.advance(segment, doc, near.inOrder() ? last + 1 : start);
                if (position == Positions.NONE) {
                    return false;
                }
                first = Math.min(first, position);
                last = Math.max(last, position);
            }
            int between = last - first + 1 - words.size();
            if ((near.slop() < 0 || between <= near.slop()) && boundaries.advance(segment, doc, first) > last) {
                return true;
            }
            start = first + 1;
        }
    }
}
