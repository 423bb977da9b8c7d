package dev.vedette.store.platform.number;

import dev.vedette.syntax.Doubles;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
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

    private static final BigInteger FIVE = BigInteger.valueOf(5);
    /** Covers the exact value of every number that 17 decimals can show. */
    private static final BigInteger[] POWERS_OF_FIVE =
            IntStream.range(0, 2 * MANTISSA_BITS).mapToObj(FIVE::pow).toArray(BigInteger[]::new);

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
        BigDecimal shown = value.setScale(Math.clamp(value.scale(), 1, DECIMALS), RoundingMode.HALF_EVEN);
        if (shown.signum() == 0) {
            // C prints a tiny negative number as -0.00000000000000000, which Redis normalizes to 0.
            return new byte[] {'0'};
        }
        String text = shown.toPlainString();
        int end = text.length();
        while (text.charAt(end - 1) == '0') {
            end--;
        }
        return text.substring(0, text.charAt(end - 1) == '.' ? end - 1 : end).getBytes(StandardCharsets.US_ASCII);
    }

    private static boolean isInfinite(BigDecimal value) {
        return value.abs().compareTo(LARGEST) > 0;
    }

    /** Rounds to the nearest number with a 64-bit mantissa. */
    private static BigDecimal round(BigDecimal value) {
        if (value.signum() == 0) {
            return BigDecimal.ZERO;
        }
        // The value is numerator / denominator / 2^scale.
        int scale = value.scale();
        BigInteger numerator = value.unscaledValue().abs().multiply(powerOfFive(Math.max(0, -scale)));
        BigInteger denominator = powerOfFive(Math.max(0, scale));
        int shift = Math.max(0, MANTISSA_BITS + 1 - numerator.bitLength() + denominator.bitLength());
        BigInteger[] division = numerator.shiftLeft(shift).divideAndRemainder(denominator);
        BigInteger quotient = division[0];
        int excessBits = quotient.bitLength() - MANTISSA_BITS;
        BigInteger mantissa = quotient.shiftRight(excessBits);
        boolean tie = division[1].signum() == 0 && quotient.getLowestSetBit() == excessBits - 1;
        if (tie ? mantissa.testBit(0) : quotient.testBit(excessBits - 1)) {
            mantissa = mantissa.add(BigInteger.ONE);
        }
        BigDecimal rounded = exact(mantissa, excessBits - shift - scale);
        return value.signum() < 0 ? rounded.negate() : rounded;
    }

    /** Returns {@code mantissa * 2^exponent}, with as few decimals as possible. */
    private static BigDecimal exact(BigInteger mantissa, int exponent) {
        int decimals = Math.max(0, -exponent - mantissa.getLowestSetBit());
        return new BigDecimal(mantissa.shiftLeft(exponent + decimals).multiply(powerOfFive(decimals)), decimals);
    }

    private static BigInteger powerOfFive(int exponent) {
        return exponent < POWERS_OF_FIVE.length ? POWERS_OF_FIVE[exponent] : FIVE.pow(exponent);
    }
}
