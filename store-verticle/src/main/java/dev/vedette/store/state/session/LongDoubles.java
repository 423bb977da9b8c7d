package dev.vedette.store.state.session;

import dev.vedette.syntax.Doubles;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Emulates the C {@code long double} arithmetic that Redis uses for INCRBYFLOAT and HINCRBYFLOAT. With its 64-bit
 * mantissa, 0.1 + 0.2 prints as 0.3 at 17 decimals.
 *
 * <p>A number is held as a {@link BigDecimal} with its exact value. Each operation rounds to 64 bits, ties to even.
 */
public final class LongDoubles {

    private static final int MANTISSA_BITS = 64;
    private static final int DECIMALS = 17;
    private static final int TEXT_BYTES_MAX = 5 * 1024;
    /** The decimal exponent range of a long double. Numbers outside it overflow or underflow. */
    private static final int EXPONENT_MAX = 4932;

    private static final int EXPONENT_MIN = -4951;

    /** The largest finite long double. */
    public static final BigDecimal LARGEST = new BigDecimal(
            BigInteger.ONE.shiftLeft(MANTISSA_BITS).subtract(BigInteger.ONE).shiftLeft(16384 - MANTISSA_BITS));

    private LongDoubles() {}

    /**
     * Parses a number as Redis does: the syntax of {@link Doubles#parse}, with a higher length limit and a wider range.
     *
     * @return null if the text is invalid, infinite or out of range
     */
    public static @Nullable BigDecimal parse(byte[] array, int offset, int length) {
        if (length == 0 || length >= TEXT_BYTES_MAX) {
            return null;
        }
        String text = new String(array, offset, length, StandardCharsets.ISO_8859_1);
        if (text.indexOf('x') >= 0 || text.indexOf('X') >= 0) {
            double value = Doubles.parse(array, offset, length);
            return Double.isFinite(value) ? round(new BigDecimal(value)) : null;
        }
        for (int i = 0; i < text.length(); i++) {
            if ("0123456789+-.eE".indexOf(text.charAt(i)) < 0) {
                return null;
            }
        }
        try {
            BigDecimal value = new BigDecimal(text);
            if (value.signum() == 0) {
                return BigDecimal.ZERO;
            }
            long exponent = (long) value.precision() - value.scale();
            if (exponent > EXPONENT_MAX + 1 || exponent < EXPONENT_MIN) {
                return null;
            }
            BigDecimal rounded = round(value);
            return isInfinite(rounded) ? null : rounded;
        } catch (NumberFormatException notANumber) {
            return null;
        }
    }

    /** Returns whether the text spells infinity, which {@link #parse} rejects. */
    public static boolean isInfinity(byte[] array, int offset, int length) {
        return length > 0
                && Character.isLetter(array[offset + length - 1])
                && Double.isInfinite(Doubles.parse(array, offset, length));
    }

    /** Returns the rounded sum, or null on overflow. */
    public static @Nullable BigDecimal add(BigDecimal a, BigDecimal b) {
        BigDecimal sum = round(a.add(b));
        return isInfinite(sum) ? null : sum;
    }

    /** Formats a number for storage and replies: up to 17 decimals, with no trailing zeros and no exponent. */
    public static byte[] text(BigDecimal value) {
        BigDecimal shown = value.setScale(DECIMALS, RoundingMode.HALF_EVEN);
        if (shown.signum() == 0) {
            // C prints a tiny negative number as -0.00000000000000000, which Redis normalizes to 0.
            return new byte[] {'0'};
        }
        return shown.stripTrailingZeros().toPlainString().getBytes(StandardCharsets.US_ASCII);
    }

    private static boolean isInfinite(BigDecimal value) {
        return value.abs().compareTo(LARGEST) > 0;
    }

    /** Rounds to the nearest number with a 64-bit mantissa. */
    private static BigDecimal round(BigDecimal value) {
        if (value.signum() == 0) {
            return BigDecimal.ZERO;
        }
        BigInteger unscaled = value.unscaledValue().abs();
        BigInteger numerator = value.scale() < 0 ? unscaled.multiply(BigInteger.TEN.pow(-value.scale())) : unscaled;
        BigInteger denominator = value.scale() > 0 ? BigInteger.TEN.pow(value.scale()) : BigInteger.ONE;
        int shift = MANTISSA_BITS - numerator.bitLength() + denominator.bitLength();
        BigInteger mantissa = quotient(numerator, denominator, shift);
        if (mantissa.bitLength() > MANTISSA_BITS) {
            // The quotient is one bit longer than estimated from the operand lengths.
            mantissa = quotient(numerator, denominator, --shift);
        }
        BigDecimal rounded = shift <= 0
                ? new BigDecimal(mantissa.shiftLeft(-shift))
                : new BigDecimal(mantissa.multiply(BigInteger.valueOf(5).pow(shift)), shift);
        return value.signum() < 0 ? rounded.negate() : rounded;
    }

    /** Returns {@code numerator * 2^shift / denominator}, rounded to nearest, ties to even. */
    private static BigInteger quotient(BigInteger numerator, BigInteger denominator, int shift) {
        BigInteger over = shift > 0 ? numerator.shiftLeft(shift) : numerator;
        BigInteger under = shift < 0 ? denominator.shiftLeft(-shift) : denominator;
        BigInteger[] parts = over.divideAndRemainder(under);
        int half = parts[1].shiftLeft(1).compareTo(under);
        return half > 0 || half == 0 && parts[0].testBit(0) ? parts[0].add(BigInteger.ONE) : parts[0];
    }
}
