package dev.vedette.search.expression;

import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Doubles;
import dev.vedette.syntax.NumberText;
import java.util.List;

/** Conversion and order of values. A value is a Double, a String with one byte per char, a List of values, or {@link #NULL}. */
public final class Values {

    private enum Null {
        VALUE
    }

    /** The null value, which differs from a missing property. */
    public static final Object NULL = Null.VALUE;

    private static final int NUMBER_LENGTH_MAX = 400;

    private Values() {}

    public static boolean isNull(Object value) {
        return value instanceof Null;
    }

    public static boolean isTrue(Object value) {
        return switch (value) {
            case Double number -> number != 0;
            case String text -> !text.isEmpty();
            case List<?> list -> !list.isEmpty();
            default -> false;
        };
    }

    /** Converts a number or a numeric string. Returns NaN for any other value. */
    public static double number(Object value) {
        return switch (value) {
            case Double number -> number;
            case String text
            when !text.isEmpty() && text.length() <= NUMBER_LENGTH_MAX ->
                Doubles.parse(ByteText.bytes(text), 0, text.length());
            default -> Double.NaN;
        };
    }

    /** Returns the number that {@link #format} writes as this text, or else the text. */
    public static Object numberIfCanonical(String text) {
        double number = number(text);
        return Double.isFinite(number) && format(number).equals(text) ? (Object) number : text;
    }

    /** Formats a number as Redis's aggregations do: an integer in full, and any other with 12 significant digits. */
    public static String format(double number) {
        if (Double.isNaN(number)) {
            return "nan";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "inf" : "-inf";
        }
        return number == Math.rint(number) && Math.abs(number) < 0x1p63
                ? Long.toString((long) number)
                : NumberText.of(number, 12);
    }

    /** A total order: null, numbers, strings, lists. Strings are ordered by their bytes. */
    public static int compare(Object a, Object b) {
        if (a instanceof Double x && b instanceof Double y) {
            return Double.compare(x + 0.0, y + 0.0); // adding 0 turns -0 into 0
        }
        if (a instanceof String x && b instanceof String y) {
            return x.compareTo(y);
        }
        if (a instanceof List<?> x && b instanceof List<?> y) {
            for (int i = 0; i < Math.min(x.size(), y.size()); i++) {
                int order = compare(x.get(i), y.get(i));
                if (order != 0) {
                    return order;
                }
            }
            return Integer.compare(x.size(), y.size());
        }
        return Integer.compare(rank(a), rank(b));
    }

    private static int rank(Object value) {
        return switch (value) {
            case Double _ -> 0;
            case String _ -> 1;
            case List<?> _ -> 2;
            default -> -1;
        };
    }

    /** Turns -0 into 0, so that equal numbers are equal objects. */
    public static Object hashable(Object value) {
        return value instanceof Double number && number == 0 ? (Object) 0.0 : value;
    }

    static Double of(boolean condition) {
        return condition ? 1.0 : 0.0;
    }

    /** Like {@link #number}, but throws for a value that is not numeric. */
    static double requireNumber(Object value, String operation) {
        double number = number(value);
        if (Double.isNaN(number) && !(value instanceof Double)) {
            throw new SearchException("Could not convert " + describe(value) + " to a number for `" + operation + "`");
        }
        return number;
    }

    /** Converts a string or a number, and throws for any other value. */
    static String requireText(Object value, String function) {
        return switch (value) {
            case String text -> text;
            case Double number -> format(number);
            default ->
                throw new SearchException(
                        "Could not convert " + describe(value) + " to a string for `" + function + "`");
        };
    }

    /** Returns the start of a byte string as ordinary text, for an error message. */
    public static String excerpt(String text) {
        return ByteText.decode(SearchException.excerpt(text));
    }

    private static String describe(Object value) {
        return switch (value) {
            case String text -> "'" + excerpt(text) + "'";
            case List<?> _ -> "a list";
            default -> "null";
        };
    }
}
