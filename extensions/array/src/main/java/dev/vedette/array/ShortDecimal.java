package dev.vedette.array;

import dev.vedette.keyspace.Blob;
import java.math.BigDecimal;
import java.util.function.LongBinaryOperator;
import java.util.stream.LongStream;

/** A mutable decimal whose digits fit into a {@code long}. AROP uses it for most elements, because it allocates nothing. */
final class ShortDecimal {

    /** Two numbers of this many digits can be added without overflow. */
    private static final int DIGITS_MAX = 18;

    private static final long[] POWERS_OF_TEN =
            LongStream.iterate(1, power -> power * 10).limit(DIGITS_MAX + 1).toArray();

    private long unscaled;
    private int scale;

    /** Parses digits with an optional minus sign and decimal point. Returns false for any other text, which may still be a number. */
    boolean parse(Blob text, int at, int length) {
        if (length == 0 || length > DIGITS_MAX + "-.".length()) {
            return false;
        }
        int end = at + length;
        if (length <= Long.BYTES && end >= Long.BYTES && parseDigits(text.getLong(end - Long.BYTES), length)) {
            return true;
        }
        int first = text.get(at) == '-' ? at + 1 : at;
        int point = -1;
        long value = 0;
        for (int i = first; i < end; i++) {
            byte next = text.get(i);
            if (next >= '0' && next <= '9') {
                value = value * 10 + (next - '0');
            } else if (next == '.' && point < 0) {
                point = i;
            } else {
                return false;
            }
        }
        int digits = end - first - (point < 0 ? 0 : 1);
        unscaled = first == at ? value : -value;
        scale = point < 0 ? 0 : end - point - 1;
        return digits > 0 && digits <= DIGITS_MAX;
    }

    /** Parses the last bytes of a little-endian word at once. Returns false unless all of them are digits. */
    private boolean parseDigits(long word, int length) {
        long digits = (word ^ 0x3030303030303030L) & (-1L << (Long.SIZE - length * Byte.SIZE));
        if (((digits | (digits + 0x0606060606060606L)) & 0xf0f0f0f0f0f0f0f0L) != 0) {
            return false;
        }
        long pairs = (digits * 10 + (digits >>> 8)) & 0x00ff00ff00ff00ffL;
        long quads = (pairs * 100 + (pairs >>> 16)) & 0x0000ffff0000ffffL;
        unscaled = (quads * 10_000 + (quads >>> 32)) & 0xffffffffL;
        scale = 0;
        return true;
    }

    void set(ShortDecimal other) {
        unscaled = other.unscaled;
        scale = other.scale;
    }

    /**
     * Replaces this number with a sum, minimum or maximum. Returns false, and changes nothing, if the operands have too many digits at their
     * common scale.
     */
    boolean combine(ShortDecimal other, LongBinaryOperator operator) {
        int common = Math.max(scale, other.scale);
        if (!fits(common) || !other.fits(common)) {
            return false;
        }
        unscaled = operator.applyAsLong(unscaledAt(common), other.unscaledAt(common));
        scale = common;
        return true;
    }

    private boolean fits(int largerScale) {
        return Math.abs(unscaled) < POWERS_OF_TEN[DIGITS_MAX - (largerScale - scale)];
    }

    private long unscaledAt(int largerScale) {
        return largerScale == scale ? unscaled : unscaled * POWERS_OF_TEN[largerScale - scale];
    }

    long integerPart() {
        return scale == 0 ? unscaled : unscaled / POWERS_OF_TEN[scale];
    }

    BigDecimal toBigDecimal() {
        return BigDecimal.valueOf(unscaled, scale);
    }
}
