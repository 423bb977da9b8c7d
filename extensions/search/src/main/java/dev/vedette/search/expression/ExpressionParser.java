package dev.vedette.search.expression;

import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses one expression by precedence climbing. The text has one byte per char. */
final class ExpressionParser {

    private static final List<Operator> OPERATORS = List.of(Operator.values());

    private final String text;
    private final Map<String, byte[]> parameters;
    private final Set<String> properties = new LinkedHashSet<>();
    private int at;
    private int depth;
    private int operands;
    private long substitutedBytes;

    ExpressionParser(String text, Map<String, byte[]> parameters) {
        this.text = text;
        this.parameters = parameters;
    }

    Term parse() {
        checkLength();
        Term root = chain(0);
        if (skipSpaces()) {
            throw syntaxError();
        }
        return root;
    }

    Set<String> properties() {
        return properties;
    }

    long length() {
        return text.length() + substitutedBytes;
    }

    private void checkLength() {
        if (length() > Limits.QUERY_BYTES_MAX) {
            throw new SearchException("Expression is longer than the limit of " + Limits.QUERY_BYTES_MAX + " bytes");
        }
    }

    private Term nested(int minPrecedence) {
        if (++depth > Limits.NESTING_MAX) {
            throw new SearchException(
                    "Expression is nested deeper than the limit of " + Limits.NESTING_MAX + " levels");
        }
        Term term = chain(minPrecedence);
        depth--;
        return term;
    }

    private Term chain(int minPrecedence) {
        Term first = operand();
        List<Term.Link> links = new ArrayList<>();
        for (Operator next = peekOperator();
                next != null && next.precedence() >= minPrecedence;
                next = peekOperator()) {
            at += next.symbol().length();
            // Only the power operator is right-associative.
            Term right = next == Operator.POWER ? nested(next.precedence()) : chain(next.precedence() + 1);
            links.add(new Term.Link(next, right));
        }
        return links.isEmpty() ? first : new Term.Chain(first, links);
    }

    private @Nullable Operator peekOperator() {
        skipSpaces();
        for (Operator operator : OPERATORS) {
            if (text.startsWith(operator.symbol(), at)) {
                return operator;
            }
        }
        return null;
    }

    private Term operand() {
        if (++operands > Limits.CLAUSES_MAX) {
            throw new SearchException("Expression has more than the limit of " + Limits.CLAUSES_MAX + " operands");
        }
        if (accept('(')) {
            Term inner = nested(0);
            expect(')');
            return inner;
        }
        if (accept('!')) {
            return new Term.Not(nested(Operator.EQUAL.precedence()));
        }
        // As in Redis, a sign binds tighter than any operator: -2^2 is 4.
        if (accept('-')) {
            return new Term.Negation(nested(Integer.MAX_VALUE));
        }
        if (accept('+')) {
            return new Term.Negation(new Term.Negation(nested(Integer.MAX_VALUE)));
        }
        if (accept('@')) {
            String name = name();
            properties.add(name);
            return new Term.Property(name);
        }
        if (accept('$')) {
            return parameter(name());
        }
        char first = peek();
        if (first == '"' || first == '\'') {
            return string(first);
        }
        return isDigit(first) || first == '.' ? number() : symbol(name());
    }

    private Term parameter(String name) {
        byte[] value = parameters.get(ByteText.decode(name));
        if (value == null) {
            throw new SearchException("No such parameter `" + Values.excerpt(name) + "`");
        }
        substitutedBytes += value.length;
        checkLength();
        return new Term.Literal(Values.numberIfCanonical(ByteText.of(value)));
    }

    private Term symbol(String name) {
        if (accept('(')) {
            List<Term> arguments = new ArrayList<>();
            if (!accept(')')) {
                do {
                    arguments.add(nested(0));
                } while (accept(','));
                expect(')');
            }
            return Functions.call(name, arguments);
        }
        return switch (ByteText.lower(name)) {
            case "null" -> new Term.Literal(Values.NULL);
            case "inf" -> new Term.Literal(Double.POSITIVE_INFINITY);
            default ->
                throw new SearchException(
                        "Unknown symbol '" + Values.excerpt(name) + "'; start a property with @, or quote a string");
        };
    }

    private Term number() {
        int start = at;
        while (isDigit(peek()) || peek() == '.') {
            at++;
        }
        if (peek() == 'e' || peek() == 'E') {
            at++;
            if (peek() == '+' || peek() == '-') {
                at++;
            }
            while (isDigit(peek())) {
                at++;
            }
        }
        double number = Values.number(text.substring(start, at));
        if (Double.isNaN(number)) {
            at = start;
            throw syntaxError();
        }
        return new Term.Literal(number);
    }

    /** A backslash escapes punctuation and spaces. Before any other character, it is kept. */
    private Term string(char quote) {
        int start = at++;
        StringBuilder value = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == quote) {
                return new Term.Literal(value.toString());
            }
            boolean escapes = c == '\\' && at < text.length() && (peek() == '_' || !isNamePart(peek()));
            value.append(escapes ? text.charAt(at++) : c);
        }
        at = start;
        throw syntaxError();
    }

    private String name() {
        StringBuilder name = new StringBuilder();
        while (isNamePart(peek()) || (peek() == '\\' && at + 1 < text.length())) {
            if (peek() == '\\') {
                at++;
            }
            name.append(text.charAt(at++));
        }
        if (name.isEmpty()) {
            throw syntaxError();
        }
        return name.toString();
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isNamePart(char c) {
        return c >= 0x80 || c == '_' || Character.isLetterOrDigit(c);
    }

    /** Returns the next character, or 0 at the end. */
    private char peek() {
        return at < text.length() ? text.charAt(at) : 0;
    }

    /** Returns whether any text remains. */
    private boolean skipSpaces() {
        while (Character.isWhitespace(peek())) {
            at++;
        }
        return at < text.length();
    }

    private boolean accept(char c) {
        boolean found = skipSpaces() && peek() == c;
        if (found) {
            at++;
        }
        return found;
    }

    private void expect(char c) {
        if (!accept(c)) {
            throw syntaxError();
        }
    }

    private SearchException syntaxError() {
        return new SearchException(
                "Syntax error at offset " + at + " near '" + Values.excerpt(text.substring(at)) + "'");
    }
}
