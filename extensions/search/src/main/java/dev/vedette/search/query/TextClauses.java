package dev.vedette.search.query;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Pattern.Kind;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses words, phrases and patterns. A null result means that the clause had only stop words. */
final class TextClauses {

    private static final List<Kind> FUZZY = List.of(Kind.FUZZY_1, Kind.FUZZY_2, Kind.FUZZY_3);

    private final QueryScanner in;
    private final Set<String> stopWords;
    private final boolean stems;

    TextClauses(QueryScanner in, Set<String> stopWords, boolean stems) {
        this.in = in;
        this.stopWords = stopWords;
        this.stems = stems;
    }

    @Nullable
    Node read(List<Attribute> fields) {
        if (in.peek() == '"' || in.peek() == '\'') {
            return phrase(fields);
        }
        if (in.peek() == '%') {
            return fuzzy(fields);
        }
        if (Patterns.isWildcard(in)) {
            return text(fields, Kind.WILDCARD, lower(Patterns.wildcard(in)), false);
        }
        boolean leadingStar = in.take('*');
        String word = term();
        Kind kind = Patterns.affix(leadingStar, in.take('*'));
        if (kind != Kind.EXACT) {
            return text(fields, kind, word, false);
        }
        return stopWords.contains(word) ? null : text(fields, kind, word, stems);
    }

    /** Returns whether a word without pattern syntax is at the position. */
    boolean isPlainWord() {
        if (!(in.isWordAt(0) || isNegativeNumber()) || Patterns.isWildcard(in)) {
            return false;
        }
        int start = in.position();
        term();
        boolean plain = in.peek() != '*';
        in.moveTo(start);
        return plain;
    }

    /** As in Redis, {@code -5} is a word and not a negation. */
    boolean isNegativeNumber() {
        return in.peek() == '-' && numberLength() > 0;
    }

    /** Returns the length of the decimal number at the position, or 0 if there is none or a word continues it. */
    private int numberLength() {
        int start = in.peek() == '-' ? 1 : 0;
        int end = digitsEnd(start);
        if (end > start && in.peek(end) == '.' && QueryScanner.isDigit(in.peek(end + 1))) {
            end = digitsEnd(end + 1);
        }
        return end == start || in.isWordAt(end) ? 0 : end;
    }

    private int digitsEnd(int start) {
        int end = start;
        while (QueryScanner.isDigit(in.peek(end))) {
            end++;
        }
        return end;
    }

    private String term() {
        if (in.isParameterAt(0)) {
            return lower(QueryScanner.unescape(in.parameterText()));
        }
        int length = numberLength();
        if (length == 0) {
            return lower(in.word());
        }
        StringBuilder number = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            number.append((char) in.peek(i));
        }
        in.moveTo(in.position() + length);
        return number.toString();
    }

    private @Nullable Node phrase(List<Attribute> fields) {
        String content = in.quoted();
        if (content.isEmpty()) {
            return text(fields, Kind.EXACT, "", false);
        }
        List<Node> words = new ArrayList<>();
        for (Words.Word word : Words.split(content)) {
            if (!stopWords.contains(word.text())) {
                words.add(text(fields, Kind.EXACT, word.text(), false));
            }
        }
        if (words.isEmpty()) {
            return null;
        }
        return words.size() == 1 || fields.isEmpty() ? words.getFirst() : new Node.Near(words, 0, true);
    }

    private Node fuzzy(List<Attribute> fields) {
        int distance = 0;
        while (distance < FUZZY.size() && in.take('%')) {
            distance++;
        }
        in.skipSpace();
        String word = term();
        for (int i = 0; i < distance; i++) {
            in.expect('%');
        }
        return text(fields, FUZZY.get(distance - 1), word, false);
    }

    private Node text(List<Attribute> fields, Kind kind, String word, boolean stemmed) {
        in.countClause();
        if (fields.isEmpty()) {
            return new Node.None();
        }
        if (kind != Kind.EXACT || !word.isEmpty()) {
            return new Node.Text(fields, new Pattern(kind, word), stemmed, stemmed && hasPhonetic(fields));
        }
        List<Attribute> indexed = fields.stream()
                .filter(field -> field.has(Attribute.Option.INDEXEMPTY))
                .toList();
        if (indexed.isEmpty()) {
            throw Patterns.emptyIsNotIndexed();
        }
        return new Node.Text(indexed, new Pattern(kind, word), false, false);
    }

    /** Applies {@code $phonetic} to a clause's words, except those that must match verbatim. */
    static Node withPhonetic(Node node, boolean phonetic) {
        if (!(node instanceof Node.Text text)) {
            return node.mapOperands(operand -> withPhonetic(operand, phonetic));
        } else if (phonetic && !hasPhonetic(text.fields())) {
            throw new SearchException("field does not support phonetics; declare it with PHONETIC");
        }
        return new Node.Text(text.fields(), text.pattern(), text.stemmed(), phonetic && text.stemmed());
    }

    private static boolean hasPhonetic(List<Attribute> fields) {
        return fields.stream().anyMatch(field -> field.has(Attribute.Option.PHONETIC));
    }

    private static String lower(String word) {
        return word.toLowerCase(Locale.ROOT);
    }
}
