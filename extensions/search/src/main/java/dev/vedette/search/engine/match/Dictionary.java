package dev.vedette.search.engine.match;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.schema.Attribute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;
import org.apache.lucene.util.automaton.CompiledAutomaton;
import org.apache.lucene.util.automaton.LevenshteinAutomata;
import org.jspecify.annotations.Nullable;

/** Lists the words and tags of the visible documents. Serves one query. */
public final class Dictionary {

    /** Longer fuzzy patterns scan the dictionary, because their automata are large. */
    private static final int AUTOMATON_CHARS_MAX = 32;

    private final IndexReader reader;
    private final Visibility visibility;
    private final Progress progress;
    private @Nullable PostingsEnum reusable;

    public Dictionary(IndexReader reader, Visibility visibility, Progress progress) {
        this.reader = reader;
        this.visibility = visibility;
        this.progress = progress;
    }

    /** Returns all tags, in the order of their UTF-8 bytes. No tag is long enough to be a digest. */
    public List<String> values(Attribute field) throws IOException {
        List<String> values = new ArrayList<>();
        Terms terms = MultiTerms.getTerms(reader, FieldNames.indexed(field));
        if (terms != null) {
            scanPrefix(terms, "", _ -> true, values::add);
        }
        return values;
    }

    /**
     * Returns the terms that the pattern matches in any of the fields.
     *
     * @throws SearchException if there are more than {@link Limits#EXPANSIONS_MAX}
     */
    Collection<BytesRef> expand(List<Attribute> fields, Pattern pattern) throws IOException {
        if (pattern.kind() == Pattern.Kind.EXACT) {
            return List.of(TermBytes.of(pattern.text()));
        }
        Set<BytesRef> found = new TreeSet<>();
        Consumer<String> collect = text -> {
            if (found.add(TermBytes.of(text)) && found.size() > Limits.EXPANSIONS_MAX) {
                throw new SearchException("A pattern matches more than the limit of " + Limits.EXPANSIONS_MAX
                        + " terms; make the pattern more specific");
            }
        };
        PatternMatcher matcher = new PatternMatcher(pattern, progress);
        CompiledAutomaton automaton = automaton(pattern, matcher.edits());
        for (Attribute field : fields) {
            Terms terms = MultiTerms.getTerms(reader, FieldNames.indexed(field));
            if (terms == null) {
                continue;
            } else if (automaton == null) {
                scanPrefix(terms, matcher.prefix(), matcher::matches, collect);
                scanDigests(terms, matcher::matches, collect);
                continue;
            }
            TermsEnum similar = automaton.getTermsEnum(terms);
            while (similar.next() != null) {
                offer(similar, matcher::matches, collect);
            }
        }
        return found;
    }

    private static @Nullable CompiledAutomaton automaton(Pattern pattern, int edits) {
        if (edits == 0
                || edits > LevenshteinAutomata.MAXIMUM_SUPPORTED_DISTANCE
                || pattern.text().length() > AUTOMATON_CHARS_MAX) {
            return null;
        }
        return new CompiledAutomaton(new LevenshteinAutomata(pattern.text(), false).toAutomaton(edits), true, false);
    }

    private void scanPrefix(Terms terms, String prefix, Predicate<String> test, Consumer<String> found)
            throws IOException {
        TermsEnum cursor = terms.iterator();
        BytesRef start = new BytesRef(prefix);
        BytesRef term = cursor.seekCeil(start) == TermsEnum.SeekStatus.END ? null : cursor.term();
        for (;
                term != null && !TermBytes.isMarked(term) && StringHelper.startsWith(term, start);
                term = cursor.next()) {
            offer(cursor, test, found);
        }
    }

    private void offer(TermsEnum cursor, Predicate<String> test, Consumer<String> found) throws IOException {
        progress.step();
        String text = cursor.term().utf8ToString();
        if (test.test(text) && firstVisible(cursor) != NO_MORE_DOCS) {
            found.accept(text);
        }
    }

    private void scanDigests(Terms terms, Predicate<String> test, Consumer<String> found) throws IOException {
        TermsEnum cursor = terms.iterator();
        BytesRef term = cursor.seekCeil(TermBytes.firstDigest()) == TermsEnum.SeekStatus.END ? null : cursor.term();
        for (; term != null && TermBytes.isDigest(term); term = cursor.next()) {
            progress.check();
            int doc = firstVisible(cursor);
            if (doc == NO_MORE_DOCS) {
                continue;
            }
            for (String text : reader.storedFields().document(doc).getValues(FieldNames.LONG_TERMS)) {
                if (TermBytes.of(text).equals(term) && test.test(text)) {
                    found.accept(text);
                    break;
                }
            }
        }
    }

    private int firstVisible(TermsEnum cursor) throws IOException {
        PostingsEnum postings = cursor.postings(reusable, PostingsEnum.NONE);
        reusable = postings;
        int doc = postings.nextDoc();
        while (doc != NO_MORE_DOCS && !visibility.isVisible(doc)) {
            doc = postings.nextDoc();
        }
        return doc;
    }
}
