package dev.vedette.vectorset.filter;

import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a filter by precedence climbing. As in Redis, an invalid token is reported at its position, and any other error at the start. */
final class FilterParser {

    private static final int NESTING_MAX = 200;
    private static final Pattern NUMBER = Pattern.compile("-?\\d[\\d.eE]*");
    private static final Pattern FIELD = Pattern.compile("\\.([\\w-]+)");

    /** A spelling precedes those that start it. */
    private static final List<Map.Entry<String, Operator>> BINARY = List.of(
            Map.entry("||", Operator.OR),
            Map.entry("or", Operator.OR),
            Map.entry("&&", Operator.AND),
            Map.entry("and", Operator.AND),
            Map.entry("==", Operator.EQUAL),
            Map.entry("!=", Operator.UNEQUAL),
            Map.entry("<=", Operator.AT_MOST),
            Map.entry("<", Operator.LESS),
            Map.entry(">=", Operator.AT_LEAST),
            Map.entry(">", Operator.GREATER),
            Map.entry("in", Operator.IN),
            Map.entry("+", Operator.PLUS),
            Map.entry("-", Operator.MINUS),
            Map.entry("**", Operator.POWER),
            Map.entry("*", Operator.TIMES),
            Map.entry("/", Operator.DIVIDED),
            Map.entry("%", Operator.MODULO));

    private final String text;
    private final List<Object> steps = new ArrayList<>();
    private final Map<String, Integer> fields = new HashMap<>();
    private int at;

    FilterParser(String text) {
        this.text = text;
    }

    Filter parse() {
        expression(0, 0);
        if (at < text.length()) {
            throw unexpected();
        }
        return new Filter(steps, fields);
    }

    /** Parses operands that are joined by operators of at least this precedence, and the spaces after them. */
    private void expression(int precedence, int nesting) {
        if (nesting > NESTING_MAX) {
            throw errorAt(at);
        }
        operand(nesting);
        for (Operator operator = binary(precedence); operator != null; operator = binary(precedence)) {
            expression(operator.precedence + (operator == Operator.POWER ? 0 : 1), nesting + 1);
            steps.add(operator);
        }
    }

    private @Nullable Operator binary(int precedence) {
        skipSpaces();
        for (Map.Entry<String, Operator> spelling : BINARY) {
            if (text.startsWith(spelling.getKey(), at)) {
                return spelling.getValue().precedence >= precedence && take(spelling.getKey())
                        ? spelling.getValue()
                        : null;
            }
        }
        return null;
    }

    private void operand(int nesting) {
        if (take("!") || take("not")) {
            expression(Operator.NOT.precedence, nesting + 1);
            steps.add(Operator.NOT);
        } else if (take("(")) {
            expression(0, nesting + 1);
            if (!take(")")) {
                throw unexpected();
            }
        } else if (take("[")) {
            steps.add(list());
        } else {
            Matcher field = match(FIELD);
            Object step = field == null
                    ? constant()
                    : new Filter.Field(fields.computeIfAbsent(field.group(1), _ -> fields.size()));
            if (step == null) {
                throw unexpected();
            }
            steps.add(step);
        }
    }

    private List<Object> list() {
        List<Object> list = new ArrayList<>();
        while (!take("]")) {
            Object element = constant();
            if (element == null || (!take(",") && !text.startsWith("]", at))) {
                throw errorAt(at);
            }
            list.add(element);
        }
        return list;
    }

    private @Nullable Object constant() {
        Matcher number = match(NUMBER);
        if (number != null) {
            try {
                return Double.valueOf(number.group());
            } catch (NumberFormatException invalid) {
                throw errorAt(at);
            }
        } else if (take("\"") || take("'")) {
            return string(text.charAt(at - 1));
        } else if (take("null")) {
            return Operator.NULL;
        } else if (take("true")) {
            return Operator.TRUE;
        }
        return take("false") ? Operator.FALSE : null;
    }

    private String string(char quote) {
        StringBuilder bytes = new StringBuilder();
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (next == quote) {
                return ByteText.decode(bytes.toString());
            }
            if (next == '\\' && at < text.length()) {
                int control = "nrtbf".indexOf(text.charAt(at));
                next = control < 0 ? text.charAt(at) : "\n\r\t\b\f".charAt(control);
                at++;
            }
            bytes.append(next);
        }
        throw errorAt(0);
    }

    private void skipSpaces() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private boolean take(String word) {
        skipSpaces();
        boolean found = text.startsWith(word, at);
        at += found ? word.length() : 0;
        return found;
    }

    private @Nullable Matcher match(Pattern pattern) {
        skipSpaces();
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return null;
        }
        at = matcher.end();
        return matcher;
    }

    private IllegalArgumentException unexpected() {
        int position = at;
        boolean isToken = binary(0) != null
                || take("(")
                || take(")")
                || take("[")
                || take("!")
                || take("not")
                || match(FIELD) != null
                || constant() != null;
        return errorAt(isToken ? 0 : position);
    }

    private IllegalArgumentException errorAt(int position) {
        return new IllegalArgumentException(text.substring(position < text.length() ? position : 0));
    }
}
