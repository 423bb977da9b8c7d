package dev.vedette.search.engine.match;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.query.PatternMatcher;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.DocIdSetBuilder;
import org.apache.lucene.util.IOConsumer;
import org.apache.lucene.util.IOFunction;
import org.apache.lucene.util.StringHelper;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.CompiledAutomaton;
import org.apache.lucene.util.automaton.LevenshteinAutomata;
import org.jspecify.annotations.Nullable;

/** Finds the indexed words and tags that match patterns. */
public final class Dictionary {

    /** Longer fuzzy patterns scan the dictionary, because their automata are large. */
    private static final int AUTOMATON_CHARS_MAX = 32;

    private static final int ENTRY_BYTES = 96;

    private final Searcher searcher;
    private @Nullable PostingsEnum reusable;

    public Dictionary(Searcher searcher) {
        this.searcher = searcher;
    }

    /** Returns the tags of the filter's documents, in the order of their UTF-8 bytes. No tag is long enough to be a digest. */
    public List<String> values(Attribute field, Query filter) throws IOException {
        Set<BytesRef> found = new TreeSet<>();
        for (LeafReaderContext leaf : searcher.getLeafContexts()) {
            Bits accepted = searcher.matches(filter, leaf);
            TermsEnum cursor = terms(leaf.reader(), field).iterator();
            while (cursor.next() != null) {
                PostingsEnum docs = postings(cursor, PostingsEnum.NONE);
                while (docs.nextDoc() != NO_MORE_DOCS) {
                    if (accepted.get(docs.docID())) {
                        add(cursor.term(), found);
                        break;
                    }
                }
            }
        }
        return found.stream().map(BytesRef::utf8ToString).toList();
    }

    /** Returns the terms that the pattern matches in any of the fields, sorted. Stops once it has more than {@code limit}. */
    List<BytesRef> expand(List<Attribute> fields, Pattern pattern, int limit) throws IOException {
        Set<BytesRef> found = new TreeSet<>();
        Scan scan = new Scan(pattern);
        for (Attribute field : fields) {
            for (LeafReaderContext leaf : searcher.getLeafContexts()) {
                if (found.size() <= limit) {
                    scan.run(leaf.reader(), field, cursor -> {
                        add(cursor.term(), found);
                        return found.size() <= limit;
                    });
                }
            }
        }
        return List.copyOf(found);
    }

    /** Matches any of the patterns. It needs one bit set, however many terms they match. */
    Query matching(Attribute field, List<Pattern> patterns) {
        searcher.reserveDocuments(Integer.MAX_VALUE);
        return new SegmentQuery(leaf -> {
            DocIdSetBuilder found = new DocIdSetBuilder(leaf.reader().maxDoc());
            read(leaf.reader(), field, patterns, PostingsEnum.NONE, found::add);
            return found.build().iterator();
        });
    }

    /** Passes the postings of each matching term to the consumer. The flags are those of {@link PostingsEnum}. */
    void read(LeafReader segment, Attribute field, List<Pattern> patterns, int flags, IOConsumer<PostingsEnum> consumer)
            throws IOException {
        for (Pattern pattern : patterns) {
            new Scan(pattern).run(segment, field, cursor -> {
                consumer.accept(postings(cursor, flags));
                return true;
            });
        }
    }

    private void add(BytesRef term, Set<BytesRef> found) {
        if (found.add(BytesRef.deepCopyOf(term))) {
            searcher.reserve(ENTRY_BYTES + term.length);
        }
    }

    private PostingsEnum postings(TermsEnum cursor, int flags) throws IOException {
        reusable = cursor.postings(reusable, flags);
        return reusable;
    }

    private static Terms terms(LeafReader segment, Attribute field) throws IOException {
        return Terms.getTerms(segment, FieldNames.indexed(field));
    }

    /** Lucene's own pattern queries refuse long patterns and three edits, and would match stems and miss digests. */
    private final class Scan {

        private final Pattern pattern;
        private final PatternMatcher matcher;
        private @Nullable CompiledAutomaton similar;

        Scan(Pattern pattern) {
            this.pattern = pattern;
            matcher = new PatternMatcher(pattern, searcher.progress());
            if (matcher.edits() > 0
                    && matcher.edits() <= LevenshteinAutomata.MAXIMUM_SUPPORTED_DISTANCE
                    && pattern.text().length() <= AUTOMATON_CHARS_MAX) {
                Automaton automaton = new LevenshteinAutomata(pattern.text(), false).toAutomaton(matcher.edits());
                similar = new CompiledAutomaton(automaton, true, false);
            }
        }

        /** Visits the matching terms until the visitor returns false. */
        void run(LeafReader segment, Attribute field, IOFunction<TermsEnum, Boolean> visitor) throws IOException {
            searcher.progress().check();
            TermsEnum cursor = terms(segment, field).iterator();
            if (pattern.kind() == Pattern.Kind.EXACT) {
                if (cursor.seekExact(TermBytes.of(pattern.text()))) {
                    visitor.apply(cursor);
                }
                return;
            }
            BytesRef prefix = new BytesRef(matcher.prefix());
            TermsEnum words = similar == null ? cursor : similar.getTermsEnum(terms(segment, field));
            BytesRef term = similar == null ? ceiling(words, prefix) : words.next();
            while (term != null && !TermBytes.isMarked(term) && StringHelper.startsWith(term, prefix)) {
                if (matcher.matches(term.utf8ToString()) && !visitor.apply(words)) {
                    return;
                }
                term = words.next();
            }
            term = ceiling(cursor, TermBytes.firstDigest());
            while (term != null && TermBytes.isDigest(term)) {
                if (matchesDigest(segment, cursor) && !visitor.apply(cursor)) {
                    return;
                }
                term = cursor.next();
            }
        }

        private boolean matchesDigest(LeafReader segment, TermsEnum cursor) throws IOException {
            searcher.progress().check();
            int doc = postings(cursor, PostingsEnum.NONE).nextDoc();
            for (String word : segment.storedFields().document(doc).getValues(FieldNames.LONG_TERMS)) {
                if (TermBytes.of(word).equals(cursor.term())) {
                    return matcher.matches(word);
                }
            }
            return false;
        }

        private static @Nullable BytesRef ceiling(TermsEnum cursor, BytesRef term) throws IOException {
            return cursor.seekCeil(term) == TermsEnum.SeekStatus.END ? null : cursor.term();
        }
    }
}
