package dev.vedette.search.query;

import dev.vedette.search.limits.Progress;
import java.util.Arrays;

/** Tests words against one pattern, by code points. Only an exact pattern matches the empty word. */
public final class PatternMatcher {

    private static final int ANY_ONE = -1;
    private static final int ANY_RUN = -2;

    private final Pattern pattern;
    private final Progress progress;

    /** Code points, and in a wildcard pattern also {@link #ANY_ONE} and {@link #ANY_RUN}. */
    private final int[] symbols;

    public PatternMatcher(Pattern pattern, Progress progress) {
        this.pattern = pattern;
        this.progress = progress;
        int[] codePoints = codePoints(pattern.text());
        this.symbols = pattern.kind() == Pattern.Kind.WILDCARD ? parseWildcards(codePoints) : codePoints;
    }

    /** Returns the text with which every match starts. */
    public String prefix() {
        return switch (pattern.kind()) {
            case EXACT, PREFIX -> pattern.text();
            case WILDCARD ->
                new String(symbols, 0, (int)
                        Arrays.stream(symbols).takeWhile(symbol -> symbol >= 0).count());
            default -> "";
        };
    }

    /** Returns the Levenshtein distance of a fuzzy pattern, or else 0. */
    public int edits() {
        return switch (pattern.kind()) {
            case FUZZY_1 -> 1;
            case FUZZY_2 -> 2;
            case FUZZY_3 -> 3;
            default -> 0;
        };
    }

    public boolean matches(String word) {
        progress.step();
        if (word.isEmpty() && pattern.kind() != Pattern.Kind.EXACT) {
            return false;
        }
        return switch (pattern.kind()) {
            case EXACT -> word.equals(pattern.text());
            case PREFIX -> word.startsWith(pattern.text());
            case SUFFIX -> word.endsWith(pattern.text());
            case INFIX -> word.contains(pattern.text());
            case WILDCARD -> matchesWildcards(codePoints(word));
            case FUZZY_1, FUZZY_2, FUZZY_3 -> isWithin(edits(), codePoints(word), 0, 0);
        };
    }

    /** Backtracks only to the latest {@code *}. */
    private boolean matchesWildcards(int[] word) {
        int symbol = 0;
        int run = -1;
        int runEnd = 0;
        int at = 0;
        while (at < word.length) {
            progress.step();
            if (symbol < symbols.length && symbols[symbol] == ANY_RUN) {
                run = symbol++;
                runEnd = at;
            } else if (symbol < symbols.length && (symbols[symbol] == ANY_ONE || symbols[symbol] == word[at])) {
                symbol++;
                at++;
            } else if (run >= 0) {
                symbol = run + 1;
                at = ++runEnd;
            } else {
                return false;
            }
        }
        while (symbol < symbols.length && symbols[symbol] == ANY_RUN) {
            symbol++;
        }
        return symbol == symbols.length;
    }

    /** Tries a substitution, an insertion and a deletion at the first difference: at most 27 linear passes. */
    private boolean isWithin(int edits, int[] word, int wordFrom, int symbolsFrom) {
        int wordLeft = word.length - wordFrom;
        int symbolsLeft = symbols.length - symbolsFrom;
        if (Math.abs(wordLeft - symbolsLeft) > edits) {
            return false;
        }
        int same = Arrays.mismatch(word, wordFrom, word.length, symbols, symbolsFrom, symbols.length);
        if (same < 0 || same == Math.min(wordLeft, symbolsLeft)) {
            return true;
        }
        int i = wordFrom + same;
        int j = symbolsFrom + same;
        return edits > 0
                && (isWithin(edits - 1, word, i + 1, j + 1)
                        || isWithin(edits - 1, word, i + 1, j)
                        || isWithin(edits - 1, word, i, j + 1));
    }

    private static int[] parseWildcards(int[] source) {
        int[] symbols = new int[source.length];
        int count = 0;
        int at = 0;
        while (at < source.length) {
            int symbol = source[at++];
            symbols[count++] = switch (symbol) {
                case '*' -> ANY_RUN;
                case '?' -> ANY_ONE;
                case '\\' -> at < source.length ? source[at++] : symbol;
                default -> symbol;
            };
        }
        return Arrays.copyOf(symbols, count);
    }

    private static int[] codePoints(String text) {
        return text.codePoints().toArray();
    }
}
