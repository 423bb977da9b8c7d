package dev.vedette.store.type.string;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.StringValue;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** An operator of BITOP. Sources that are shorter than the result count as padded with zeros. */
enum BitOperator {
    AND,
    OR,
    XOR,
    NOT,
    /** Set in the first source and in none of the others. */
    DIFF,
    /** Set in one of the others and not in the first source. */
    DIFF1,
    /** Set in the first source and in one of the others. */
    ANDOR,
    /** Set in exactly one source. */
    ONE;

    private final String token = name().toLowerCase(Locale.ROOT);

    /** Returns the operator that the argument names, or null. */
    static @Nullable BitOperator of(Args args, int arg) {
        for (BitOperator operator : values()) {
            if (args.is(arg, operator.token)) {
                return operator;
            }
        }
        return null;
    }

    /** Returns whether the operator compares the first source with the others, and so needs at least two. */
    boolean needsTwoSources() {
        return this == DIFF || this == DIFF1 || this == ANDOR;
    }

    /** Returns whether Redis 7.0 and Valkey have the operator. */
    boolean isPortable() {
        return this != ONE && !needsTwoSources();
    }

    /** Combines the sources piece by piece into an empty string. {@code length} is that of the longest source. */
    void apply(StringValue[] sources, int length, StringValue into) {
        byte[] result = new byte[Math.min(length, StringPieces.PIECE_BYTES)];
        byte[] source = new byte[result.length];
        byte[] mask = new byte[isPortable() ? 0 : result.length];
        for (int at = 0; at < length; at = into.length()) {
            readPadded(sources[0], at, result);
            Arrays.fill(mask, (byte) 0);
            for (int i = 1; i < sources.length; i++) {
                if (this == AND || at < sources[i].length()) {
                    readPadded(sources[i], at, source);
                    accumulate(result, mask, source);
                }
            }
            finish(result, mask);
            into.append(result, 0, Math.min(result.length, length - at), length);
        }
    }

    private static void readPadded(StringValue string, int at, byte[] to) {
        int count = Math.clamp((long) string.length() - at, 0, to.length);
        if (count > 0) {
            string.read(at, to, 0, count);
        }
        Arrays.fill(to, count, to.length, (byte) 0);
    }

    /** Adds a source after the first. The mask collects the union of these sources or, for ONE, the bits seen twice. */
    private void accumulate(byte[] result, byte[] mask, byte[] source) {
        switch (this) {
            case AND -> and(result, source);
            case OR -> or(result, source);
            case XOR -> xor(result, source);
            case DIFF, DIFF1, ANDOR -> or(mask, source);
            case ONE -> {
                for (int at = 0; at < result.length; at++) {
                    mask[at] |= (byte) (result[at] & source[at]);
                }
                or(result, source);
            }
            case NOT -> throw new IllegalArgumentException("NOT has one source");
        }
    }

    private void finish(byte[] result, byte[] mask) {
        switch (this) {
            case NOT -> not(result);
            case DIFF, ONE -> and(result, not(mask));
            case DIFF1 -> and(not(result), mask);
            case ANDOR -> and(result, mask);
            case AND, OR, XOR -> {}
        }
    }

    private static void and(byte[] result, byte[] source) {
        for (int at = 0; at < result.length; at++) {
            result[at] &= source[at];
        }
    }

    private static void or(byte[] result, byte[] source) {
        for (int at = 0; at < result.length; at++) {
            result[at] |= source[at];
        }
    }

    private static void xor(byte[] result, byte[] source) {
        for (int at = 0; at < result.length; at++) {
            result[at] ^= source[at];
        }
    }

    private static byte[] not(byte[] result) {
        for (int at = 0; at < result.length; at++) {
            result[at] = (byte) ~result[at];
        }
        return result;
    }
}
