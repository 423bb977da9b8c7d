package dev.vedette.search.find;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Progress;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.query.PatternMatcher;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.text.Phonetics;
import dev.vedette.search.text.Stemmer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Tests whether a word of one attribute, in lower case, is one that the query searches for. Negated words do not match. */
final class WordMatcher implements Predicate<String> {

    private final Attribute field;
    private final Set<String> stopWords;
    private final String language;
    private final Stemmer stemmer;
    private final Progress progress;
    private final Set<String> words = new HashSet<>();
    private final Set<String> stems = new HashSet<>();
    private final Set<String> sounds = new HashSet<>();
    private final List<PatternMatcher> patterns = new ArrayList<>();

    WordMatcher(Node query, Attribute field, Set<String> stopWords, String language, Deadline deadline) {
        this.field = field;
        this.stopWords = stopWords;
        this.language = language;
        this.stemmer = new Stemmer(language);
        this.progress = new Progress(deadline);
        collect(query);
    }

    private void collect(Node node) {
        switch (node) {
            case Node.And and -> and.children().forEach(this::collect);
            case Node.Or or -> or.children().forEach(this::collect);
            case Node.Near near -> near.words().forEach(this::collect);
            case Node.Optional optional -> collect(optional.child());
            case Node.Weighted weighted -> collect(weighted.child());
            case Node.Nearest nearest -> collect(nearest.filter());
            case Node.Text text -> add(text);
            default -> {}
        }
    }

    private void add(Node.Text text) {
        progress.check();
        if (!text.fields().contains(field)) {
            return;
        }
        Pattern pattern = text.pattern();
        if (pattern.kind() != Pattern.Kind.EXACT) {
            patterns.add(new PatternMatcher(pattern, progress));
            return;
        }
        words.add(pattern.text());
        if (text.stemmed() && !field.has(Attribute.Option.NOSTEM)) {
            stems.add(Stemmer.stem(pattern.text(), language));
        }
        if (text.phonetic() && field.has(Attribute.Option.PHONETIC)) {
            sounds.add(Phonetics.code(pattern.text()));
            sounds.remove("");
        }
    }

    @Override
    public boolean test(String word) {
        progress.step();
        if (stopWords.contains(word)) {
            return false;
        }
        return words.contains(word)
                || stems.contains(word)
                || !stems.isEmpty() && stems.contains(stemmer.indexedStem(word))
                || !sounds.isEmpty() && sounds.contains(Phonetics.indexedCode(word))
                || patterns.stream().anyMatch(pattern -> pattern.matches(word));
    }
}
