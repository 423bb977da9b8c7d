package dev.vedette.search.find;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.Pattern;
import dev.vedette.search.schema.Attribute;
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
    private final Deadline deadline;
    private final Set<String> words = new HashSet<>();
    private final Set<String> stems = new HashSet<>();
    private final List<Pattern> patterns = new ArrayList<>();

    WordMatcher(Node query, Attribute field, Set<String> stopWords, String language, Deadline deadline) {
        this.field = field;
        this.stopWords = stopWords;
        this.language = language;
        this.deadline = deadline;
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
        deadline.check();
        if (!text.fields().contains(field)) {
            return;
        }
        Pattern pattern = text.pattern();
        if (pattern.kind() != Pattern.Kind.EXACT) {
            patterns.add(pattern);
            return;
        }
        words.add(pattern.text());
        if (text.stemmed() && !field.has(Attribute.Option.NOSTEM)) {
            stems.add(Stemmer.stem(pattern.text(), language));
        }
    }

    @Override
    public boolean test(String word) {
        deadline.check();
        if (stopWords.contains(word)) {
            return false;
        }
        return words.contains(word)
                || !stems.isEmpty() && stems.contains(Stemmer.stem(word, language))
                || patterns.stream().anyMatch(pattern -> matches(pattern, word));
    }

    private boolean matches(Pattern pattern, String word) {
        String text = pattern.text();
        return switch (pattern.kind()) {
            case EXACT -> word.equals(text);
            case PREFIX -> word.startsWith(text);
            case SUFFIX -> word.endsWith(text);
            case INFIX -> word.contains(text);
            case WILDCARD -> matchesWildcard(codePoints(text), codePoints(word));
            case FUZZY_1 -> isWithin(codePoints(text), 0, codePoints(word), 0, 1);
            case FUZZY_2 -> isWithin(codePoints(text), 0, codePoints(word), 0, 2);
            case FUZZY_3 -> isWithin(codePoints(text), 0, codePoints(word), 0, 3);
        };
    }

    private static int[] codePoints(String text) {
        return text.codePoints().toArray();
    }

    /** After a mismatch, only the latest star needs to consume another character. */
    private boolean matchesWildcard(int[] pattern, int[] word) {
        int inPattern = 0;
        int inWord = 0;
        int afterStar = -1;
        int starEnd = 0;
        while (inWord < word.length) {
            int c = inPattern < pattern.length ? pattern[inPattern] : -1;
            boolean escaped = c == '\\' && inPattern + 1 < pattern.length;
            if (c == '*') {
                afterStar = ++inPattern;
                starEnd = inWord;
            } else if (c == '?' || (escaped ? pattern[inPattern + 1] : c) == word[inWord]) {
                inPattern += escaped ? 2 : 1;
                inWord++;
            } else if (afterStar >= 0) {
                deadline.check();
                inPattern = afterStar;
                inWord = ++starEnd;
            } else {
                return false;
            }
        }
        while (inPattern < pattern.length && pattern[inPattern] == '*') {
            inPattern++;
        }
        return inPattern == pattern.length;
    }

    /** Returns whether the rests of both words are within this Levenshtein distance. The recursion is as deep as the distance. */
    private static boolean isWithin(int[] a, int fromA, int[] b, int fromB, int distance) {
        int i = fromA;
        int k = fromB;
        while (i < a.length && k < b.length && a[i] == b[k]) {
            i++;
            k++;
        }
        if (i == a.length || k == b.length) {
            return a.length - i + b.length - k <= distance;
        }
        return distance > 0
                && (isWithin(a, i + 1, b, k + 1, distance - 1)
                        || isWithin(a, i + 1, b, k, distance - 1)
                        || isWithin(a, i, b, k + 1, distance - 1));
    }
}
