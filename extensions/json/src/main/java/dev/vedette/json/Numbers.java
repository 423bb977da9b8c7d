package dev.vedette.json;

import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Doubles;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Converts between numbers and their canonical text. As in Redis, a number is a 64-bit integer or a double. A double has
 * the shortest digits that parse back to it, and always a point or an exponent.
 */
final class Numbers {

    /** A decimal number with up to this many digits survives the round trip through a double. */
    static final int EXACT_DIGITS = 15;

    /** A double has an exponent unless its decimal point is within this range, counted from its first digit. */
    private static final int PLAIN_POINT_MIN = -4;

    private static final int PLAIN_POINT_MAX = 16;

    private Numbers() {}

    /** Returns whether the value is a signed 64-bit integer. */
    static boolean isInteger(Node value) {
        return value instanceof Packed text && Decimals.isInteger(text.bytes, text.from, text.length());
    }

    /** Returns whether the value is a signed or an unsigned 64-bit integer. */
    static boolean isAnyInteger(Node value) {
        return isInteger(value)
                || (value.kind() == Kind.NUMBER
                        && value.flatten().toString().chars().allMatch(Character::isDigit));
    }

    /** Returns whether the integer has a signed or an unsigned 64-bit form. */
    static boolean isInRange(BigInteger integer) {
        return integer.bitLength() <= (integer.signum() < 0 ? Long.SIZE - 1 : Long.SIZE);
    }

    static long toLong(Node integer) {
        Packed text = integer.flatten();
        return Decimals.parse(text.bytes, text.from, text.length());
    }

    static double toDouble(Node number) {
        Packed text = number.flatten();
        return text.length() > EXACT_DIGITS
                ? Double.parseDouble(text.toString())
                : Doubles.parseBound(text.bytes, text.from, text.length());
    }

    static Packed of(long value) {
        byte[] text = Decimals.bytes(value);
        return new Packed(text, 0, text.length);
    }

    /** Formats a finite double. */
    static Packed of(double value) {
        return reformat(Double.toString(value));
    }

    private static Packed reformat(String java) {
        if (java.indexOf('E') < 0) {
            return Packed.ascii(java);
        }
        BigDecimal number = new BigDecimal(java).stripTrailingZeros();
        int point = number.precision() - number.scale();
        if (point >= PLAIN_POINT_MIN && point <= PLAIN_POINT_MAX) {
            return Packed.ascii(number.toPlainString() + (number.scale() <= 0 ? ".0" : ""));
        }
        return Packed.ascii(number.movePointLeft(point - 1).stripTrailingZeros().toPlainString() + "e" + (point - 1));
    }

    /** Compares by value, so 1 equals 1.0. */
    static int compare(Node a, Node b) {
        if (isInteger(a) && isInteger(b)) {
            return Long.compare(toLong(a), toLong(b));
        }
        double x = toDouble(a);
        double y = toDouble(b);
        if (x != y) {
            return x < y ? -1 : 1;
        }
        if (Math.abs(x) < 0x1p53 || a.flatten().sameText(b.flatten())) {
            return 0;
        }
        // Distinct large integers can round to the same double.
        return new BigDecimal(a.flatten().toString())
                .compareTo(new BigDecimal(b.flatten().toString()));
    }
}
