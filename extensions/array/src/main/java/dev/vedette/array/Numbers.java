package dev.vedette.array;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Doubles;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The numbers of AROP. They are decimal here, and have the range of the C {@code long double} that Redis uses. */
final class Numbers {

    static final int TEXT_BYTES_MAX = 5 * 1024 - 1;
    static final MathContext PRECISION = new MathContext(40, RoundingMode.HALF_EVEN);

    private static final int EXPONENT_MAX = 4932;
    /** Stands for infinity. No finite sum comes near it. */
    static final BigDecimal INFINITY = BigDecimal.ONE.scaleByPowerOfTen(2 * EXPONENT_MAX);

    private static final MathContext SHOWN = new MathContext(17, RoundingMode.HALF_EVEN);
    private static final int PLAIN_EXPONENT_MIN = -4;

    private Numbers() {}

    /** Rules out most words without parsing them. */
    static boolean mayBeNumber(byte[] text) {
        return text.length > 0 && "0123456789+-.iI".indexOf(text[0]) >= 0;
    }

    /** Returns null if the text is not a number. */
    static @Nullable BigDecimal parse(byte[] text) {
        if (Decimals.isInteger(text, 0, text.length)) {
            return BigDecimal.valueOf(Decimals.parse(text, 0, text.length));
        } else if (!mayBeNumber(text)) {
            return null;
        }
        try {
            BigDecimal number = new BigDecimal(ByteText.of(text), PRECISION);
            return number.signum() == 0 ? BigDecimal.ZERO : Math.abs(exponent(number)) > EXPONENT_MAX ? null : number;
        } catch (NumberFormatException | ArithmeticException notDecimal) {
            double number = Doubles.parse(text, 0, text.length);
            if (Double.isInfinite(number)) {
                return number > 0 ? INFINITY : INFINITY.negate();
            }
            return Double.isNaN(number) ? null : new BigDecimal(number);
        }
    }

    private static long exponent(BigDecimal number) {
        return number.precision() - 1L - number.scale();
    }

    static boolean isInfinite(BigDecimal number) {
        return exponent(number) > EXPONENT_MAX;
    }

    /** Formats a number as C's {@code %.17g} does. */
    static String text(BigDecimal number) {
        BigDecimal shown = number.round(SHOWN).stripTrailingZeros();
        long exponent = exponent(shown);
        if (isInfinite(shown)) {
            return shown.signum() > 0 ? "inf" : "-inf";
        } else if (exponent >= PLAIN_EXPONENT_MIN && exponent < SHOWN.getPrecision()) {
            return shown.toPlainString();
        }
        return shown.scaleByPowerOfTen((int) -exponent).toPlainString()
                + String.format(Locale.ROOT, "e%+03d", exponent);
    }
}
