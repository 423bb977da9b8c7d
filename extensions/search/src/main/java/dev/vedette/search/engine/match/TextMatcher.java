package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.text.Stemmer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiBits;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Matches and scores one word or pattern. Serves one query. */
final class TextMatcher {

    /** One term that a query's word matches, and the attributes in which it does. */
    record Variant(BytesRef term, List<Attribute> fields) {}

    private final Postings postings;
    private final Dictionary dictionary;
    private final Scoring scoring;
    private final String language;
    private final Matches everything;
    private final @Nullable Bits live;

    TextMatcher(IndexReader reader, Postings postings, Dictionary dictionary, Scoring scoring, String language) {
        this.postings = postings;
        this.dictionary = dictionary;
        this.scoring = scoring;
        this.language = language;
        this.everything = Matches.all(reader.maxDoc());
        this.live = MultiBits.getLiveDocs(reader);
    }

    Matches match(Node.Text text, Matches within) throws IOException {
        Union union = scoring.newUnion();
        for (Variant variant : variants(text)) {
            union.add(score(variant, within));
        }
        return union.result();
    }

    /** A stemmed word matches itself, every word with the same stem, and the stem as a word. */
    List<Variant> variants(Node.Text text) throws IOException {
        List<Variant> variants = new ArrayList<>();
        for (BytesRef term : dictionary.expand(text.fields(), text.pattern())) {
            variants.add(new Variant(term, text.fields()));
        }
        if (text.stemmed() && text.pattern().kind() == Pattern.Kind.EXACT) {
            List<Attribute> stemmed = text.fields().stream()
                    .filter(field -> !field.has(Attribute.Option.NOSTEM))
                    .toList();
            String stem = Stemmer.stem(text.pattern().text(), language);
            variants.add(new Variant(TermBytes.stem(stem), stemmed));
            if (!stem.equals(text.pattern().text())) {
                variants.add(new Variant(TermBytes.of(stem), stemmed));
            }
        }
        return variants;
    }

    private Matches score(Variant variant, Matches within) throws IOException {
        if (!scoring.usesDocumentFrequency() || within.size() == 0) {
            return frequencies(variant, within);
        }
        int fieldsWithTerm = 0;
        int documents = 0;
        for (Attribute field : variant.fields()) {
            int count = postings.count(FieldNames.indexed(field), variant.term());
            fieldsWithTerm += Integer.signum(count);
            documents += count;
        }
        if (fieldsWithTerm == 0) {
            return Matches.NONE;
        } else if (fieldsWithTerm == 1 && live == null) {
            return scoring.score(frequencies(variant, within), documents);
        }
        // Lucene's counts include deleted documents, and count a document once per field.
        Matches all = frequencies(variant, everything);
        all = live == null ? all : all.filter(live::get);
        return scoring.score(
                within.size() == everything.size() ? all : within.withValue(0).and(all), all.size());
    }

    private Matches frequencies(Variant variant, Matches within) throws IOException {
        Union sum = new Union();
        for (Attribute field : variant.fields()) {
            sum.add(postings.read(
                    FieldNames.indexed(field), variant.term(), within, ((Attribute.Text) field.type()).weight()));
        }
        return sum.result();
    }
}
