package dev.vedette.search.expression;

/** The binary operators. A symbol is declared before any symbol that is its prefix. */
enum Operator {
    OR("||", 1),
    AND("&&", 2),
    EQUAL("==", 3),
    NOT_EQUAL("!=", 3),
    AT_MOST("<=", 3),
    AT_LEAST(">=", 3),
    LESS("<", 3),
    GREATER(">", 3),
    PLUS("+", 4),
    MINUS("-", 4),
    TIMES("*", 5),
    DIVIDE("/", 5),
    REMAINDER("%", 5),
    POWER("^", 6);

    private final String symbol;
    private final int precedence;

    Operator(String symbol, int precedence) {
        this.symbol = symbol;
        this.precedence = precedence;
    }

    String symbol() {
        return symbol;
    }

    /** A higher precedence binds tighter. */
    int precedence() {
        return precedence;
    }

    /** AND and OR evaluate the right operand only if the result depends on it. */
    Object apply(Object left, Term right, Scope scope) {
        return switch (this) {
            case OR -> Values.of(Values.isTrue(left) || Values.isTrue(right.evaluate(scope)));
            case AND -> Values.of(Values.isTrue(left) && Values.isTrue(right.evaluate(scope)));
            case EQUAL -> Values.of(equal(left, right.evaluate(scope)));
            case NOT_EQUAL -> Values.of(!equal(left, right.evaluate(scope)));
            case AT_MOST -> Values.of(order(left, right.evaluate(scope)) <= 0);
            case AT_LEAST -> Values.of(order(left, right.evaluate(scope)) >= 0);
            case LESS -> Values.of(order(left, right.evaluate(scope)) < 0);
            case GREATER -> Values.of(order(left, right.evaluate(scope)) > 0);
            case PLUS -> number(left) + number(right.evaluate(scope));
            case MINUS -> number(left) - number(right.evaluate(scope));
            case TIMES -> number(left) * number(right.evaluate(scope));
            case DIVIDE -> number(left) / number(right.evaluate(scope));
            case REMAINDER -> number(left) % number(right.evaluate(scope));
            case POWER -> power(number(left), number(right.evaluate(scope)));
        };
    }

    /** C defines these powers as 1, and Java as NaN. */
    private static double power(double base, double exponent) {
        return base == 1 || base == -1 && Double.isInfinite(exponent) ? 1 : Math.pow(base, exponent);
    }

    private double number(Object value) {
        return Values.requireNumber(value, symbol);
    }

    private static boolean equal(Object a, Object b) {
        return a instanceof Double || b instanceof Double
                ? Values.number(a) == Values.number(b)
                : Values.compare(a, b) == 0;
    }

    /** Returns the sign of the comparison, or NaN if an operand is NaN. As in Redis, null is less than any other value. */
    private double order(Object a, Object b) {
        if (Values.isNull(a) || Values.isNull(b)) {
            return Boolean.compare(Values.isNull(b), Values.isNull(a));
        }
        if (a instanceof Double || b instanceof Double) {
            double x = number(a);
            double y = number(b);
            return x == y ? 0 : x - y;
        }
        return Values.compare(a, b);
    }
}
