package dev.vedette.vectorset.filter;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Doubles;
import dev.vedette.syntax.Substring;
import java.util.List;

/** The operators of a filter. An operand is a {@code Double}, a {@code String}, a {@code List} or {@link #NULL}. */
enum Operator {
    OR(0),
    AND(1),
    EQUAL(2),
    UNEQUAL(2),
    LESS(2),
    AT_MOST(2),
    GREATER(2),
    AT_LEAST(2),
    IN(2),
    PLUS(3),
    MINUS(3),
    TIMES(4),
    DIVIDED(4),
    MODULO(4),
    POWER(5),
    NOT(6);

    static final Object NULL = new Object();
    static final Double TRUE = 1.0;
    static final Double FALSE = 0.0;

    final int precedence;

    Operator(int precedence) {
        this.precedence = precedence;
    }

    /** {@link #NOT} uses only the right operand. */
    Double apply(Object left, Object right) {
        return switch (this) {
            case OR -> of(isTrue(left) || isTrue(right));
            case AND -> of(isTrue(left) && isTrue(right));
            case NOT -> of(!isTrue(right));
            case EQUAL -> of(areEqual(left, right));
            case UNEQUAL -> of(!areEqual(left, right));
            case LESS -> of(number(left) < number(right));
            case AT_MOST -> of(number(left) <= number(right));
            case GREATER -> of(number(left) > number(right));
            case AT_LEAST -> of(number(left) >= number(right));
            case IN ->
                of(
                        right instanceof List<?> list
                                ? list.stream().anyMatch(each -> areEqual(left, each))
                                : right instanceof String text
                                        && left instanceof String part
                                        && Substring.contains(text, part));
            case PLUS -> number(left) + number(right);
            case MINUS -> number(left) - number(right);
            case TIMES -> number(left) * number(right);
            case DIVIDED -> number(left) / number(right);
            case MODULO -> number(left) % number(right);
            case POWER -> Math.pow(number(left), number(right));
        };
    }

    private static Double of(boolean truth) {
        return truth ? TRUE : FALSE;
    }

    static boolean isTrue(Object value) {
        return value instanceof Double number ? number != 0 : !value.equals(NULL) && !value.equals("");
    }

    private static boolean areEqual(Object left, Object right) {
        boolean asNumbers =
                !left.equals(NULL) && !right.equals(NULL) && !(left instanceof String && right instanceof String);
        return asNumbers ? number(left) == number(right) : left.equals(right);
    }

    /** Anything that is not a number, or a string of one, counts as 0. */
    private static double number(Object value) {
        if (value instanceof String text) {
            byte[] bytes = ByteText.bytes(text.stripLeading());
            double parsed = Doubles.parse(bytes, 0, bytes.length);
            return Double.isNaN(parsed) ? 0 : parsed;
        }
        return value instanceof Double number ? number : 0;
    }
}
