package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.json.Filters.Condition;
import dev.vedette.json.Filters.Operand;
import dev.vedette.json.Selector.Segment;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A recursive-descent parser for JSONPath: RFC 9535, and the laxer forms that Redis's clients send. */
final class PathParser {

    static final int NESTING_MAX = 64;

    /** These characters, and whitespace, end a name in dot notation. */
    private static final String DELIMITERS = ".[](){},'\"\\*?=!<>&|";

    private static final List<String> OPERATORS = List.of("==", "!=", "<=", ">=", "=~", "<", ">");
    private static final Selector WILDCARD = new Selector.Filter((query, current) -> true);

    private final String text;
    private int at = 1;
    private int nesting;

    private PathParser(String text) {
        this.text = text;
    }

    /** Parses a path that starts with {@code $}. */
    static List<Segment> parse(String text) {
        PathParser parser = new PathParser(text);
        List<Segment> segments = parser.segments();
        if (parser.at < text.length()) {
            throw parser.expected("'.' or '['");
        }
        return segments;
    }

    private List<Segment> segments() {
        List<Segment> segments = new ArrayList<>();
        while (true) {
            int start = at;
            skipSpace();
            boolean descendant = accept("..");
            boolean dot = descendant || accept(".");
            if (accept("[")) {
                segments.add(new Segment(descendant, bracket()));
            } else if (dot) {
                segments.add(new Segment(descendant, List.of(accept("*") ? WILDCARD : shorthand())));
            } else {
                at = start;
                return segments;
            }
        }
    }

    private Selector shorthand() {
        int start = at;
        while (peek() > ' ' && DELIMITERS.indexOf(peek()) < 0) {
            at++;
        }
        if (at == start) {
            throw expected("a name, '*' or '['");
        }
        return new Selector.Name(Strings.quote(text.substring(start, at)));
    }

    private List<Selector> bracket() {
        List<Selector> selectors = new ArrayList<>();
        do {
            selectors.add(selector());
        } while (token(","));
        require("]");
        return selectors;
    }

    private Selector selector() {
        if (token("*")) {
            return WILDCARD;
        }
        if (accept("?")) {
            return new Selector.Filter(or());
        }
        if (peek() == '"' || peek() == '\'') {
            return new Selector.Name(string());
        }
        Long start = integer();
        if (token(":")) {
            Long end = integer();
            Long step = token(":") ? integer() : null;
            return new Selector.Slice(start, end, step == null ? 1 : step);
        }
        if (start == null) {
            throw expected("a quoted name, an index, a slice, '*' or '?'");
        }
        return new Selector.Index(start);
    }

    private @Nullable Long integer() {
        skipSpace();
        int start = at;
        accept("-");
        while (peek() >= '0' && peek() <= '9') {
            at++;
        }
        try {
            return at == start ? null : Long.valueOf(text.substring(start, at));
        } catch (NumberFormatException invalid) {
            at = start;
            throw expected("a 64-bit integer");
        }
    }

    private Packed string() {
        char quote = text.charAt(at++);
        StringBuilder content = new StringBuilder();
        while (peek() != quote) {
            if (at == text.length()) {
                throw expected("a closing quote");
            }
            char c = text.charAt(at++);
            content.append(c == '\\' ? escape() : c);
        }
        at++;
        return Strings.quote(content.toString());
    }

    /** Reads the rest of an escape sequence. An unknown one keeps its backslash, as regular expressions need. */
    private char escape() {
        if (accept("u")) {
            String digits = text.substring(at, Math.min(at + 4, text.length()));
            if (digits.length() < 4 || !digits.chars().allMatch(HexFormat::isHexDigit)) {
                throw expected("four hexadecimal digits");
            }
            at += 4;
            return (char) HexFormat.fromHexDigits(digits);
        }
        int known = "\"'\\/bfnrt".indexOf(peek());
        if (known < 0) {
            return '\\';
        }
        at++;
        return "\"'\\/\b\f\n\r\t".charAt(known);
    }

    private Condition or() {
        enter();
        List<Condition> alternatives = new ArrayList<>();
        do {
            List<Condition> terms = new ArrayList<>();
            do {
                terms.add(term());
            } while (token("&&"));
            alternatives.add(Filters.all(terms));
        } while (token("||"));
        nesting--;
        return Filters.any(alternatives);
    }

    private void enter() {
        if (++nesting > NESTING_MAX) {
            throw new Refusal(
                    "ERR JSON path nests filters, parentheses or functions deeper than " + NESTING_MAX + " levels");
        }
    }

    private Condition term() {
        boolean negated = false;
        while (token("!")) {
            negated = !negated;
        }
        Condition condition = positiveTerm();
        return negated ? (query, current) -> !condition.test(query, current) : condition;
    }

    private Condition positiveTerm() {
        if (token("(")) {
            Condition inner = or();
            require(")");
            return inner;
        }
        boolean whole = accept("match(");
        if (whole || accept("search(")) {
            Operand subject = operand();
            require(",");
            Operand pattern = operand();
            require(")");
            return Filters.matches(subject, pattern, whole);
        }
        boolean isQuery = peek() == '@' || peek() == '$';
        Operand left = operand();
        for (String operator : OPERATORS) {
            if (token(operator)) {
                return Filters.compare(left, operator, operand());
            }
        }
        if (!isQuery) {
            throw expected("a comparison operator");
        }
        return (query, current) -> !left.values(query, current).isEmpty();
    }

    private Operand operand() {
        if (token("@")) {
            return Filters.relative(segments());
        } else if (accept("$")) {
            return Filters.absolute(segments());
        } else if (accept("length(")) {
            return Filters.length(argument());
        } else if (accept("count(")) {
            return Filters.count(argument());
        } else if (accept("value(")) {
            return Filters.value(argument());
        }
        List<Node> literal = List.of(peek() == '"' || peek() == '\'' ? string() : literal());
        return (query, current) -> literal;
    }

    private Operand argument() {
        enter();
        Operand argument = operand();
        require(")");
        nesting--;
        return argument;
    }

    /** Reads a number, true, false or null. */
    private Node literal() {
        int start = at;
        while (Character.isLetterOrDigit(peek()) || "+-.".indexOf(peek()) >= 0) {
            at++;
        }
        byte[] word = text.substring(start, at).getBytes(UTF_8);
        try {
            return TextParser.canonical(word, 0, word.length, Budget.forReplay())
                    .node();
        } catch (Refusal invalid) {
            at = start;
            throw expected("'@', '$', a literal or a function");
        }
    }

    /** Returns the next character, or NUL at the end. */
    private char peek() {
        return at < text.length() ? text.charAt(at) : '\0';
    }

    private void skipSpace() {
        while (peek() == ' ' || peek() == '\t' || peek() == '\n' || peek() == '\r') {
            at++;
        }
    }

    private boolean accept(String symbol) {
        boolean found = text.startsWith(symbol, at);
        at += found ? symbol.length() : 0;
        return found;
    }

    /** Like {@link #accept}, after optional whitespace. */
    private boolean token(String symbol) {
        skipSpace();
        return accept(symbol);
    }

    private void require(String symbol) {
        if (!token(symbol)) {
            throw expected("'" + symbol + "'");
        }
    }

    private Refusal expected(String description) {
        return new Refusal(
                "Error occurred on position " + at + ", \"" + Path.quoted(text) + "\", expected " + description);
    }
}
