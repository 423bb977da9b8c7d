package dev.vedette.syntax;

import java.math.BigDecimal;

/** Parses and formats doubles. Where Redis's versions and Valkey accept different spellings, it follows the most lenient. */
public final class Doubles {

    private Doubles() {}

    /** Integers up to this magnitude are printed with all their digits. */
    private static final double INTEGER_MAX = 0x1p62;

    /**
     * Formats a score as Redis does since 7.2: {@code inf}, {@code -inf}, {@code nan}, an integer, or the shortest decimal
     * that parses back to the same value.
     */
    public static String text(double value) {
        if (Double.isNaN(value)) {
            return "nan";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        }
        if (value == 0) {
            return 1 / value < 0 ? "-0" : "0";
        }
        if (value == Math.rint(value) && Math.abs(value) <= INTEGER_MAX) {
            return Long.toString((long) value);
        }
        if (Math.abs(value) >= 1e-3 && Math.abs(value) < 1e4) {
            return Double.toString(value); // has no exponent in this range, and neither has Redis's form
        }
        BigDecimal shortest = BigDecimal.valueOf(value).stripTrailingZeros();
        int decimals = shortest.scale();
        int exponent = shortest.precision() - decimals - 1;
        // Redis avoids an exponent for up to 7 trailing zeros, up to 6 decimals, and moderate magnitudes.
        if (decimals <= 0 ? decimals >= -7 : decimals < 7 || Math.abs(exponent) < 4) {
            return shortest.toPlainString();
        }
        String digits = shortest.unscaledValue().abs().toString();
        return (value < 0 ? "-" : "")
                + digits.charAt(0)
                + (digits.length() > 1 ? "." + digits.substring(1) : "")
                + (exponent < 0 ? "e" : "e+")
                + exponent;
    }

    /** Integers with up to this many digits, and powers of ten up to this exponent, are exact as doubles. */
    private static final int EXACT_DIGITS = 15;

    private static final double[] EXACT_POWERS = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    /**
     * Parses a double as Redis does. Accepts decimals, exponents, hexadecimal floats and signed inf or infinity.
     * Rejects spaces, empty text, NaN, overflow and underflow. Short decimals are parsed without allocation.
     *
     * @return the value, or NaN if the text is invalid
     */
    public static double parse(byte[] array, int offset, int length) {
        double simple = parseSimple(array, offset, length);
        if (!Double.isNaN(simple)) {
            return simple;
        }
        if (length == 0 || length > 400) {
            return Double.NaN;
        }
        String text = new String(array, offset, length, java.nio.charset.StandardCharsets.ISO_8859_1);
        double value = parse(text);
        if (Double.isInfinite(value) && !isInfinity(text) || value == 0 && !isZero(text)) {
            return Double.NaN;
        }
        return value;
    }

    /**
     * Parses a bound of a score range as Redis does. Unlike {@link #parse}, it allows leading spaces, maps overflow to
     * infinity, and maps underflow and empty text to zero.
     *
     * @return the value, or NaN if the text is invalid
     */
    public static double parseBound(byte[] array, int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0 && (array[from] == ' ' || array[from] >= '\t' && array[from] <= '\r')) {
            from++;
            left--;
        }
        if (length == 0) {
            return 0;
        }
        double simple = parseSimple(array, from, left);
        if (!Double.isNaN(simple) || left == 0 || left > 400) {
            return simple;
        }
        return parse(new String(array, from, left, java.nio.charset.StandardCharsets.ISO_8859_1));
    }

    /** Long enough for 17 digits in any usual notation. Servers differ in how much longer a text they read. */
    private static final int PORTABLE_LENGTH_MAX = 32;

    /**
     * Returns whether Redis 7.0, Redis 8 and Valkey all read the text as {@code value}. They disagree on other spellings, such as
     * hexadecimal, spaces, empty text, overflow and underflow.
     *
     * @param value the result of {@link #parse} or {@link #parseBound} for this text; not NaN
     */
    public static boolean isPortable(byte[] array, int offset, int length, double value) {
        if (length == 0 || length > PORTABLE_LENGTH_MAX) {
            return false;
        }
        if (Double.isInfinite(value)) {
            int at = array[offset] == '-' || array[offset] == '+' ? offset + 1 : offset;
            return offset + length - at == 3 && array[at] == 'i' && array[at + 1] == 'n' && array[at + 2] == 'f';
        }
        boolean mayUnderflow = Math.abs(value) <= Double.MIN_NORMAL;
        for (int at = offset; at < offset + length; at++) {
            byte next = array[at];
            boolean inExponent = next == 'e' || next == 'E' || next == '+' && at > offset;
            if (inExponent ? mayUnderflow : (next < '0' || next > '9') && next != '.' && next != '-') {
                return false;
            }
        }
        return true;
    }

    /** Fast path for plain decimals of up to 15 digits, which are all {@linkplain #isPortable portable}. Returns NaN for any other text. */
    public static double parseSimple(byte[] array, int offset, int length) {
        int at = offset;
        int end = offset + length;
        boolean negative = at < end && array[at] == '-';
        if (negative) {
            at++;
        }
        long digits = 0;
        int count = 0;
        int point = -1;
        for (; at < end; at++) {
            int digit = array[at] - '0';
            if (digit >= 0 && digit <= 9) {
                digits = digits * 10 + digit;
                count++;
            } else if (array[at] == '.' && point < 0) {
                point = at;
            } else {
                return Double.NaN;
            }
        }
        if (count == 0 || count > EXACT_DIGITS) {
            return Double.NaN;
        }
        // Dividing two exact values rounds only once, so the result matches strtod.
        double value = point < 0 ? digits : digits / EXACT_POWERS[end - point - 1];
        return negative ? -value : value;
    }

    /** Parses a double with C syntax. Returns NaN if the text is invalid. */
    private static double parse(String text) {
        char first = text.charAt(0);
        char last = text.charAt(text.length() - 1);
        String body = first == '+' || first == '-' ? text.substring(1) : text;
        if (isInfinity(text)) {
            return first == '-' ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        // Java accepts a trailing type suffix and surrounding spaces, but Redis does not.
        if (first <= ' ' || last <= ' ' || !isHex(body) && "fFdD".indexOf(last) >= 0) {
            return Double.NaN;
        }
        if (body.isEmpty() || !(body.charAt(0) == '.' || Character.digit(body.charAt(0), 10) >= 0)) {
            return Double.NaN;
        }
        try {
            if (isHex(body) && body.indexOf('p') < 0 && body.indexOf('P') < 0) {
                return Double.parseDouble(text + "p0");
            }
            return Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            return Double.NaN;
        }
    }

    private static boolean isHex(String body) {
        return body.startsWith("0x") || body.startsWith("0X");
    }

    private static boolean isInfinity(String text) {
        char first = text.charAt(0);
        String body = first == '+' || first == '-' ? text.substring(1) : text;
        return body.equalsIgnoreCase("inf") || body.equalsIgnoreCase("infinity");
    }

    /** Returns whether all digits before the exponent are zero. */
    private static boolean isZero(String number) {
        boolean hex = number.indexOf('x') >= 0 || number.indexOf('X') >= 0;
        for (int i = 0; i < number.length(); i++) {
            char c = number.charAt(i);
            if (hex ? c == 'p' || c == 'P' : c == 'e' || c == 'E') {
                return true;
            }
            if (Character.digit(c, hex ? 16 : 10) > 0) {
                return false;
            }
        }
        return true;
    }
}
