package dev.vedette.search.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import java.util.Map;

/** A position in a query's text. Reads words, values and parameters, enforces the size limits, and creates the errors. */
final class QueryScanner {

    static final int END = -1;

    /** Punctuation that has no meaning between clauses, and only separates words. */
    private static final String IGNORED = "!#&+,./?^`<>";

    private final String text;
    private final int dialect;
    private final Map<String, byte[]> parameters;
    private final int lastApostrophe;
    private int position;
    private int clauses;
    private long substitutedBytes;

    QueryScanner(QueryText query) {
        text = query.text();
        dialect = query.dialect();
        parameters = query.parameters();
        lastApostrophe = text.lastIndexOf('\'');
    }

    boolean isDialect1() {
        return dialect == 1;
    }

    int position() {
        return position;
    }

    void moveTo(int newPosition) {
        position = newPosition;
    }

    int peek() {
        return peek(0);
    }

    /** Returns the character at this distance from the position, or {@link #END}. */
    int peek(int distance) {
        int at = position + distance;
        return at >= 0 && at < text.length() ? text.charAt(at) : END;
    }

    /** Skips whitespace, and returns the next character. */
    int skipSpace() {
        while (isSpace(peek())) {
            position++;
        }
        return peek();
    }

    /** Skips whitespace and the punctuation that starts no clause, and returns the next character. */
    int skipSeparators() {
        while (isSeparator(skipSpace())) {
            position++;
        }
        return peek();
    }

    private boolean isSeparator(int c) {
        return switch (c) {
            case '=' -> peek(1) != '>';
            case '@', '$' -> !isWordAt(1);
            case '\'' -> isDialect1() || isWordCharacter(peek(-1)) || position == lastApostrophe;
            default -> c != END && IGNORED.indexOf(c) >= 0;
        };
    }

    /** Consumes the character if it is at the position. */
    boolean take(char c) {
        if (peek() != c) {
            return false;
        }
        position++;
        return true;
    }

    /** Consumes the text if it is at the position, in any case. */
    boolean take(String expected) {
        if (!text.regionMatches(true, position, expected, 0, expected.length())) {
            return false;
        }
        position += expected.length();
        return true;
    }

    /** Consumes the word if it follows after any whitespace, in any case. */
    boolean takeKeyword(String keyword) {
        skipSpace();
        return !isWordAt(keyword.length()) && take(keyword);
    }

    /** Consumes {@code =>} and the bracket if both follow. */
    boolean takeArrow(char bracket) {
        skipSeparators();
        int start = position;
        if (take("=>") && skipSpace() == bracket) {
            return take(bracket);
        }
        position = start;
        return false;
    }

    /** Consumes any whitespace and then the character, which must follow. */
    void expect(char c) {
        skipSpace();
        if (!take(c)) {
            throw syntaxError();
        }
    }

    boolean isWordAt(int distance) {
        int c = peek(distance);
        return isWordCharacter(c) || c == '\\' && peek(distance + 1) != END;
    }

    boolean isParameterAt(int distance) {
        return peek(distance) == '$' && isWordAt(distance + 1);
    }

    /** Reads the word at the position, and removes its escapes. */
    String word() {
        if (!isWordAt(0)) {
            throw syntaxError();
        }
        int start = position;
        while (isWordAt(0)) {
            position += peek() == '\\' ? 2 : 1;
        }
        return unescape(text.substring(start, position));
    }

    /** Reads the text between the quote at the position and its counterpart. Escapes are kept. */
    String quoted() {
        int start = position;
        int quote = peek();
        for (position++; peek() != quote; position += peek() == '\\' ? 2 : 1) {
            if (peek() == END) {
                throw syntaxError(start, "the quote is not closed");
            }
        }
        return text.substring(start + 1, position++);
    }

    /** Reads a number, a name or a parameter's text, after any whitespace. */
    String value() {
        skipSpace();
        if (isParameterAt(0)) {
            return parameterText();
        }
        int start = position;
        while (isWordAt(0) || peek() == '.' || peek() == '-' || peek() == '+') {
            position += peek() == '\\' ? 2 : 1;
        }
        if (position == start) {
            throw syntaxError();
        }
        return unescape(text.substring(start, position));
    }

    /** Reads {@code $name} after any whitespace, and returns the parameter's value. */
    byte[] parameter() {
        skipSpace();
        int start = position;
        expect('$');
        if (isDialect1()) {
            throw syntaxError(start, "parameters need DIALECT 2");
        }
        String name = word();
        byte[] value = parameters.get(name);
        if (value == null) {
            throw new SearchException("No such parameter `" + SearchException.excerpt(name) + "`");
        }
        // Counted at each use, because each use makes a copy.
        substitutedBytes += value.length;
        if (substitutedBytes > Limits.QUERY_BYTES_MAX) {
            throw new SearchException(
                    "The parameters that the query uses exceed the limit of " + Limits.QUERY_BYTES_MAX + " bytes");
        }
        return value;
    }

    String parameterText() {
        return new String(parameter(), UTF_8);
    }

    void countClause() {
        if (++clauses > Limits.CLAUSES_MAX) {
            throw new SearchException(
                    "The query exceeds the limit of " + Limits.CLAUSES_MAX + " terms, tags and ranges");
        }
    }

    SearchException syntaxError() {
        return error("Syntax error", position);
    }

    SearchException syntaxError(int at, String hint) {
        return new SearchException(error("Syntax error", at).reply() + ": " + hint);
    }

    /** Returns an error with the offset in bytes and the token there. At the end of the text, that is the last token. */
    SearchException error(String problem, int at) {
        int start = Math.min(at, text.length());
        if (start == text.length()) {
            start = Math.max(0, text.stripTrailing().length() - 1);
            while (start > 0 && isWordCharacter(text.charAt(start)) && isWordCharacter(text.charAt(start - 1))) {
                start--;
            }
        }
        int end = Math.min(start + 1, text.length());
        while (end < text.length() && isWordCharacter(text.charAt(end))) {
            end++;
        }
        int offset = text.substring(0, start).getBytes(UTF_8).length;
        return new SearchException(
                problem + " at offset " + offset + " near " + SearchException.excerpt(text.substring(start, end)));
    }

    /** Removes each backslash that precedes punctuation or whitespace. */
    static String unescape(String escaped) {
        if (escaped.indexOf('\\') < 0) {
            return escaped;
        }
        StringBuilder plain = new StringBuilder(escaped.length());
        int at = 0;
        while (at < escaped.length()) {
            if (escaped.charAt(at) == '\\' && at + 1 < escaped.length() && !isAlphanumeric(escaped.charAt(at + 1))) {
                at++;
            }
            plain.append(escaped.charAt(at++));
        }
        return plain.toString();
    }

    static boolean isSpace(int c) {
        return c >= 0 && c <= ' ' || c == 0x7f;
    }

    static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    static boolean isWordCharacter(int c) {
        return c == '_' || isAlphanumeric(c);
    }

    private static boolean isAlphanumeric(int c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || isDigit(c) || c > 0x7f;
    }
}
