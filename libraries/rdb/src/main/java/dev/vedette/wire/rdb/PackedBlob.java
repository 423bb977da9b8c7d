package dev.vedette.wire.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * Reads a small collection that Redis serializes as one blob. Call {@link #validate()} first, which checks the whole
 * untrusted blob, then iterate with {@link #next()}.
 */
abstract sealed class PackedBlob permits IntsetBlob, ListpackBlob, ZiplistBlob, ZipmapBlob {

    static final VarHandle LONG_LE = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    static final VarHandle INT_LE = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    static final VarHandle SHORT_LE = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int EXACT_DIGITS_MAX = 15;

    final byte[] bytes;

    /** The offset of the next element. */
    int at;

    PackedBlob(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Validates the blob and rewinds to the first element. Returns the element count, or -1 if the blob is corrupt. A
     * field and its value count as two elements.
     */
    abstract int validate();

    abstract boolean hasNext();

    /** Returns the next element; an integer is returned as decimal digits. */
    abstract byte[] next();

    final byte[] copy(int from, int length) {
        return Arrays.copyOfRange(bytes, from, from + length);
    }

    final int unsigned(int index) {
        return bytes[index] & 0xff;
    }

    /** Reads a big-endian value from the low {@code lowBits} bits of one byte and all of the next byte. */
    final int acrossTwo(int index, int lowBits) {
        return ((bytes[index] & ((1 << lowBits) - 1)) << 8) | unsigned(index + 1);
    }

    /** Reads a signed 24-bit little-endian integer. */
    final int int24(int index) {
        return unsigned(index) | (unsigned(index + 1) << 8) | (bytes[index + 2] << 16);
    }

    /** Parses a score: a decimal number with an optional exponent, or an infinity. Returns NaN for any other text. */
    static double score(byte[] text) {
        int digits = text.length > 0 && text[0] == '-' ? 1 : 0;
        if (text.length > digits && text.length - digits <= EXACT_DIGITS_MAX) {
            long value = 0;
            int index = digits;
            while (index < text.length && text[index] >= '0' && text[index] <= '9') {
                value = value * 10 + text[index++] - '0';
            }
            if (index == text.length) {
                return digits == 1 ? -(double) value : value;
            }
        }
        String word = new String(text, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        return switch (word) {
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            default -> decimalDouble(word);
        };
    }

    private static double decimalDouble(String word) {
        // Double.parseDouble also accepts whitespace, hexadecimal and type suffixes, which are not valid scores.
        for (int i = 0; i < word.length(); i++) {
            if ("0123456789+-.e".indexOf(word.charAt(i)) < 0) {
                return Double.NaN;
            }
        }
        try {
            return Double.parseDouble(word);
        } catch (NumberFormatException notANumber) {
            return Double.NaN;
        }
    }
}
