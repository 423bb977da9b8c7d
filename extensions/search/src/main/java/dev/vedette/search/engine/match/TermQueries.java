package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.Frequencies;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.text.Phonetics;
import dev.vedette.search.text.Stemmer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TermStates;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** Builds the queries for words, tags and their patterns. A weight of 0 means that the score is not needed. */
final class TermQueries {

    /** A pattern or a list of tags with more terms is scored as one term, because each scored term needs buffers. */
    private static final int SCORED_TERMS_MAX = 200;

    /** The same limit for all patterns of a query together. */
    private static final int SCORED_EXPANSIONS_MAX = 2000;

    /** One term that a query's word matches, and the attributes in which it does. */
    record Variant(BytesRef term, List<Attribute> fields) {}

    private final Searcher searcher;
    private final Dictionary dictionary;
    private final Scoring scoring;
    private final String language;
    private final List<Attribute> textFields;
    private int expansionsLeft = SCORED_EXPANSIONS_MAX;

    TermQueries(Searcher searcher, IndexDefinition definition, Scoring scoring, String language) {
        this.searcher = searcher;
        this.dictionary = new Dictionary(searcher);
        this.scoring = scoring;
        this.language = language;
        this.textFields = select(definition.attributes(), field -> field.type() instanceof Attribute.Text);
    }

    Query text(Node.Text text, float weight) throws IOException {
        if (text.pattern().kind() != Pattern.Kind.EXACT) {
            return pattern(text.fields(), text.pattern(), weight);
        }
        List<Query> alternatives = new ArrayList<>();
        for (Variant variant : variants(text)) {
            alternatives.add(term(variant.fields(), variant.term(), weight));
        }
        return scoring.union(alternatives);
    }

    Query tags(Node.Tags tags, float weight) throws IOException {
        List<Attribute> fields = List.of(tags.field());
        if (tags.patterns().size() > SCORED_TERMS_MAX) {
            return asOneTerm(fields, tags.patterns(), weight);
        }
        List<Query> alternatives = new ArrayList<>();
        for (Pattern tag : tags.patterns()) {
            boolean exact = tag.kind() == Pattern.Kind.EXACT;
            alternatives.add(exact ? term(fields, TermBytes.of(tag.text()), weight) : pattern(fields, tag, weight));
        }
        return scoring.union(alternatives);
    }

    /** A word matches itself, every word with the same stem or sound, and its stem as a word. */
    List<Variant> variants(Node.Text text) {
        String word = text.pattern().text();
        List<Variant> variants = new ArrayList<>(List.of(new Variant(TermBytes.of(word), text.fields())));
        List<Attribute> stemmed = select(text.fields(), field -> !field.has(Attribute.Option.NOSTEM));
        if (text.stemmed() && !stemmed.isEmpty()) {
            String stem = Stemmer.stem(word, language);
            variants.add(new Variant(TermBytes.stem(stem), stemmed));
            if (!stem.equals(word)) {
                variants.add(new Variant(TermBytes.of(stem), stemmed));
            }
        }
        if (text.phonetic()) {
            variants.add(new Variant(TermBytes.sound(Phonetics.code(word)), text.fields()));
        }
        return variants;
    }

    /** As in Redis, only one of a document's matching terms counts. */
    private Query pattern(List<Attribute> fields, Pattern pattern, float weight) throws IOException {
        int limit = Math.min(SCORED_TERMS_MAX, expansionsLeft);
        List<BytesRef> terms = dictionary.expand(fields, pattern, limit);
        if (terms.size() > limit) {
            return asOneTerm(fields, List.of(pattern), weight);
        }
        expansionsLeft -= terms.size();
        List<Query> alternatives = new ArrayList<>();
        for (BytesRef term : terms) {
            alternatives.add(term(fields, term, weight));
        }
        return Clauses.best(alternatives);
    }

    /** The score is that of a rare term that occurs once in each matching attribute. */
    private Query asOneTerm(List<Attribute> fields, List<Pattern> patterns, float weight) throws IOException {
        List<Query> frequencies = new ArrayList<>();
        for (Attribute field : fields) {
            frequencies.add(new BoostQuery(
                    searcher.interruptible(dictionary.matching(field, patterns)), Frequencies.of(field)));
        }
        return scoring.term(Clauses.any(frequencies), searcher.getIndexReader().maxDoc() / SCORED_TERMS_MAX, weight);
    }

    /** As in Redis, a word's score depends on all TEXT attributes, even if it must match in only some. */
    private Query term(List<Attribute> fields, BytesRef bytes, float weight) throws IOException {
        boolean scoredText = weight > 0 && fields.getFirst().type() instanceof Attribute.Text;
        List<Query> matching = new ArrayList<>();
        List<Query> others = new ArrayList<>();
        long documents = 0;
        for (Attribute field : scoredText ? textFields : fields) {
            searcher.progress().check();
            Term term = new Term(FieldNames.indexed(field), bytes);
            TermStates states = TermStates.build(searcher, term, true);
            if (states.docFreq() > 0) {
                searcher.reserve(Searcher.TERM_BYTES);
                documents += states.docFreq();
                Query frequency = new BoostQuery(new TermQuery(term, states), Frequencies.of(field, bytes));
                (fields.contains(field) ? matching : others).add(searcher.interruptible(frequency));
            }
        }
        if (matching.isEmpty()) {
            return Clauses.NONE;
        } else if (weight == 0) {
            return Clauses.constant(Clauses.any(matching), 0);
        } else if (matching.size() + others.size() > 1) {
            documents -= searcher.getIndexReader().totalTermFreq(new Term(FieldNames.REPEATED, bytes));
        }
        return scoring.term(Clauses.with(Clauses.any(matching), Occur.SHOULD, Clauses.any(others)), documents, weight);
    }

    private static List<Attribute> select(List<Attribute> fields, Predicate<Attribute> test) {
        return fields.stream().filter(test).toList();
    }
}
