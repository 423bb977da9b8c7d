package dev.vedette.store.type.string;

import dev.vedette.commands.Args;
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

    /** Combines the sources into a new array of the given length, which is that of the longest source. */
    byte[] apply(byte[][] sources, int length) {
        return switch (this) {
            case AND, OR, XOR -> fold(sources, 0, length);
            case NOT -> not(Arrays.copyOf(sources[0], length));
            case DIFF -> and(not(OR.fold(sources, 1, length)), sources[0]);
            case DIFF1 -> and(not(Arrays.copyOf(sources[0], length)), OR.fold(sources, 1, length));
            case ANDOR -> and(OR.fold(sources, 1, length), sources[0]);
            case ONE -> one(sources, length);
        };
    }

    /** Combines the sources from index {@code first} on with AND, OR or XOR. */
    private byte[] fold(byte[][] sources, int first, int length) {
        byte[] result = Arrays.copyOf(sources[first], length);
        for (int i = first + 1; i < sources.length; i++) {
            byte[] source = sources[i];
            if (this == AND) {
                and(result, source);
            } else if (this == OR) {
                for (int at = 0; at < source.length; at++) {
                    result[at] |= source[at];
                }
            } else {
                for (int at = 0; at < source.length; at++) {
                    result[at] ^= source[at];
                }
            }
        }
        return result;
    }

    private static byte[] and(byte[] result, byte[] source) {
        for (int at = 0; at < source.length; at++) {
            result[at] &= source[at];
        }
        Arrays.fill(result, source.length, result.length, (byte) 0);
        return result;
    }

    private static byte[] not(byte[] result) {
        for (int at = 0; at < result.length; at++) {
            result[at] = (byte) ~result[at];
        }
        return result;
    }

    private static byte[] one(byte[][] sources, int length) {
        byte[] once = new byte[length];
        byte[] twice = new byte[length];
        for (byte[] source : sources) {
            for (int at = 0; at < source.length; at++) {
                twice[at] |= (byte) (once[at] & source[at]);
                once[at] |= source[at];
            }
        }
        return and(once, not(twice));
    }
}
